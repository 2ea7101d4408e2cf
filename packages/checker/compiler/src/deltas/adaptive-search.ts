import { type Engine, RestartSearch } from '../engine.js';
import { encoderOf } from '../engine-internals.js';
import { charged, type SharedSearchOptions } from '../search/beside-walks.js';
import { BreadthFirstSearch, type Position } from '../search/breadth-first.js';
import { heapLimit, heapMonitor } from '../search/memory.js';
import { hasSharedKeys } from '../search/state-keys.js';
import type { SearchEnd } from '../search/state-search.js';
import type { TlcRuntime } from '../search/tlc-runtime.js';
import type { ExplorationProgress } from '../search/types.js';
import { evaluationContext } from '../values/context.js';
import { asBailout, Bailout } from './bailout.js';
import { countersOf, memoizingCounters, sampleSize } from './counters.js';
import type { EligibleModel } from './eligibility.js';
import { DeltaEngine } from './engine.js';
import { WrongKind } from './facts.js';
import { rowField } from './keys.js';
import type { DeltaModel, Samples } from './learner.js';
import type { Policy } from './policy.js';
import { emitSearch } from './program.js';
import { Segments } from './segments.js';
import { Translator } from './translator.js';

type MainModel = DeltaModel & { readonly origin: Samples };

/** A search with learned deltas, and its position before the last batch. */
interface Attempt {
  readonly model: MainModel;
  readonly deltas: DeltaEngine;
  readonly search: BreadthFirstSearch;
  position: Position;
}

interface HandOver extends Attempt {
  readonly translator: Translator;
  /**
   * By segment: the last row that it holds. Present if segments are freed once they are copied, because memory is short.
   * Then they cannot be copied again.
   */
  readonly lastRows: Int32Array | undefined;
}

interface AdaptiveSearchOptions extends EligibleModel {
  readonly options: SharedSearchOptions;
  readonly tlcRuntime: TlcRuntime;
  readonly policy: Policy;
}

type Counts = ExplorationProgress & Pick<Position, 'actionSteps'>;

/** Starting again with a wider kind is cheap up to this many generated states in total. */
const freeRepeats = 200_000;

/**
 * Runs the memoizing search and a search with learned deltas in turns. Both find the same states in the same order, so
 * the first to end has the result, and one can continue from the states of the other.
 */
export class AdaptiveSearch {
  /** The search with learned deltas, if it has ended first. */
  finished: BreadthFirstSearch | undefined;
  readonly #setup: AdaptiveSearchOptions;
  #attempt: Attempt | undefined;
  #handOver: HandOver | undefined;
  #adopter: WeakRef<BreadthFirstSearch> | undefined;
  readonly #maxHeapBytes = heapLimit() / 4;
  readonly #isHeapFull = heapMonitor();
  #hasBailedOut = false;
  #repeated = 0;
  #furthest: Counts | undefined;
  #workersEnded: Promise<unknown> = Promise.resolve();

  constructor(setup: AdaptiveSearchOptions) {
    this.#setup = setup;
  }

  /** The most that learned deltas have found. The counts that the user sees do not fall back behind it. */
  get furthest(): Counts | undefined {
    return this.#furthest;
  }

  /** Terminates the workers of learned deltas. @returns when those of all attempts have ended */
  endWorkers(): Promise<unknown> {
    return (this.#workersEnded = Promise.all([this.#workersEnded, this.#attempt?.search.pool?.terminate()]));
  }

  /** Expands some states. @throws RestartSearch if a new memoizing search is to take over */
  step(memoizing: BreadthFirstSearch): SearchEnd | undefined {
    const { policy, lowered, options } = this.#setup;
    if (this.#handOver !== undefined) return this.#copyStates(this.#handOver, memoizing);
    const attempt = this.#attempt;
    const turn = this.#hasBailedOut
      ? 'memoizing'
      : policy.turn(
          memoizingCounters(memoizing, lowered.texts),
          attempt && countersOf(attempt.search, attempt.deltas.learner.tables.trees.misses),
        );
    memoizing.holdsWorkers = turn === 'undecided';
    if (turn === 'memoizing' || turn === 'undecided')
      return charged(options, memoizing, () => memoizing.step() ?? memoizing.limitMemory());
    try {
      if (turn === 'bail out') throw new Bailout('the trees do not pay');
      if (attempt !== undefined) return this.#advance(attempt, memoizing);
      this.#start(this.#compile(memoizing));
    } catch (error) {
      if (error instanceof RestartSearch) throw error;
      this.bailOut(asBailout(error), memoizing);
    }
    return undefined;
  }

  /** @param memoizing the search that continues, unless it is so far behind that a new one copies the states */
  bailOut({ consequence, message }: Bailout, memoizing?: BreadthFirstSearch, frees = false): void {
    const attempt = this.#attempt;
    void this.endWorkers();
    this.#attempt = undefined;
    this.finished = undefined;
    this.#hasBailedOut = true;
    if (consequence === 'defect') {
      this.#furthest = undefined;
      const warning = `learned deltas failed their self-check, so the result was computed without them; please report this: ${message}`;
      evaluationContext.warnings?.set('learned deltas', warning);
    }
    if (consequence !== 'continue' || attempt === undefined || memoizing === undefined) return;
    if (attempt.position.rows <= 2 * memoizing.seen.rows) return;
    const { tables, table } = attempt.deltas.learner;
    this.#handOver = {
      ...attempt,
      translator: new Translator(tables, table),
      lastRows: frees ? lastRowsOf(attempt) : undefined,
    };
    throw new RestartSearch(this.#setup.plain.forSearch as () => Engine);
  }

  #compile(memoizing: BreadthFirstSearch): MainModel {
    const { plain, lowered, policy } = this.#setup;
    if (!hasSharedKeys(memoizing.engine)) throw new Bailout('the keys depend on the order of the search');
    const { shouldSplit, auditInterval } = policy;
    const { texts, constraints, actionConstraints, properties, probes = [] } = lowered;
    return {
      plain,
      lowered,
      code: emitSearch(lowered, plain),
      texts,
      ignoresHidden:
        constraints.length + actionConstraints.length === 0 &&
        [...properties, ...probes].every(({ steps }) => steps.length === 0),
      origin: { sample: memoizing.sample(sampleSize), widened: new Map() },
      shouldSplit,
      auditInterval,
    };
  }

  #start(model: MainModel): void {
    const { options, tlcRuntime } = this.#setup;
    void this.endWorkers();
    const deltas = new DeltaEngine(model);
    const search = new BreadthFirstSearch(deltas.engine, options, tlcRuntime, (threads) =>
      deltas.share(threads),
    );
    this.#attempt = { model, deltas, search, position: search.position };
  }

  #advance(attempt: Attempt, memoizing: BreadthFirstSearch): SearchEnd | undefined {
    const { model, deltas, search } = attempt;
    if (this.#isHeapFull()) throw new Bailout('the heap is full', 'drop');
    if (deltas.learner.heapBytes > this.#maxHeapBytes)
      throw new Bailout('the values take too much of the heap');
    let end: SearchEnd | undefined;
    try {
      const step = (): SearchEnd | undefined =>
        deltas.learner.enter(() => search.step() ?? search.limitMemory());
      end = charged(this.#setup.options, search, step, deltas.learner.tables.trees);
    } catch (error) {
      const { generated } = attempt.position;
      if (!(error instanceof WrongKind) || this.#repeated > freeRepeats + 2 * generated) throw error;
      this.#repeated += generated;
      const widened = new Map(model.origin.widened).set(error.variable, error.widerKind);
      this.#start({ ...model, origin: { ...model.origin, widened } });
      return undefined;
    }
    if (end === undefined) {
      attempt.position = search.position;
      if (search.generated > (this.#furthest?.generated ?? 0))
        this.#furthest = { ...search.progress, actionSteps: attempt.position.actionSteps };
      return undefined;
    }
    if (end === search.pool?.failure) {
      this.finished = search;
      return end;
    }
    const type = typeof end === 'string' ? end : end.reason.type;
    const isOwnError =
      typeof end !== 'string' && 'error' in end.reason && end.reason.error !== deltas.audit.error;
    // The memoizing engine may need less memory for the same states. Beside walks, the copy would exceed the search's share.
    if (isOwnError || (type === 'memory' && this.#setup.options.turn === undefined)) {
      this.bailOut(new Bailout(type), memoizing, type === 'memory');
      return undefined;
    }
    if (type !== 'complete') deltas.audit.confirmEnding(search.result(end).ending);
    this.finished = search;
    return end;
  }

  #copyStates(
    { search, position, translator, deltas, lastRows }: HandOver,
    memoizing: BreadthFirstSearch,
  ): SearchEnd | undefined {
    this.#adopter ??= new WeakRef(memoizing);
    if ((lastRows !== undefined && this.#adopter.deref() !== memoizing) || !hasSharedKeys(memoizing.engine)) {
      this.#handOver = undefined;
      return undefined;
    }
    const encoder = encoderOf(memoizing.engine);
    const failure = memoizing.adopt(position, (row) => {
      const address = addressOf(search, row);
      translator.encode(address, 0, encoder);
      const index = Segments.indexOf(address);
      if (lastRows?.[index] === row) deltas.learner.tables.cursor.segments.free(index);
    });
    if (memoizing.seen.rows === position.rows) this.#handOver = undefined;
    return failure ?? memoizing.limitMemory();
  }
}

function addressOf({ seen }: BreadthFirstSearch, row: number): number {
  return seen.segment(row)[seen.start(row) + rowField.address] as number;
}

function lastRowsOf({ search, position, deltas }: Attempt): Int32Array {
  const lastRows = new Int32Array(deltas.learner.tables.cursor.segments.all.length);
  for (let row = 0; row < position.rows; row++) lastRows[Segments.indexOf(addressOf(search, row))] = row;
  return lastRows;
}
