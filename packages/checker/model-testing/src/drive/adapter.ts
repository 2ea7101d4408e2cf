import type {
  ActionName,
  AnyVocabulary,
  EncodedState,
  NativeEvent,
  Observed,
  ObservedState,
  Vocabulary,
} from '@synod/state-space/internal';

/** A value, or a promise of one. */
export type Awaitable<T> = T | Promise<T>;

/** The arguments of `Adapter.step`: an action, its parameters, and the expected next state. */
export type StepCall<V extends Vocabulary, State = EncodedState<V>> = {
  [A in ActionName<V>]: [
    action: A,
    /** The parameters by name, or as an array if their names are unknown. */
    params: V['actions'][A],
    /** All variables after the step. If the action may lead to several states, this identifies the intended one. */
    expected: State | undefined,
  ];
}[ActionName<V>];

/**
 * The signature of `Adapter.step`. It provides the contextual parameter types of an implementation, so that testing
 * `action` narrows `params`.
 */
interface NarrowingStep<V extends Vocabulary, State = EncodedState<V>> {
  step(...call: StepCall<V, State>): Awaitable<boolean | void>;
}

/**
 * Lets an implementation of `step` omit trailing parameters, which TypeScript rejects if the rest parameter is a union
 * of tuples. Overloads with different type parameters give no contextual type, so `NarrowingStep` still provides it.
 */
interface ShorterStep<V extends Vocabulary, State = EncodedState<V>> {
  /** Makes a call resolve to the signature of `NarrowingStep`. */
  step(...call: unknown[]): Awaitable<boolean | void>;
  /** Checks the parameter types that an implementation declares. */
  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- see ShorterStep
  step<_>(
    action: ActionName<V>,
    params: V['actions'][ActionName<V>],
    expected: State | undefined,
  ): Awaitable<boolean | void>;
  /** `Parameters` and `bind` use the last overload. */
  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- see ShorterStep
  step<Call extends StepCall<V, State>>(...call: Call): Awaitable<boolean | void>;
}

/**
 * Connects an implementation to a specification for model-based testing: it performs steps and reports the resulting
 * state. The state may contain native JavaScript values, including Sets, Maps and bigints.
 *
 * @typeParam V the actions and variables of the specification
 */
export interface NativeAdapter<V extends Vocabulary = AnyVocabulary> {
  /** It receives values in the trace format. For JavaScript values, see `NativeValuesAdapter`. */
  readonly nativeValues?: false | undefined;
  /** Resets the implementation to an initial state, given all of its variables. */
  reset(initial: EncodedState<V>): Awaitable<void>;
  /**
   * Performs one step of an action. Returns `false` if the implementation rejects the step and leaves its state
   * unchanged. It is also called for steps that the specification disables, with `expected` undefined, and must reject
   * those. Write it as `step(action, params)` or `step(action, params, expected)`.
   */
  step: NarrowingStep<V>['step'] | ShorterStep<V>['step'];
  /** Returns the current values of all or some variables. A Set or Map is compared by its entire contents. */
  observe(): Awaitable<ObservedState<V>>;
}

/** An adapter that reports its state as JSON in the trace format. */
export interface Adapter<V extends Vocabulary = AnyVocabulary> extends NativeAdapter<V> {
  /** Returns the current values of all or some variables, as in the `state` of a trace's event. */
  observe(): Awaitable<Observed<V>>;
}

/**
 * An adapter with which `assertConforms`, given `{ snapshot: true }`, makes every request in every state of the
 * implementation, even a hidden one.
 */
export interface SnapshotAdapter<V extends Vocabulary = AnyVocabulary> extends NativeAdapter<V> {
  /**
   * Returns all the data that can affect a later step, or a promise of it. The same requests after a reset must give
   * the same data, so it must omit times and random IDs.
   */
  snapshot(): unknown;
}

/** The actions and variables that a reducer's types describe. */
type VocabularyOf<State, Event extends { readonly type: string }> = {
  readonly actions: { readonly [E in Event as E['type']]: Omit<E, 'type'> };
  readonly variables: keyof State & string;
  readonly state: State;
};

/** A state of an unknown specification. */
export type AnyState = { readonly [variable: string]: unknown };

/**
 * An adapter that receives parameters and states as a reducer does: with Sets, Maps and arrays in place of the trace
 * format. Every call gets new objects.
 *
 * @typeParam State the type `NAMEState` that `synod types` generates
 * @typeParam Event the type `NAMEEvent` that `synod types` generates
 */
export interface NativeValuesAdapter<
  State = AnyState,
  Event extends { readonly type: string } = NativeEvent,
> {
  readonly nativeValues: true;
  /** Resets the implementation to an initial state, given all of its variables. */
  reset(initial: State): Awaitable<void>;
  /** Like `NativeAdapter.step`. The parameters are the fields of a reducer's event, except for `type`. */
  step:
    | NarrowingStep<VocabularyOf<State, Event>, State>['step']
    | ShorterStep<VocabularyOf<State, Event>, State>['step'];
  /** Returns the current values of all or some variables. */
  observe(): Awaitable<NoInfer<Partial<State> | ObservedState<VocabularyOf<State, Event>>>>;
  /** See `SnapshotAdapter`. */
  snapshot?(): unknown;
}

/** Every kind of adapter. */
export type AnyAdapter<V extends Vocabulary, State, Event extends { readonly type: string }> =
  Adapter<V> | NativeAdapter<V> | SnapshotAdapter<V> | NativeValuesAdapter<State, Event>;

/** Any adapter, as the driver sees it. */
export interface UntypedAdapter {
  readonly nativeValues?: unknown;
  reset(initial: unknown): Awaitable<void>;
  step(action: string, params: unknown, expected: unknown): Awaitable<boolean | void>;
  observe(): unknown;
}
