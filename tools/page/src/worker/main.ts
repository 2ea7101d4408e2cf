import { EvaluationError, InputError } from '@synod/tla';
import type {
  FalseFormula,
  ModelSource,
  OpenedModel,
  Problem,
  SearchResult,
  StateInfo,
  ValenceNode,
  ValidatedTrace,
} from '../types.js';
import { ModelSession } from './model-session.js';
import { type TraceFile, type ValidationOptions, validateTraceFiles } from './validate-trace.js';

/** The methods that the page can call on its worker. */
export interface WorkerApi {
  open(source: ModelSource): OpenedModel;
  inspect(state: number): StateInfo;
  /** The false guards of the steps that are disabled in this state. */
  disabledSteps(state: number): readonly FalseFormula[];
  /** For each state, its valence: the values that can still be decided from it. */
  valences(states: readonly number[]): readonly (readonly string[])[] | undefined;
  /** A state and its successors up to three steps ahead, grouped by depth, each with its valence. */
  valenceLevels(state: number): readonly (readonly ValenceNode[])[] | undefined;
  findCounterexample(): SearchResult;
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
  valences: (states) => currentSession().valences(states),
  valenceLevels: (state) => currentSession().valenceLevels(state),
  findCounterexample: () => currentSession().findCounterexample(),
  disabledSteps: (state) => currentSession().disabledSteps(state),
  validate: validateTraceFiles,
};

addEventListener('message', ({ data }: MessageEvent<WorkerRequest>) => {
  const { id, name, args } = data;
  const handler = handlers[name] as (...all: readonly unknown[]) => unknown;
  void (async () => handler(...args))()
    .then((value): WorkerResponse => ({ id, result: value }))
    .catch((error: unknown): WorkerResponse => ({ id, problem: toProblem(error) }))
    .then((message) => postMessage(message));
});

function toProblem(error: unknown): Problem {
  const hasLocation = error instanceof InputError || error instanceof EvaluationError;
  if (!hasLocation) return { message: error instanceof Error ? error.message : String(error) };
  const { file, line, column } = error.place;
  return {
    message: error.message,
    ...(file === undefined ? {} : { file }),
    ...(line === undefined ? {} : { line }),
    ...(column === undefined ? {} : { column }),
  };
}
