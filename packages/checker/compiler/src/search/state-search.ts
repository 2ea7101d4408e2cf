import type { Engine } from '../engine.js';
import { CacheBudget } from './cache-budget.js';
import { type CheckOptions, selectChecks } from './checks.js';
import { createExpander, type Expander } from './expand.js';
import { outcomeOf, outOfMemory, type SearchFailure } from './failure.js';
import type { StateSink } from './insert.js';
import { heapLimit, heapMonitor, machineMemory } from './memory.js';
import { seekPossibilities } from './possibilities.js';
import { SeenSet } from './seen-set.js';
import { stateKeys } from './state-keys.js';
import type { TlcRuntime } from './tlc-runtime.js';
import type { EngineExploration, EngineExploreOptions, ExplorationProgress, PathState } from './types.js';
import { WitnessSearch } from './witnesses.js';

export type SearchEnd = SearchFailure | 'complete' | 'cancelled';

/** Finds up to `count` of the states with the highest score. */
type HighestScoring = NonNullable<EngineExploration['highest']>;

/**
 * An incremental exhaustive search. A subclass decides the order in which states are expanded. A state is identified by
 * its row, which is its index in the seen set.
 */
export abstract class StateSearch implements StateSink {
  readonly seen: SeenSet;
  readonly limit: number;
  witnesses: WitnessSearch | undefined;
  /** The level that is being expanded. The initial states are level 1. */
  depth = 0;
  engine: Engine;
  /** Set if the model has side effects, in which case rows are expanded one at a time. */
  protected readonly tlcRuntime: TlcRuntime | undefined;
  /** The number of states generated before the current batch. */
  protected generatedBefore = 0;
  readonly maxBytes: number;
  #expander: Expander;
  readonly #checkOptions: CheckOptions | undefined;
  readonly #cacheBudget: CacheBudget;
  readonly #keepsStates: boolean;
  readonly #valueBytes: (() => number) | undefined;
  readonly #sampleSize: number;
  readonly #isHeapFull = heapMonitor();
  #isExpanding = false;

  constructor(model: Engine, options: EngineExploreOptions, tlcRuntime: TlcRuntime) {
    this.engine = tlcRuntime.engineFor(model);
    tlcRuntime.search = this;
    this.tlcRuntime = model.hasEffects === true ? tlcRuntime : undefined;
    this.#keepsStates = options.keepStates === true || model.hasEffects === true;
    this.#valueBytes = options.valueBytes;
    this.#sampleSize = options.sampleSize ?? 0;
    const keys = stateKeys(this.engine);
    this.seen = new SeenSet(keys.layout);
    this.witnesses =
      model.probes && options.check?.properties !== false ? this.#witnessSearch(model) : undefined;
    const checks = selectChecks(this.engine, options.check);
    // Row numbers are 32-bit integers, and comparing two of them is faster than comparing one with Infinity.
    this.limit = Math.min(options.limit ?? Number.POSITIVE_INFINITY, 2 ** 31 - 1);
    this.maxBytes = options.memory ?? machineMemory() / 2;
    this.#cacheBudget = new CacheBudget(this.maxBytes, options.steps);
    this.#checkOptions = options.check;
    this.#expander = createExpander(
      this.engine,
      this.seen,
      keys.write,
      this.witnesses?.observing(checks) ?? checks,
      this,
    );
  }

  /** The number of states that have been found but not expanded. */
  abstract get queue(): number;
  /** Expands some states. @returns the outcome, once the search is over */
  abstract step(): SearchEnd | undefined;
  abstract add(entries: Int32Array, at: number): number;
  abstract exclude(parent: number): void;
  /** The rows on the path from an initial state to `row`. Empty for row -1. */
  protected abstract rowsTo(row: number): readonly number[];
  protected abstract levelOf(row: number): number;
  /** The last row of the deepest level among the first `rows` rows, or -1 if there are none. */
  protected abstract deepestRow(rows: number): number;
  /** The bytes stored per state for reconstructing paths. */
  protected abstract readonly pathBytesPerState: number;

  /** The number of states generated so far, including initial states and duplicates. */
  get generated(): number {
    return this.generatedBefore + (this.#isExpanding ? this.#expander.generated : 0);
  }

  get progress(): ExplorationProgress {
    const { seen, generated, depth, queue } = this;
    return { distinct: seen.rows, generated, depth, queue, threads: 1, bytes: this.bytesFor(seen.rows) };
  }

  protected get actionSteps(): Float64Array {
    return this.#expander.actionSteps.slice();
  }

  reserve(count: number): SearchFailure | undefined {
    const { seen } = this;
    // The batches of external states are too small to read the clock for, and their engine bounds its own heap.
    if (seen.layout.external === undefined && this.#isHeapFull())
      return outOfMemory({ kind: 'heap', bytes: heapLimit() });
    while (seen.rows + count > seen.capacity) {
      if (seen.bytesAfterGrowing > this.maxBytes) return this.#growToLimit(seen.rows + count);
      this.grow();
    }
    return undefined;
  }

  /** If the set could only double, a higher limit would often end the search at the same state. */
  #growToLimit(rows: number): SearchFailure | undefined {
    const { seen, maxBytes } = this;
    const rowBytes = 4 * seen.layout.stride + this.pathBytesPerState;
    const tableBytes = seen.tableBytesFor(rows);
    const neededBytes = tableBytes + rows * rowBytes;
    if (neededBytes > maxBytes) return outOfMemory({ kind: 'states', bytes: maxBytes, neededBytes });
    const maxRows = Math.floor((maxBytes - tableBytes) / rowBytes);
    while (rows > seen.capacity) this.grow(maxRows);
    return undefined;
  }

  protected grow(maxRows?: number): void {
    this.seen.grow(maxRows);
  }

  /** Call it between steps. It empties the engine's caches if they are too large, and fails if the stored values are. */
  limitMemory(): SearchFailure | undefined {
    const { seen } = this;
    const sharedBytes = this.engine.memory?.sharedBytes() ?? this.#valueBytes?.() ?? 0;
    const neededBytes = sharedBytes + 4 * seen.rows * seen.layout.stride;
    if (sharedBytes > 0 && neededBytes > this.maxBytes)
      return outOfMemory({ kind: 'states', bytes: this.maxBytes, neededBytes });
    const engine = this.#cacheBudget.replacementFor(this.engine, seen.rows);
    if (engine === undefined) return undefined;
    const checks = selectChecks(engine, this.#checkOptions);
    const expander = createExpander(engine, seen, stateKeys(engine).write, checks, this);
    expander.actionSteps.set(this.#expander.actionSteps);
    this.engine = engine;
    this.#expander = expander;
    this.witnesses &&= this.#witnessSearch(engine);
    return undefined;
  }

  /** Call it after a complete search. Undefined if the model has no `_POSSIBLE`. */
  seekPossibilities(results: Map<string, boolean | string>): Iterator<undefined, 'complete'> | undefined {
    return this.engine.possibilities && seekPossibilities(this.engine, this.seen, results);
  }

  /** The memory that this many states occupy. */
  bytesFor(states: number): number {
    return this.seen.bytesFor(states) + states * this.pathBytesPerState;
  }

  /** The result of the search so far. */
  result(end: SearchEnd): EngineExploration {
    const { seen, tlcRuntime, engine } = this;
    const { hasBehaviour, uncounted = [] } = engine;
    const { generated } = this;
    const distinct = seen.rows;
    const ending =
      typeof end === 'string'
        ? { type: end }
        : outcomeOf(engine, end, this.#pathTo(end.reason.type === 'limit' ? -1 : end.row));
    const deepest = this.deepestRow(distinct);
    const lastLevel = deepest < 0 ? 0 : this.levelOf(deepest);
    // After a violation, TLC reports the level of the last state that it found. If there are no states, TLC reports
    // depth 1, or 0 for a model that has only assumptions.
    const depth =
      'path' in ending
        ? Math.max(lastLevel, Math.min(ending.path.length, 1))
        : end === 'complete'
          ? Math.max(lastLevel, hasBehaviour === false ? 0 : 1)
          : this.depth;
    return {
      ending,
      distinct,
      generated,
      depth,
      threads: 1,
      bytes: this.bytesFor(distinct),
      ...(typeof end !== 'string' && end.reason.type === 'memory' && { memoryLimit: end.reason.limit }),
      ...(engine.actionPaths && { actionSteps: Array.from(this.actionSteps) }),
      ...(uncounted.length > 0 && { uncounted }),
      ...(end === 'complete' && this.#sampleSize > 0 && { sample: this.sample(this.#sampleSize) }),
      ...tlcRuntime?.resultFields,
      // The specification may have stopped the search with `TLCSet("exit", TRUE)`. `left` counts the queued states.
      ...(tlcRuntime?.exitRequested === true && { left: this.queue, depth: lastLevel }),
      ...(this.#keepsStates && {
        queued: this.queue,
        furthest: () => this.#pathTo(deepest),
        highest: (score, count) => this.#highestScoring(score, count),
      }),
    };
  }

  /** Expands consecutive rows. Row -1 generates the initial states. */
  protected expand(from: number, end: number): SearchFailure | undefined {
    this.#isExpanding = true;
    const failure = this.#expander.expand(from, end);
    this.generatedBefore = this.generated;
    this.#isExpanding = false;
    return failure;
  }

  /** Counts the steps that another thread generated. */
  protected addActionSteps(counts: ArrayLike<number>): void {
    const totals = this.#expander.actionSteps;
    for (let i = 0; i < counts.length; i++) totals[i] = (totals[i] as number) + (counts[i] as number);
  }

  /** Expands one row, and then applies the side effects of the model. */
  protected expandOne(row: number): SearchEnd | undefined {
    const { seen, tlcRuntime } = this;
    const failure = this.expand(row, row + 1);
    if (failure !== undefined || row < 0 || tlcRuntime === undefined) return failure;
    const violation = tlcRuntime.checkExpanded(seen.segment(row), seen.start(row) + seen.layout.stateAt);
    if (violation !== undefined) return { reason: violation, row, generated: 0 };
    return tlcRuntime.exitRequested ? 'complete' : undefined;
  }

  /** Some states from all levels. */
  sample(size: number): readonly PathState[] {
    const { rows } = this.seen;
    const length = Math.min(rows, size);
    return Array.from({ length }, (_, i) => this.#stateAt(rows - 1 - Math.floor((i * rows) / length)));
  }

  #witnessSearch(engine: Engine): WitnessSearch {
    return new WitnessSearch(engine, this.seen, (row) => this.levelOf(row) === 1);
  }

  #pathTo(row: number): readonly PathState[] {
    return this.rowsTo(row).map((at) => this.#stateAt(at));
  }

  #stateAt(row: number): PathState {
    const { seen } = this;
    return this.engine.decode(seen.segment(row), seen.start(row) + seen.layout.stateAt);
  }

  #highestScoring(...[score, count]: Parameters<HighestScoring>): ReturnType<HighestScoring> {
    let best: ReturnType<HighestScoring>[number][] = [];
    let highest = Number.NEGATIVE_INFINITY;
    for (let row = this.seen.rows - 1; row >= 0; row--) {
      const [state, level] = [this.#stateAt(row), this.levelOf(row)];
      const value = score(state, level);
      if (value > highest) [best, highest] = [[], value];
      if (value === highest && best.length < count)
        best.push({ state, level, path: () => this.#pathTo(row) });
    }
    return best;
  }
}
