import type { Engine } from '../engine.js';
import { nodeProcess } from '../platform.js';
import { noChecks, noConstraints, selectChecks } from './checks.js';
import { createExpander, type Expander } from './expand.js';
import { outcomeOf, type SearchFailure } from './failure.js';
import { batchEntry, createInserter, type InsertAndCheck } from './insert.js';
import { ParentLinks } from './parent-links.js';
import { SeenSet } from './seen-set.js';
import { GraphRecorder } from './state-graph.js';
import { stateKeys } from './state-keys.js';
import type { TlcRuntime } from './tlc-runtime.js';
import type { EngineExploration, EngineExploreOptions, PathState } from './types.js';
import type { BatchResult, WorkerPool } from './worker-pool.js';

/** The batch size adapts so that expanding a batch takes about a millisecond. */
const initialBatchRows = 16;
const maxBatchRows = 1024;

/** The sizes at which the partial graph is offered grow geometrically, so checking them all takes linear time. */
const firstCheckpoint = 100_000;
const checkpointGrowth = 8;

type Highest = NonNullable<EngineExploration['highest']>;

/** A breadth-first search that advances in small steps. Its frontier is the rows of the seen set from `#next` on. */
export class BreadthFirstSearch {
  readonly seen: SeenSet;
  readonly #parents: ParentLinks = new ParentLinks();
  readonly #recorder: GraphRecorder | undefined;
  /** The level that is being expanded. The initial states are level 1. */
  depth = 0;
  readonly #engine: Engine;
  readonly #expander: Expander;
  readonly #insertFromWorker: InsertAndCheck;
  /** The states generated before the expander's last call. */
  #generated = 0;
  /** The rows of this level that remain to be expanded. Row -1 generates the initial states. */
  #next = -1;
  #end = 0;
  /** The first row of each level. */
  readonly #levelStarts: number[] = [0];
  #batchRows = initialBatchRows;
  /** Set if the model has side effects, in which case rows are expanded one at a time. */
  readonly #tlcRuntime: TlcRuntime | undefined;
  readonly #onPartialGraph: EngineExploreOptions['onPartialGraph'];
  #checkpoint = firstCheckpoint;
  /** The worker threads, once the search is large enough. */
  pool: WorkerPool | undefined;

  constructor(model: Engine, options: EngineExploreOptions, tlcRuntime: TlcRuntime) {
    const engine = tlcRuntime.engineFor(model);
    tlcRuntime.search = this;
    this.#tlcRuntime = model.hasEffects === true ? tlcRuntime : undefined;
    this.#engine = engine;
    this.#onPartialGraph = model.hasEffects === true ? undefined : options.onPartialGraph;
    const keys = stateKeys(engine);
    const checks = selectChecks(engine, options.check);
    const seen = new SeenSet(keys.layout);
    this.seen = seen;
    const grow = (): boolean => {
      const canGrow = hasMemory(seen, options.memory);
      if (canGrow) seen.grow();
      return canGrow;
    };
    const insert = (entries: Int32Array, at: number): number => {
      const row = seen.add(entries, at + batchEntry.row, entries[at + batchEntry.hash] as number);
      if (row >= 0) this.#parents.add(entries[at + batchEntry.parent] as number);
      return row;
    };
    const { limit, steps = false } = options;
    this.#recorder = steps ? new GraphRecorder() : undefined;
    const insertOptions = { insert, grow, limit, recorder: this.#recorder };
    // When the graph is recorded, workers ignore constraints and this thread applies them, so that it sees the excluded
    // steps.
    const unchecked = selectChecks(steps ? engine : { ...engine, ...noConstraints }, noChecks);
    this.#insertFromWorker = createInserter(seen, unchecked, insertOptions);
    this.#expander = createExpander(engine, seen, keys.write, checks, insertOptions);
  }

  /** The number of states generated so far, including initial states and duplicates. */
  get generated(): number {
    return this.#generated + this.#expander.generated;
  }

  /** The size of the frontier. */
  get queue(): number {
    return this.seen.rows - this.#next;
  }

  /** The states of a shortest path from an initial state to this row. Empty for row -1. */
  pathTo(row: number): readonly PathState[] {
    return this.#parents.pathTo(row).map((at) => this.#stateAt(at));
  }

  #stateAt(row: number): PathState {
    const { seen } = this;
    return this.#engine.decode(seen.segment(row), seen.start(row) + seen.layout.stateAt);
  }

  /** The result of the search so far. */
  result(end: SearchFailure | 'complete' | 'cancelled'): EngineExploration {
    const { seen, generated, depth } = this;
    const { hasBehaviour, uncounted = [] } = this.#engine;
    const ending =
      typeof end === 'string' ? { type: end } : outcomeOf(this.#engine, end, this.pathTo(end.row));
    const lastLevel = depth + (seen.rows > this.#end ? 1 : 0);
    // After a violation, TLC reports the level of the last state that it found. With no states it reports 1, or 0 for a
    // model that has only assumptions.
    const levels =
      'path' in ending
        ? Math.max(lastLevel, Math.min(ending.path.length, 1))
        : Math.max(depth, end === 'complete' && hasBehaviour !== false ? 1 : 0);
    return {
      ending,
      distinct: seen.rows,
      generated,
      depth: levels,
      threads: 1 + (this.pool?.ready ?? 0),
      bytes: seen.bytes + this.#parents.bytes,
      ...(uncounted.length > 0 && { uncounted }),
      ...(end === 'complete' && this.#recorder && { graph: this.#recorder.graph(this.#engine, seen) }),
      ...this.#tlcRuntime?.resultFields,
      // The specification may have stopped the search with `TLCSet("exit", TRUE)`.
      ...(this.#tlcRuntime?.exitRequested === true && { left: this.queue, depth: lastLevel }),
      ...(this.#tlcRuntime && {
        furthest: () => this.pathTo(seen.rows - 1),
        highest: (score, count) => this.#highest(score, count),
      }),
    };
  }

  #highest(...[score, count]: Parameters<Highest>): ReturnType<Highest> {
    let best: ReturnType<Highest>[number][] = [];
    let highest = Number.NEGATIVE_INFINITY;
    let level = this.#levelStarts.length;
    for (let row = this.seen.rows - 1; row >= 0; row--) {
      while (row < (this.#levelStarts[level - 1] as number)) level--;
      const state = this.#stateAt(row);
      const value = score(state, level);
      if (value > highest) [best, highest] = [[], value];
      if (value === highest && best.length < count) best.push({ state, level, path: () => this.pathTo(row) });
    }
    return best;
  }

  /** Expands some states. @returns the outcome, once the search is over */
  step(): SearchFailure | 'complete' | 'cancelled' | undefined {
    if (this.#next === this.#end) {
      this.#end = this.seen.rows;
      if (this.#next === this.#end) return 'complete';
      if (!this.#passesCheckpoint()) return 'cancelled';
      this.depth++;
      this.#levelStarts.push(this.#end);
    }
    return this.#tlcRuntime === undefined ? this.#expandBatch() : this.#expandOne(this.#tlcRuntime);
  }

  #passesCheckpoint(): boolean {
    const { seen } = this;
    if (seen.rows < this.#checkpoint || this.#recorder === undefined) return true;
    this.#checkpoint = seen.rows * checkpointGrowth;
    return this.#onPartialGraph?.(this.#recorder.graph(this.#engine, seen)) ?? true;
  }

  #expandOne(tlcRuntime: TlcRuntime): SearchFailure | 'complete' | undefined {
    const row = this.#next;
    const problem = this.#expand(row + 1);
    if (problem !== undefined || row < 0) return problem;
    const { seen } = this;
    const violation = tlcRuntime.checkExpanded(seen.segment(row), seen.start(row) + seen.layout.stateAt);
    if (violation !== undefined) return { reason: violation, row, generated: this.#expander.generated };
    return tlcRuntime.exitRequested ? 'complete' : undefined;
  }

  #expand(end: number): SearchFailure | undefined {
    this.#generated += this.#expander.generated;
    const from = this.#next;
    this.#next = end;
    return this.#expander.expand(from, end);
  }

  /** Expands the next batch of rows, or merges a worker's result for it. */
  #expandBatch(): SearchFailure | undefined {
    const startedAt = performance.now();
    this.pool?.dispatch(this.#next, this.#end, this.#batchRows);
    const { from, end } = this.pool?.next ?? { from: this.#end, end: this.#end };
    if (this.#next === from) {
      const result = this.pool?.takeResult();
      return result === undefined ? this.#expand(end) : this.#mergeWorkerResult(result, end);
    }
    const problem = this.#expand(Math.min(this.#next + this.#batchRows, from));
    const elapsedMs = performance.now() - startedAt;
    if (elapsedMs < 0.5) this.#batchRows = Math.min(this.#batchRows * 2, maxBatchRows);
    else if (elapsedMs > 2) this.#batchRows = Math.ceil(this.#batchRows / 2);
    return problem;
  }

  #mergeWorkerResult({ generated, entries }: BatchResult, end: number): SearchFailure | undefined {
    this.#next = end;
    const chunkWords = mergeChunkStates * (batchEntry.row + this.seen.layout.stride);
    let problem: SearchFailure | undefined;
    for (let from = 0; from < entries.length && problem === undefined; from += chunkWords) {
      const part = entries.subarray(from, from + chunkWords);
      problem = this.#insertFromWorker(part, part.length);
    }
    this.#generated += problem?.generated ?? generated;
    return problem;
  }
}

/** The number of a worker's states that are looked up at a time. */
const mergeChunkStates = 256;

/** Whether there is enough memory for the seen set to grow, and enough heap for the engine's interned values. */
function hasMemory(seen: SeenSet, maxBytes = machineMemory() / 2): boolean {
  const { used_heap_size: used, heap_size_limit: limit } = nodeProcess
    ?.getBuiltinModule('node:v8')
    .getHeapStatistics() ?? { used_heap_size: 0, heap_size_limit: 1 };
  return seen.bytesAfterGrowing <= maxBytes && used < limit * 0.9;
}

/** A container may have a lower limit than its machine. Without one, Node reports 0 or a huge number. */
function machineMemory(): number {
  // Browsers do not report their memory.
  if (nodeProcess === undefined) return 2 ** 31;
  return Math.min(
    nodeProcess.getBuiltinModule('node:os').totalmem(),
    nodeProcess.constrainedMemory() || Number.POSITIVE_INFINITY,
  );
}
