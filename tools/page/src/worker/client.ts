import type { Problem } from '../types.js';
import type { WorkerApi, WorkerProgress, WorkerRequest, WorkerResponse } from './main.js';

/** An error that the worker reported, usually in the user's input. */
class WorkerError extends Error {
  readonly detail: Problem;

  constructor(detail: Problem) {
    super(detail.message);
    this.detail = detail;
  }
}

/** A worker that has not responded for this long is stopped, because an evaluation cannot be interrupted otherwise. */
const responseTimeoutMinutes = 2;

/** Converts any error to a message for the page. */
export function problemOf(error: unknown): Problem {
  if (error instanceof WorkerError) return error.detail;
  return { message: error instanceof Error ? error.message : String(error) };
}

let workerUrl: string | undefined;

type PendingRequest = {
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: Error) => void;
};

/**
 * Client of the page's worker. The worker starts from an embedded script, because browsers do not load workers from
 * `file://` URLs.
 */
export class WorkerClient {
  #worker: Worker | undefined;
  #nextId = 0;
  #watchdog: ReturnType<typeof setTimeout> | undefined;
  readonly #pending = new Map<number, PendingRequest>();
  readonly #onProgress: ((states: number) => void) | undefined;
  readonly #advice: string;

  /** @param advice what to do about a request that takes too long */
  constructor(
    onProgress?: (states: number) => void,
    advice: string = 'Use smaller constants, or run "synod explore" or "synod validate" with --html.',
  ) {
    this.#advice = advice;
    this.#onProgress = onProgress;
  }

  /**
   * Sends a request to the worker. Responses arrive in request order.
   *
   * @throws WorkerError
   */
  call<Name extends keyof WorkerApi>(
    name: Name,
    ...args: Parameters<WorkerApi[Name]>
  ): Promise<ReturnType<WorkerApi[Name]>> {
    this.#worker ??= this.#start();
    const request: WorkerRequest = { id: this.#nextId++, name, args };
    this.#worker.postMessage(request);
    return new Promise((resolve, reject) => {
      this.#pending.set(request.id, { resolve: resolve as PendingRequest['resolve'], reject });
      if (this.#pending.size === 1) this.#restartWatchdog();
    });
  }

  /** Whether any request is pending. */
  get isBusy(): boolean {
    return this.#pending.size > 0;
  }

  /** Terminates the worker. Pending requests never settle. The next request starts a new worker. */
  stop(): void {
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#pending.clear();
    this.#restartWatchdog();
  }

  #restartWatchdog(): void {
    clearTimeout(this.#watchdog);
    if (!this.isBusy) return;
    const message = `Stopped after ${responseTimeoutMinutes} minutes without a result. ${this.#advice}`;
    this.#watchdog = setTimeout(() => this.fail(message), responseTimeoutMinutes * 60_000);
  }

  /** Terminates the worker, and rejects the pending requests. */
  fail(message: string): void {
    for (const { reject } of this.#pending.values()) reject(new WorkerError({ message }));
    this.stop();
  }

  #start(): Worker {
    workerUrl ??= URL.createObjectURL(
      new Blob([document.getElementById('worker')?.textContent ?? ''], { type: 'text/javascript' }),
    );
    const worker = new Worker(workerUrl);
    worker.addEventListener('message', ({ data }: MessageEvent<WorkerResponse | WorkerProgress>) => {
      // A message may already have been on its way when the worker was stopped.
      if (worker !== this.#worker) return;
      if ('states' in data) {
        this.#restartWatchdog();
        this.#onProgress?.(data.states);
        return;
      }
      const pending = this.#pending.get(data.id);
      this.#pending.delete(data.id);
      this.#restartWatchdog();
      if (data.problem === undefined) pending?.resolve(data.result);
      else pending?.reject(new WorkerError(data.problem));
    });
    worker.addEventListener('error', ({ message }) => this.fail(`The background worker failed: ${message}`));
    return worker;
  }
}
