// Learns which results a custom model compares, by repeating some of its steps with other results.
import { inspect, isDeepStrictEqual } from 'node:util';
import type { Model } from '@synod/linearizable';

/** A custom model, and what a check has shown about its `step`. */
export interface ObservedModel {
  readonly model: Model;
  /** The null or false that it returned where it probably meant to reject a result. */
  readonly falsyStates: ReadonlySet<unknown>;
  readonly hasMutatedState: () => boolean;
}

interface Step {
  readonly state: unknown;
  readonly f: string;
  readonly args: unknown;
  readonly result: unknown;
  readonly next: unknown;
}

/** Enough to meet a state in which the result matters. */
const maxStepsPerOperation = 1000;

const otherResults = [true, false, null, -1, 'another result'];

export function observeModel(custom: Model): ObservedModel {
  const falsyStates = new Set<unknown>();
  const samples = new Map<string, Step[]>();
  const step: Model['step'] = (state, f, args, result) => {
    const next = custom.step(state, f, args, result);
    // A state can be null, as after a deletion. It is suspect if the result caused it, or the initial state has another type.
    if (next === null || next === false) {
      const hasOtherType = custom.init !== null && typeof custom.init !== 'boolean';
      if (hasOtherType || (next !== state && attempt(custom, state, f, args, undefined) !== next))
        falsyStates.add(next);
    }
    const sample = samples.get(f) ?? [];
    if (result !== undefined && sample.length < maxStepsPerOperation)
      sample.push({ state, f, args, result, next });
    samples.set(f, sample);
    return next;
  };
  let compared: ReadonlySet<string> | undefined;
  const resultUse: NonNullable<Model['resultUse']> = (f, args, result) => {
    // The steps are repeated only after the search, so that their side effects cannot change its verdict.
    compared ??= comparedOperations(custom, [...samples.values()].flat());
    if (compared.has(f)) return 'compared';
    return isAcknowledgement(args, result) ? 'acknowledgement' : 'ignored';
  };
  const snapshot = (): string => inspect(custom.init, { depth: null, maxArrayLength: null });
  const initial = snapshot();
  return {
    model: { ...custom, step, resultUse },
    falsyStates,
    hasMutatedState: () => snapshot() !== initial,
  };
}

/** Empty for a model that rejects nothing, such as one that returns `{ ok, state }`. */
function comparedOperations(custom: Model, steps: readonly Step[]): ReadonlySet<string> {
  const compared = new Set<string>();
  let canReject = false;
  for (const { state, f, args, result, next } of steps) {
    if (canReject && compared.has(f)) continue;
    const outcomes = otherResults.map((other) => attempt(custom, state, f, args, other));
    // That an operation completes can be its whole result, as for a lock that cannot be acquired twice.
    const isConditional =
      isAcknowledgement(args, result) &&
      (next === undefined || attempt(custom, next, f, args, result) === undefined);
    if (isConditional || outcomes.some((outcome) => !isDeepStrictEqual(outcome, next))) compared.add(f);
    canReject ||= isConditional || [next, ...outcomes].some((outcome) => (outcome ?? false) === false);
  }
  return canReject ? compared : new Set();
}

function isAcknowledgement(args: unknown, result: unknown): boolean {
  return result === null || result === 'ok' || isDeepStrictEqual(result, args);
}

function attempt(custom: Model, ...args: Parameters<Model['step']>): unknown {
  try {
    return custom.step(...args);
  } catch {
    // The model need not expect a result that the history does not have.
    return undefined;
  }
}
