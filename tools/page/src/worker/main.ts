import type { Course } from '../learn/types.js';
import type { Outline, StepExplanation } from '../run/types.js';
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
import { checkFiles } from './check-files.js';
import { describeCourse, gradeExercise, runOwnCluster } from './course.js';
import { Explainer } from './explain.js';
import { evaluateAlong } from './expressions.js';
import { searchWithout } from './find-counterexample.js';
import { ModelSession } from './model-session.js';
import { validatePaxosRun } from './paxos-kit.js';
import { toProblem } from './problem.js';
import { continueToViolation } from './reach-goal.js';
import { type TraceFile, type ValidationOptions, validateTraceFiles } from './validate-trace.js';

type Resolved<F extends (...args: never[]) => unknown> = (...args: Parameters<F>) => Awaited<ReturnType<F>>;

/** The methods that the page can call on its worker. `off` has the ids of the guards that are switched off. */
export interface WorkerApi {
  open(source: ModelSource, off: readonly string[]): OpenedModel & Outline;
  inspect(state: StateText): StateInfo;
  explain(before: StateText | undefined, step: EnabledStep): StepExplanation;
  /** The states along a path, as far as its steps are enabled. */
  replay(path: Path, start?: StateText): readonly EnabledStep[];
  /** The false guards of the steps that are disabled in this state. */
  disabledSteps(state: number): readonly FalseFormula[];
  /** For each state, its valence: the values that can still be decided from it. */
  valences(states: readonly number[]): ReturnType<ModelSession['valences']>;
  /** A state and its successors up to three steps ahead, grouped by depth, each with its valence. */
  valenceLevels(state: number): ValenceLevels | undefined;
  evaluateAlong: Resolved<typeof evaluateAlong>;
  continueToViolation: Resolved<typeof continueToViolation>;
  checkFiles: Resolved<typeof checkFiles>;
  course(): Course;
  grade: Resolved<typeof gradeExercise>;
  runCluster: Resolved<typeof runOwnCluster>;
  findCounterexample(source: ModelSource, off: readonly string[]): SearchResult;
  validate(files: readonly TraceFile[], source: ModelSource, options: ValidationOptions): ValidatedTrace;
  validatePaxosRun: WorkerApi['validate'];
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

let opened: { readonly session: ModelSession; readonly explainer: Explainer } | undefined;

function current(): NonNullable<typeof opened> {
  if (opened === undefined) throw new Error('no specification is open');
  return opened;
}

const handlers: { readonly [Name in keyof WorkerApi]: (...args: Parameters<WorkerApi[Name]>) => unknown } = {
  async open(source, off) {
    const explainer = await Explainer.open(source, off);
    opened = { explainer, session: await ModelSession.open(explainer.weakened) };
    return { ...opened.session.info, ...explainer.outline };
  },
  inspect: (state) => current().session.inspect(current().session.idOf(state)),
  explain(before, step) {
    const { explainer, session } = current();
    const path = { path: [step.isObserved === true ? '' : step.label], states: [step.state] };
    const computed = step.to < 0 ? session.replay(path, before)[before ? 1 : 0] : undefined;
    return { ...explainer.explain(before, step), computed };
  },
  replay: (path, start) => current().session.replay(path, start),
  valences: (states) => current().session.valences(states),
  valenceLevels: (state) => current().session.valenceLevels(state),
  disabledSteps: (state) => current().session.disabledSteps(state),
  findCounterexample: (source, off) => searchWithout(source, off, postProgress),
  evaluateAlong,
  continueToViolation,
  validate: validateTraceFiles,
  validatePaxosRun,
  checkFiles,
  course: describeCourse,
  grade: gradeExercise,
  runCluster: runOwnCluster,
};

addEventListener('message', ({ data }: MessageEvent<WorkerRequest>) => {
  const { id, name, args } = data;
  const handler = handlers[name] as (...all: readonly unknown[]) => unknown;
  void (async () => handler(...args))()
    .then((value): WorkerResponse => ({ id, result: value }))
    .catch((error: unknown): WorkerResponse => ({ id, problem: toProblem(error) }))
    .then((message) => postMessage(message));
});
