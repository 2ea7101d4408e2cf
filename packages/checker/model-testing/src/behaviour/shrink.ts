import type { SpaceStep, StateSpace } from '@synod/state-space/internal';
import { isTuple, key, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';
import { endOf, type SpaceBehaviour } from './behaviour.js';
import { behaviourFrom, stepLookup } from './by-labels.js';

/**
 * Behaviours up to this length also get the expensive candidates: removing two non-adjacent steps, and removing one
 * step while searching for any path with the remaining labels.
 */
const maxExhaustiveLength = 16;

/**
 * Yields distinct, strictly shorter behaviours that resemble the given one, the most aggressive first: its prefixes,
 * then the behaviour with a range of steps removed (from half its length down to one step). A later step whose label
 * is no longer enabled is removed too. If a label leads to several states, the step with the most similar effect is
 * chosen. A short behaviour gets two more passes: the first removes each pair of non-adjacent steps, and the second
 * removes each single step and searches for any path with the remaining labels.
 *
 * Shrinking greedily until no candidate fails gives a behaviour from which no single step and its dependants can be
 * removed.
 *
 * @param behaviour a behaviour of `space`
 * @returns the candidates, generated lazily
 */
export function* shrinkCandidates(space: StateSpace, behaviour: SpaceBehaviour): Iterable<SpaceBehaviour> {
  const steps = originalSteps(behaviour);
  const seen = new Set<string>();
  const isNew = (candidate: SpaceBehaviour): boolean => {
    const text = candidate.steps.map(({ label, to }) => `${label.key} ${to}`).join('\n');
    return seen.size < seen.add(text).size;
  };
  for (const removal of removalRanges(steps.length)) {
    const candidate = removeSteps(space, behaviour.start, steps, removal);
    if (isNew(candidate)) yield candidate;
  }
  if (steps.length > maxExhaustiveLength) return;
  for (let removed = steps.length - 1; removed >= 0; removed--) {
    const labels = behaviour.steps.filter((_, i) => i !== removed).map(({ label }) => label);
    const candidate = behaviourFrom(space, behaviour.start, labels);
    if (candidate !== undefined && isNew(candidate)) yield candidate;
  }
}

/** A half-open range of step indices. */
type Range = readonly [from: number, to: number];

/** Yields the ranges to remove for each attempt. */
function* removalRanges(length: number): Iterable<readonly Range[]> {
  for (let prefixLength = 0; prefixLength < length; prefixLength += Math.ceil((length - prefixLength) / 2))
    yield [[prefixLength, length]];
  for (let size = Math.ceil(length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    // Start at the end, because no step depends on the last ones.
    for (let to = length; to > 0; to -= size) yield [[Math.max(0, to - size), to]];
  }
  if (length > maxExhaustiveLength) return;
  for (let last = length - 1; last > 1; last--) {
    for (let first = last - 2; first >= 0; first--) {
      yield [
        [first, first + 1],
        [last, last + 1],
      ];
    }
  }
}

function removeSteps(
  space: StateSpace,
  start: number,
  steps: readonly OriginalStep[],
  ranges: readonly Range[],
): SpaceBehaviour {
  const [first = [0, 0]] = ranges;
  const prefix = steps.slice(0, first[0]).map(({ step }) => step);
  const rest = steps.filter((_, i) => i >= first[0] && !ranges.some(([from, to]) => i >= from && i < to));
  return replayLabels(space, { start, steps: prefix }, rest);
}

/** A step of the original behaviour, with its source state. */
export interface OriginalStep {
  readonly from: number;
  readonly step: SpaceStep;
}

/** The number of steps of lookahead used to choose among transitions with the same label. */
const lookahead = 40;

function originalSteps({ start, steps }: SpaceBehaviour): readonly OriginalStep[] {
  let from = start;
  return steps.map((step) => {
    const original = { from, step };
    from = step.to;
    return original;
  });
}

/** Extends a behaviour with the labels of further steps, skipping those that are not enabled. */
function replayLabels(
  space: StateSpace,
  behaviour: SpaceBehaviour,
  rest: readonly OriginalStep[],
): SpaceBehaviour {
  const steps = [...behaviour.steps];
  let state = endOf(behaviour);
  for (const [i, original] of rest.entries()) {
    const step =
      state === original.from
        ? original.step
        : mostSimilarStep(space, state, original, rest.slice(i + 1, i + 1 + lookahead));
    if (step === undefined) continue;
    steps.push(step);
    state = step.to;
  }
  return { start: behaviour.start, steps };
}

/**
 * Among the transitions with the original step's label, picks the one with the most similar effect. Ties go to the transition
 * that allows the largest number of remaining steps to be replayed.
 */
function mostSimilarStep(
  space: StateSpace,
  state: number,
  original: OriginalStep,
  rest: readonly OriginalStep[],
): SpaceStep | undefined {
  const enabled = stepLookup(space)(state, original.step.label);
  if (enabled.length < 2) return enabled[0];
  const originalEffect = effectOf(space, original.from, original.step.to);
  const distances = enabled.map((step) => distance(originalEffect, effectOf(space, state, step.to)));
  const minDistance = Math.min(...distances);
  const nearest = enabled.filter((_, i) => distances[i] === minDistance);
  if (nearest.length < 2) return nearest[0];
  const lengths = nearest.map((step) => countFollowable(space, step.to, rest));
  return nearest[lengths.indexOf(Math.max(...lengths))];
}

/** Counts the labels that can be followed from a state, always taking the first matching transition. */
function countFollowable(space: StateSpace, from: number, rest: readonly OriginalStep[]): number {
  const stepsFrom = stepLookup(space);
  let state = from;
  let count = 0;
  for (const { step } of rest) {
    const [next] = stepsFrom(state, step.label);
    if (next === undefined) continue;
    state = next.to;
    count += 1;
  }
  return count;
}

/**
 * Describes the changes that a step makes, as strings that are comparable across source states: set elements added or
 * removed, function entries changed, and the new values of other variables.
 */
function effectOf(space: StateSpace, from: number, to: number): ReadonlySet<string> {
  const effect = new Set<string>();
  const [before, after] = [space.values(from), space.values(to)];
  for (const [i, variable] of space.variables.entries()) {
    collectChanges(before[i] as TlaValue, after[i] as TlaValue, variable, effect);
  }
  return effect;
}

/** The size of the symmetric difference of two effects. */
function distance(a: ReadonlySet<string>, b: ReadonlySet<string>): number {
  let shared = 0;
  for (const change of a) if (b.has(change)) shared += 1;
  return a.size + b.size - 2 * shared;
}

function collectChanges(before: TlaValue, after: TlaValue, path: string, effect: Set<string>): void {
  const text = key(after);
  if (before === after || key(before) === text) return;
  if (before instanceof TlaSet && after instanceof TlaSet) {
    const [old, current] = [keysOf(before), keysOf(after)];
    for (const element of current) if (!old.has(element)) effect.add(`${path} + ${element}`);
    for (const element of old) if (!current.has(element)) effect.add(`${path} - ${element}`);
    return;
  }
  const [old, current] = [entriesOf(before), entriesOf(after)];
  if (old === undefined || current === undefined) {
    effect.add(`${path} = ${text}`);
    return;
  }
  for (const [argument, value] of current) {
    const entryPath = `${path}[${argument}]`;
    const oldValue = old.get(argument);
    if (oldValue === undefined) effect.add(`${entryPath} = ${key(value)}`);
    else collectChanges(oldValue, value, entryPath, effect);
  }
  for (const argument of old.keys()) if (!current.has(argument)) effect.add(`${path}[${argument}] removed`);
}

function keysOf(set: TlaSet): ReadonlySet<string> {
  return new Set(set.elements.map(key));
}

/** The entries of a function, tuple or record, keyed by canonical argument text. Undefined for other values. */
function entriesOf(value: TlaValue): ReadonlyMap<string, TlaValue> | undefined {
  if (typeof value !== 'object' || value instanceof TlaSet) return undefined;
  if (value instanceof TlaFunction) {
    return new Map(value.domain.map((argument, i) => [key(argument), value.values[i] as TlaValue]));
  }
  if (isTuple(value)) return new Map(value.map((element, i) => [String(i + 1), element]));
  return new Map(Object.keys(value).map((name) => [key(name), value[name] as TlaValue]));
}
