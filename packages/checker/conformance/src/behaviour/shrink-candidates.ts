import { isTuple, key, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';
import type { SpaceStep, StateSpace } from '../trace/space.js';
import { behaviourFrom, stepsOf } from './behaviour-of.js';
import { endOf, type SpaceBehaviour } from './reached.js';

/**
 * In a behaviour of no more steps than this, two steps that are not neighbours are left out together too, and other
 * states are tried that the same labels lead to.
 */
const shortEnough = 16;

/**
 * Strictly shorter behaviours of the specification that are like a behaviour, each once, the shortest attempts first: its
 * beginnings; then it without a piece, from a half down to single steps; at the end, if it is short, without any two
 * steps, and without any one if the others can be taken by other states. Steps that depend on what is left out are left out with it: a later step whose label is no longer possible
 * where it comes to stand. Where a label leads to several states, the one is taken that changes the same.
 *
 * Whoever goes on from each candidate that still fails, until none does, is left with a behaviour of which no single
 * step, with those that depend on it, can be left out.
 *
 * @param behaviour one of the space
 * @returns lazily: each candidate is made when it is asked for
 */
export function* shrinkCandidates(space: StateSpace, behaviour: SpaceBehaviour): Iterable<SpaceBehaviour> {
  const steps = plannedSteps(behaviour);
  const seen = new Set<string>();
  const isNew = (candidate: SpaceBehaviour): boolean => {
    const text = candidate.steps.map(({ label, to }) => `${label.key} ${to}`).join('\n');
    return seen.size < seen.add(text).size;
  };
  for (const without of leftOut(steps.length)) {
    const candidate = leaveOut(space, behaviour.start, steps, without);
    if (isNew(candidate)) yield candidate;
  }
  if (steps.length > shortEnough) return;
  for (let left = steps.length - 1; left >= 0; left--) {
    const labels = behaviour.steps.filter((_, i) => i !== left).map(({ label }) => label);
    const candidate = behaviourFrom(space, behaviour.start, labels);
    if (candidate !== undefined && isNew(candidate)) yield candidate;
  }
}

/** From a step up to another, which is not left out any more. */
type Piece = readonly [from: number, to: number];

/** The pieces to leave out, one attempt after another. */
function* leftOut(length: number): Iterable<readonly Piece[]> {
  for (let kept = 0; kept < length; kept += Math.ceil((length - kept) / 2)) yield [[kept, length]];
  for (let size = Math.ceil(length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    // From the end: nothing depends on what stands there.
    for (let to = length; to > 0; to -= size) yield [[Math.max(0, to - size), to]];
  }
  if (length > shortEnough) return;
  for (let last = length - 1; last > 1; last--) {
    for (let first = last - 2; first >= 0; first--) {
      yield [
        [first, first + 1],
        [last, last + 1],
      ];
    }
  }
}

function leaveOut(
  space: StateSpace,
  start: number,
  steps: readonly PlannedStep[],
  pieces: readonly Piece[],
): SpaceBehaviour {
  const [first = [0, 0]] = pieces;
  const kept = steps.slice(0, first[0]).map(({ step }) => step);
  const rest = steps.filter((_, i) => i >= first[0] && !pieces.some(([from, to]) => i >= from && i < to));
  return follow(space, { start, steps: kept }, rest);
}

/** A step of a behaviour that is being changed, and the state that it was taken from. */
export interface PlannedStep {
  readonly from: number;
  readonly step: SpaceStep;
}

/** How many steps ahead it is tried which of several steps with the same label lets more of the rest follow. */
const ahead = 40;

/** The steps of a behaviour with the states that they begin in. */
function plannedSteps({ start, steps }: SpaceBehaviour): readonly PlannedStep[] {
  let from = start;
  return steps.map((step) => {
    const planned = { from, step };
    from = step.to;
    return planned;
  });
}

/**
 * Goes on from a behaviour by the labels of further steps. Those that are not possible where they have come to stand are
 * left out.
 */
function follow(space: StateSpace, behaviour: SpaceBehaviour, rest: readonly PlannedStep[]): SpaceBehaviour {
  const steps = [...behaviour.steps];
  let state = endOf(behaviour);
  for (const [i, planned] of rest.entries()) {
    const step =
      state === planned.from
        ? planned.step
        : likeliest(space, state, planned, rest.slice(i + 1, i + 1 + ahead));
    if (step === undefined) continue;
    steps.push(step);
    state = step.to;
  }
  return { start: behaviour.start, steps };
}

/** Of the steps with the same label the one that changes the same; of several such, the one that most of the rest can follow. */
function likeliest(
  space: StateSpace,
  state: number,
  planned: PlannedStep,
  rest: readonly PlannedStep[],
): SpaceStep | undefined {
  const possible = stepsOf(space)(state, planned.step.label);
  if (possible.length < 2) return possible[0];
  const wanted = effectOf(space, planned.from, planned.step.to);
  const distances = possible.map((step) => distance(wanted, effectOf(space, state, step.to)));
  const least = Math.min(...distances);
  const nearest = possible.filter((_, i) => distances[i] === least);
  if (nearest.length < 2) return nearest[0];
  const lengths = nearest.map((step) => followers(space, step.to, rest));
  return nearest[lengths.indexOf(Math.max(...lengths))];
}

/** How many of the labels can follow a state, where each takes the first step there is. */
function followers(space: StateSpace, from: number, rest: readonly PlannedStep[]): number {
  const steps = stepsOf(space);
  let state = from;
  let count = 0;
  for (const { step } of rest) {
    const [next] = steps(state, step.label);
    if (next === undefined) continue;
    state = next.to;
    count += 1;
  }
  return count;
}

/**
 * The changes of a step, as texts that can be compared between steps from different states: each element
 * added to or removed from a set, each new value of a function at an argument, and the new values of other
 * variables.
 */
function effectOf(space: StateSpace, from: number, to: number): ReadonlySet<string> {
  const effect = new Set<string>();
  const [before, after] = [space.values(from), space.values(to)];
  for (const [i, variable] of space.variables.entries()) {
    changes(before[i] as TlaValue, after[i] as TlaValue, variable, effect);
  }
  return effect;
}

/** How far two effects differ: how many changes are in one of them only. */
function distance(one: ReadonlySet<string>, other: ReadonlySet<string>): number {
  let shared = 0;
  for (const change of one) if (other.has(change)) shared += 1;
  return one.size + other.size - 2 * shared;
}

function changes(before: TlaValue, after: TlaValue, path: string, effect: Set<string>): void {
  const text = key(after);
  if (before === after || key(before) === text) return;
  if (before instanceof TlaSet && after instanceof TlaSet) {
    const [old, fresh] = [keysOf(before), keysOf(after)];
    for (const element of fresh) if (!old.has(element)) effect.add(`${path} + ${element}`);
    for (const element of old) if (!fresh.has(element)) effect.add(`${path} - ${element}`);
    return;
  }
  const [old, fresh] = [entriesOf(before), entriesOf(after)];
  if (old === undefined || fresh === undefined) {
    effect.add(`${path} = ${text}`);
    return;
  }
  for (const [argument, value] of fresh) {
    const place = `${path}[${argument}]`;
    const was = old.get(argument);
    if (was === undefined) effect.add(`${place} = ${key(value)}`);
    else changes(was, value, place, effect);
  }
  for (const argument of old.keys()) if (!fresh.has(argument)) effect.add(`${path}[${argument}] gone`);
}

function keysOf(set: TlaSet): ReadonlySet<string> {
  return new Set(set.elements.map(key));
}

/** The values of a function, tuple or record by the text of their arguments; nothing for any other value. */
function entriesOf(value: TlaValue): ReadonlyMap<string, TlaValue> | undefined {
  if (typeof value !== 'object' || value instanceof TlaSet) return undefined;
  if (value instanceof TlaFunction) {
    return new Map(value.domain.map((argument, i) => [key(argument), value.values[i] as TlaValue]));
  }
  if (isTuple(value)) return new Map(value.map((element, i) => [String(i + 1), element]));
  return new Map(Object.keys(value).map((name) => [key(name), value[name] as TlaValue]));
}
