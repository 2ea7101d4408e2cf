import { assume, type Constants, readConstants, type Shape } from './constants.js';
import type {
  ActionDefinition,
  AnyVocabulary,
  OperatorDefinition,
  RefinementDefinition,
  Specification,
  Step,
  Vocabulary,
} from './specification.js';

/** The argument of {@link specification}. Each key of a table is a name in the TLA+ module. */
export interface Declaration<K, S>
  extends Pick<Specification<K, S>, 'name' | 'nextName' | 'source' | 'typeCorrect'> {
  readonly constants: { readonly [name in keyof K]: Shape };
  /** The module's ASSUMEs, or a function that checks them with `assume`, to give its own advice. */
  readonly assumptions?:
    | { readonly [name: string]: (constants: K) => boolean }
    | ((module: string, constants: K) => void);
  readonly variables: readonly (keyof S & string)[];
  readonly Init: (constants: K) => Iterable<S>;
  readonly Next: (constants: K, state: S) => Iterable<Step<S>>;
  readonly invariants?: { readonly [name: string]: (constants: K, state: S) => boolean };
  /** Further operators to compare with the module's. */
  readonly operators?: { readonly [name: string]: OperatorDefinition<K, S> };
  readonly refinements?: { readonly [instance: string]: Omit<RefinementDefinition<K, S>, 'name'> };
  /** Lets a trace evaluate one action instead of all of `Next`. Default: the actions are derived from `Next`. */
  readonly actions?: { readonly [name: string]: ActionDefinition<K, S> };
}

/**
 * Declares a specification. Its actions are those that `Next` labels, and its `constants` checks the shapes and the
 * assumptions.
 */
export function specification<K, S, V extends Vocabulary = AnyVocabulary>(
  declaration: Declaration<K, S>,
): Specification<K, S, V> {
  const { constants: shapes, assumptions = {}, invariants = {}, refinements = {}, ...rest } = declaration;
  const predicates = Object.entries(invariants).map(
    ([name, value]) => [name, { formals: {}, value }] as const,
  );
  return {
    ...rest,
    isDeclared: true,
    constantNames: Object.keys(shapes),
    constants(assignment: Constants): K {
      const constants = readConstants(rest.name, shapes, assignment) as K;
      if (typeof assumptions === 'function') assumptions(rest.name, constants);
      else
        for (const [name, holds] of Object.entries(assumptions))
          assume(rest.name, name, holds(constants), 'it is FALSE');
      return constants;
    },
    actions: rest.actions ?? {},
    operators: { ...rest.operators, ...Object.fromEntries(predicates) },
    invariants: Object.keys(invariants),
    refinements: Object.entries(refinements).map(([name, refinement]) => ({ name, ...refinement })),
  };
}
