import type { Engine } from '../engine.js';
import { renewSharedLists } from '../memo/shared-lists.js';
import { isStressTest } from '../platform.js';
import { evaluationContext } from '../values/context.js';
import { ChunkExpander, type ChunkOptions, displacedBy } from './chunk-expander.js';
import type { CostPerState } from './cost-per-state.js';
import { batchEntry } from './insert.js';
import type { ParentLinks } from './parent-links.js';
import { chunkField, chunkStatus, type Plan, type RoundMemory, stepTo, Tickets } from './round.js';
import type { SeenSet } from './seen-set.js';
import type { GraphRecorder } from './state-graph.js';
import type { WorkerPool } from './worker-pool.js';

/** At the end of a round, each thread idles for about half a chunk. */
const chunksPerThread = isStressTest ? 2 : 16;
/** A shorter chunk is not worth waking a thread for. */
const minChunkMs = isStressTest ? 0 : 0.1;
/** A region has this many times the words that the last chunks needed. */
const regionSlack = isStressTest ? 1 : 3;
/** An expander reserves room for a whole batch of states. */
const spareStates = isStressTest ? 8 : 256;
/** The main thread returns to its event loop at least this often, where it learns of a worker's death. */
const waitMs = 5;
const indexWaitMs = 2000;
const prefetchedStates = 64;
/** Entries stay small integers. */
const maxBase = isStressTest ? 2 ** 14 : 2 ** 29;

/** A chunk whose turn has come. */
export interface Chunk {
  /** The row after its last. */
  readonly end: number;
  /** The offset of its region. Absent if the main thread must expand it again. */
  readonly region?: number;
  /** At least the number of its new states. */
  readonly states: number;
}

/**
 * The main thread's part in a parallel search. In a round, all threads claim chunks of one level, and expand them. The
 * main thread also gives rows to the new states, chunk after chunk, so every row is the one that a single thread gives.
 *
 * A chunk in which anything else happens, such as a violation or an error, is dropped with the rest of its round. The
 * main thread then expands them alone, so a search always ends in the code of a single thread.
 */
export class Rounds {
  /** About how many of the generated states other threads have generated. */
  delegated = 0;
  readonly #pool: WorkerPool;
  readonly #memory: RoundMemory;
  readonly #tickets: Tickets;
  readonly #seen: SeenSet;
  readonly #cost: CostPerState;
  readonly #expander: ChunkExpander;
  readonly #width: number;
  #plan: Plan | undefined;
  /** The end of the last round. */
  #roundEnd = 0;
  /** By location: the first row of the chunk in which this thread raised a warning. Its memo tables now hide that. */
  readonly #warnedAt = new Map<string, number>();
  #base = 1;
  #wordsPerRow: number;
  #chunkWords = 0;
  #actions = 0;

  constructor(pool: WorkerPool, seen: SeenSet, options: ChunkOptions, cost: CostPerState) {
    this.#pool = pool;
    this.#memory = pool.memory;
    this.#tickets = new Tickets(pool.memory);
    this.#seen = seen;
    this.#cost = cost;
    this.#expander = new ChunkExpander(pool.memory, seen, options);
    this.#width = batchEntry.row + seen.layout.stride;
    this.#wordsPerRow = 4 * this.#width;
  }

  /**
   * Does about a millisecond of work towards the chunk that starts at row `next`.
   *
   * @returns `alone` if the rest of the level is not worth a round, or the workers are not free for one
   */
  advance(engine: Engine, next: number, levelEnd: number): Chunk | 'pending' | 'alone' {
    this.#actions = engine.actionPaths?.length ?? 0;
    const plan = (this.#plan ??= this.#begin(next, levelEnd));
    if (plan === undefined) return 'alone';
    const tickets = this.#tickets;
    const { chunks } = this.#memory;
    const { finished, isRoundOver } = tickets;
    const region = ((next - plan.from) / plan.chunkRows) * plan.chunkWords;
    const status = Atomics.load(chunks, region + chunkField.status);
    const isDone = status === chunkStatus.done;
    const statesEnd = chunks[region + chunkField.statesEnd] as number;
    const states = isDone ? (statesEnd - this.#firstState(region)) / this.#width : 0;
    // All threads help the seen set to grow, so that waits for the end of the round.
    if (!isRoundOver && (status === chunkStatus.running || this.#seen.rows + states > this.#seen.capacity)) {
      if (!this.#takeChunk(engine)) tickets.waitForChunk(finished, waitMs);
      return 'pending';
    }
    const end = Math.min(next + plan.chunkRows, plan.end);
    if (end === plan.end) this.#plan = undefined;
    if (status === chunkStatus.full) this.#wordsPerRow = (2 * plan.chunkWords) / (end - next);
    if (!isDone) return { end, states };
    const words =
      states * this.#width + region + plan.chunkWords - (chunks[region + chunkField.stepsStart] as number);
    this.#wordsPerRow = Math.max(words / (end - next), this.#wordsPerRow * (15 / 16));
    return { end, region, states };
  }

  /** Call it before this thread expands some rows alone. @param end the row after them */
  raiseWarnings(end: number): void {
    for (const [location, from] of this.#warnedAt)
      if (from < end)
        evaluationContext.warnings?.getOrInsert(location, this.#expander.warnings.get(location) as string);
  }

  /** Drops the rest of the round. A worker would not raise its warnings again, so this thread gets all those rows. */
  abandon(): void {
    this.#tickets.withdraw();
    this.#plan = undefined;
  }

  /**
   * Adds the new states of a chunk to the seen set, which must have room for them.
   *
   * @returns the chunk's counts
   */
  commit(
    region: number,
    parents: ParentLinks,
    graph: GraphRecorder | undefined,
  ): { generated: number; actionSteps: Int32Array } {
    const { chunks } = this.#memory;
    const seen = this.#seen;
    const width = this.#width;
    const end = chunks[region + chunkField.statesEnd] as number;
    for (let at = this.#firstState(region), fetched = at; at < end; at += width) {
      if (at === fetched)
        for (const last = Math.min(at + prefetchedStates * width, end); fetched < last; fetched += width)
          seen.prefetch(chunks[fetched + batchEntry.hash] as number);
      const first = chunks[at + displacedBy] as number;
      if (first === 0) parents.add(chunks[at + batchEntry.parent] as number);
      // No thread reads the parent of a copy, so the field can hold its row.
      const row =
        first === 0
          ? seen.append(chunks, at + batchEntry.row, chunks[at + batchEntry.hash] as number)
          : (chunks[first + batchEntry.parent] as number);
      if (graph !== undefined) chunks[at + batchEntry.parent] = row;
    }
    const stepsStart = chunks[region + chunkField.stepsStart] as number;
    for (let at = region + this.#chunkWords; at > stepsStart; at -= 2) {
      const target = chunks[at - 2] as number;
      graph?.add(
        chunks[at - 1] as number,
        target >= -1 ? target : (chunks[stepTo(target) + batchEntry.parent] as number),
      );
    }
    const generated = chunks[region + chunkField.generated] as number;
    this.delegated += generated;
    return {
      generated,
      actionSteps: chunks.subarray(region + chunkField.actionSteps, this.#firstState(region)),
    };
  }

  /** Fills the hash table of a seen set that has grown. @returns false if this thread must do so */
  index(engine: Engine): boolean {
    const tickets = this.#tickets;
    const { rows } = this.#seen;
    if (!tickets.isRoundOver || tickets.workers === 0) return false;
    this.#pool.sendMemory();
    const chunkRows = Math.ceil(rows / (chunksPerThread * (1 + tickets.workers)));
    tickets.offer({ from: 0, end: rows, chunkRows, chunkWords: 0, rows, base: 0, mask: 0 });
    while (tickets.take((plan, chunk) => this.#expander.run(engine, plan, chunk)));
    // A worker may have died. Entering a row twice does no harm.
    if (!tickets.waitForRound(indexWaitMs)) this.#seen.index(0, rows, true);
    return true;
  }

  #begin(from: number, levelEnd: number): Plan | undefined {
    const tickets = this.#tickets;
    const { chunks, slots } = this.#memory;
    const threads = 1 + tickets.workers;
    this.#seen.layout.external?.reserveForThreads(1 + this.#pool.size);
    this.#pool.sendMemory();
    tickets.expanded = from;
    if (threads === 1 || from < this.#roundEnd || !tickets.isRoundOver) return undefined;
    const { batchSize, msPerState } = this.#cost;
    const fixedWords = chunkField.actionSteps + this.#actions + spareStates * (this.#width + 2);
    const rowWords = regionSlack * this.#wordsPerRow;
    const chunkRows = Math.ceil(
      Math.min(
        batchSize,
        Math.max((levelEnd - from) / (4 * threads), minChunkMs / msPerState),
        Math.max(1, (chunks.length / (chunksPerThread * threads) - fixedWords) / rowWords),
      ),
    );
    const chunkWords = Math.ceil(fixedWords + chunkRows * rowWords);
    const count = Math.min(
      chunksPerThread * threads,
      Math.floor(chunks.length / chunkWords),
      Math.ceil((levelEnd - from) / chunkRows),
    );
    if (count < 2) {
      // The states that did not fit may have been an exception.
      this.#wordsPerRow *= 63 / 64;
      return undefined;
    }
    for (let i = 0; i < count; i++) chunks[i * chunkWords + chunkField.status] = chunkStatus.running;
    renewSharedLists(this.#memory.lists);
    if (this.#base > maxBase) {
      slots.fill(0);
      this.#base = 1;
    }
    const plan = {
      from,
      end: Math.min(from + count * chunkRows, levelEnd),
      chunkRows,
      chunkWords,
      rows: this.#seen.rows,
      base: this.#base,
      mask: Math.min(2 ** Math.ceil(Math.log2((1.25 * count * chunkWords) / this.#width)), slots.length) - 1,
    };
    this.#base += count * chunkWords;
    this.#chunkWords = chunkWords;
    this.#roundEnd = plan.end;
    tickets.offer(plan);
    return plan;
  }

  #takeChunk(engine: Engine): boolean {
    return this.#tickets.take((plan, chunk) => {
      const startedAt = performance.now();
      this.#expander.run(engine, plan, chunk);
      const from = plan.from + chunk * plan.chunkRows;
      for (const location of this.#expander.warnings.keys()) this.#warnedAt.getOrInsert(location, from);
      const rows = Math.min(plan.chunkRows, plan.end - from);
      this.#cost.record(rows, performance.now() - startedAt);
      this.delegated -= this.#memory.chunks[chunk * plan.chunkWords + chunkField.generated] as number;
    });
  }

  #firstState(region: number): number {
    return region + chunkField.actionSteps + this.#actions;
  }
}
