import type { ClusterMove, ClusterRun, Files } from '@synod/course/internal';
import { useMemo, useState } from 'preact/hooks';
import type { Problem } from '../types.js';
import { useLatest } from '../worker/use-latest.js';
import { pack, unpack } from '../workspace/packed.js';
import type { ClusterRoute } from './cluster-route.js';

interface OwnRun {
  /** While the code runs, and after it was stopped, the run before that. */
  readonly run: ClusterRun | undefined;
  readonly position: number;
  readonly problem: Problem | undefined;
  readonly isRunning: boolean;
  readonly applyMove: (move: ClusterMove) => void;
  /** @param seed 0 for a run that the learner steps by hand */
  readonly start: (seed: number) => void;
  readonly stop: () => void;
}

function requestOf(token: string): number | readonly ClusterMove[] {
  if (/^\d*$/.test(token)) return Number(token) || [];
  const moves = unpack(token);
  if (!Array.isArray(moves)) throw new Error('the link is incomplete or damaged');
  return moves as ClusterMove[];
}

/** Runs the learner's cluster in a worker, with the seed or the moves that the address has. */
export function useOwnRun(route: ClusterRoute, code: Files): OwnRun {
  const request = useMemo(() => requestOf(route.token), [route.token]);
  const latest = useLatest(request, (worker, moves) => worker.call('runCluster', code, moves));
  const { input, lastResult: run } = latest;
  const [isStopped, setStopped] = useState(false);
  const { steps = [], failure } = run ?? {};
  const isToWatch = typeof input === 'number' && failure === undefined;
  const position = Math.min(route.position ?? (isToWatch ? 0 : steps.length), steps.length);
  const change = (next: typeof request, isFork: boolean): void => {
    setStopped(false);
    route.change(typeof next === 'number' ? String(next) : pack(next, next), isFork);
  };
  return {
    run,
    position,
    problem: latest.problem ?? (isStopped ? { message: 'Stopped.' } : undefined),
    isRunning: input !== request,
    start: (seed) => change(seed, true),
    applyMove(move) {
      // A second click may come before the result of the first.
      if (request !== input && typeof request !== 'number') return change([...request, move], false);
      const kept = steps.slice(0, position).map((step) => step.move);
      change([...kept, move], typeof request === 'number' || kept.length < request.length);
    },
    // A single new move that did not end is taken back, so that a reload does not repeat it.
    stop() {
      latest.stop();
      if (run !== undefined && typeof request !== 'number' && request.length === position + 1)
        change(request.slice(0, -1), false);
      setStopped(true);
    },
  };
}
