import type {
  ActionName,
  AnyVocabulary,
  EncodedState,
  Observed,
  ObservedState,
  Vocabulary,
} from '@synod/state-space/internal';

/** A value, or a promise of one. */
export type Awaitable<T> = T | Promise<T>;

/** The arguments of `Adapter.step`: an action, its parameters, and the expected next state. */
export type StepCall<V extends Vocabulary> = {
  [A in ActionName<V>]: [
    action: A,
    /** The parameters by name, or as an array if their names are unknown. */
    params: V['actions'][A],
    /** All variables after the step. If the action may lead to several states, this identifies the intended one. */
    expected: EncodedState<V> | undefined,
  ];
}[ActionName<V>];

/**
 * The signature of `Adapter.step`. It provides the contextual parameter types of an implementation, so that testing
 * `action` narrows `params`.
 */
interface NarrowingStep<V extends Vocabulary> {
  step(...call: StepCall<V>): Awaitable<boolean | void>;
}

/**
 * Lets an implementation of `step` omit trailing parameters, which TypeScript rejects if the rest parameter is a union
 * of tuples. Overloads with different type parameters give no contextual type, so `NarrowingStep` still provides it.
 */
interface ShorterStep<V extends Vocabulary> {
  /** Makes a call resolve to the signature of `NarrowingStep`. */
  step(...call: unknown[]): Awaitable<boolean | void>;
  /** Checks the parameter types that an implementation declares. */
  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- see ShorterStep
  step<_>(
    action: ActionName<V>,
    params: V['actions'][ActionName<V>],
    expected: EncodedState<V> | undefined,
  ): Awaitable<boolean | void>;
  /** `Parameters` and `bind` use the last overload. */
  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- see ShorterStep
  step<Call extends StepCall<V>>(...call: Call): Awaitable<boolean | void>;
}

/**
 * Connects an implementation to a specification for model-based testing: it performs steps and reports the resulting
 * state. The state may contain native JavaScript values, including Sets, Maps and bigints.
 *
 * @typeParam V the actions and variables of the specification
 */
export interface NativeAdapter<V extends Vocabulary = AnyVocabulary> {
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
