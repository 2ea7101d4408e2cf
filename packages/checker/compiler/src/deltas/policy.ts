import { nodeProcess } from '../platform.js';
import type { DeltaModel } from './learner.js';

/** The counters of a search. A miss is an evaluation that no table or tree could save. */
export interface SearchCounters {
  readonly states: number;
  readonly generated: number;
  readonly misses: number;
}

export interface MemoizingSearch extends SearchCounters {
  readonly initialStates: number;
  readonly queued: number;
  readonly limit: number;
  readonly hasWorkers: boolean;
  /** Whether a variable is a function whose domain changes. Memo tables are keyed by all of it. */
  readonly hasBag: () => boolean;
}

/** While it is `undecided`, the memoizing search continues, but starts no workers. */
export type Turn = 'undecided' | 'memoizing' | 'deltas' | 'bail out';

/** Chooses between the engines. No result depends on it. */
export interface Policy extends Pick<DeltaModel, 'shouldSplit' | 'auditInterval'> {
  turn(memoizing: MemoizingSearch, deltaSearch: SearchCounters | undefined): Turn;
}

/**
 * For Synod's own tests. `SYNOD_TEST_DELTAS=STATES,PATHS,INTERVAL` uses learned deltas from the start and up to that
 * many states, splits memoized functions at that many paths, and audits one state in INTERVAL.
 */
export function forcedPolicy(): Policy | undefined {
  const setting = nodeProcess?.env['SYNOD_TEST_DELTAS'];
  if (setting === undefined || setting === '') return undefined;
  const [maxStates = 0, maxPaths, interval = auditInterval] = setting.split(',').map(Number);
  return {
    auditInterval: interval,
    shouldSplit: maxPaths === undefined ? shouldSplit : ({ paths }) => paths >= maxPaths,
    turn(memoizing, deltaSearch) {
      if (memoizing.states === 0) return 'undecided';
      return (deltaSearch?.states ?? 0) < maxStates ? 'deltas' : 'bail out';
    },
  };
}

const auditInterval = 4096;

/** Parts have fewer paths. They also shorten a long walk, because most keep their answers from one state to the next. */
const shouldSplit: Policy['shouldSplit'] = ({ paths, trees, walks, reads }) =>
  (paths > 100 + 16 * trees && 300 * paths > walks) || (trees === 1 && paths > 4 && reads > 16 * paths);

/** The misses of the memo tables after which a bag of messages is evidence enough, and after which their rate is. */
const missesWithBag = 2000;
const missesWithoutBag = 8000;
/** Each initial state becomes a step. */
const maxInitialStates = 20_000;
/** The share of the time for the engine that seems slower. It may only be cold. */
const trailingShare = 0.05;
/** After this long, an engine is warm, and its speed is known. */
const warmMs = 2000;
/** Without evidence, learned deltas are tried once their share is a second, and get no head start. */
const lateTrialMs = 20_000;
/** The first misses take about this many times as long as compiling the model. */
const learningFactor = 7;
/** What a worker adds, as a fraction of one thread. It fills memo tables of its own. */
const workerGain = 0.35;

/** The recent cost of an engine for each generated state. */
class Meter {
  spentMs = 0;
  misses = 0;
  costMs: number = Infinity;
  missRate: number = Infinity;
  #window = { ms: 0, generated: 0, misses: 0 };
  #last = { generated: 0, misses: 0 };

  /** The counters start again if an engine is replaced. */
  add(ms: number, generated: number, misses: number): void {
    const newMisses = Math.max(0, misses - this.#last.misses);
    this.spentMs += ms;
    this.misses += newMisses;
    this.#window.ms += ms;
    this.#window.misses += newMisses;
    this.#window.generated += Math.max(0, generated - this.#last.generated);
    this.#last = { generated, misses };
  }

  /** Windows grow, so that a pause for the garbage collector or for a larger table decides nothing. */
  get isWindowFull(): boolean {
    return this.#window.ms > Math.max(100, this.spentMs / 4);
  }

  closeWindow(): void {
    const { ms, generated, misses } = this.#window;
    this.costMs = ms / (generated + 1);
    this.missRate = misses / (generated + 1);
    this.#window = { ms: 0, generated: 0, misses: 0 };
  }
}

/**
 * Counters decide whether learned deltas get a trial. They cannot decide which engine is faster, because the cost of a
 * miss varies a hundredfold among models. So during a trial, the engines take turns against the clock.
 */
export class EvidencePolicy implements Policy {
  readonly auditInterval: number = auditInterval;
  readonly shouldSplit: Policy['shouldSplit'] = shouldSplit;
  readonly #memoizing = new Meter();
  readonly #deltas = new Meter();
  readonly #parallelSpeedup: number;
  readonly #now: () => number;
  #turn: Turn = 'undecided';
  #since: number | undefined;
  #nextReview = missesWithBag;
  #trialMs: number | undefined;

  constructor(threads: number, now = (): number => performance.now()) {
    this.#parallelSpeedup = 1 + workerGain * (threads - 1);
    this.#now = now;
  }

  turn(memoizing: MemoizingSearch, deltaSearch: SearchCounters | undefined): Turn {
    const now = this.#now();
    const ranDeltas = this.#turn === 'deltas' && deltaSearch !== undefined;
    const meter = ranDeltas ? this.#deltas : this.#memoizing;
    const { generated, misses } = ranDeltas ? deltaSearch : memoizing;
    meter.add(now - (this.#since ?? now), generated, misses);
    this.#since = now;
    if (deltaSearch === undefined) return (this.#turn = this.#beforeTrial(memoizing));
    this.#trialMs ??= learningFactor * Math.max(50, this.#deltas.spentMs);
    if (!meter.isWindowFull) return this.#turn;
    meter.closeWindow();
    if (this.#deltas.spentMs > this.#trialMs || this.#memoizing.spentMs > lateTrialMs)
      this.#turn = this.#afterWindow(memoizing, deltaSearch);
    return this.#turn;
  }

  #beforeTrial(search: MemoizingSearch): Turn {
    const meter = this.#memoizing;
    const isLate = meter.spentMs > lateTrialMs;
    if (meter.misses >= this.#nextReview || (isLate && meter.isWindowFull)) {
      meter.closeWindow();
      this.#nextReview = 2 * meter.misses;
      const hasEvidence =
        (meter.misses >= missesWithoutBag && meter.missRate >= 1) ||
        (meter.missRate >= 0.1 && search.hasBag());
      const isGrowing = 5 * search.queued > search.states && 4 * search.states < search.limit;
      if (search.initialStates > maxInitialStates) return 'bail out';
      if (isLate ? meter.missRate > 0.005 : hasEvidence && isGrowing) return 'deltas';
    }
    const minRate = meter.misses < missesWithBag ? 0.3 : 1;
    const mayFindEvidence =
      meter.misses < 1.5 * missesWithoutBag && meter.misses > minRate * search.generated;
    return mayFindEvidence && meter.spentMs < warmMs / 2 ? 'undecided' : 'memoizing';
  }

  #afterWindow(search: MemoizingSearch, deltaSearch: SearchCounters): Turn {
    const memoizing = this.#memoizing;
    const deltas = this.#deltas;
    const speedup = search.hasWorkers ? 1 : this.#parallelSpeedup;
    const isAhead = deltaSearch.states > search.states;
    // The engine that is behind has to catch up, and has been measured on earlier states, which are smaller.
    if (deltas.costMs * (isAhead ? 0.75 : 1.5) < memoizing.costMs / speedup) {
      const treesPay = 10 * deltas.missRate < memoizing.missRate;
      const share = Math.min(1, (treesPay ? 1 : 4) * trailingShare * speedup);
      return memoizing.spentMs < Math.min(warmMs, share * deltas.spentMs) ? 'undecided' : 'deltas';
    }
    if (deltas.spentMs > warmMs + (this.#trialMs as number)) return 'bail out';
    const isLearningFast = deltas.missRate > 0.05 && 4 * deltas.missRate < memoizing.missRate;
    return isLearningFast || deltas.spentMs < trailingShare * memoizing.spentMs ? 'deltas' : 'memoizing';
  }
}
