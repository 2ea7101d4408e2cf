import type { Engine } from '../engine.js';
import { nodeProcess } from '../platform.js';
import type { SharedSearchOptions } from './beside-walks.js';
import { DeferredChecks } from './deferred-checks.js';
import type { SearchFailure } from './failure.js';
import { batchEntry, failureAt } from './insert.js';
import { ParentLinks } from './parent-links.js';
import { Scheduler } from './scheduler.js';
import { hashOf } from './seen-set.js';
import { type ExploredGraph, GraphRecorder } from './state-graph.js';
import { hasSharedKeys, reductionsOf, stateKeys } from './state-keys.js';
import { type SearchEnd, StateSearch } from './state-search.js';
import { acceptResult, stepTarget, type TaskResult } from './tasks.js';
import type { TlcRuntime } from './tlc-runtime.js';
import type { EngineExploration, EngineExploreOptions, ExplorationProgress, ThreadOptions } from './types.js';
import { CostPerState, WorkerPool } from './worker-pool.js';
import { workerStartTimer } from './worker-start.js';

/** The partial state graph is reported at geometrically growing sizes, so checking all partial graphs takes linear time. */
const firstGraphSize = 100_000;
const graphSizeGrowth = 8;

/** When a worker's result is merged, hash table slots are prefetched for this many states at a time. */
const mergeChunkStates = 128;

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
  /** Set once the workers have been started. */
  #scheduler: Scheduler | undefined;
  #deferred: DeferredChecks | undefined;

  constructor(model: Engine, options: EngineExploreOptions, tlcRuntime: TlcRuntime) {
    super(model, options, tlcRuntime);
    this.#options = options;
    this.#recorder = options.steps === true ? new GraphRecorder() : undefined;
  }

  get queue(): number {
    return this.seen.rows - this.#next;
  }

  get initialStates(): number {
    return this.#levelStarts[1] ?? this.seen.rows;
  }

  get pool(): WorkerPool | undefined {
    return this.#scheduler?.pool;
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
    if (this.#next === this.#end) {
      this.#end = this.seen.rows;
      if (this.#next === this.#end) return 'complete';
      if (this.depth === 0 && this.#deferred !== undefined) this.#deferred.initialRows = this.#end;
      const end = this.#reportPartialGraph();
      if (end !== undefined) return end;
      this.depth++;
      this.#levelStarts.push(this.#end);
    }
    if (this.depth === this.#options.maxDepth) return { reason: { type: 'limit' }, row: -1, generated: 0 };
    if (this.tlcRuntime !== undefined) return this.expandOne(this.#next++);
    const failure = this.#expandBatch();
    // States whose checks were deferred were found before this failure, so a violation in one of them takes precedence.
    return failure === undefined || failure.counts !== undefined
      ? failure
      : (this.#deferred?.finish() ?? failure);
  }

  override reserve(count: number): SearchFailure | undefined {
    // The initial states are generated in a single step, during which workers can check them.
    return (this.depth === 0 ? this.#schedule(-1) : undefined) ?? super.reserve(count);
  }

  add(entries: Int32Array, at: number): number {
    const row = this.seen.add(entries, at + batchEntry.row, entries[at + batchEntry.hash] as number);
    const parent = entries[at + batchEntry.parent] as number;
    this.#recorder?.add(parent, row < 0 ? ~row : row);
    if (row >= 0) {
      this.#parents.add(parent);
      this.#deferred?.add(row, this.generatedBefore + (entries[at + batchEntry.generated] as number));
    }
    return row;
  }

  exclude(parent: number): void {
    this.#recorder?.add(parent, -1);
  }

  /** Starts the workers once the search is large enough. */
  startWorkersIfDue(): void {
    const { threads } = this.#options;
    if (this.#scheduler !== undefined || threads === undefined || threads.count < 2) return;
    if (nodeProcess === undefined || this.tlcRuntime !== undefined) return;
    const { worth: minStates } = threads;
    if (
      minStates === undefined
        ? !this.holdsWorkers && this.#shouldStartWorkers((elapsedMs) => this.#remainingMs(elapsedMs))
        : this.seen.rows >= minStates
    )
      this.#startWorkers(threads);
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
    if (this.depth === 0) return elapsedMs;
    const [previous, start] = [this.#levelStarts.at(-3), this.#levelStarts.at(-2) as number];
    const growth = previous === undefined ? 1 : (this.#end - start) / (start - previous);
    const rows = growth >= 1 ? this.seen.rows : Math.min(this.seen.rows, this.queue / (1 - growth));
    return Math.max(rows, this.queue) * Math.min(this.#costPerState.msPerState, elapsedMs / this.#next);
  }

  #startWorkers(threads: ThreadOptions): void {
    const { engine, seen, checks } = this;
    const { check, steps = false } = this.#options;
    const from =
      engine.share === undefined ? threads.from : { ...(threads.from as object), joined: engine.share() };
    const pool = new WorkerPool(
      { ...threads, from },
      { check, steps, reductions: reductionsOf(engine), maxBytes: this.maxBytes },
      seen,
    );
    if ((this.depth === 0 ? checks.initial : checks.always).length > 0) {
      this.#deferred = new DeferredChecks(seen, () => this.checks, pool);
      if (this.depth > 0) this.#deferred.initialRows = 0;
      this.defersChecks = true;
    }
    this.#scheduler = new Scheduler(
      pool,
      seen,
      this.#deferred,
      hasSharedKeys(engine) ? this.#costPerState : undefined,
    );
  }

  #schedule(next: number): SearchFailure | undefined {
    this.startWorkersIfDue();
    return this.#scheduler?.advance(next, this.#end);
  }

  #reportPartialGraph(): SearchEnd | undefined {
    const { seen } = this;
    if (seen.rows < this.#nextGraphSize || this.#recorder === undefined || this.tlcRuntime !== undefined)
      return undefined;
    // The initial states alone have no steps yet.
    if (this.depth === 0) return undefined;
    this.#nextGraphSize = seen.rows * graphSizeGrowth;
    const failure = this.#deferred?.finish();
    if (failure !== undefined) return failure;
    return this.#options.onPartialGraph?.(this.#recorder.graph(this.engine, seen)) === false
      ? 'cancelled'
      : undefined;
  }

  /** Expands the next batch of rows, or merges a worker's result for it. */
  #expandBatch(): SearchFailure | undefined {
    const from = this.#next;
    if (from < 0) return this.#expandTo(0);
    const failure = this.#schedule(from);
    if (failure !== undefined) return failure;
    const task = this.#scheduler?.takeExpansion(from);
    if (task === undefined) {
      const end = this.#scheduler?.batchEnd(from, this.#costPerState) ?? from + this.#costPerState.batchSize;
      return end === from ? this.#deferred?.acceptNext() : this.#expandTo(Math.min(end, this.#end));
    }
    this.pool?.waitFor(task, 2 * (task.end - from) * this.#costPerState.msPerState);
    const result = acceptResult(task);
    if (result === undefined) return this.#expandTo(task.end);
    this.#next = task.end;
    this.addActionSteps(result.actionSteps ?? []);
    return this.#merge(result);
  }

  #expandTo(end: number): SearchFailure | undefined {
    const from = this.#next;
    const startedAt = performance.now();
    this.#next = end;
    const failure = this.expand(from, end);
    if (from >= 0) this.#costPerState.record({ kind: 'expand', from, end }, performance.now() - startedAt);
    return failure;
  }

  /** Inserts the successors that a worker found. The worker has already applied the constraints and checked the action properties. */
  #merge({ generated = 0, entries = new Int32Array(), steps }: TaskResult): SearchFailure | undefined {
    const { seen, limit } = this;
    const width = batchEntry.row + seen.layout.stride;
    this.engine.catchUp?.();
    const outOfMemory = this.reserve(entries.length / width);
    if (outOfMemory !== undefined) return outOfMemory;
    let step = 0;
    for (let at = 0, fetched = 0; at < entries.length; at += width) {
      if (at === fetched)
        for (
          const end = Math.min(at + mergeChunkStates * width, entries.length);
          fetched < end;
          fetched += width
        )
          seen.prefetch(entries[fetched] as number);
      if (steps !== undefined) step = this.#recordKnownSteps(steps, step) + 2;
      if (this.add(entries, at) >= limit) {
        const failure = failureAt(seen, entries, at);
        this.generatedBefore += failure.generated;
        return { ...failure, reason: { type: 'limit' } };
      }
    }
    if (steps !== undefined) this.#recordKnownSteps(steps, step);
    this.generatedBefore += generated;
    return undefined;
  }

  /** Records a worker's steps in the graph, stopping at the first step that leads to an unseen state. @returns the index of that step */
  #recordKnownSteps(steps: Int32Array, from: number): number {
    let at = from;
    for (; at < steps.length && steps[at + 1] !== stepTarget.unseen; at += 2)
      this.#recorder?.add(steps[at] as number, steps[at + 1] as number);
    return at;
  }
}
