import type { MessagePort, Worker } from 'node:worker_threads';
import type { CheckOptions } from './checks.js';
import { type StopConditions, waitUntil } from './deadline.js';
import type { SeenSet, SeenSetMemory } from './seen-set.js';
import type { Reductions } from './state-keys.js';
import type { Task, TaskResult } from './tasks.js';
import type { ThreadOptions } from './types.js';

export interface WorkerData {
  readonly options: ThreadOptions;
  readonly search: {
    readonly check: CheckOptions | undefined;
    /** Whether to record the transitions of the state graph. */
    readonly steps: boolean;
    readonly reductions: Reductions;
    readonly maxBytes: number;
  };
  readonly port: MessagePort;
  /** Indexed by {@link counterIndex}. */
  readonly counters: Int32Array;
  readonly seen: SeenSetMemory;
}

/**
 * Indices of the shared counters. The main thread waits on `replies`. `expanded` and `checked` are state indices in
 * the seen set, below which the main thread no longer needs results.
 */
export const counterIndex = { replies: 0, expanded: 1, checked: 2 } as const;

export interface WorkerRequest extends Task {
  /** The new memory of the seen set, if it has grown. */
  readonly seen?: SeenSetMemory;
}

/** Empty if the task was skipped. A worker's first reply is empty too, and signals that it is ready. */
export interface WorkerReply {
  readonly result?: TaskResult | undefined;
  readonly elapsedMs?: number;
}

/** A task that runs speculatively, ahead of the main thread. */
export interface Assignment extends Task {
  /** The worker that has yet to reply. */
  worker: PoolWorker | undefined;
  result: TaskResult | undefined;
}

/** Estimates the time that a thread takes to process one state. */
export class CostPerState {
  msPerState = 0.1;

  /** The number of states per task: about a millisecond of work, which outweighs the cost of a message. */
  get batchSize(): number {
    return Math.min(Math.ceil(1 / this.msPerState), 4096);
  }

  record({ from, end }: Task, elapsedMs: number): void {
    // The bound keeps a garbage collection from distorting the estimate.
    this.msPerState += (Math.min(elapsedMs / (end - from), 4 * this.msPerState) - this.msPerState) / 4;
    this.msPerState = Math.max(this.msPerState, 1e-6);
  }
}

export interface PoolWorker {
  readonly thread: Worker;
  readonly port: MessagePort;
  /** The worker's task queue. The first task is running. */
  readonly tasks: Assignment[];
  readonly expandCost: CostPerState;
  readonly checkCost: CostPerState;
  /** The capacity of the seen set when its memory was last sent to this worker. */
  capacity: number;
  isReady: boolean;
}

/** Not imported statically, so that the package can be bundled for browsers, which start no workers. */
const threads = (): typeof import('node:worker_threads') => process.getBuiltinModule('node:worker_threads');

/** A pool of worker threads. It needs no event loop, so it also works while the initial states are being generated. */
export class WorkerPool {
  /** Resolves when all workers are ready. */
  readonly started: Promise<unknown>;
  /** The error that terminated a worker. */
  failure: { readonly error: unknown } | undefined;
  readonly ready: PoolWorker[] = [];
  readonly #seen: SeenSet;
  readonly #workers: PoolWorker[];
  readonly #counters = new Int32Array(new SharedArrayBuffer(12));
  #replies = 0;

  constructor(options: ThreadOptions, search: WorkerData['search'], seen: SeenSet) {
    const { MessageChannel, Worker } = threads();
    this.#seen = seen;
    this.#workers = Array.from({ length: options.count - 1 }, () => {
      const { port1: port, port2 } = new MessageChannel();
      const data: WorkerData = { options, search, port: port2, counters: this.#counters, seen: seen.memory };
      const url = new URL('./worker.js', import.meta.url);
      // A worker cannot start with some of the parent's flags, such as --input-type.
      const thread = new Worker(url, { workerData: data, transferList: [port2], execArgv: [] });
      thread.on('error', (error) => {
        this.failure ??= { error };
      });
      const costs = { expandCost: new CostPerState(), checkCost: new CostPerState() };
      return { thread, port, tasks: [], ...costs, capacity: seen.capacity, isReady: false };
    });
    const events = process.getBuiltinModule('node:events');
    this.started = Promise.allSettled(this.#workers.map(({ thread }) => events.once(thread, 'message'))).then(
      () => this.receive(),
    );
  }

  get size(): number {
    return this.#workers.length;
  }

  assign(worker: PoolWorker, task: Task): Assignment {
    const hasGrown = worker.capacity !== this.#seen.capacity;
    worker.port.postMessage(hasGrown ? { ...task, seen: this.#seen.memory } : task);
    worker.capacity = this.#seen.capacity;
    const assignment = { ...task, worker, result: undefined };
    worker.tasks.push(assignment);
    return assignment;
  }

  /** Lets the workers skip the tasks that the main thread has taken over. */
  skipBelow(expanded: number, checked: number): void {
    this.#counters[counterIndex.expanded] = expanded;
    this.#counters[counterIndex.checked] = checked;
  }

  /** Completes the assignments whose replies have arrived. */
  receive(): void {
    const replies = Atomics.load(this.#counters, counterIndex.replies);
    if (replies === this.#replies) return;
    this.#replies = replies;
    for (const worker of this.#workers) {
      for (let next; (next = threads().receiveMessageOnPort(worker.port)) !== undefined;)
        this.#complete(worker, next.message as WorkerReply);
    }
  }

  #complete(worker: PoolWorker, { result, elapsedMs }: WorkerReply): void {
    if (!worker.isReady) this.ready.push(worker);
    worker.isReady = true;
    const task = worker.tasks.shift();
    if (task === undefined) return;
    task.worker = undefined;
    task.result = result;
    if (elapsedMs !== undefined)
      (task.kind === 'expand' ? worker.expandCost : worker.checkCost).record(task, elapsedMs);
  }

  /** Waits up to `timeoutMs` for an assignment, but only if it is already running. */
  waitFor(task: Assignment, timeoutMs: number): void {
    const deadline = performance.now() + timeoutMs;
    for (
      let remainingMs = timeoutMs;
      task.worker?.tasks[0] === task && remainingMs > 0;
      remainingMs = deadline - performance.now()
    ) {
      Atomics.wait(this.#counters, counterIndex.replies, this.#replies, remainingMs);
      this.receive();
    }
  }

  /**
   * Waits until no worker is running a task. A worker that is terminated during a task may never release the lock on the shared values.
   *
   * @returns false if it had to stop waiting
   */
  async drain(stop: StopConditions = {}): Promise<boolean> {
    this.skipBelow(2 ** 31 - 1, 2 ** 31 - 1);
    return waitUntil(() => {
      this.receive();
      return this.failure !== undefined || this.ready.every(({ tasks }) => tasks.length === 0);
    }, stop);
  }

  async terminate(): Promise<void> {
    await Promise.all(this.#workers.map(async ({ thread }) => thread.terminate()));
  }
}
