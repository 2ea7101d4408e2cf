import { hostname } from 'node:os';
import type { OptionKinds } from '@synod/runtime/internal';
import { isNewCluster, ServiceError } from '../../protocol/errors.js';
import { maxTimerMs, unlessAborted, withTimeout } from '../../util/async.js';
import { checkFields, toBytes } from './arguments.js';
import {
  createHeldLock,
  type Lock,
  type LockLease,
  type LockStore,
  lockLostError,
  waitForDeletion,
} from './held-lock.js';
import { encodeLockValue, lockPrefix } from './lock-queue.js';

export interface LockOptions {
  /**
   * The TTL of the lock's lease in milliseconds. The lock is released if its holder sends no keep-alive for this long
   * (default 10000).
   */
  readonly ttl?: number | undefined;
  /**
   * How long to wait for other holders, in milliseconds, before failing with `lock-held`. 0 does not wait (default: no
   * limit, or 0 for `tryLock`).
   */
  readonly wait?: number | undefined;
  /** Cancels the wait. */
  readonly signal?: AbortSignal | undefined;
  /** Identifies the holder or waiter to other clients (default: the process id and the host name). */
  readonly holder?: string | undefined;
}

/** The option types that `lock` and `campaign` share. `campaign` takes the holder as a separate argument. */
export const campaignOptionKinds: OptionKinds<Omit<LockOptions, 'holder'>> = {
  ttl: 'number',
  wait: 'number',
  signal: 'signal',
};

/** A cancelled wait rejects after this long, even if its key has not been removed from the queue yet. */
const cancelTimeoutMs = 500;

/**
 * Acquires a lock. Each contender creates a key attached to a lease. The oldest key holds the lock, and its create
 * revision is the fencing token. Each waiter watches only the key before its own, so a release wakes one waiter.
 *
 * @throws ServiceError, or the signal's reason
 */
export async function lock(store: LockStore, name: string, options: LockOptions = {}): Promise<Lock> {
  const { ttl = 10_000, wait, signal } = options;
  const holder = options.holder ?? `process ${process.pid} on ${hostname()}`;
  checkFields(options, { ...campaignOptionKinds, holder: 'string' }, 'lock');
  signal?.throwIfAborted();
  const cancellation = new AbortController();
  const request: LockRequest = {
    name,
    prefix: lockPrefix(name),
    holder,
    failsIfHeld: wait === 0,
    hasWaited: false,
    cancelSignal: cancellation.signal,
  };
  const stop = (): void => cancellation.abort(signal?.reason);
  signal?.addEventListener('abort', stop);
  // If the store is slow, the timeout may expire before any holder has been seen. The next read of the queue then
  // determines whether the attempt fails.
  const onWaitTimeout = (): void => {
    request.failsIfHeld = true;
    if (request.hasWaited) cancellation.abort(lockHeldError(name));
  };
  const timer =
    wait === undefined || wait === 0 ? undefined : setTimeout(onWaitTimeout, Math.min(wait, maxTimerMs));
  const acquiring = acquire(store, ttl, request);
  try {
    return await acquireUnlessAborted(cancellation.signal, acquiring);
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener('abort', stop);
  }
}

/** Like `lock`, but returns undefined if another client still holds the lock after `wait` milliseconds (default 0). */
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

/** One attempt to acquire a lock. */
interface LockRequest {
  readonly name: string;
  /** The key prefix of the lock's queue. */
  readonly prefix: string;
  readonly holder: string;
  /** Whether to fail instead of waiting for another holder. */
  failsIfHeld: boolean;
  /** Aborted when the caller gives up. */
  readonly cancelSignal: AbortSignal;
  /** Whether another client was seen holding the lock. */
  hasWaited: boolean;
}

/** Waits for a lock until the signal is aborted. A lock that is acquired after that is released. */
async function acquireUnlessAborted(signal: AbortSignal, acquiring: Promise<Lock>): Promise<Lock> {
  try {
    return await unlessAborted(signal, acquiring);
  } catch (error) {
    if (!signal.aborted) throw error;
    const releasing = acquiring.then((acquired) => acquired.release());
    await withTimeout(cancelTimeoutMs, releasing, () => undefined).catch(() => undefined);
    throw error;
  }
}

async function acquire(store: LockStore, ttl: number, request: LockRequest): Promise<Lock> {
  const lease = await store.lease(ttl);
  const stopSignal = AbortSignal.any([lease.ended, request.cancelSignal]);
  const { prefix } = request;
  const key = toBytes(prefix + String(lease.id));
  try {
    for (let token = await enqueue(lease, key, request.holder); ;) {
      const { kvs, revision } = await store.range({ prefix }, { keysOnly: true, sort: 'create' });
      stopSignal.throwIfAborted();
      const position = kvs.findIndex(({ createRevision }) => createRevision === token);
      const predecessor = kvs[position - 1];
      // Another client has deleted the key, so rejoin at the end of the queue.
      if (position < 0) token = await enqueue(lease, key, request.holder);
      // The read is linearizable and includes the key, so the lease was alive at a moment when the key was first in the
      // queue.
      else if (predecessor === undefined)
        return createHeldLock(store, { key, token, revision }, request, lease);
      else if (request.failsIfHeld) throw lockHeldError(request.name);
      else {
        request.hasWaited = true;
        await waitForDeletion(store, predecessor, revision + 1, stopSignal);
      }
    }
  } catch (error) {
    const { aborted: isLost, reason } = lease.ended;
    // Revoke the lease, so that the next waiter need not wait for it to expire.
    await lease.revoke();
    if (request.cancelSignal.aborted || !isLost) throw error;
    // The cluster was restored from a backup or force-recovered, so every waiter has lost its position: rejoin the queue.
    if (isNewCluster(reason)) return acquire(store, ttl, request);
    throw lockLostError();
  }
}

/** Creates the contender's key, unless it exists. @returns its create revision */
async function enqueue(lease: LockLease, key: Uint8Array, holder: string): Promise<number> {
  for (;;) {
    try {
      const { succeeded, revision, responses } = await lease.txn({
        compare: [{ key, target: 'create', result: '=', value: 0 }],
        success: [{ type: 'put', key, value: encodeLockValue(holder), lease: lease.id }],
        failure: [{ type: 'range', keys: key }],
      });
      if (succeeded) return revision;
      const [existing] = responses;
      if (existing?.type === 'range' && existing.kvs[0] !== undefined) return existing.kvs[0].createRevision;
    } catch (error) {
      // If the outcome is unknown, retry: that finds the key if it was created, and keeps its position in the queue.
      const isKnown = !(error instanceof ServiceError) || error.code !== 'outcome-unknown';
      if (isKnown || lease.ended.aborted) throw error;
    }
  }
}

function lockHeldError(name: string): ServiceError {
  return new ServiceError('lock-held', `lock ${name} is already held. Try again later.`);
}
