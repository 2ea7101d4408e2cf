import type { Checks } from './checks.js';
import type { SearchFailure } from './failure.js';
import type { Rows } from './seen-set.js';
import { acceptResult, checkRows, runSpeculatively, type Task } from './tasks.js';
import { type Assignment, CostPerState, type PoolWorker, type WorkerPool } from './worker-pool.js';

/**
 * The new states of a parallel search that are still to be checked. A state is checked only after it is added to the
 * seen set, so it is checked once, however many threads generate it. A row is a state's index in the seen set. Results
 * are accepted in row order, and a failure reports the state counts at the time the failing state was found, so the
 * report matches that of a single-threaded search.
 */
export class DeferredChecks {
  /** The rows below this one have passed their checks. */
  passed: number;
  /** The rows below this one are initial states. */
  initialRows: number = Number.POSITIVE_INFINITY;
  /** The main thread's time to check a row. */
  readonly costPerState: CostPerState = new CostPerState();
  readonly #seen: Rows;
  readonly #checks: () => Checks;
  readonly #pool: WorkerPool;
  /** Consecutive tasks, which cover the rows from `passed` to `#assigned`. */
  readonly #tasks: Assignment[] = [];
  #assigned: number;
  /** A ring buffer, by row: the number of generated states when that row was found. */
  #generated = new Float64Array(1 << 12);

  /** @param checks returns those of the search's current engine */
  constructor(seen: Rows, checks: () => Checks, pool: WorkerPool) {
    this.#seen = seen;
    this.#checks = checks;
    this.#pool = pool;
    this.passed = seen.rows;
    this.#assigned = seen.rows;
  }

  /** The number of rows that no thread has started on. */
  get backlog(): number {
    return this.#seen.rows - this.#assigned;
  }

  add(row: number, generated: number): void {
    const old = this.#generated;
    if (row - this.passed === old.length) {
      this.#generated = new Float64Array(2 * old.length);
      this.#generated.set(old);
      this.#generated.set(old, old.length);
    }
    this.#generated[row & (this.#generated.length - 1)] = generated;
  }

  assign(worker: PoolWorker, rows: number): void {
    this.#tasks.push(this.#pool.assign(worker, this.#nextTask(rows)));
  }

  /** Checks some of the backlog in this thread. */
  checkSpeculatively(): void {
    const task = this.#nextTask(this.costPerState.batchSize);
    const startedAt = performance.now();
    const result = runSpeculatively(() => checkRows(this.#seen, this.#checks(), task));
    this.costPerState.record(task, performance.now() - startedAt);
    this.#tasks.push({ ...task, worker: undefined, result });
  }

  /** Accepts the results that have arrived. */
  accept(): SearchFailure | undefined {
    while (this.#tasks.length > 0 && this.#tasks[0]?.worker === undefined) {
      const failure = this.acceptNext();
      if (failure !== undefined) return failure;
    }
    return undefined;
  }

  /** Accepts the next task's result and advances `passed`. If the worker is too slow, this thread runs the task itself. */
  acceptNext(): SearchFailure | undefined {
    if (this.#tasks.length === 0) this.checkSpeculatively();
    const task = this.#tasks.shift() as Assignment;
    this.#pool.waitFor(task, 2 * (task.end - task.from) * this.costPerState.msPerState);
    const failure =
      acceptResult(task) === undefined ? checkRows(this.#seen, this.#checks(), task) : undefined;
    if (failure !== undefined) {
      const generated = this.#generated[failure.row & (this.#generated.length - 1)] as number;
      return { ...failure, counts: { distinct: failure.row + 1, generated } };
    }
    this.passed = task.end;
    return undefined;
  }

  /** Checks all remaining states. */
  finish(): SearchFailure | undefined {
    let failure: SearchFailure | undefined;
    while (failure === undefined && this.passed < this.#seen.rows) failure = this.acceptNext();
    return failure;
  }

  #nextTask(rows: number): Task {
    const from = this.#assigned;
    const isInitial = from < this.initialRows;
    this.#assigned = Math.min(
      from + rows,
      this.#seen.rows,
      isInitial ? this.initialRows : Number.POSITIVE_INFINITY,
    );
    return { kind: isInitial ? 'initial' : 'always', from, end: this.#assigned };
  }
}
