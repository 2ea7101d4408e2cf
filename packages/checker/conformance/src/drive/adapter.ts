import type { ActionName, AnyVocabulary, Observed, Vocabulary } from '../model/vocabulary.js';

/** A value, or a promise of one. */
export type Awaitable<T> = T | Promise<T>;

/** The arguments of `Adapter.step`: an action, its parameters, and the expected next state. */
export type StepCall<V extends Vocabulary> = {
  [A in ActionName<V>]: [
    action: A,
    /** The parameters by name, or as an array if their names are unknown. */
    params: V['actions'][A],
    /** All variables after the step. If the action may lead to several states, this identifies the intended one. */
    expected: Required<Observed<V>> | undefined,
  ];
}[ActionName<V>];

/**
 * Connects an implementation to a specification for model-based testing: it performs steps and reports the resulting
 * state. Nothing else is needed to run generated behaviours.
 *
 * @typeParam V the actions and variables of the specification
 */
export interface Adapter<V extends Vocabulary = AnyVocabulary> {
  /** Resets the implementation to an initial state, given all of its variables. */
  reset(initial: Required<Observed<V>>): Awaitable<void>;
  /**
   * Performs one step of an action. Returns `false` if the implementation rejects the step and leaves its state
   * unchanged. It is also called for steps that the specification disables, with `expected` undefined, and must reject
   * those.
   */
  step(...call: StepCall<V>): Awaitable<boolean | void>;
  /** Returns the current values of all or some variables, as in the `state` of a trace's event. */
  observe(): Awaitable<Observed<V>>;
}
