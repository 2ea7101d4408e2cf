// The TLA+ evaluator has 32-bit integers, as TLC does. To explain a step with larger ballots, it is given stand-ins in
// the same order, and its results get the ballots back.
import type { Evaluator } from '@synod/compiler';
import { type ExplainGuards, guardsOf, type StateSpace } from '@synod/conformance/internal';
import type { Constants } from '@synod/spec';
import { isTuple, key, set, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';

/** Ballots from this one on are replaced. It is far above any slot or count that an explanation may contain. */
const firstStandIn = 2_000_000_000;

/** Creates a guard explainer that works for ballots of any size. */
export function guardsWithStandIns(
  createEvaluator: (constants: Constants) => Evaluator,
  constants: Constants,
  space: StateSpace,
): ExplainGuards {
  const { Ballot } = constants;
  const large =
    Ballot instanceof TlaSet ? Ballot.elements.filter((ballot) => Number(ballot) >= firstStandIn) : [];
  if (large.length === 0) return guardsOf(createEvaluator(constants), space);
  const standIns = new Map<TlaValue, TlaValue>(large.map((ballot, i) => [ballot, firstStandIn + i]));
  const ballots = new Map<TlaValue, TlaValue>(large.map((ballot, i) => [firstStandIn + i, ballot]));
  const inner = createEvaluator(replace(constants, standIns));
  const explainEvent: Evaluator['explainEvent'] = (action, parameters, before, mismatches) =>
    inner.explainEvent(action, replace(parameters, standIns), replace(before, standIns), (next) =>
      mismatches(next.map((value) => (value === undefined ? value : replace(value, ballots)))),
    );
  const guards = guardsOf({ ...inner, explainEvent }, space);
  const restore = (text: string): string =>
    text.replace(/(?<![\w"])2\d{9}(?![\w"])/g, (digits) =>
      key(large[Number(digits) - firstStandIn] ?? Number(digits)),
    );
  return (...query) => {
    const result = guards(...query);
    if (result === undefined) return undefined;
    const conjuncts = result.conjuncts.map(({ bindings = {}, note, sides, ...conjunct }) => ({
      ...conjunct,
      bindings: Object.fromEntries(Object.entries(bindings).map(([name, value]) => [name, restore(value)])),
      ...(note !== undefined && { note: restore(note) }),
      ...(sides && { sides: sides.map(({ text, value }) => ({ text, value: restore(value) })) }),
    }));
    return { ...result, conjuncts };
  };
}

function replace<T extends TlaValue>(value: T, replacements: ReadonlyMap<TlaValue, TlaValue>): T {
  const inner = (part: TlaValue): TlaValue => {
    if (typeof part !== 'object') return replacements.get(part) ?? part;
    if (part instanceof TlaSet) return set(part.elements.map(inner));
    if (part instanceof TlaFunction) return new TlaFunction(part.domain, part.values.map(inner));
    if (isTuple(part)) return part.map(inner);
    return Object.fromEntries(Object.entries(part).map(([name, field]) => [name, inner(field)]));
  };
  return inner(value) as T;
}
