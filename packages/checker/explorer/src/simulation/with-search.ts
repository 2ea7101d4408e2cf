// Runs the exhaustive search and the walks of a timed simulation in turns, and picks the result that says more.
import { defaultDepth, heapOf, machineMemory, newEngine, Turn } from '@synod/compiler/internal';
import type { Job } from '../job.js';
import type { SearchBesideWalks } from '../result.js';
import type { Search, SearchLimits } from '../search.js';

interface Sides {
  readonly threads: number;
  readonly explore: (job: Job, limits: SearchLimits, onProgress: (search: Search) => void) => Promise<Search>;
  readonly walk: (sharing: { readonly signal: AbortSignal; readonly turn: Turn }) => Promise<Search>;
}

const searchShare = 1 / 3;
/** The search runs only in the main thread, whose walks must go on. */
const maxThreadShare = 0.8;
const maxBytes = 128 * 2 ** 20;
const maxMemoryShare = 1 / 16;

export async function searchAndWalk(job: Job, { threads, explore, walk }: Sides): Promise<Search> {
  const share = Math.min(searchShare * threads, maxThreadShare);
  const [searchTurn, walkTurn] = Turn.pair(share);
  const controller = new AbortController();
  const { signal } = controller;
  const abort = (): void => controller.abort();
  const searching = async (): Promise<Searched> => {
    try {
      const searched = await searchWithinLimits(job, explore, signal, searchTurn);
      if (searched.result !== undefined) controller.abort('decided');
      return searched;
    } catch (error) {
      abort();
      throw error;
    } finally {
      searchTurn.leave();
    }
  };
  const walking = async (): Promise<Search> => {
    try {
      await walkTurn.pass();
      return await walk({ signal, turn: walkTurn });
    } finally {
      abort();
      walkTurn.leave();
    }
  };
  job.options.signal?.addEventListener('abort', abort);
  if (job.options.signal?.aborted === true) abort();
  const sides = [walking(), searching()] as const;
  await Promise.allSettled(sides);
  job.options.signal?.removeEventListener('abort', abort);
  const [walked, { result, report }] = await Promise.all(sides);
  const timed = walked.timed as NonNullable<Search['timed']>;
  const isCutShort = signal.reason !== 'decided' && walked.ending.type !== 'walked';
  if (result === undefined || (!hasFinding(result) && (hasFinding(walked) || isCutShort)))
    return { ...walked, timed: { ...timed, search: report } };
  return {
    ...result,
    walks: walked.walks ?? 0,
    threads: walked.threads,
    timed: { ...timed, seed: job.options.simulate?.seed ?? 0, search: { ...report, end: 'verdict' } },
  };
}

interface Searched {
  /** Absent unless the search decides the run, so that its states are freed. */
  readonly result: Search | undefined;
  readonly report: SearchBesideWalks;
}

async function searchWithinLimits(
  job: Job,
  explore: Sides['explore'],
  signal: AbortSignal,
  turn: Turn,
): Promise<Searched> {
  const memory = Math.floor(Math.min(maxBytes, machineMemory() * maxMemoryShare));
  const { depth: maxDepth = defaultDepth, durationMs = 0 } = job.options.simulate ?? {};
  const engine = newEngine(job.model);
  const needsGraph = job.model.unchecked.length > 0;
  const limits = new AbortController();
  let stopAt: number | undefined;
  const onProgress = ({ generated }: Search): void => {
    // The search's own limit covers neither the recorded steps nor the values of an engine that does not memoize.
    if ((heapOf(engine)?.bytes ?? 0) + (needsGraph ? 4 * generated : 0) > memory) limits.abort('memory');
    // With slow checks, a single turn can outlast the duration.
    stopAt ??= performance.now() + durationMs;
    if (performance.now() > stopAt) limits.abort();
  };
  const stop = AbortSignal.any([signal, limits.signal]);
  const options = { ...job.options, workers: 1, onProgress: undefined };
  const own = { ...job, model: { ...job.model, engine }, options };
  const found = await explore(own, { signal: stop, turn, memory, maxDepth }, onProgress);
  const { type } = found.ending;
  const isComplete = type === 'complete' && (!needsGraph || found.graph !== undefined);
  // A complete search lacks its graph if the unreduced one was too large.
  const isTooLarge = stop.aborted ? stop.reason === 'memory' : type === 'memory' || !isComplete;
  const end = type === 'limit' ? 'depth' : isTooLarge ? 'memory' : 'stopped';
  const result = isComplete || hasFinding(found) ? found : undefined;
  return { result, report: { states: found.distinct, depth: found.depth, end } };
}

function hasFinding({ ending, liveness }: Search): boolean {
  return 'path' in ending || ending.type === 'assumption' || liveness?.violation !== undefined;
}
