import { type RemarkOptions, type Unchecked } from '@synod/checklist/internal';
import type { SpaceStep } from '@synod/state-space/internal';
import type { TraceReport } from '@synod/trace-validation/internal';

/** Options for `driveBehaviours`. */
export interface DriveOptions extends RemarkOptions {
  /** Whether to check, once in each state, that the implementation rejects the disabled steps. Default: true. */
  readonly refusals?: boolean;
  /**
   * What the program lacks: variables, such as history variables, or parts of them, such as `node[*].sent`. `observe`
   * must report everything else.
   */
  readonly hiddenVariables?: readonly string[] | undefined;
  /** Whether to shrink a failing behaviour. Default: true. */
  readonly shrink?: boolean;
  /** Called after each behaviour with the running totals. */
  readonly onProgress?: (totals: Pick<DriveReport, 'behaviours' | 'steps' | 'refusals'>) => void;
  /** Called with the message of a failure, before it is reproduced and shrunk. */
  readonly onFailure?: (message: string) => void;
  /** Called with each step that the implementation is known to have taken, and the step's source state. */
  readonly onStep?: (from: number, step: SpaceStep) => void;
}

/** The result of a model-based test, which drives an implementation through behaviours. It is plain data. */
export interface DriveReport {
  readonly spec: string;
  /** The name of the model that the implementation was checked against. */
  readonly against: string;
  readonly verdict: 'conforms' | 'diverges';
  /** The number of behaviours run. The run stops at the first failure. */
  readonly behaviours: number;
  /** The number of steps taken. */
  readonly steps: number;
  /** The number of disabled steps that were attempted and correctly rejected. */
  readonly refusals: number;
  /**
   * The number of behaviours abandoned early because the implementation chose a different transition with the same
   * action and parameters, which is allowed.
   */
  readonly left: number;
  readonly failure?: DriveFailure;
  /** Warnings from loading the model. */
  readonly warnings: readonly string[];
  /** What was not checked, and why. */
  readonly unchecked?: readonly Unchecked[];
}

/** A behaviour in which the implementation diverges from the specification. */
export interface DriveFailure {
  readonly kind: /** The implementation rejected a step that the specification allows. */
    | 'refused'
    /** The implementation took a step that the specification does not allow. */
    | 'not-allowed'
    /** The values observed after a step or a `reset` match no possible state. */
    | 'observation'
    /** The values observed after a rejected step differ from those observed before it. */
    | 'changed'
    /** An invariant or a safety property of the cfg file is violated. */
    | 'violation'
    /** An adapter method threw. */
    | 'threw';
  /** Names the failing step and what went wrong. */
  readonly message: string;
  /** The step labels of the failing behaviour after shrinking. The last label is the failing step. */
  readonly labels: readonly string[];
  /** The length of the failing behaviour before shrinking. */
  readonly foundIn: number;
  /**
   * The shrunk behaviour as trace lines for `synod validate`. `report` is present only if that trace diverges, which
   * is not the case when the implementation rejected or threw on a step that the specification allows.
   */
  readonly trace: readonly string[];
  readonly report?: TraceReport;
  /** The option `events` under which the implementation takes steps that it does not take under the present ones. */
  readonly suggestedEvents?: readonly string[];
  /** The error that was thrown, with its stack. */
  readonly thrown?: string;
}
