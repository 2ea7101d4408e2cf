import { nodeProcess } from '../platform.js';
import type { DeltaModel } from './learner.js';

/** The counters of a search. A miss is an evaluation that no table or tree could save. */
export interface SearchCounters {
  readonly states: number;
  readonly generated: number;
  /** The part of `generated` that is the workers'. Their misses are not counted. */
  readonly delegated: number;
  readonly misses: number;
}

export interface MemoizingSearch extends SearchCounters {
  readonly initialStates: number;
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

/** A function is split once it has this many paths, and this many more for each of its trees. */
const freePaths = 100;
const pathsPerTree = 16;

/** Parts have fewer paths. */
const shouldSplit: Policy['shouldSplit'] = ({ paths, trees }) => paths > freePaths + pathsPerTree * trees;

/** The evidence for a trial: the misses of the memo tables so far, and their recent rate for each generated state. */
const evidenceWithBag = { misses: 2000, missRate: 0.1 };
const evidenceWithoutBag = { misses: 8000, missRate: 1 };
/** Each initial state becomes a step, which is never freed. */
const maxInitialStates = 20_000;
/** The first misses take about this many times as long as compiling the model, so learned deltas get that head start. */
const learningFactor = 7;
const minCompileMs = 50;
/** The share of the time for the engine that seems slower. It may only be cold. */
const trailingShare = 0.05;
/** After this long, an engine is warm, and its speed is known. */
const warmMs = 2000;
/** What a worker adds, as a fraction of one thread. It fills caches of its own, and memo tables keep growing. */
const workerGain = { memoizing: 0.4, deltas: 0.6 };
/** Windows grow with an engine's time, so that a pause for the garbage collector or for a larger table decides nothing. */
const minWindowMs = 100;
const windowShare = 0.25;

const noWork = { ms: 0, generated: 0, delegated: 0, misses: 0 };

/** The recent cost of an engine for each generated state. */
class Meter {
  spentMs = 0;
  misses = 0;
  /** With all threads. Until the workers take part, their gain is an estimate. */
  costMs: number = Infinity;
  missRate: number = Infinity;
  readonly #speedup: number;
  #window = { ...noWork };
  #last: Omit<SearchCounters, 'states'> = noWork;

  constructor(speedup: number) {
    this.#speedup = speedup;
  }

  /** The counters start again if an engine is replaced. */
  add(ms: number, counters: SearchCounters): void {
    const newMisses = Math.max(0, counters.misses - this.#last.misses);
    this.spentMs += ms;
    this.misses += newMisses;
    this.#window.ms += ms;
    this.#window.misses += newMisses;
    if (counters.generated >= this.#last.generated) {
      this.#window.generated += counters.generated - this.#last.generated;
      this.#window.delegated += counters.delegated - this.#last.delegated;
    }
    this.#last = counters;
  }

  get isWindowFull(): boolean {
    return this.#window.ms > Math.max(minWindowMs, windowShare * this.spentMs);
  }

  closeWindow(): void {
    const { ms, generated, delegated, misses } = this.#window;
    this.costMs = ms / (generated + 1) / (delegated > 0 ? 1 : this.#speedup);
    this.missRate = misses / (Math.max(0, generated - delegated) + 1);
    this.#window = { ...noWork };
  }
}

/**
 * Counters decide whether learned deltas get a trial. They cannot decide which engine is faster, because the cost of a
 * miss varies a hundredfold among models. So during a trial, the engines take turns against the clock.
 */
export class EvidencePolicy implements Policy {
  readonly auditInterval: number = auditInterval;
  readonly shouldSplit: Policy['shouldSplit'] = shouldSplit;
  readonly #memoizing: Meter;
  readonly #deltas: Meter;
  readonly #now: () => number;
  #turn: Turn = 'memoizing';
  #since: number | undefined;
  #nextReview = evidenceWithBag.misses;
  #headStartMs: number | undefined;

  constructor(threads: number, now = (): number => performance.now()) {
    this.#memoizing = new Meter(1 + workerGain.memoizing * (threads - 1));
    this.#deltas = new Meter(1 + workerGain.deltas * (threads - 1));
    this.#now = now;
  }

  turn(memoizing: MemoizingSearch, deltaSearch: SearchCounters | undefined): Turn {
    const now = this.#now();
    const ranDeltas = this.#turn === 'deltas' && deltaSearch !== undefined;
    const meter = ranDeltas ? this.#deltas : this.#memoizing;
    meter.add(now - (this.#since ?? now), ranDeltas ? deltaSearch : memoizing);
    this.#since = now;
    if (deltaSearch === undefined) return (this.#turn = this.#beforeTrial(memoizing));
    this.#headStartMs ??= learningFactor * Math.max(minCompileMs, this.#deltas.spentMs);
    if (!meter.isWindowFull) return this.#turn;
    meter.closeWindow();
    if (this.#deltas.spentMs > this.#headStartMs) this.#turn = this.#afterWindow(this.#headStartMs);
    return this.#turn;
  }

  /** The evidence is reviewed whenever the misses have doubled. */
  #beforeTrial(search: MemoizingSearch): Turn {
    const meter = this.#memoizing;
    if (meter.misses < this.#nextReview) return 'memoizing';
    meter.closeWindow();
    this.#nextReview = 2 * meter.misses;
    if (search.initialStates > maxInitialStates) return 'bail out';
    const has = ({ misses, missRate }: typeof evidenceWithBag): boolean =>
      meter.misses >= misses && meter.missRate >= missRate;
    return has(evidenceWithoutBag) || (has(evidenceWithBag) && search.hasBag()) ? 'deltas' : 'memoizing';
  }

  #afterWindow(headStartMs: number): Turn {
    const memoizing = this.#memoizing;
    const deltas = this.#deltas;
    if (deltas.costMs < memoizing.costMs)
      return memoizing.spentMs < Math.min(warmMs, trailingShare * deltas.spentMs) ? 'undecided' : 'deltas';
    if (deltas.spentMs > headStartMs + warmMs) return 'bail out';
    return deltas.spentMs < trailingShare * memoizing.spentMs ? 'deltas' : 'memoizing';
  }
}
