import type { Grade } from '@synod/course/internal';
import type { Course } from '../learn/types.js';
import type { RefinementInfo, StepImage } from '../refinement/types.js';
import type {
  EnabledStep,
  FalseFormula,
  ModelSource,
  OpenedModel,
  Path,
  Problem,
  SearchResult,
  StateInfo,
  StateText,
  ValenceLevels,
  ValidatedTrace,
} from '../types.js';
import { describeCourse, gradeExercise } from './course.js';
import { findCounterexample } from './find-counterexample.js';
import { ModelSession } from './model-session.js';
import { toProblem } from './problem.js';
import { mapStep, openRefinements } from './refinement.js';
import { type TraceFile, type ValidationOptions, validateTraceFiles } from './validate-trace.js';

/** The methods that the page can call on its worker. */
export interface WorkerApi {
  open(source: ModelSource): OpenedModel;
  inspect(state: number): StateInfo;
  /** The states along a path, as far as its steps are enabled. */
  replay(path: Path): readonly EnabledStep[];
  /** The false guards of the steps that are disabled in this state. */
  disabledSteps(state: number): readonly FalseFormula[];
  /** For each state, its valence: the values that can still be decided from it. */
  valences(states: readonly number[]): ReturnType<ModelSession['valences']>;
  /** A state and its successors up to three steps ahead, grouped by depth, each with its valence. */
  openRefinements(source: ModelSource): RefinementInfo;
  mapStep(before: StateText | undefined, after: StateText): readonly StepImage[];
  valenceLevels(state: number): ValenceLevels | undefined;
  course(): Course;
  grade(exercise: string, text: string): Grade;
  findCounterexample(source: ModelSource): SearchResult;
  validate(files: readonly TraceFile[], source: ModelSource, options: ValidationOptions): ValidatedTrace;
}

export interface WorkerRequest {
  readonly id: number;
  readonly name: keyof WorkerApi;
  readonly args: readonly unknown[];
}

/** The result of a request, or its error. */
export interface WorkerResponse {
  readonly id: number;
  readonly result?: unknown;
  readonly problem?: Problem;
}

/** The number of states that a running search has found. */
export interface WorkerProgress {
  readonly states: number;
}

const progressIntervalMs = 200;

let lastProgressTime = 0;

function postProgress({ states }: WorkerProgress): void {
  if (performance.now() - lastProgressTime < progressIntervalMs) return;
  lastProgressTime = performance.now();
  postMessage({ states });
}

let session: ModelSession | undefined;

function currentSession(): ModelSession {
  if (session === undefined) throw new Error('no specification is open');
  return session;
}

const handlers: { readonly [Name in keyof WorkerApi]: (...args: Parameters<WorkerApi[Name]>) => unknown } = {
  async open(source) {
    session = await ModelSession.open(source);
    return session.info;
  },
  inspect: (state) => currentSession().inspect(state),
  replay: (path) => currentSession().replay(path),
  valences: (states) => currentSession().valences(states),
  valenceLevels: (state) => currentSession().valenceLevels(state),
  findCounterexample: (source) => findCounterexample(source, postProgress),
  disabledSteps: (state) => currentSession().disabledSteps(state),
  validate: validateTraceFiles,
  openRefinements,
  mapStep,
  course: describeCourse,
  grade: gradeExercise,
};

addEventListener('message', ({ data }: MessageEvent<WorkerRequest>) => {
  const { id, name, args } = data;
  const handler = handlers[name] as (...all: readonly unknown[]) => unknown;
  void (async () => handler(...args))()
    .then((value): WorkerResponse => ({ id, result: value }))
    .catch((error: unknown): WorkerResponse => ({ id, problem: toProblem(error) }))
    .then((message) => postMessage(message));
});
