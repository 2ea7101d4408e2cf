import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type {
  EnabledStep,
  FalseFormula,
  OpenedModel,
  Problem,
  SearchResult,
  SpecificationViewState,
  StateInfo,
  ValenceNode,
} from '../types.js';
import { problemOf, WorkerClient } from '../worker/client.js';

/** What the worker has computed about the current state. The fields arrive one at a time. */
export interface StateDetails extends Partial<StateInfo> {
  readonly disabled?: readonly FalseFormula[];
  /** The valence of the current state (the values that can still be decided), followed by the valence after each enabled step. */
  readonly valences?: readonly (readonly string[])[] | undefined;
  readonly valenceLevels?: readonly (readonly ValenceNode[])[] | undefined;
}

/** The state and controls of the specification view. */
export interface SpecificationExplorer {
  readonly openedModel: OpenedModel | undefined;
  readonly problem: Problem | undefined;
  /** The states on the path, each with the step that led to it, including any states after `position`. */
  readonly run: readonly EnabledStep[];
  readonly position: number;
  readonly details: StateDetails;
  /** The result of the last search for a counterexample. */
  readonly searchResult: SearchResult | undefined;
  /** What the worker is doing, while the user has to wait for it. */
  readonly activity: string | undefined;
  readonly goTo: (position: number) => void;
  readonly takeStep: (step: EnabledStep) => void;
  /** Replays a sequence of action labels from an initial state. */
  readonly replay: (path: readonly string[]) => void;
  readonly search: () => void;
}

/** Opens a specification in the worker, and queries the worker about the current state. */
export function useSpecification(
  viewState: SpecificationViewState,
  onPathChange: (viewState: SpecificationViewState) => void,
): SpecificationExplorer {
  const worker = useRef(new WorkerClient());
  const [openedModel, setOpened] = useState<OpenedModel>();
  const [problem, setProblem] = useState<Problem>();
  const [{ run, position }, setRun] = useState<{ run: readonly EnabledStep[]; position: number }>({
    run: [],
    position: 0,
  });
  const [searchResult, setSearchResult] = useState<SearchResult>();
  const [activity, setActivity] = useState<string>();
  const { call, runTask } = useWorkerCalls(worker.current, (error) => {
    setActivity(undefined);
    setProblem(error);
  });
  const replay = async (model: OpenedModel, target: Path): Promise<void> => {
    const steps = await replayPath(worker.current, model, target);
    setRun({ run: steps, position: steps.length - 1 });
    setActivity(undefined);
    setProblem(replayProblem(steps.length, target));
  };
  const search = async (model: OpenedModel): Promise<void> => {
    setActivity('Searching for a counterexample…');
    const result = await call('findCounterexample');
    setSearchResult(result);
    setActivity(undefined);
    if (result.labels !== undefined) await replay(model, { path: result.labels });
  };
  useEffect(() => {
    setSearchResult(undefined);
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
      setProblem(undefined);
      await (viewState.find === true ? search(model) : replay(model, viewState));
    });
  }, [viewState]);
  useEffect(() => () => worker.current.stop(), []);
  const state = run[position];
  const details = useStateDetails(state, { call, runTask });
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
    searchResult,
    activity,
    goTo: (next) => setRun({ run, position: next }),
    takeStep: (step) => setRun({ run: [...run.slice(0, position + 1), step], position: position + 1 }),
    replay: (path) => openedModel && runTask(() => replay(openedModel, { path })),
    search: () => openedModel && runTask(() => search(openedModel)),
  };
}

/** Queries the worker about a state. Late responses about a previous state are discarded. */
function useStateDetails(state: EnabledStep | undefined, { call, runTask }: WorkerCalls): StateDetails {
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
      if (!add(info) || !add({ disabled: await call('disabledSteps', state.to) })) return;
      const valences = await call('valences', [state.to, ...info.next.map(({ to }) => to)]);
      if (add({ valences })) add({ valenceLevels: await call('valenceLevels', state.to) });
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

type Path = Pick<SpecificationViewState, 'path' | 'states'>;

/** Explains why a replay reached fewer states than its path has. */
function replayProblem(reached: number, { path }: Path): Problem | undefined {
  if (reached === 0) return { message: 'The specification has no initial state.' };
  const label = path[reached];
  return label === undefined
    ? undefined
    : { message: `Step ${reached}, ${label}, is not enabled, so the behaviour stops before it.` };
}

/** A trace does not distinguish strings from model values, so its labels have no quotes. */
const unquoted = (label: string): string => label.replaceAll('"', '');

/**
 * Replays a path for as long as its steps are enabled. Starts from the initial state that the path names, or by
 * default from the first initial state.
 */
async function replayPath(
  worker: WorkerClient,
  { initial }: OpenedModel,
  { path: [first, ...labels], states }: Path,
): Promise<readonly EnabledStep[]> {
  const matchesState = ({ state }: EnabledStep, index: number): boolean =>
    Object.entries(states?.[index] ?? {}).every(([name, value]) => state[name] === value);
  const start = initial.find((candidate) =>
    states === undefined ? String(candidate.to) === first : matchesState(candidate, 0),
  );
  const run = [start ?? initial[0]].filter((step) => step !== undefined);
  for (const [index, label] of labels.entries()) {
    const last = run.at(-1);
    const [name = '', occurrence = '0'] = label.split(/~(?=\d+$)/);
    const { next } = last === undefined ? { next: [] } : await worker.call('inspect', last.to);
    const step = next.filter(
      (candidate) => unquoted(candidate.label) === unquoted(name) && matchesState(candidate, index + 1),
    )[Number(occurrence)];
    if (step === undefined) break;
    run.push(step);
  }
  return run;
}
