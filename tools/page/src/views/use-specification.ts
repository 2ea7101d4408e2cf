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
  /** The valence of the current state, followed by the valence after each enabled step. */
  readonly decidable?: readonly (readonly string[])[] | undefined;
  readonly reach?: readonly (readonly ValenceNode[])[] | undefined;
}

/** The state and controls of the specification view. */
export interface SteppedSpecification {
  readonly opened: OpenedModel | undefined;
  readonly problem: Problem | undefined;
  /** The states on the path, each with the step that led to it, including those that the user has stepped back from. */
  readonly run: readonly EnabledStep[];
  readonly at: number;
  readonly details: StateDetails;
  /** The result of the last search for a counterexample. */
  readonly searchResult: SearchResult | undefined;
  /** What the worker is doing, while the user has to wait for it. */
  readonly activity: string | undefined;
  readonly go: (at: number) => void;
  readonly take: (step: EnabledStep) => void;
  /** Replays a path of labels from an initial state. */
  readonly replay: (path: readonly string[]) => void;
  readonly search: () => void;
}

/** Opens a specification in the worker, and queries the worker about the current state. */
export function useSpecification(
  place: SpecificationViewState,
  onPathChange: (place: SpecificationViewState) => void,
): SteppedSpecification {
  const worker = useRef(new WorkerClient());
  const [opened, setOpened] = useState<OpenedModel>();
  const [problem, setProblem] = useState<Problem>();
  const [{ run, at }, setRun] = useState<{ run: readonly EnabledStep[]; at: number }>({ run: [], at: 0 });
  const [searchResult, setSearchResult] = useState<SearchResult>();
  const [activity, setActivity] = useState<string>();
  const { call, attempt } = useWorkerCalls(worker.current, (error) => {
    setActivity(undefined);
    setProblem(error);
  });
  const replay = async (model: OpenedModel, target: Path): Promise<void> => {
    const steps = await replayPath(worker.current, model, target);
    setRun({ run: steps, at: steps.length - 1 });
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
    setActivity(`Compiling ${place.source.root}…`);
    // Restart a busy worker, because the previous model may never finish.
    const { isBusy } = worker.current;
    if (isBusy) worker.current.stop();
    attempt(async () => {
      const model = await call('open', place.source).catch((error: unknown) => {
        if (isBusy) setRun({ run: [], at: 0 });
        throw error;
      });
      setOpened(model);
      setProblem(undefined);
      await (place.find === true ? search(model) : replay(model, place));
    });
  }, [place]);
  useEffect(() => () => worker.current.stop(), []);
  const state = run[at];
  const details = useStateDetails(state, { call, attempt });
  useLayoutEffect(() => {
    if (state !== undefined) onPathChange({ source: place.source, path: toPath(run.slice(0, at + 1)) });
  }, [state]);
  return {
    opened,
    problem,
    run,
    at,
    details,
    searchResult,
    activity,
    go: (next) => setRun({ run, at: next }),
    take: (step) => setRun({ run: [...run.slice(0, at + 1), step], at: at + 1 }),
    replay: (path) => opened && attempt(() => replay(opened, { path })),
    search: () => opened && attempt(() => search(opened)),
  };
}

/** Queries the worker about a state. Late responses about a previous state are discarded. */
function useStateDetails(state: EnabledStep | undefined, { call, attempt }: WorkerCalls): StateDetails {
  const [details, setDetails] = useState<StateDetails & { readonly of?: EnabledStep }>({});
  useLayoutEffect(() => {
    if (state === undefined) return undefined;
    let isStale = false;
    setDetails({ of: state });
    const add = (more: StateDetails): boolean => {
      if (!isStale) setDetails((now) => ({ ...now, ...more }));
      return !isStale;
    };
    attempt(async () => {
      const info = await call('inspect', state.to);
      if (!add(info) || !add({ disabled: await call('disabledSteps', state.to) })) return;
      const decidable = await call('decidable', [state.to, ...info.next.map(({ to }) => to)]);
      if (add({ decidable })) add({ reach: await call('valenceLevels', state.to) });
    });
    return () => {
      isStale = true;
    };
  }, [state]);
  return details.of === state ? details : {};
}

interface WorkerCalls {
  readonly call: WorkerClient['call'];
  /** Runs an asynchronous task, and shows any error that the worker reports. */
  readonly attempt: (work: () => Promise<void>) => void;
}

function useWorkerCalls(worker: WorkerClient, setProblem: (problem: Problem) => void): WorkerCalls {
  return {
    call: (name, ...args) => worker.call(name, ...args),
    attempt(work) {
      void work().catch((error: unknown) => setProblem(problemOf(error)));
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
 * Replays a path for as long as its steps are enabled. Starts from the initial state that the path names, or else from
 * the first.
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
