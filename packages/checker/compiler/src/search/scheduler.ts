import type { DeferredChecks } from './deferred-checks.js';
import type { SearchFailure } from './failure.js';
import type { Rows } from './seen-set.js';
import type { Assignment, CostPerState, PoolWorker, WorkerPool } from './worker-pool.js';

/** Each worker has a few milliseconds of tasks queued, so that it does not go idle while the main thread is busy. */
const tasksPerWorker = 3;
/** How many batches ahead of the main thread the workers start: enough to cover a GC pause in a worker. */
const leadBatches = 50;
/** The main thread pays for every message, so tasks grow with the number of workers, up to this many batches. */
const maxBatchesPerTask = 12;
/** A shorter task costs the main thread more to send and receive than to run. */
const minTaskMs = 0.05;

/**
 * Divides the work of a breadth-first search among its threads. A row is a state's index in the seen set. Workers
 * prefer to check invariants on new states, because that produces no successors for the main thread to merge into the
 * seen set. Otherwise they expand rows well ahead of the main thread. The main thread expands the rows in between, so
 * the workers' results are ready by the time it needs them.
 */
export class Scheduler {
  readonly pool: WorkerPool;
  /** Undefined if the model has nothing to check in a state. */
  readonly #checks: DeferredChecks | undefined;
  /** The expansions that have not been merged, in row order, and their total number of rows. */
  readonly #expansions: Assignment[] = [];
  #assignedRows = 0;
  readonly #seen: Rows;
  readonly #mainCost: CostPerState | undefined;

  /** @param mainCost the main thread's time to expand a row; undefined if workers cannot expand rows */
  constructor(
    pool: WorkerPool,
    seen: Rows,
    checks: DeferredChecks | undefined,
    mainCost: CostPerState | undefined,
  ) {
    this.pool = pool;
    this.#checks = checks;
    this.#seen = seen;
    this.#mainCost = mainCost;
  }

  /**
   * The end (exclusive) of the rows that may be expanded. Unchecked states must wait, because a state that violates an
   * invariant may have unboundedly many successors.
   */
  get #expandableEnd(): number {
    return this.#checks?.passed ?? this.#seen.rows;
  }

  /** The end of the main thread's next batch. It is `next` itself if that row is unchecked or belongs to a worker. */
  batchEnd(next: number, { batchSize }: CostPerState): number {
    // With a short queue, the workers need new tasks more often.
    const rows = Math.min(batchSize, Math.max((this.#seen.rows - next) >> 4, Math.ceil(batchSize / 8)));
    return Math.min(next + rows, this.#expansions[0]?.from ?? this.#expandableEnd);
  }

  /** Removes the expansion that starts at this row, if there is one. */
  takeExpansion(next: number): Assignment | undefined {
    const [task] = this.#expansions;
    if (task?.from !== next) return undefined;
    this.#assignedRows -= task.end - task.from;
    return this.#expansions.shift();
  }

  /**
   * Collects results and assigns tasks. If the backlog of checks grows too large, this thread runs some of them.
   *
   * @param next the next row that the main thread expands, or -1 while it generates the initial states
   * @param levelEnd the first row after the current BFS level
   * @returns the failure of a deferred check
   */
  advance(next: number, levelEnd: number): SearchFailure | undefined {
    const { pool } = this;
    const checks = this.#checks;
    const queueLength = this.#seen.rows - next;
    for (;;) {
      pool.receive();
      const failure = checks?.accept();
      if (failure !== undefined) return failure;
      pool.skipBelow(next, this.#expandableEnd);
      for (let round = 1; round <= tasksPerWorker; round++)
        if (
          !pool.ready.every((worker) => worker.tasks.length >= round || this.#assign(worker, next, levelEnd))
        )
          break;
      if (checks === undefined) return undefined;
      if (checks.backlog <= Math.min(queueLength / 4, leadBatches * checks.costPerState.batchSize))
        return undefined;
      checks.checkSpeculatively();
    }
  }

  /** Assigns one task to a worker. @returns false if there was no task to assign */
  #assign(worker: PoolWorker, next: number, levelEnd: number): boolean {
    const [checks, expansions, mainCost] = [this.#checks, this.#expansions, this.#mainCost];
    const workers = this.pool.ready.length;
    const queueLength = this.#seen.rows - next;
    // If the queue is short, make the tasks smaller so that every worker gets its share.
    const share = Math.ceil(queueLength / (6 * tasksPerWorker * workers));
    const batches = Math.min(2 * workers, maxBatchesPerTask);
    const rows = Math.min(batches * worker.checkCost.batchSize, share);
    if (checks !== undefined && checks.backlog >= rows && isWorthSending(worker.checkCost, share)) {
      checks.assign(worker, rows);
      return true;
    }
    if (mainCost === undefined || next < 0 || !isWorthSending(mainCost, share)) return false;
    // If merging is the bottleneck, results must not pile up.
    if (batches * expansions.length >= 4 * leadBatches * workers) return false;
    const lead = Math.min(leadBatches * mainCost.batchSize, Math.ceil(queueLength / (2 + 2 * workers)));
    const from = Math.max(expansions.at(-1)?.end ?? next, next + this.#assignedRows + lead);
    // The end of the next level is not known until the main thread has finished this one.
    const boundary = from < levelEnd ? Math.min(levelEnd, this.#expandableEnd) : this.#expandableEnd;
    const end = Math.min(from + Math.min(batches * worker.expandCost.batchSize, share), boundary);
    if (from >= end) return false;
    expansions.push(this.pool.assign(worker, { kind: 'expand', from, end }));
    this.#assignedRows += end - from;
    return true;
  }
}

function isWorthSending({ msPerState }: CostPerState, rows: number): boolean {
  return rows * msPerState >= minTaskMs;
}
