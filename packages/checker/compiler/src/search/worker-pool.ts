import type { MessagePort, Worker } from 'node:worker_threads';
import type { SeenSet, SeenSetMemory } from './seen-set.js';
import type { EngineExploreOptions, ThreadOptions } from './types.js';

export interface WorkerData {
  readonly options: ThreadOptions;
  readonly search: { readonly check: EngineExploreOptions['check'] | undefined; readonly steps: boolean };
  readonly port: MessagePort;
  /** Incremented for each result, so that the main thread can wait on it. */
  readonly results: Int32Array;
  readonly seen: SeenSetMemory;
}

/** Rows for a worker to expand. */
export interface WorkBatch {
  readonly from: number;
  readonly end: number;
  /** The new memory of the seen set, if it has grown. */
  readonly seen?: SeenSetMemory | undefined;
}

/** The unseen successors of a batch, or all of them if the graph is recorded, in the layout of `batchEntry`. */
export interface BatchResult {
  readonly generated: number;
  readonly entries: Int32Array;
}

interface PoolWorker {
  readonly thread: Worker;
  readonly port: MessagePort;
  /** The capacity of the seen set that it is attached to. */
  capacity: number;
  /** The number of its pending results that the main thread has given up on. */
  abandoned: number;
}

/** How long to wait for a result: about the time that expanding the batch takes. */
const resultTimeoutMs = 2;

/** Not imported statically, so that the package can be bundled for browsers, which start no workers. */
const threads = (): typeof import('node:worker_threads') => process.getBuiltinModule('node:worker_threads');

/** Discards abandoned results, and returns whether the worker is still busy with an abandoned batch. */
function isBehind(worker: PoolWorker): boolean {
  while (worker.abandoned > 0 && threads().receiveMessageOnPort(worker.port) !== undefined)
    worker.abandoned--;
  return worker.abandoned > 0;
}

/**
 * Worker threads that expand rows of the current level speculatively. The main thread merges their results in row
 * order, so the outcome does not depend on scheduling.
 */
export class WorkerPool {
  /** Resolves when all workers are ready. */
  readonly started: Promise<unknown>;
  /** The error that terminated a worker. */
  failure: { readonly error: unknown } | undefined;
  readonly #seen: SeenSet;
  readonly #workers: PoolWorker[];
  readonly #ready: PoolWorker[] = [];
  /** The batches that are running or queued, in row order. */
  readonly #pending: (WorkBatch & { readonly worker: PoolWorker })[] = [];
  readonly #results = new Int32Array(new SharedArrayBuffer(4));
  #dispatched = 0;

  constructor(options: ThreadOptions, search: WorkerData['search'], seen: SeenSet) {
    const { MessageChannel, Worker } = threads();
    this.#seen = seen;
    this.#workers = Array.from({ length: options.count - 1 }, () => {
      const { port1, port2 } = new MessageChannel();
      const data: WorkerData = { options, search, port: port2, results: this.#results, seen: seen.memory };
      const url = new URL('./worker.js', import.meta.url);
      // A worker cannot start with some of the parent's flags, such as --input-type.
      const thread = new Worker(url, { workerData: data, transferList: [port2], execArgv: [] });
      thread.on('error', (error) => {
        this.failure ??= { error };
      });
      return { thread, port: port1, capacity: seen.capacity, abandoned: 0 };
    });
    this.started = Promise.allSettled(
      this.#workers.map(async (worker) => {
        await process.getBuiltinModule('node:events').once(worker.thread, 'message');
        this.#ready.push(worker);
      }),
    );
  }

  /** The number of workers that are ready. */
  get ready(): number {
    return this.#ready.length;
  }

  /** The next batch that a worker is expanding. */
  get next(): WorkBatch | undefined {
    return this.#pending[0];
  }

  /**
   * Distributes rows of a level in batches of `size`, so that each worker has one running and one queued. After each
   * round, one batch is skipped and left to the main thread.
   */
  dispatch(next: number, end: number, size: number): void {
    const workers = this.#ready;
    // Do not wake the workers for only a few rows.
    if (workers.length === 0 || (this.#pending.length === 0 && end - next < 4 * size)) return;
    while (this.#pending.length < 2 * workers.length) {
      const turn = this.#dispatched % workers.length;
      const from = (this.#pending.at(-1)?.end ?? next) + (turn === 0 ? size : 0);
      if (from >= end) return;
      const worker = workers[turn] as PoolWorker;
      if (isBehind(worker)) return;
      const batch: WorkBatch = { from, end: Math.min(from + size, end) };
      const isGrown = worker.capacity !== this.#seen.capacity;
      worker.port.postMessage(isGrown ? { ...batch, seen: this.#seen.memory } : batch);
      worker.capacity = this.#seen.capacity;
      this.#pending.push({ ...batch, worker });
      this.#dispatched++;
    }
  }

  /**
   * The result of the next batch. Undefined if the main thread must expand it itself: the result is late, or the batch
   * fails or has output.
   */
  takeResult(): BatchResult | undefined {
    const { worker } = this.#pending.shift() as { readonly worker: PoolWorker };
    const before = Atomics.load(this.#results, 0);
    let received = isBehind(worker) ? undefined : threads().receiveMessageOnPort(worker.port);
    if (received === undefined && worker.abandoned === 0) {
      Atomics.wait(this.#results, 0, before, resultTimeoutMs);
      received = threads().receiveMessageOnPort(worker.port);
    }
    if (received === undefined) worker.abandoned++;
    return received?.message as BatchResult | undefined;
  }

  async end(): Promise<void> {
    await Promise.all(this.#workers.map(async ({ thread }) => thread.terminate()));
  }
}
