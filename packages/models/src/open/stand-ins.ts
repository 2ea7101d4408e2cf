// The TLA+ evaluator has 32-bit integers, as TLC does. To explain a step with larger ballots, it is given stand-ins in
// the same order, and its results get the ballots back.
import type { Evaluator } from '@synod/compiler';
import { type ExplainGuards, guardsOf, type StateSpace } from '@synod/conformance/internal';
import type { Constants } from '@synod/spec';
import { equal, isTuple, key, set, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';

/** Ballots from this one on are replaced. It is far above any slot or count that an explanation may contain. */
const firstStandIn = 2_000_000_000;

/**
 * Creates a guard explainer that works for ballots of any size.
 *
 * @param show converts the members of the constants to those of the space
 */
export function guardsWithStandIns(
  createEvaluator: (constants: Constants) => Evaluator,
  constants: Constants,
  space: StateSpace,
  show = (value: TlaValue): TlaValue => value,
): ExplainGuards {
  const { Ballot, Value, None = '' } = constants;
  const large =
    Ballot instanceof TlaSet ? Ballot.elements.filter((ballot) => Number(ballot) >= firstStandIn) : [];
  const values = [None, ...(Value instanceof TlaSet ? Value.elements : [])].filter((v) => !equal(show(v), v));
  if (large.length + values.length === 0) return guardsOf(createEvaluator(constants), space);
  const originals = new Map<TlaValue, TlaValue>(values.map((value) => [value, show(value)]));
  for (const [i, ballot] of large.entries()) originals.set(firstStandIn + i, show(ballot));
  const standIns = new Map(Array.from(originals, ([standIn, original]) => [original, standIn]));
  const texts = new Map(Array.from(originals, ([standIn, original]) => [key(standIn), key(original)]));
  const inner = createEvaluator(replace(show(constants) as Constants, standIns));
  const explainEvent: Evaluator['explainEvent'] = (action, parameters, before, mismatches) =>
    inner.explainEvent(action, replace(parameters, standIns), replace(before, standIns), (next) =>
      mismatches(next.map((value) => (value === undefined ? value : replace(value, originals)))),
    );
  const guards = guardsOf({ ...inner, explainEvent }, space);
  const restore = (text: string): string =>
    text.replace(/(?<![\w"])\w+(?![\w"])/g, (word) => texts.get(word) ?? word);
  return (...query) => {
    const result = guards(...query);
    if (result === undefined) return undefined;
    const conjuncts = result.conjuncts.map(({ bindings = {}, note, sides, ...conjunct }) => ({
      ...conjunct,
      bindings: Object.fromEntries(Object.entries(bindings).map(([name, value]) => [name, restore(value)])),
      ...(note !== undefined && { note: restore(note) }),
      ...(sides && { sides: sides.map(({ text, value }) => ({ text, value: restore(value) })) }),
    }));
    return {
      ...result,
      conjuncts,
      reads: (result.reads ?? []).map((part) => replace({ ...part }, originals)),
    };
  };
}

function replace<T extends TlaValue>(value: T, replacements: ReadonlyMap<TlaValue, TlaValue>): T {
  const inner = (part: TlaValue): TlaValue => {
    if (typeof part !== 'object' || replacements.has(part)) return replacements.get(part) ?? part;
    if (part instanceof TlaSet) return set(part.elements.map(inner));
    if (part instanceof TlaFunction) return new TlaFunction(part.domain, part.values.map(inner));
    if (isTuple(part)) return part.map(inner);
    return Object.fromEntries(Object.entries(part).map(([name, field]) => [name, inner(field)]));
  };
  return inner(value) as T;
}
