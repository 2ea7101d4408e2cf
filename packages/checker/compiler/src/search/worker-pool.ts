import type { MessagePort, Worker } from 'node:worker_threads';
import { EvaluationError } from '@synod/tla';
import { isOutOfMemory } from '@synod/tla/internal';
import type { SharedDeltas } from '../deltas/learner.js';
import type { ChunkOptions } from './chunk-expander.js';
import { type StopConditions, waitUntil } from './deadline.js';
import { outOfMemory, type SearchFailure } from './failure.js';
import { heapLimit } from './memory.js';
import { allocateRounds, type RoundMemory, Tickets } from './round.js';
import type { SeenSet, SeenSetMemory } from './seen-set.js';
import type { Reductions } from './state-keys.js';
import type { ThreadOptions } from './types.js';

/** What a worker needs to build the engine of a search. */
export interface WorkerSetup extends ChunkOptions, Pick<ThreadOptions, 'module' | 'from'> {
  readonly reductions: Reductions;
  readonly deltas: SharedDeltas | undefined;
  readonly maxBytes: number;
}

export interface WorkerData {
  readonly setup: WorkerSetup;
  readonly memory: RoundMemory;
  readonly seen: SeenSetMemory;
  /** It carries the new memory of the seen set. */
  readonly port: MessagePort;
}

/** Not imported statically, so that the package can be bundled for browsers, which start no workers. */
const threads = (): typeof import('node:worker_threads') => process.getBuiltinModule('node:worker_threads');

/** Starts and ends the worker threads of one search, and sends them the memory of its seen set. */
export class WorkerPool {
  readonly memory: RoundMemory;
  /** Set once a worker has died, perhaps in the middle of a chunk. */
  failure: SearchFailure | undefined;
  readonly #seen: SeenSet;
  readonly #tickets: Tickets;
  readonly #workers: readonly { readonly thread: Worker; readonly port: MessagePort }[];
  #version: number;
  #ended = 0;
  #hasStarted = false;
  #isTerminated = false;

  constructor(count: number, setup: WorkerSetup, seen: SeenSet) {
    const { MessageChannel, Worker, resourceLimits: own } = threads();
    // With less stack than this thread, a worker leaves it to decide whether a recursion is too deep.
    const resourceLimits = { stackSizeMb: Math.min(4, 0.75 * (own.stackSizeMb ?? 1)) };
    this.memory = allocateRounds(1 + count);
    this.#tickets = new Tickets(this.memory);
    this.#seen = seen;
    this.#version = seen.version;
    this.#workers = Array.from({ length: count }, () => {
      const { port1: port, port2 } = new MessageChannel();
      const data: WorkerData = {
        setup,
        memory: this.memory,
        seen: seen.memory,
        port: port2,
      };
      const url = new URL('./worker.js', import.meta.url);
      // A worker cannot start with some of the parent's flags, such as --input-type.
      const thread = new Worker(url, {
        workerData: data,
        transferList: [port2],
        execArgv: [],
        resourceLimits,
      });
      thread.on('error', (error) => this.#fail(error));
      thread.on('exit', (code) => {
        this.#ended++;
        if (code !== 0) this.#fail(`exit code ${code}`);
      });
      return { thread, port };
    });
  }

  get size(): number {
    return this.#workers.length;
  }

  /** Waits for a moment, unless every worker takes chunks or has ended. @returns whether that is so */
  waitForStart(): boolean {
    this.#hasStarted ||= this.#tickets.workers + this.#ended >= this.size;
    if (!this.#hasStarted) this.#tickets.waitForChunk(this.#tickets.finished, 1);
    return this.#hasStarted;
  }

  /** Tells the workers if the seen set has grown. */
  sendMemory(): void {
    if (this.#version === this.#seen.version) return;
    this.#version = this.#seen.version;
    const { memory } = this.#seen;
    for (const { port } of this.#workers) port.postMessage(memory);
  }

  /**
   * Waits until no worker is at work. One that is terminated before may never release the lock on the shared values.
   *
   * @returns false if it had to stop waiting
   */
  drain(stop: StopConditions = {}): Promise<boolean> {
    return waitUntil(() => this.#tickets.stop() || this.failure !== undefined, stop);
  }

  async terminate(): Promise<void> {
    this.#isTerminated = true;
    await Promise.all(this.#workers.map(async ({ thread }) => thread.terminate()));
  }

  #fail(cause: unknown): void {
    if (this.#isTerminated) return;
    const isHeapFull = (cause as { code?: unknown } | undefined)?.code === 'ERR_WORKER_OUT_OF_MEMORY';
    const error = new EvaluationError(`a thread of the search has died: ${String(cause)}`);
    this.failure ??= isOutOfMemory(cause)
      ? outOfMemory(isHeapFull ? { kind: 'heap', bytes: heapLimit() } : { kind: 'allocation' })
      : { reason: { type: 'error', error }, row: -1, generated: 0 };
  }
}
