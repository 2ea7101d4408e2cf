import { type ChannelOptions, parseAddress, RuntimeError } from '@synod/runtime';
import type { Kinds } from '@synod/runtime/internal';

/** Options of a client. Times are in milliseconds. */
export interface ServiceClientOptions extends Omit<ChannelOptions, 'limits' | 'admin'> {
  /** The life of the client's session without a sign of life (default 10000). */
  readonly ttl?: number;
  /** The time after which a caller is told that there is no answer (default 30000). */
  readonly timeout?: number;
  /** Waits so long for members that are not up yet, or have no leader yet (default 0: it fails if none can be reached). */
  readonly wait?: number;
}

export const known: Kinds<ServiceClientOptions> = {
  ttl: 'number',
  timeout: 'time',
  wait: 'number',
  cluster: 'text',
  connectTimeout: 'time',
  tls: 'object',
};

/** @throws RuntimeError if one is no address, or there is none */
export function checkAddresses(addresses: readonly string[]): void {
  if (!Array.isArray(addresses))
    throw new RuntimeError(
      'bad-address',
      'The addresses of members are no list: give one, such as ["127.0.0.1:7501"].',
    );
  const wrong = addresses.find((address) => parseAddress(address) === undefined) ?? addresses.length === 0;
  if (wrong !== false) {
    const given = wrong === true ? 'No address of a member is given' : `"${wrong}" is no address`;
    throw new RuntimeError('bad-address', `${given}: give HOST:PORT, such as 127.0.0.1:7501.`);
  }
}

/** The longest time of a timer, in milliseconds: a longer one would be over at once. */
export const longestTimer: number = 2 ** 31 - 1;

/**
 * Waits for something, but not for ever. What was begun goes on.
 *
 * @param late makes the error for when the time is up
 */
export function within<T>(time: number, work: Promise<T>, late: () => unknown): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(late()), time);
    // Each command passes here, and every promise more costs it time.
    const end = (settle: () => void): void => {
      clearTimeout(timer);
      settle();
    };
    work.then(
      (value) => end(() => resolve(value)),
      (error: unknown) => end(() => reject(error)),
    );
  });
}

/** Waits for something until the signal is aborted: then it rejects with its reason, at once. What was begun goes on. */
export function unlessAborted<T>(signal: AbortSignal | undefined, work: Promise<T>): Promise<T> {
  if (signal === undefined) return work;
  return new Promise((resolve, reject) => {
    const stop = (): void => reject(signal.reason);
    if (signal.aborted) stop();
    signal.addEventListener('abort', stop, { once: true });
    work.then(resolve, reject).finally(() => signal.removeEventListener('abort', stop));
  });
}

/** Lets so many pieces of work go on at once. The others wait, in their order. */
export function gate(most: number): <T>(work: () => Promise<T>) => Promise<T> {
  const waiting: (() => void)[] = [];
  let underWay = 0;
  return async (work) => {
    if (underWay < most) underWay += 1;
    else await new Promise<void>((resolve) => void waiting.push(resolve));
    try {
      return await work();
    } finally {
      const next = waiting.shift();
      if (next === undefined) underWay -= 1;
      else next();
    }
  };
}

/** The shortest and the longest time between two tries, in milliseconds. */
const least = 10;
const most = 500;

/**
 * Waits longer after each try, and by chance, so that many clients don't come back at one moment.
 *
 * @param isAlone nothing else keeps the process alive: most of those who wait have a timer for that, which ends
 */
export function pauseAfter(tries: number, isAlone = false): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, timeAfter(tries));
    if (!isAlone) timer.unref();
  });
}

export function timeAfter(tries: number): number {
  return Math.min(most, least * 2 ** tries) * (0.5 + Math.random() / 2);
}
