import type { Operation } from './history.js';

/**
 * The sequential specification of an object. A history is linearizable if this object could have produced all its
 * results.
 *
 * @typeParam State any value except undefined. States must be immutable, because the search backtracks to them
 */
export interface Model<State = unknown> {
  /** The name, for reports. */
  readonly name: string;
  readonly init: State;
  /** Whether `init` stands for a write before the history, so that reads alone examine something. */
  readonly hasInitialValue?: boolean;
  /**
   * Applies one operation.
   *
   * @param f the operation's name, as in Jepsen histories
   * @param args the invocation's `value` field; null if it has none
   * @param result the recorded result. Undefined if it is unknown: the operation then takes effect, and any result is
   * accepted
   * @returns the next state, or undefined if this result is impossible in this state
   * @throws HistoryError `operation` if the object has no such operation
   */
  step(state: State, f: string, args: unknown, result: unknown): State | undefined;
  /**
   * All states that an operation with an unknown result can lead to, if there are several, as when a value is removed
   * from a bag. By default, the only outcome is the state that `step` returns.
   */
  outcomes?(state: State, f: string, args: unknown): readonly State[];
  /**
   * A string that identifies the state: two keys must be equal exactly if their states are. The default reads its
   * contents: objects with sorted properties, and Maps and Sets in insertion order. An object with private fields
   * equals only itself.
   */
  key?(state: State): string;
  /** Whether an operation is read-only in every state. It speeds up histories with many concurrent reads. */
  reads?(f: string, args: unknown, result: unknown): boolean;
  /** The result that the operation would have in this state, for reports. */
  answer?(state: State, f: string, args: unknown): unknown;
  /**
   * The parts of the state, such as keys, that an operation accesses; undefined means all. Operations without a common
   * part are checked independently, each from `init`. A model with this method receives an event's `key` in its
   * arguments, as `[key, value]`. For other models, each key is a separate object.
   */
  parts?(f: string, args: unknown): readonly string[] | undefined;
  /**
   * Projects a multi-part operation onto one part. The projected operations must be possible whenever the original is.
   * Without this method, parts that share an operation must be checked together, which takes much longer.
   */
  on?(part: string, f: string, args: unknown, result: unknown): Projection;
  /**
   * A search heuristic that ranks operations, for models in which later results reveal the order of concurrent ones.
   * Lower ranks are tried first, and an operation with the rank `-Infinity` is tried as soon as it is possible. Ranks
   * do not affect the verdict.
   */
  order?(operations: readonly Operation[]): ReadonlyMap<Operation, number>;
  /** What `step` does with a known result. By default, every result counts as compared. */
  resultUse?(f: string, args: unknown, result: unknown): ResultUse;
  /** The revision that the result reports, if any. Operations must take effect in revision order. */
  revision?(f: string, args: unknown, result: unknown): Revision | undefined;
}

/**
 * `acknowledgement`: the result says only that the operation took effect. `ignored`: it says more than the model reads,
 * or lacks something. `misnamed`: it lacks something that this field seems to hold.
 */
export type ResultUse = 'compared' | 'acknowledgement' | 'ignored' | { readonly misnamed: string };

/** The projection of an operation onto one part of the state. */
export interface Projection {
  /** `answer` is the operation's result. */
  readonly operations: readonly { readonly f: string; readonly args: unknown; readonly answer: unknown }[];
  /**
   * Whether the projection is exact: the operation is possible if all its projections are possible at the same instant.
   */
  readonly isWhole: boolean;
}

/** The revision of a state. Each change creates a new one. */
export interface Revision {
  readonly number: number;
  /** Whether the operation created this revision; undefined if the result does not show it. */
  readonly isNew: boolean | undefined;
}

/** A model whose results can report the revisions at which a part of the state changed, and its value at a revision. */
export interface RevisionedModel<State = unknown> extends Model<State> {
  reportedChanges(f: string, args: unknown, result: unknown): readonly Change[];
  observations(f: string, args: unknown, result: unknown): readonly Observation[];
}

/** A revision at which a part of the state, such as a key, changed. */
export interface Change {
  readonly part: string;
  readonly revision: number;
}

/** The observed state of an existing part, such as a key. Fields that the result does not report are undefined. */
export interface ObservedState {
  readonly value?: unknown;
  /** These three fields are etcd's create revision, mod revision and version. */
  readonly created?: number | undefined;
  readonly changed?: number | undefined;
  readonly version?: number | undefined;
}

/** The state of a part at a revision, as reported by an operation's result. */
export interface Observation {
  readonly part: string;
  readonly revision: number;
  /** Undefined if the part had no value. */
  readonly observed: ObservedState | undefined;
}
