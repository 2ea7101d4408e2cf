/** The functions with which a scenario leaves decisions to the scheduler, and records what happened. */
export interface ScenarioContext {
  /** Starts a task at any later point. The schedule fails if the task throws, rejects or never finishes. */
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

/** Creates the objects under test and spawns their callers. It runs once per schedule, and must start afresh each time. */
export type Scenario = (context: ScenarioContext) => unknown;
