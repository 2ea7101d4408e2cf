import { type Dispatch, type StateUpdater, useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type {
  EnabledStep,
  FalseFormula,
  OpenedModel,
  Path,
  Problem,
  SearchResult,
  SpecificationViewState,
  StateInfo,
  ValenceLevels,
} from '../types.js';
import { problemOf, WorkerClient } from '../worker/client.js';
import { type Search, useSearch } from './use-search.js';

/** What the worker has computed about the current state. The fields arrive one at a time. */
export interface StateDetails extends Partial<StateInfo> {
  readonly disabled?: readonly FalseFormula[];
  /** The valence of the current state (the values that can still be decided), followed by the valence after each enabled step. */
  readonly valences?: readonly (readonly string[])[] | undefined;
  /** The name of the set of decided values. */
  readonly decisions?: string | undefined;
  readonly valenceLevels?: ValenceLevels | undefined;
}

/** The state and controls of the specification view. */
export interface SpecificationExplorer {
  readonly openedModel: OpenedModel | undefined;
  readonly problem: Problem | undefined;
  /** The states on the path, each with the step that led to it, including any states after `position`. */
  readonly run: readonly EnabledStep[];
  readonly position: number;
  readonly details: StateDetails;
  readonly search: Search;
  /** How the behaviour that the search found is shown: replayed as `run`, or listed instead of it. Undefined if it is not shown. */
  readonly resultDisplay: 'replayed' | 'listed' | undefined;
  /** What the worker is doing, while the user has to wait for it. */
  readonly activity: string | undefined;
  readonly goTo: (position: number) => void;
  readonly takeStep: (step: EnabledStep) => void;
  readonly replay: (target: Path) => void;
}

/** The run, and the search result that it was last set for. */
interface RunState {
  readonly run: readonly EnabledStep[];
  readonly position: number;
  readonly result?: SearchResult;
  readonly display?: SpecificationExplorer['resultDisplay'];
}

/** A longer counterexample is listed, because the URL holds every step of a run. */
const maxReplayedStates = 1000;

/** Opens a specification in the worker, and queries the worker about the current state. */
export function useSpecification(
  viewState: SpecificationViewState,
  onPathChange: (viewState: SpecificationViewState) => void,
  { stepsOnly = false }: { readonly stepsOnly?: boolean } = {},
): SpecificationExplorer {
  const worker = useRef(new WorkerClient());
  const [openedModel, setOpened] = useState<OpenedModel>();
  const [problem, setProblem] = useState<Problem>();
  const [runState, setRun] = useState<RunState>({ run: [], position: 0 });
  const { run, position } = runState;
  const search = useSearch();
  const [activity, setActivity] = useState<string>();
  const { call, runTask } = useWorkerCalls(worker.current, (error) => {
    setActivity(undefined);
    setProblem(error);
  });
  const replay = async (model: OpenedModel, target: Path): Promise<void> => {
    const steps = await call('replay', target);
    setRun({ run: steps, position: steps.length - 1 });
    setActivity(undefined);
    setProblem(model.problem ?? replayProblem(steps.length, target));
  };
  // A layout effect, so that the verdict on the previous source is never shown beside the new one.
  useLayoutEffect(() => {
    if (viewState.find === true) search.start(viewState.source);
    else search.clear();
    setActivity(`Compiling ${viewState.source.root}…`);
    // Restart a busy worker, because evaluation of the previous model may never finish.
    const { isBusy } = worker.current;
    if (isBusy) worker.current.stop();
    runTask(async () => {
      const model = await call('open', viewState.source).catch((error: unknown) => {
        if (isBusy) setRun({ run: [], position: 0 });
        throw error;
      });
      setOpened(model);
      await replay(model, viewState);
    });
  }, [viewState]);
  // Wait until the model is open, or its initial run would replace the counterexample.
  useShownResult(activity === undefined ? search.result : undefined, worker.current, [runState, setRun]);
  useEffect(() => () => worker.current.stop(), []);
  const state = run[position];
  const details = useStateDetails(state, { call, runTask }, stepsOnly);
  useLayoutEffect(() => {
    if (state !== undefined)
      onPathChange({ source: viewState.source, path: toPath(run.slice(0, position + 1)) });
  }, [state]);
  return {
    openedModel,
    problem,
    run,
    position,
    details,
    search,
    resultDisplay: runState.result === search.result ? runState.display : undefined,
    activity,
    goTo: (next) =>
      setRun({ ...runState, position: next, ...(runState.display === 'listed' && { display: undefined }) }),
    takeStep: (step) => setRun({ run: [...run.slice(0, position + 1), step], position: position + 1 }),
    replay: (target) => openedModel && runTask(() => replay(openedModel, target)),
  };
}

/** Shows the behaviour that a search has found. */
function useShownResult(
  result: SearchResult | undefined,
  worker: WorkerClient,
  [runState, setRun]: readonly [RunState, Dispatch<StateUpdater<RunState>>],
): void {
  useLayoutEffect(() => {
    if (result === undefined || result.states.length === 0) return;
    const listed: RunState = { ...runState, result, display: 'listed' };
    // A busy worker may take long to replay the behaviour, so it is listed meanwhile.
    const waiting = worker.isBusy ? listed : runState;
    setRun(waiting);
    void replayResult(result, worker).then((replayed) =>
      // The user may have moved on.
      setRun((current) => (current === waiting ? (replayed ?? listed) : current)),
    );
  }, [result]);
}

/** Returns undefined for a lasso, a long behaviour, or one with a step that only a search can evaluate, as with TLCGet. */
async function replayResult(result: SearchResult, worker: WorkerClient): Promise<RunState | undefined> {
  const { violation, states } = result;
  if (violation?.loop !== undefined || states.length > maxReplayedStates) return undefined;
  const steps = await worker.call('replay', result).catch(() => []);
  return steps.length < states.length
    ? undefined
    : { run: steps, position: steps.length - 1, result, display: 'replayed' };
}

/** Queries the worker about a state. Late responses about a previous state are discarded. */
function useStateDetails(
  state: EnabledStep | undefined,
  { call, runTask }: WorkerCalls,
  stepsOnly: boolean,
): StateDetails {
  const [details, setDetails] = useState<StateDetails & { readonly forState?: EnabledStep }>({});
  useLayoutEffect(() => {
    if (state === undefined) return undefined;
    let isStale = false;
    setDetails({ forState: state });
    const add = (fields: StateDetails): boolean => {
      if (!isStale) setDetails((current) => ({ ...current, ...fields }));
      return !isStale;
    };
    runTask(async () => {
      const info = await call('inspect', state.to);
      if (!add(info) || stepsOnly || !add({ disabled: await call('disabledSteps', state.to) })) return;
      const valences = await call('valences', [state.to, ...info.next.map(({ to }) => to)]);
      if (add({ valences: valences?.values, decisions: valences?.name }))
        add({ valenceLevels: await call('valenceLevels', state.to) });
    });
    return () => {
      isStale = true;
    };
  }, [state]);
  return details.forState === state ? details : {};
}

interface WorkerCalls {
  readonly call: WorkerClient['call'];
  /** Runs an asynchronous task, and shows any error that the worker reports. */
  readonly runTask: (task: () => Promise<void>) => void;
}

function useWorkerCalls(worker: WorkerClient, setProblem: (problem: Problem) => void): WorkerCalls {
  return {
    call: (name, ...args) => worker.call(name, ...args),
    runTask(task) {
      void task().catch((error: unknown) => setProblem(problemOf(error)));
    },
  };
}

/** Encodes a run as the path that appears in the URL. */
export function toPath(run: readonly EnabledStep[]): readonly string[] {
  return run.map(({ label, to, occurrence = 0 }) => {
    if (label === '') return String(to);
    return occurrence === 0 ? label : `${label}~${occurrence}`;
  });
}

/** Explains why a replay reached fewer states than its path has. */
function replayProblem(reached: number, { path, states }: Path): Problem | undefined {
  if (reached === 0)
    return {
      message:
        states?.[0] === undefined
          ? 'The specification has no initial state.'
          : 'The behaviour does not start in an initial state.',
    };
  const label = path[reached];
  return label === undefined
    ? undefined
    : { message: `Step ${reached}, ${label}, is not enabled, so the behaviour stops before it.` };
}
