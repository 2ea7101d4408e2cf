import { hostname } from 'node:os';
import type { Kinds } from '@synod/runtime/internal';
import { isNewCluster, ServiceError } from '../../service-errors.js';
import { longestTimer, unlessAborted, within } from '../service-client-options.js';
import {
  gone,
  type Lock,
  type LockLease,
  type LockStore,
  lockOf,
  lostError,
  prefixOf,
  valueOf,
} from './held-lock.js';
import { bytesOf, checkFields } from './keys.js';

export interface LockOptions {
  /** The lock is free again after so many milliseconds without a sign of life of its holder (default 10000). */
  readonly ttl?: number | undefined;
  /** Waits so many milliseconds for others, and then fails with the code `lock-held`. 0: does not wait. */
  readonly wait?: number | undefined;
  /** Stops waiting. */
  readonly signal?: AbortSignal | undefined;
  /** Says to others who holds the lock, or waits for it (default: the process id and the name of this machine). */
  readonly holder?: string | undefined;
}

/** Those of `campaign`, which is given the holder by itself. */
export const ofCampaign: Kinds<Omit<LockOptions, 'holder'>> = {
  ttl: 'number',
  wait: 'number',
  signal: 'signal',
};

/** Who stops waiting is told after so many milliseconds, even if the store has not heard yet that its place is free. */
const leaving = 500;

/**
 * Waits for a lock. Each who wants it has a key, which ends with a lease; the oldest key holds the lock, and the revision that
 * created it is the token. Each waits for the end of the key before its own, so a release wakes one.
 *
 * @throws ServiceError, or the reason of the signal
 */
export async function lock(store: LockStore, name: string, options: LockOptions = {}): Promise<Lock> {
  const { ttl = 10_000, wait, signal } = options;
  const holder = options.holder ?? `process ${process.pid} on ${hostname()}`;
  checkFields(options, { ...ofCampaign, holder: 'text' }, 'lock');
  signal?.throwIfAborted();
  const over = new AbortController();
  const claim: Claim = {
    name,
    prefix: prefixOf(name),
    holder,
    isOnce: wait === 0,
    isBehind: false,
    end: over.signal,
  };
  const stop = (): void => over.abort(signal?.reason);
  signal?.addEventListener('abort', stop);
  // Where the store is slow, nobody knows yet whether the lock is held: then the next look says it.
  const late = (): void => {
    claim.isOnce = true;
    if (claim.isBehind) over.abort(heldError(name));
  };
  const timer = wait === undefined || wait === 0 ? undefined : setTimeout(late, Math.min(wait, longestTimer));
  const work = obtain(store, ttl, claim);
  try {
    return await orAborted(over.signal, work);
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener('abort', stop);
  }
}

/** The same, but returns undefined where somebody else holds the lock, and goes on holding it for as long as `wait` says (default 0). */
export async function tryLock(
  store: LockStore,
  name: string,
  options?: LockOptions,
): Promise<Lock | undefined> {
  try {
    return await lock(store, name, { ...options, wait: options?.wait ?? 0 });
  } catch (error) {
    if (error instanceof ServiceError && error.code === 'lock-held') return undefined;
    throw error;
  }
}

/** The wish for a lock. */
interface Claim {
  readonly name: string;
  /** That of the keys of all who want it. */
  readonly prefix: string;
  readonly holder: string;
  /** It does not wait for others. */
  isOnce: boolean;
  /** Aborted when it is not wanted any more. */
  readonly end: AbortSignal;
  /** Whether somebody else was seen to hold the lock. */
  isBehind: boolean;
}

/** Waits for a lock until a signal is aborted. If it comes after that, nobody wants it any more. */
async function orAborted(signal: AbortSignal, work: Promise<Lock>): Promise<Lock> {
  try {
    return await unlessAborted(signal, work);
  } catch (error) {
    if (!signal.aborted) throw error;
    const left = work.then((late) => late.release());
    await within(leaving, left, () => undefined).catch(() => undefined);
    throw error;
  }
}

async function obtain(store: LockStore, ttl: number, claim: Claim): Promise<Lock> {
  const lease = await store.lease(ttl);
  const end = AbortSignal.any([lease.ended, claim.end]);
  const { prefix } = claim;
  const key = bytesOf(prefix + String(lease.id));
  try {
    for (let token = await enter(lease, key, claim.holder); ; ) {
      const { kvs, revision } = await store.range({ prefix }, { keysOnly: true, sort: 'create' });
      end.throwIfAborted();
      const own = kvs.findIndex(({ createRevision }) => createRevision === token);
      const before = kvs[own - 1];
      // Somebody has deleted the key: the place is another one now.
      if (own < 0) token = await enter(lease, key, claim.holder);
      // This is a current answer, and has the own key: so the lease was open when nobody was before it.
      else if (before === undefined) return lockOf(store, { key, token, revision }, claim, lease);
      else if (claim.isOnce) throw heldError(claim.name);
      else {
        claim.isBehind = true;
        await gone(store, before, revision + 1, end);
      }
    }
  } catch (error) {
    const { aborted: isLost, reason } = lease.ended;
    // The next in the queue need not wait until it ends by itself.
    await lease.revoke();
    if (claim.end.aborted || !isLost) throw error;
    // In a new cluster, nobody else has kept a place either.
    if (isNewCluster(reason)) return obtain(store, ttl, claim);
    throw lostError();
  }
}

/** Creates the key of one who wants the lock, or finds it. @returns the revision that created it */
async function enter(lease: LockLease, key: Uint8Array, holder: string): Promise<number> {
  for (;;) {
    try {
      const { succeeded, revision, responses } = await lease.txn({
        compare: [{ key, target: 'create', result: '=', value: 0 }],
        success: [{ type: 'put', key, value: valueOf(holder), lease: lease.id }],
        failure: [{ type: 'range', keys: key }],
      });
      if (succeeded) return revision;
      const [found] = responses;
      if (found?.type === 'range' && found.kvs[0] !== undefined) return found.kvs[0].createRevision;
    } catch (error) {
      // Where nobody knows whether the key was created, the next try says it: it keeps its place.
      const isKnown = !(error instanceof ServiceError) || error.code !== 'outcome-unknown';
      if (isKnown || lease.ended.aborted) throw error;
    }
  }
}

function heldError(name: string): ServiceError {
  return new ServiceError('lock-held', `somebody else holds the lock ${name}: try again later.`);
}
