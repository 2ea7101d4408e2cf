import type { SharedDeltas } from '../deltas/learner.js';
import type { Engine } from '../engine.js';
import { nodeProcess } from '../platform.js';
import type { SharedSearchOptions } from './beside-walks.js';
import { CostPerState } from './cost-per-state.js';
import type { SearchFailure } from './failure.js';
import { batchEntry } from './insert.js';
import { ParentLinks } from './parent-links.js';
import { type Chunk, Rounds } from './rounds.js';
import { hashOf } from './seen-set.js';
import { type ExploredGraph, GraphRecorder } from './state-graph.js';
import { hasSharedKeys, reductionsOf, stateKeys } from './state-keys.js';
import { type SearchEnd, StateSearch } from './state-search.js';
import type { TlcRuntime } from './tlc-runtime.js';
import type { EngineExploration, EngineExploreOptions, ExplorationProgress, ThreadOptions } from './types.js';
import { WorkerPool } from './worker-pool.js';
import { workerStartTimer } from './worker-start.js';

/** The partial state graph is reported at geometrically growing sizes, so checking all partial graphs takes linear time. */
const firstGraphSize = 100_000;
const graphSizeGrowth = 8;

const adoptedBatchStates = 128;

/** A search between two batches. */
export interface Position {
  readonly rows: number;
  readonly next: number;
  readonly depth: number;
  readonly generated: number;
  readonly actionSteps: Float64Array;
  /** The search goes on adding to these two. */
  readonly levelStarts: readonly number[];
  readonly parents: ParentLinks;
}

/** A breadth-first search. A row is a state's index in the seen set. The frontier is the rows from `#next` on. */
export class BreadthFirstSearch extends StateSearch {
  /** Delays the workers that have no explicit threshold. */
  holdsWorkers = false;
  /** Set once the workers have been started. */
  pool: WorkerPool | undefined;
  protected readonly pathBytesPerState: number = 1 / 4;
  readonly #options: SharedSearchOptions;
  #parents: ParentLinks = new ParentLinks();
  readonly #recorder: GraphRecorder | undefined;
  /** The rows of this level that remain to be expanded. Row -1 generates the initial states. */
  #next = -1;
  #end = 0;
  /** The first row of each level. */
  #levelStarts: number[] = [0];
  readonly #costPerState = new CostPerState();
  #nextGraphSize = firstGraphSize;
  readonly #shouldStartWorkers = workerStartTimer();
  readonly #shareDeltas: ((threads: number) => SharedDeltas) | undefined;
  #rounds: Rounds | undefined;

  /** @param shareDeltas given if the engine replays learned deltas */
  constructor(
    model: Engine,
    options: EngineExploreOptions,
    tlcRuntime: TlcRuntime,
    shareDeltas?: (threads: number) => SharedDeltas,
  ) {
    super(model, options, tlcRuntime);
    this.#options = options;
    this.#recorder = options.steps === true ? new GraphRecorder() : undefined;
    this.#shareDeltas = shareDeltas;
  }

  get queue(): number {
    return this.seen.rows - this.#next;
  }

  get initialStates(): number {
    return this.#levelStarts[1] ?? this.seen.rows;
  }

  /** About how many of the generated states the workers have generated. */
  get delegated(): number {
    return this.#rounds?.delegated ?? 0;
  }

  override get progress(): ExplorationProgress {
    return { ...super.progress, threads: 1 + (this.pool?.size ?? 0) };
  }

  get position(): Position {
    const { seen, depth, generated, actionSteps } = this;
    return {
      rows: seen.rows,
      next: this.#next,
      depth,
      generated,
      actionSteps,
      levelStarts: this.#levelStarts,
      parents: this.#parents,
    };
  }

  /**
   * Copies a batch of states from an abandoned search of the same model. Call it in place of `step`, from the start
   * and until it has them all.
   *
   * @param encode puts the state of a row into the engine's `successor`
   */
  adopt(position: Position, encode: (row: number) => void): SearchFailure | undefined {
    const { seen, engine } = this;
    const { layout, write } = stateKeys(engine);
    const words = new Int32Array(layout.stride);
    const end = Math.min(seen.rows + adoptedBatchStates, position.rows);
    const outOfMemory = super.reserve(end - seen.rows);
    if (outOfMemory !== undefined) return outOfMemory;
    while (seen.rows < end) {
      encode(seen.rows);
      words.set(engine.successor, layout.stateAt);
      write?.(words, layout.stateAt, words, 0);
      if (seen.add(words, 0, hashOf(words, 0, layout.keyWidth)) < 0)
        throw new Error('a state was stored twice');
    }
    if (end < position.rows) return undefined;
    this.#parents = position.parents;
    this.#parents.truncate(end);
    this.#levelStarts = position.levelStarts.slice(0, position.depth + 1);
    this.#next = position.next;
    this.#end = this.#levelStarts.at(-1) as number;
    this.depth = position.depth;
    this.generatedBefore = position.generated;
    this.addActionSteps(position.actionSteps);
    return undefined;
  }

  override result(end: SearchEnd): EngineExploration {
    const result = { ...super.result(end), threads: 1 + (this.pool?.size ?? 0) };
    const recorder = this.#recorder;
    if (recorder === undefined) return result;
    const graph = (): ExploredGraph => recorder.graph(this.engine, this.seen);
    if (end === 'complete') return { ...result, graph: graph() };
    return 'path' in result.ending || this.tlcRuntime !== undefined
      ? result
      : { ...result, partialGraph: graph };
  }

  step(): SearchEnd | undefined {
    if (this.pool?.failure !== undefined) return this.pool.failure;
    if (this.#next === this.#end) {
      this.#end = this.seen.rows;
      if (this.#next === this.#end) return 'complete';
      const end = this.#reportPartialGraph();
      if (end !== undefined) return end;
      this.depth++;
      this.#levelStarts.push(this.#end);
    }
    if (this.depth === this.#options.maxDepth) return { reason: { type: 'limit' }, row: -1, generated: 0 };
    if (this.tlcRuntime !== undefined) return this.expandOne(this.#next++);
    return this.#expandBatch();
  }

  add(entries: Int32Array, at: number): number {
    const row = this.seen.add(entries, at + batchEntry.row, entries[at + batchEntry.hash] as number);
    const parent = entries[at + batchEntry.parent] as number;
    this.#recorder?.add(parent, row < 0 ? ~row : row);
    if (row >= 0) this.#parents.add(parent);
    return row;
  }

  exclude(parent: number): void {
    this.#recorder?.add(parent, -1);
  }

  protected override grow(maxRows?: number): void {
    this.seen.grow(maxRows, () => this.#rounds?.index(this.engine) === true);
  }

  protected rowsTo(row: number): readonly number[] {
    return this.#parents.pathTo(row);
  }

  protected levelOf(row: number): number {
    const starts = this.#levelStarts;
    let [low, high] = [0, starts.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((starts[middle] as number) <= row) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  protected deepestRow(rows: number): number {
    return rows - 1;
  }

  /** A conservative estimate of the remaining time. Levels grow and then shrink, so a search whose levels are still growing is less than half done. */
  #remainingMs(elapsedMs: number): number {
    if (this.#next <= 0) return 0;
    const [previous, start] = [this.#levelStarts.at(-3), this.#levelStarts.at(-2) as number];
    const growth = previous === undefined ? 1 : (this.#end - start) / (start - previous);
    const rows = growth >= 1 ? this.seen.rows : Math.min(this.seen.rows, this.queue / (1 - growth));
    // Most states that a limit allows are never expanded.
    const untilLimit = (this.limit / this.seen.rows - 1) * this.#next;
    return (
      Math.min(Math.max(rows, this.queue), untilLimit) *
      Math.min(this.#costPerState.msPerState, elapsedMs / this.#next)
    );
  }

  /** Starts the workers once the search is large enough. */
  #startWorkersIfDue(): void {
    const { threads } = this.#options;
    if (this.pool !== undefined || threads === undefined || threads.count < 2) return;
    if (nodeProcess === undefined || this.tlcRuntime !== undefined || !hasSharedKeys(this.engine)) return;
    const { worth: minStates, count } = threads;
    if (
      minStates === undefined
        ? !this.holdsWorkers && this.#shouldStartWorkers(count, (elapsedMs) => this.#remainingMs(elapsedMs))
        : this.seen.rows >= minStates
    )
      this.#startWorkers(threads);
  }

  #startWorkers({ count, module, from }: ThreadOptions): void {
    const { engine, seen, maxBytes } = this;
    const { check, steps = false } = this.#options;
    const setup = {
      module,
      from: engine.share === undefined ? from : { ...(from as object), joined: engine.share() },
      deltas: this.#shareDeltas?.(count),
      reductions: reductionsOf(engine),
      check,
      steps,
      maxBytes,
    };
    this.pool = new WorkerPool(count - 1, setup, seen);
    this.#rounds = new Rounds(this.pool, seen, setup, this.#costPerState);
  }

  #reportPartialGraph(): SearchEnd | undefined {
    const { seen } = this;
    if (seen.rows < this.#nextGraphSize || this.#recorder === undefined || this.tlcRuntime !== undefined)
      return undefined;
    // The initial states alone have no steps yet.
    if (this.depth === 0) return undefined;
    this.#nextGraphSize = seen.rows * graphSizeGrowth;
    return this.#options.onPartialGraph?.(this.#recorder.graph(this.engine, seen)) === false
      ? 'cancelled'
      : undefined;
  }

  /** Commits the chunks that are ready, and expands one batch of rows. */
  #expandBatch(): SearchFailure | undefined {
    if (this.#next < 0) return this.#expandTo(0);
    this.#startWorkersIfDue();
    if (this.#options.threads?.worth === 0 && this.pool?.waitForStart() === false) return undefined;
    const rounds = this.#rounds;
    while (this.#next < this.#end) {
      const chunk = rounds?.advance(this.engine, this.#next, this.#end) ?? 'alone';
      if (chunk === 'pending') break;
      if (chunk === 'alone')
        return this.#expandTo(Math.min(this.#next + this.#costPerState.batchSize, this.#end));
      if (this.#commit(rounds as Rounds, chunk)) continue;
      rounds?.abandon();
      return this.#expandTo(chunk.end);
    }
    return undefined;
  }

  #expandTo(end: number): SearchFailure | undefined {
    const from = this.#next;
    const startedAt = performance.now();
    this.#next = end;
    this.#rounds?.raiseWarnings(end);
    const failure = this.expand(from, end);
    if (from >= 0) this.#costPerState.record(end - from, performance.now() - startedAt);
    return failure;
  }

  /** @returns false if the search may end within the chunk */
  #commit(rounds: Rounds, { end, region, states }: Chunk): boolean {
    this.engine.catchUp?.();
    if (region === undefined || this.seen.rows + states > this.limit || this.reserve(states) !== undefined)
      return false;
    const { generated, actionSteps } = rounds.commit(region, this.#parents, this.#recorder);
    this.generatedBefore += generated;
    this.addActionSteps(actionSteps);
    this.#next = end;
    return true;
  }
}
