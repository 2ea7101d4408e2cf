// Node's timer API on the scheduler's event loop. A fake clock's own timers would fire in one order only.
import type { TimerOptions } from 'node:timers';
import { Job } from './event-loop.js';
import { captureStack, framesOf } from './location.js';
import type { Sandbox } from './sandbox.js';

export type TimerKind = 'timeout' | 'interval' | 'immediate';

/** Far above the IDs of real timers. */
const firstId = 2 ** 48;

/** Stands for Node's Timeout and Immediate. It also fires after `unref`, as it would in a server. */
export class Timer {
  readonly #sandbox: Sandbox;
  readonly #job: Job;
  #hasRef = true;

  constructor(sandbox: Sandbox, kind: TimerKind, callback: () => void, requestedDelay?: unknown) {
    const requested = Number(requestedDelay);
    const delay = requested >= 1 && requested < 2 ** 31 ? Math.trunc(requested) : 1;
    const label = kind === 'immediate' ? kind : `${kind} of ${delay} ms`;
    this.#sandbox = sandbox;
    this.#job = new Job(kind, label, callback, delay);
    sandbox.queue(this.#job);
  }

  /** Finds a timer by its handle or its numeric ID. */
  static find(sandbox: Sandbox, handle: unknown): Timer | undefined {
    if (handle instanceof Timer) return handle;
    return typeof handle === 'object'
      ? undefined
      : (sandbox.numberedTimers[Number(handle) - firstId] as Timer);
  }

  ref(): this {
    this.#hasRef = true;
    return this;
  }

  unref(): this {
    this.#hasRef = false;
    return this;
  }

  hasRef(): boolean {
    return this.#hasRef;
  }

  refresh(): this {
    this.#sandbox.queue(this.#job);
    return this;
  }

  close(): this {
    this.#sandbox.loop.cancel(this.#job);
    return this;
  }

  /** Node's own clearTimeout, which a module may have saved, reads this first. It must still cancel the timer. */
  get _onTimeout(): undefined {
    if (this.#job.isTimer) this.close();
    return undefined;
  }

  /** Later versions of clearImmediate ignore a handle without this. */
  get _onImmediate(): boolean {
    return !this.#job.isTimer;
  }

  /** Like `_onTimeout`, for clearImmediate. */
  get _destroyed(): boolean {
    if (!this.#job.isTimer) this.close();
    return this.#job.isCancelled;
  }

  [Symbol.dispose](): void {
    this.close();
  }

  [Symbol.toPrimitive](): number {
    const { numberedTimers } = this.#sandbox;
    if (!numberedTimers.includes(this)) numberedTimers.push(this);
    return firstId + numberedTimers.indexOf(this);
  }
}

/** `setTimeout` and `setImmediate` of node:timers/promises. */
export function timerPromise(
  sandbox: Sandbox,
  kind: TimerKind,
  [delay, value, options]: readonly unknown[],
): Promise<unknown> {
  const { signal } = (options ?? {}) as TimerOptions;
  if (signal === undefined)
    return new Promise((resolve) => new Timer(sandbox, kind, () => resolve(value), delay));
  if (signal.aborted) return Promise.reject(abortError(signal));
  let abort: () => void;
  return new Promise((resolve, reject) => {
    const timer = new Timer(sandbox, kind, () => resolve(value), delay);
    abort = () => {
      timer.close();
      reject(abortError(signal));
    };
    signal.addEventListener('abort', abort);
  }).finally(() => signal.removeEventListener('abort', abort));
}

/**
 * Takes over a real timer that is being created by a saved `setTimeout` of node:timers/promises, which is what
 * `promisify(setTimeout)` returns. The program never gets its handle. Returns false for any other timer.
 */
export function adoptTimer(sandbox: Sandbox, resource: object): boolean {
  const {
    _onTimeout: resolve,
    _timerArgs: args,
    _idleTimeout: delay,
    _repeat: repeat,
  } = resource as Record<string, unknown>;
  if (typeof resolve !== 'function' || !Array.isArray(args) || repeat !== null) return false;
  const creator = framesOf(captureStack()).find(({ file }) => !file.startsWith('node:internal/'));
  if (creator?.file !== 'node:timers/promises') return false;
  const timer = new Timer(sandbox, 'timeout', () => resolve(...args), delay);
  // Node ignores an abort once the real timer has fired.
  Reflect.set(resource, '_idleTimeout', 2 ** 31 - 1);
  // An abort clears the real timer, which assigns this property.
  Object.defineProperty(resource, '_onTimeout', {
    get: () => Function.prototype,
    set() {
      timer.close();
    },
  });
  sandbox.adoptedTimers.push(resource as NodeJS.Timeout);
  return true;
}

function abortError({ reason }: AbortSignal): Error {
  const error = new Error('The operation was aborted', { cause: reason });
  return Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' });
}

/** `AbortSignal.timeout`. */
export function timeoutSignal(sandbox: Sandbox, delay: unknown): AbortSignal {
  const controller = new AbortController();
  const abort = (): void =>
    controller.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError'));
  new Timer(sandbox, 'timeout', abort, delay).unref();
  return controller.signal;
}
