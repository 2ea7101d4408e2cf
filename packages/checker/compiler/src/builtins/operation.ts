import type { Span } from '../parse/syntax.js';
import type { Value } from '../values/types.js';

/** An operator of the language or of a standard module. */
export interface Operation {
  /** The arity of each operand: 0 for a value. */
  readonly arities: readonly number[];
  readonly run: (...operands: never[]) => unknown;
  /** Whether its result is always a Boolean. */
  readonly isBoolean?: true;
  /** Whether it has side effects, or depends on more than its operands. */
  readonly hasEffects?: true;
  /** Whether its operator arguments must return Booleans. */
  readonly takesPredicates?: true;
}

/** Built-in operators, keyed by their names in the syntax tree. */
export type Operations = Readonly<Record<string, Operation>>;

type Run<Operands extends readonly Value[]> = (...operands: [...Operands, span: Span]) => Value;

interface OperationFactories {
  readonly nullary: (run: () => Value) => Operation;
  readonly unary: (run: Run<[Value]>) => Operation;
  readonly binary: (run: Run<[Value, Value]>) => Operation;
  readonly ternary: (run: Run<[Value, Value, Value]>) => Operation;
}

const factories = (traits: Pick<Operation, 'isBoolean' | 'hasEffects'>): OperationFactories => ({
  nullary: (run) => ({ ...traits, run, arities: [] }),
  unary: (run) => ({ ...traits, run, arities: [0] }),
  binary: (run) => ({ ...traits, run, arities: [0, 0] }),
  ternary: (run) => ({ ...traits, run, arities: [0, 0, 0] }),
});

export const pure: OperationFactories = factories({});
export const predicate: OperationFactories = factories({ isBoolean: true });
export const effectful: OperationFactories = factories({ hasEffects: true });
export const effectfulPredicate: OperationFactories = factories({ isBoolean: true, hasEffects: true });
