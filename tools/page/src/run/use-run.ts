import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import type { EnabledStep, Path, Problem } from '../types.js';
import { problemOf } from '../worker/client.js';
import type { Workspace } from '../workspace/workspace.js';
import type { GivenRun } from './given-run.js';
import type { Model } from './use-model.js';

/** The run of a workspace, and the ways to move in it. */
export interface Run {
  /** Each state with the step that led to it. Empty until the first is known. */
  readonly steps: readonly EnabledStep[];
  /** The selected one of `steps`. */
  readonly index: number;
  readonly problem: Problem | undefined;
  readonly goTo: (index: number) => void;
  readonly takeStep: (step: EnabledStep) => void;
  /** Replaces the steps after an index. */
  readonly branch: (index: number, rest: Path) => void;
  /** The fields with which a changed specification takes the same steps, as far as it allows them. */
  readonly portable: () => Partial<Workspace>;
}

/** The steps of `workspace.path`. `key` is undefined until the worker has confirmed and numbered them. */
interface Replayed {
  readonly model?: Model | undefined;
  readonly key?: string | undefined;
  readonly steps: readonly EnabledStep[];
  readonly problem?: Problem | undefined;
}

const lostFork: Problem = {
  message: 'The trace no longer reaches the state from which you took your own steps.',
};

const keyOf = ({ from, path }: Pick<Workspace, 'from' | 'path'>): string => JSON.stringify([from, path]);

/** Encodes steps as the path that appears in the URL. */
function toPath(steps: readonly EnabledStep[], hasInitial: boolean): Required<Path> {
  const path = steps.map(({ label, to, occurrence = 0 }, index) => {
    if (index === 0 && hasInitial) return String(to);
    return occurrence === 0 ? label : `${label}~${occurrence}`;
  });
  return { path, states: steps.map(({ state }) => state) };
}

/** @param given the run of a search, a trace or a report, if that is the workspace's run or the start of it */
export function useRun(
  model: Model | undefined,
  workspace: Workspace,
  update: (changes: Partial<Workspace>) => void,
  given: GivenRun | undefined,
): Run {
  const isTrace = given?.positions !== undefined;
  // An edit may have made the trace diverge before the state at which the run leaves it.
  const from = isTrace && (workspace.from ?? -1) in given.steps ? workspace.from : undefined;
  const isGiven = given !== undefined && from === undefined;
  const [replayed, setReplayed] = useReplay(isGiven ? undefined : model, workspace, update, given);
  const own = workspace.from === from ? replayed.steps : undefined;
  const steps = useMemo(
    () => (isGiven ? given.steps : [...(given?.steps.slice(0, (from ?? 0) + 1) ?? []), ...(own ?? [])]),
    [given, from, own],
  );
  const positions = isGiven ? given.positions : undefined;
  const { at = Number.POSITIVE_INFINITY } = workspace;
  const index = Math.max(
    0,
    positions?.findLastIndex((position) => position <= at) ?? Math.min(at, steps.length - 1),
  );
  /** The fields for the run up to an index, followed by other steps. */
  const fork = (last: number, rest: Path): Partial<Workspace> & Path => {
    const kept = isTrace ? Math.min(last, from ?? last) : undefined;
    const { path, states } = toPath(steps.slice((kept ?? -1) + 1, last + 1), !isTrace);
    const find = workspace.find === true && (given === undefined || isTrace);
    const moved = { at: undefined, action: undefined, ...(isGiven && { caption: undefined }) };
    return {
      ...moved,
      find,
      from: kept,
      path: [...path, ...rest.path],
      states: [...states, ...(rest.states ?? [])],
    };
  };
  return {
    steps,
    index,
    problem: isGiven ? (isTrace && workspace.from !== undefined ? lostFork : undefined) : replayed.problem,
    goTo: (next) => update({ at: positions?.[next] ?? next, action: undefined }),
    branch: (last, rest) => update(fork(last, rest)),
    takeStep(step) {
      const changes = fork(index, toPath([step], false));
      const isNumbered = isTrace || !isGiven;
      const taken = [...steps.slice((changes.from ?? -1) + 1, index + 1), step];
      setReplayed({ model, key: isNumbered ? keyOf(changes) : undefined, steps: taken });
      update(changes);
    },
    // A path that the last edit has cut short stays whole, in case the next one allows it again.
    portable: () =>
      (isTrace && isGiven) || steps.length === 0 || (!isGiven && replayed.problem !== undefined)
        ? {}
        : { ...fork(steps.length - 1, { path: [] }), at: workspace.at },
  };
}

/** No successor has this number, so a link stops where the run does, and does not take a namesake of the step. */
const unnumbered = (label: string): string => `${withoutNumber(label)}~-1`;
const withoutNumber = (label: string): string => label.replace(/~-?\d+$/, '');

function useReplay(
  model: Model | undefined,
  workspace: Workspace,
  update: (changes: Partial<Workspace>) => void,
  given: GivenRun | undefined,
): readonly [Replayed, (replayed: Replayed) => void] {
  const [replayed, setReplayed] = useState<Replayed>({ steps: [] });
  const { path, states, from } = workspace;
  const start = from === undefined ? undefined : given?.steps[from]?.state;
  const key = keyOf(workspace);
  useLayoutEffect(() => {
    const isKnown = replayed.model === model && replayed.key === key;
    if (model === undefined || isKnown || (from !== undefined && start === undefined)) return undefined;
    let isStale = false;
    const show = (all: readonly EnabledStep[], problem?: Problem): void => {
      if (isStale) return;
      const steps = all.slice(start === undefined ? 0 : 1);
      const numbered = states && [
        ...toPath(steps, start === undefined).path,
        ...path.slice(steps.length).map(unnumbered),
      ];
      const stop = replayProblem(
        all.length,
        path[steps.length],
        (from ?? 0) + all.length,
        states !== undefined,
      );
      setReplayed({ model, key: keyOf({ from, path: numbered ?? path }), steps, problem: problem ?? stop });
      if (numbered !== undefined) update({ path: numbered });
    };
    model.worker
      .call('replay', { path, ...(states && { states }) }, start)
      .then(show, (error: unknown) => show([], problemOf(error)));
    return () => void (isStale = true);
  }, [model, key, start]);
  return [replayed, setReplayed];
}

/** Explains why a replay reached fewer states than its path has. */
function replayProblem(
  reached: number,
  label: string | undefined,
  last: number,
  hasStates: boolean,
): Problem | undefined {
  if (reached === 0)
    return {
      message: hasStates
        ? 'The run does not start in an initial state.'
        : 'The specification has no initial state.',
    };
  return label === undefined
    ? undefined
    : {
        message: `${withoutNumber(label)} is not enabled in state ${last}, so the run stops there.`,
        isNote: true,
      };
}
