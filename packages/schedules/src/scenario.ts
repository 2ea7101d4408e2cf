/** The part of `ScheduleContext` that needs no results of tasks and no `perform`. Users implement it, so it must not grow. */
export interface ScenarioContext {
  /** Starts a task at any later point. */
  readonly spawn: (label: string, task: () => unknown) => void;
  /** Stands for I/O: the promise resolves in any later turn of the event loop. */
  readonly pause: (label: string) => Promise<void>;
  /** Returns any of the values. Put the ordinary one first. */
  readonly choose: <const Value>(values: readonly Value[]) => Value;
  /**
   * Records a step of the specification.
   *
   * @param params the action's parameters, by name or by position
   * @param state the values of some variables after the step
   */
  readonly log: (action: string, params?: object, state?: object) => void;
}

/** The functions with which a scenario leaves decisions to the scheduler, and records what happened. */
export interface ScheduleContext extends ScenarioContext {
  /**
   * Starts a task at any later point, and resolves to its result. The schedule fails if the task never finishes, fails an
   * assertion, or throws an error that nobody catches.
   */
  readonly spawn: <Result>(label: string, task: () => Result) => Promise<Awaited<Result>>;
  /**
   * Does real work, such as a query of an embedded database, in any later turn. Nothing else in the scenario runs until
   * that work has finished.
   */
  readonly perform: <Result>(label: string, work: () => Result) => Promise<Awaited<Result>>;
}

/** Creates the objects under test and spawns their callers. It runs once per schedule, and must start afresh each time. */
export type ScheduleScenario = (context: ScheduleContext) => unknown;

/** A scenario that needs only a `ScenarioContext`. To await `spawn` or call `perform`, use `ScheduleScenario`. */
export type Scenario = (context: ScenarioContext) => unknown;
