// Pairs the call of a function with the definition of the same name. That only divides a difference among the
// definitions: whatever a function is taken to mean, its callers must still equal their TLA+ with that meaning.
import type { FormulaDefinition as Definition } from '@synod/compiler';
import { call as callOf, localUse } from '@synod/compiler/internal';
import { toAction } from '../code/convert.js';
import { call, type Each, fieldsOf, toTerm, type Value } from '../code/value.js';
import { isSameFormula } from '../formula/normalise.js';
import { nodesOf, type Origin, operands, type Term, term } from '../formula/term.js';
import { type Path, unlessUnassigned } from '../tla/actions.js';
import { type Binding, baseName, type Closure, originOf, type State, withNames } from '../tla/translate.js';
import type { Subject } from './subject.js';

/** One thing that a call may mean. */
export interface Counterpart {
  readonly definition: Definition;
  readonly spec: Term;
  /** Stands in for the result of the call. */
  readonly value: Value;
}

export const formulaOf = (result: Value, at: Origin): Term =>
  result.kind === 'states' ? toAction(result, at) : toTerm(result, at);

/** The body of a definition, given its arguments. That of a recursive one is a call, as it is wherever it is used. */
export function bodyOf({ module }: Subject, definition: Definition, args: readonly Binding[]): Closure {
  const { body, parameters } = definition;
  const uses = parameters.map((local) => localUse(local, body.span));
  const formula = module.lowering.facts.isRecursive(definition) ? callOf(definition, body.span, uses) : body;
  return { formula, names: withNames(new Map(), parameters, args) };
}

/**
 * A function takes the constants and the states that it needs, and then the definition's parameters.
 *
 * @param result what the call gave, unless it was refused
 */
export function counterpartsOf(
  subject: Subject,
  definition: Definition,
  args: readonly Value[],
  result: Value | undefined,
  at: Origin,
): readonly Counterpart[] {
  const { k, module, actions } = subject;
  const count = args.length - definition.parameters.length;
  const states = args
    .slice(0, count)
    .filter((arg) => arg !== k)
    .map(fieldsOf);
  const isState = (fields: ReturnType<typeof fieldsOf>): boolean =>
    fields?.keys().every((name) => module.variables.includes(name)) === true;
  const given = args.slice(count);
  // The state itself is written nowhere, and is no parameter.
  const fits = given.every(
    (arg, index) =>
      (arg.kind === 'function') === (definition.parameters[index]?.arity !== 0) &&
      arg !== k &&
      !(arg.kind === 'object' && arg.at === undefined),
  );
  if (count < 0 || !fits || !states.every(isState)) return [];
  // The TLA+ gives each the place where it mentions it.
  const unplaced = (value: Value | undefined): Term => ({ ...toTerm(value, at), at: undefined });
  const [now = [], next = []] = states.map(
    (fields): State =>
      module.variables.map((name) => (fields?.has(name) === true ? unplaced(fields.get(name)) : undefined)),
  );
  const body = bodyOf(
    subject,
    definition,
    given.map(
      (arg): Binding => (arg.kind === 'function' ? (xs) => toTerm(call(arg, xs, at), at) : unplaced(arg)),
    ),
  );
  const value =
    result?.kind === 'states' ? undefined : unlessUnassigned(() => actions.tla.value(body, { now, next }));
  const standingIn = (spec: Term): Counterpart => {
    // The caller gets what the code returns, in its form.
    const { shape } = result === undefined ? spec : toTerm(result, at);
    return { definition, spec, value: term('use', [{ ...spec, shape, at }], at, baseName(definition)) };
  };
  if (value !== undefined) return [standingIn(value)];
  const isInitial = states.length === 0 && module.lowering.facts.readsOf(definition).next.size === 0;
  const { yielding, changes } = asAction(subject, definition, body, {
    now,
    next,
    builds: isInitial ? 'now' : 'next',
  });
  if (result?.kind === 'states') return yielding;
  // A helper without guards or choices returns the new values, or the only one.
  if (changes === undefined) return [];
  const isRecord = result?.kind === 'object' || changes.args.length > 1;
  return (isRecord ? [changes] : [operands(operands(changes)[0])[0], changes]).map(standingIn);
}

/** What an action yields, with and without labels, and its changes if they are always the same. */
function asAction(
  { actions }: Subject,
  definition: Definition,
  body: Closure,
  start: Path,
): { readonly yielding: readonly Counterpart[]; readonly changes?: Term } {
  const at = originOf(definition.body);
  const parameters = definition.parameters.map((local) => ({
    names: body.names,
    formula: localUse(local, definition.body.span),
  }));
  const label = { action: definition.action ?? '', parameters, at };
  const ends: Path[] = [];
  const [states, steps] = (['stateOf', 'stepOf'] as const).map((form): Counterpart => {
    const each: Each = (test) =>
      actions.paths(body, { ...start, label }, (end) => (ends.push(end), test(actions[form](end, at))));
    return { definition, spec: toAction({ kind: 'states', each }, at), value: { kind: 'states', each } };
  }) as [Counterpart, Counterpart];
  // Such an action may have a meaning only where it is used.
  if (nodesOf(states.spec).some(({ op }) => op === 'unplanned')) return { yielding: [] };
  const isLabelled = definition.action === actions.nextName || ends.some((end) => end.label !== label);
  const changes = ends[0] && actions.stateOf(ends[0], at);
  const isCertain = changes !== undefined && isSameFormula(states.spec, term('step', [changes], at));
  return { yielding: isLabelled ? [steps, states] : [states, steps], ...(isCertain && { changes }) };
}
