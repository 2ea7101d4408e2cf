// Learns which results a custom model compares, by repeating some of its steps with other results.
import type { Model } from './model.js';
import { returnsValue } from './read/unused-fields.js';
import { exactKey, identityOf } from './values.js';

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

/** Node's `inspect` and `isDeepStrictEqual` see more than the default, but a browser has neither. */
export interface Inspector {
  readonly describe: (value: unknown) => string;
  readonly isEqual: (a: unknown, b: unknown) => boolean;
}

const byContents: Inspector = {
  describe: contentsOf,
  isEqual: (a, b) => a === b || (typeof a === typeof b && contentsOf(a) === contentsOf(b)),
};

function contentsOf(value: unknown): string {
  try {
    return exactKey(value);
  } catch {
    // The states of a model with a `key` may have cycles.
    return identityOf(value as object);
  }
}

const trustedSteps = new WeakSet<object>();

/** Marks a model as built in, or as observed already. A copy with another `step` is custom again. */
export function trusted<State>(model: Model<NoInfer<State>>): Model<State> {
  trustedSteps.add(Reflect.get(model, 'step'));
  return model;
}

export function isTrusted(model: Model): boolean {
  return trustedSteps.has(Reflect.get(model, 'step'));
}

interface ObserveOptions {
  readonly inspector?: Inspector | undefined;
  /** Whether the states that would be listed in `falsyStates` reject the result instead. */
  readonly rejectsSuspects?: boolean;
}

export function observeModel(
  custom: Model,
  { inspector = byContents, rejectsSuspects }: ObserveOptions,
): ObservedModel {
  const { describe, isEqual } = inspector;
  const falsyStates = new Set<unknown>();
  const samples = new Map<string, Step[]>();
  const step: Model['step'] = (state, f, args, result) => {
    const next = custom.step(state, f, args, result);
    // A state can be null, as after a deletion. It is suspect if the result caused it, or the initial state has another type.
    if (next === null || next === false) {
      const hasOtherType = custom.init !== null && (next === null || typeof custom.init !== 'boolean');
      const mayDependOnResult =
        next !== state && attempt(() => custom.outcomes?.(state, f, args).includes(next)) !== true;
      if (
        hasOtherType ||
        (mayDependOnResult && attempt(() => custom.step(state, f, args, undefined)) !== next)
      ) {
        if (rejectsSuspects === true) return undefined;
        falsyStates.add(next);
      }
    }
    // A hard search rejects thousands of steps first, and only an accepted one shows that the result matters.
    const sample = samples.getOrInsert(`${next === undefined} ${f}`, []);
    if (result !== undefined && sample.length < maxStepsPerOperation)
      sample.push({ state, f, args, result, next });
    return next;
  };
  let compared: ReadonlySet<string> | undefined;
  const resultUse: NonNullable<Model['resultUse']> = (f, args, result) => {
    // The steps are repeated only after the search, so that their side effects cannot change its verdict.
    compared ??= comparedOperations(custom, [...samples.values()].flat(), isEqual);
    if (compared.has(f)) return 'compared';
    if (returnsValue.test(f)) return 'ignored';
    if (custom.resultUse?.(f, args, result) === 'acknowledgement') return 'acknowledgement';
    // The checker itself compares the revision of a write.
    if (custom.revision?.(f, args, result) !== undefined) return 'acknowledgement';
    return isAcknowledgement(args, result, isEqual) ? 'acknowledgement' : 'ignored';
  };
  const snapshot = (state: unknown): string => `${custom.key?.(state) ?? ''} ${describe(state)}`;
  let initial: { readonly state: unknown; readonly text: string } | undefined;
  const hasOtherOutcome = ({ state, f, args, result, next }: Step): boolean =>
    (attempt(() => custom.step(state, f, args, result)) === undefined) !== (next === undefined);
  return {
    model: trusted({
      ...boundMethods(custom),
      name: custom.name,
      // A getter may give each object a state of its own.
      get init(): unknown {
        const state = custom.init;
        initial ??= { state, text: snapshot(state) };
        return state;
      },
      step,
      resultUse,
    }),
    falsyStates,
    hasMutatedState: () =>
      (initial !== undefined && snapshot(initial.state) !== initial.text) ||
      [...samples.values()].some((steps) => steps.some(hasOtherOutcome)),
  };
}

/** A spread would lose the methods of a class. */
function boundMethods(custom: Model): Partial<Model> {
  const names =
    'outcomes key reads answer parts on order revision reportedChanges observations hasInitialValue'.split(
      ' ',
    );
  return Object.fromEntries(
    names.map((name) => {
      const member: unknown = Reflect.get(custom, name);
      return [name, typeof member === 'function' ? member.bind(custom) : member];
    }),
  );
}

/** Empty for a model that rejects nothing, such as one that returns `{ ok, state }`. */
function comparedOperations(
  custom: Model,
  steps: readonly Step[],
  isEqual: Inspector['isEqual'],
): ReadonlySet<string> {
  const compared = new Set<string>();
  const keyOf = (state: unknown): unknown => attempt(() => custom.key?.(state)) ?? state;
  let canReject = false;
  for (const { state, f, args, result, next } of steps) {
    if (canReject && compared.has(f)) continue;
    const outcomes = otherResults.map((other) => attempt(() => custom.step(state, f, args, other)));
    const onlyAcknowledges = isAcknowledgement(args, result, isEqual);
    const differs = (outcome: unknown): boolean => {
      if (outcome === next) return false;
      if (Object(outcome) !== outcome || Object(next) !== next) return !isEqual(outcome, next);
      // Comparing large states after every write would cost more than the search.
      return !onlyAcknowledges && !isEqual(keyOf(outcome), keyOf(next));
    };
    // That an operation completes can be its whole result, as for a lock that cannot be acquired twice.
    const isConditional =
      onlyAcknowledges &&
      (next === undefined || attempt(() => custom.step(next, f, args, result)) === undefined);
    if (isConditional || outcomes.some(differs)) compared.add(f);
    canReject ||= isConditional || [next, ...outcomes].some((outcome) => (outcome ?? false) === false);
  }
  return canReject ? compared : new Set();
}

function isAcknowledgement(args: unknown, result: unknown, isEqual: Inspector['isEqual']): boolean {
  return result === null || result === 'ok' || isEqual(result, args);
}

function attempt(call: () => unknown): unknown {
  try {
    return call();
  } catch {
    // The model need not expect a result that the history does not have.
    return undefined;
  }
}
