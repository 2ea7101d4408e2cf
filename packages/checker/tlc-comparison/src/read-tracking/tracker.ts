import { answer, type PredicateMemoizer, type PurePredicate } from '@synod/spec';
import { key, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';
import type { Component, StateRead, Variable } from './state-read.js';

/** The result of a function in one state, and the reads that it performed, in order of first occurrence. */
export interface TrackedResult<T> {
  readonly value: T;
  readonly reads: readonly StateRead[];
  /** Whether every variable was read in full, in which case no other state can share the result. */
  readonly readsAll: boolean;
}

/** Evaluates functions in states and records their reads. */
export interface ReadTracker<S> {
  evaluate<T>(stateId: number, evaluate: (state: S) => T): TrackedResult<T>;
}

/** An operator's memoized truth value in each state, and the read to record when that value is used. */
export interface TruthValues {
  readonly read: StateRead;
  holdsIn(state: number): boolean;
}

/**
 * Creates a tracker for states that store each variable in a field.
 *
 * @param lookUp returns the memoized truth values of an operator application, or undefined if it must be evaluated
 */
export function createReadTracker<S>(
  names: readonly string[],
  variables: readonly Variable[],
  lookUp: (operator: PurePredicate, constants: unknown, args: readonly unknown[]) => TruthValues | undefined,
): ReadTracker<S> {
  const recorder = createReadRecorder();

  /** A tracked state. Its ID is a private field, so that a modified copy does not inherit the original's ID. */
  class TrackedState implements PredicateMemoizer {
    readonly #stateId: number;

    constructor(stateId: number) {
      this.#stateId = stateId;
    }

    /** Evaluates a predicate on this state with memoization. `answer` is the method key of `PredicateMemoizer`. */
    [answer](operator: PurePredicate, constants: unknown, args: readonly unknown[]): boolean {
      const truthValues = lookUp(operator, constants, args);
      if (truthValues === undefined) return operator(constants, this, ...args);
      recorder.record(truthValues.read);
      return truthValues.holdsIn(this.#stateId);
    }
  }

  // A specification may use its whole state as a record, but `key` rejects a class that has private fields.
  Reflect.deleteProperty(TrackedState.prototype, 'constructor');

  const stateOf = (stateId: number): S => {
    const state = new TrackedState(stateId) as unknown as Record<string, TlaValue>;
    for (let i = 0; i < names.length; i++) {
      const name = names[i] as string;
      const variable = variables[i] as Variable;
      const value = variable.value(stateId);
      const proxy = track(variable, value, recorder);
      const get = (): TlaValue => {
        recorder.record(variable.fullRead);
        return value;
      };
      if (proxy === undefined) Object.defineProperty(state, name, { enumerable: true, get });
      else state[name] = proxy;
    }
    return state as S;
  };

  return {
    evaluate: (stateId, evaluate) =>
      recorder.withEvaluation((reads) => ({
        value: evaluate(stateOf(stateId)),
        reads,
        readsAll: variables.every(({ fullRead }) => recorder.hasRead(fullRead)),
      })),
  };
}

/** Records the reads of evaluations, which may be nested. */
interface ReadRecorder extends ReadListener {
  /** Runs an evaluation. It receives the list to which its reads are added. */
  withEvaluation<T>(evaluate: (reads: readonly StateRead[]) => T): T;
  /** Whether the current evaluation has performed this read. */
  hasRead(read: StateRead): boolean;
}

function createReadRecorder(): ReadRecorder {
  let reads: StateRead[] = [];
  let evaluationId = 0;
  let [mayRead, forbiddenReads] = [true, 0];
  return {
    record(read) {
      for (let coarser: StateRead | undefined = read; coarser !== undefined; coarser = coarser.impliedBy)
        if (coarser.lastEvaluation === evaluationId) return;
      if (!mayRead) {
        forbiddenReads++;
        throw forbiddenRead;
      }
      read.lastEvaluation = evaluationId;
      reads.push(read);
    },
    evaluateWithoutReads(condition, element) {
      const outer = mayRead;
      const before = forbiddenReads;
      mayRead = false;
      try {
        const result = condition(element);
        return forbiddenReads === before ? result : undefined;
      } catch {
        return undefined;
      } finally {
        mayRead = outer;
      }
    },
    withEvaluation(evaluate) {
      const outer = { reads, evaluationId, mayRead };
      reads = [];
      evaluationId = ++lastEvaluationId;
      mayRead = true;
      try {
        return evaluate(reads);
      } finally {
        ({ reads, evaluationId, mayRead } = outer);
        // Restore `lastEvaluation` on the reads of the enclosing evaluation.
        for (const read of reads) read.lastEvaluation = evaluationId;
      }
    },
    hasRead: (read) => read.lastEvaluation === evaluationId,
  };
}

/** Thrown when a predicate attempts a new read while reads are forbidden. */
const forbiddenRead = new Error('forbidden read');

/** Shared by all trackers, so that one tracker's `lastEvaluation` on a read is never mistaken for another's. */
let lastEvaluationId = 0;

/** Receives the reads of tracked values. */
export interface ReadListener {
  record(read: StateRead): void;
  /** Evaluates a predicate on an element. Returns undefined if that needs a new read or throws. */
  evaluateWithoutReads(condition: (element: TlaValue) => boolean, element: TlaValue): boolean | undefined;
}

/**
 * A proxy for a set that records its reads. Membership tests, quantifiers and filters are partial reads; any other
 * access reads the entire set.
 */
class TrackedSet {
  readonly actual: TlaSet;
  readonly component: Component;
  readonly listener: ReadListener;

  constructor(actual: TlaSet, component: Component, listener: ReadListener) {
    this.actual = actual;
    this.component = component;
    this.listener = listener;
  }

  has(element: TlaValue): boolean {
    this.listener.record(this.component.membershipRead(element));
    return this.actual.has(element);
  }

  some(condition: (element: TlaValue) => boolean): boolean {
    return this.#recordPredicateRead(condition, true).some(condition);
  }

  every(condition: (element: TlaValue) => boolean): boolean {
    return !this.some((element) => !condition(element));
  }

  filter(condition: (element: TlaValue) => boolean): TlaSet {
    return this.#recordPredicateRead(condition, false).filter(condition);
  }

  /** Records a read of which elements satisfy a predicate. If `isExistential`, it reads only whether any element does. */
  #recordPredicateRead(condition: (element: TlaValue) => boolean, isExistential: boolean): TlaSet {
    const read = this.component.predicateRead(
      (element) => this.listener.evaluateWithoutReads(condition, element),
      isExistential,
    );
    if (read !== undefined) this.listener.record(read);
    return this.actual;
  }

  [answer](operator: PurePredicate, constants: unknown, args: readonly unknown[]): boolean {
    const read = this.component.operatorRead(operator, constants, args);
    if (read !== undefined) this.listener.record(read);
    return operator(constants, read === undefined ? this.readAll() : this.actual, ...args);
  }

  readAll(): TlaSet {
    this.listener.record(this.component.fullRead);
    return this.actual;
  }

  get elements(): readonly TlaValue[] {
    return this.readAll().elements;
  }

  get keys(): readonly string[] {
    return this.readAll().keys;
  }

  get hash(): number {
    return this.readAll().hash;
  }

  get key(): string {
    return this.readAll().key;
  }

  get size(): number {
    return this.readAll().size;
  }

  [Symbol.iterator](): Iterator<TlaValue> {
    return this.readAll()[Symbol.iterator]();
  }
}

/** A proxy for a function that records which entries are read. Its domain is the same in all states. */
class TrackedFunction {
  readonly domain: readonly TlaValue[];
  readonly actual: TlaFunction;
  readonly variable: Variable;
  readonly listener: ReadListener;

  constructor(actual: TlaFunction, variable: Variable, listener: ReadListener) {
    this.domain = actual.domain;
    this.actual = actual;
    this.variable = variable;
    this.listener = listener;
  }

  valueAt(index: number): TlaValue {
    const value = this.actual.values[index] as TlaValue;
    const component = this.variable.entryAt(index);
    if (component.isSet) return trackSet(value as TlaSet, component, this.listener);
    this.listener.record(component.fullRead);
    return value;
  }

  readAll(): TlaFunction {
    this.listener.record(this.variable.fullRead);
    return this.actual;
  }

  get values(): readonly TlaValue[] {
    return this.readAll().values;
  }

  get key(): string {
    return this.readAll().key;
  }
}

// The proxies must pass `instanceof` checks. They are not subclasses, because reads of inherited instance fields would not
// be recorded.
Object.setPrototypeOf(TrackedSet.prototype, TlaSet.prototype);
Object.setPrototypeOf(TrackedFunction.prototype, TlaFunction.prototype);

function trackSet(actual: TlaSet, component: Component, listener: ReadListener): TlaValue {
  return new TrackedSet(actual, component, listener) as unknown as TlaSet;
}

/** Wraps a variable's value in a proxy. Returns undefined if values of its type cannot be tracked. */
function track(variable: Variable, value: TlaValue, listener: ReadListener): TlaValue | undefined {
  if (variable.isSet) return trackSet(value as TlaSet, variable, listener);
  if (!variable.isFunction) return undefined;
  const f = new TrackedFunction(value as TlaFunction, variable, listener);
  return f as unknown as TlaFunction;
}

/** Whether a value is a tracking proxy. */
export function isTracked(value: object): boolean {
  return value instanceof TrackedSet || value instanceof TrackedFunction;
}

/** Unwraps a proxy, and records a full read of the value and of any proxies nested in it. */
export function untrack(value: TlaValue): TlaValue {
  if (typeof value !== 'object') return value;
  if (value instanceof TrackedSet || value instanceof TrackedFunction) return value.readAll();
  // Computing the key reads every nested proxy in full.
  key(value);
  return value;
}
