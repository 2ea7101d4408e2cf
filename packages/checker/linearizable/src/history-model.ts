import type { Operation } from './client-history.js';

/**
 * An object that does one thing at a time. A history is linearizable if such an object can have given all of its answers.
 *
 * @typeParam State anything but undefined. It is never changed, for other orders of the operations go on from it.
 */
export interface Model<State = unknown> {
  /** The name, for reports. */
  readonly name: string;
  readonly init: State;
  /**
   * Does one operation.
   *
   * @param args the value of the call; null if it has none
   * @param answer the value of the return. It is undefined if nobody knows it: then the operation takes effect all the same,
   *   whatever it answered.
   * @returns the next state, or undefined if the object does not give this answer in this state
   * @throws HistoryError `operation`, if the object has no such operation
   */
  step(state: State, f: string, args: unknown, answer: unknown): State | undefined;
  /**
   * All states that an operation can lead to if nobody knows its answer, where there are many, as when a value is taken out of
   * a bag. Without this function `step` gives the only one.
   */
  outcomes?(state: State, f: string, args: unknown): readonly State[];
  /** The state as text. Equal states have equal texts. Without this function it is their JSON, with sorted names. */
  key?(state: State): string;
  /** Whether an operation never changes any state. It makes histories with many reads at once easier to judge. */
  reads?(f: string, args: unknown, answer: unknown): boolean;
  /** The answer that the object gives in this state, for reports. */
  answer?(state: State, f: string, args: unknown): unknown;
  /**
   * The parts of the state that an operation is about; undefined stands for all. Operations without a common part are
   * judged on their own, each from `init`. A model with this function gets an event's `key` in its arguments, as
   * `[key, value]`. For all others, each key is an object of its own.
   */
  parts?(f: string, args: unknown): readonly string[] | undefined;
  /**
   * An operation on many parts, as far as it is about one: operations that are all possible wherever it is. Without this
   * function, parts that some operation joins can only be judged together, which takes much longer.
   */
  on?(part: string, f: string, args: unknown, answer: unknown): OnPart;
  /**
   * A good order of operations that happen at once, where later answers show one: those with lower numbers are tried first, and
   * those with `-Infinity` as soon as they are possible. It changes no verdict.
   */
  order?(operations: readonly Operation[]): ReadonlyMap<Operation, number>;
  /** The number that the answer gives to the state, if it has one. Operations take effect in the order of these numbers. */
  revision?(f: string, args: unknown, answer: unknown): Revision | undefined;
}

/** An operation as far as it is about one part of a state. */
export interface OnPart {
  readonly operations: readonly { readonly f: string; readonly args: unknown; readonly answer: unknown }[];
  /** Whether nothing is lost: if it is possible on each of its parts at one moment, it is possible. */
  readonly isWhole: boolean;
}

/** The number of a state. Each change makes a new one. */
export interface Revision {
  readonly number: number;
  /** Whether the operation has made this state; undefined if the answer does not show it. */
  readonly isNew: boolean | undefined;
}

/** A model whose answers can tell when a part of the state was changed, and how it was at a revision. */
export interface TellingModel<State = unknown> extends Model<State> {
  told(f: string, args: unknown, answer: unknown): readonly Change[];
  seen(f: string, args: unknown, answer: unknown): readonly Sighting[];
}

/** A revision that has changed this part. */
export interface Change {
  readonly part: string;
  readonly revision: number;
}

/** A part of a state that has a value. What an answer does not tell is undefined. */
export interface Seen {
  readonly value?: unknown;
  /** The revisions that created it and changed it last, and the number of changes. */
  readonly created?: number | undefined;
  readonly changed?: number | undefined;
  readonly version?: number | undefined;
}

/** An answer tells how a part was at a revision. */
export interface Sighting {
  readonly part: string;
  readonly revision: number;
  /** Undefined: it had no value. */
  readonly seen: Seen | undefined;
}

/** A value as text, the same for equal values: their JSON, with the names of each object in order. */
export function canonical(value: unknown): string {
  if (value === undefined) return 'null';
  if (typeof value === 'bigint') return String(value);
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(canonical).join(',')}]`;
  const fields = Object.entries(value)
    .filter(([, field]) => field !== undefined)
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([name, field]) => `${JSON.stringify(name)}:${canonical(field)}`);
  return `{${fields.join(',')}}`;
}
