import type { Lowering } from '../lower/environment.js';
import { unsupportedAt } from '../parse/errors.js';
import { contains } from './analysis.js';
import type { Definition, Formula } from './formula.js';
import { inlineCall, substitute } from './substitute.js';
import { mapChildren } from './traverse.js';

/** An action in which the WITH substitutions for the variables of instantiated modules have been undone. */
export interface BoundAction {
  readonly action: Formula;
  /** The instance variables that this restores, in index order, each with the formula that was substituted for it. */
  readonly variables: readonly { readonly name: string; readonly value: Formula }[];
}

/**
 * Whether a call stays within a parameterized instance and forwards the instance's parameters, which are the only
 * parameters with a `!` in their names.
 */
function passesInstanceParameters({ definition, enters, replaces }: Formula<'call'>): boolean {
  return (
    enters === undefined && replaces === undefined && definition.parameters[0]?.name.includes('!') === true
  );
}

/**
 * Undoes the WITH substitutions of the instances that enclose an ENABLED, because ENABLED quantifies over the primed
 * variables of the module in which it is written. Substitutions of instances that the action calls into (`I!Op`) stay
 * in place. Two kinds of definitions are copied into a LET around the action, where the action's next state is in
 * scope: those that depend on the restored variables, and enclosing LET definitions that read the state.
 *
 * @param firstIndex the index of the first restored variable
 */
export function bindInstanceVariables(root: Formula, firstIndex: number, lowering: Lowering): BoundAction {
  const { facts: analysis, nextId } = lowering;
  const variables = new Map<string, BoundAction['variables'][number] & { readonly index: number }>();
  const copies = new Map<string, Definition>();
  const copied = new Set<Definition>();
  const freshCopy = (formula: Formula): Formula =>
    substitute(formula, new Map(), { nextId, count: () => undefined });

  const definitionFor = (definition: Definition, entered: readonly number[]): Definition => {
    if (copied.has(definition)) return definition;
    return copies.getOrInsertComputed(`${definition.id} ${entered.join()}`, () => {
      const { parameters, body, inner } = definition;
      const isBound = ({ replaces = [] }: Formula): boolean =>
        replaces.some(({ instance }) => !entered.includes(instance));
      const { now, next } = analysis.readsOf(definition);
      if (!(inner && now.size + next.size > 0) && !contains(body, isBound)) return definition;
      const fresh = freshCopy({ op: 'lambda', parameters, body, span: body.span }) as Formula<'lambda'>;
      const copy = { ...definition, id: nextId(), parameters: fresh.parameters, inner: true };
      // A recursive definition refers to its copy.
      copies.set(`${definition.id} ${entered.join()}`, copy);
      copied.add(copy);
      copy.body = convert(fresh.body, entered);
      return copy;
    });
  };

  const convert = (formula: Formula, entered: readonly number[]): Formula => {
    const { replaces = [], span } = formula;
    const position = replaces.findIndex(({ instance }) => !entered.includes(instance));
    const replaced = replaces[position];
    if (replaced !== undefined) {
      const { instance, name } = replaced;
      const value = convert({ ...formula, replaces: replaces.slice(position + 1) }, entered);
      const { index } = variables.getOrInsertComputed(`${instance} ${name}`, () => ({
        name,
        value,
        index: firstIndex + variables.size,
      }));
      return { op: 'instanceVariable', index, value, replaces: replaces.slice(0, position), span };
    }
    if (formula.op === 'call') {
      // Inline the call. Otherwise, under a prime, the instance's parameters would seem to be read in the next state.
      if (passesInstanceParameters(formula) && !analysis.isRecursive(formula.definition))
        return convert(inlineCall(formula.definition, formula.arguments, lowering), entered);
      const enteredByCall = [...new Set([...entered, ...(formula.enters ?? [])])].toSorted((a, b) => a - b);
      const operands = formula.arguments.map((operand) => convert(operand, entered));
      return {
        ...formula,
        definition: definitionFor(formula.definition, enteredByCall),
        arguments: operands,
      };
    }
    if (formula.op === 'let') {
      // These definitions belong to a fresh copy, so they can be changed in place.
      for (const definition of formula.definitions) copied.add(definition);
      for (const definition of formula.definitions) definition.body = convert(definition.body, entered);
    }
    return mapChildren(formula, (part) => ('op' in part ? convert(part, entered) : part));
  };

  const body = convert(freshCopy(root), []);
  const definitions = [...copies.values()].filter((definition) => copied.has(definition));
  const action: Formula = definitions.length === 0 ? body : { op: 'let', definitions, body, span: root.span };
  return { action, variables: [...variables.values()] };
}

/**
 * The intermediate state of `A \cdot B` ranges over the variables of the module in which it is written. Checks that the
 * instance only renames those variables, so that the model's variables can be used instead.
 *
 * @throws InputError `tla-unsupported` if the substitution is not a renaming
 */
export function checkComposition(formula: Formula<'compose'>, lowering: Lowering): void {
  // The indexes only need to differ from those of all existing variables.
  const { variables } = bindInstanceVariables(formula, 2 ** 20, lowering);
  const indexes = variables.map(({ value }) =>
    value.op === 'variable' || value.op === 'instanceVariable' ? value.index : undefined,
  );
  if (!indexes.includes(undefined) && new Set(indexes).size === indexes.length) return;
  throw unsupportedAt(
    '`\\cdot` in an instance whose variables are not mapped to distinct variables',
    formula.span,
  );
}
