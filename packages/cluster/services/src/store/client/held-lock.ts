import { clientClosedError, isNewCluster, ServiceError } from '../../protocol/errors.js';
import { backoffWithJitter } from '../../util/async.js';
import type { KeyCondition, KeyValueClient, Lease, StoredKeyValue } from './key-value.js';
import { encodeLockValue } from './lock-queue.js';
import { CompactedError } from './watch.js';

/** A lock that this client holds. */
export interface Lock {
  /**
   * The fencing token, which increases with each holder. A resource that remembers the highest token can reject former
   * holders.
   */
  readonly token: number;
  /** A `txn` condition that is true while this client holds the lock. */
  readonly held: KeyCondition;
  /** Aborted when the lock is lost or may be lost. Stop the work that it protects. */
  readonly lost: AbortSignal;
  release(): Promise<void>;
}

/** The part of the store that a lock uses. */
export interface LockStore extends Pick<KeyValueClient, 'range' | 'watch'> {
  lease(ttl: number): Promise<LockLease>;
}

/**
 * A lease that runs transactions in its own session. After a cluster is replaced (for example, restored from a backup),
 * the client's next command must get the `new-cluster` error. A lock retries automatically, so it would swallow that
 * error if it used the client's session.
 */
export interface LockLease extends Lease, Pick<KeyValueClient, 'txn'> {}

/**
 * Waits until a key is deleted.
 *
 * @param onPut called when the key is overwritten
 * @throws the signal's reason
 */
export async function waitForDeletion(
  store: LockStore,
  { key, createRevision }: Pick<StoredKeyValue, 'key' | 'createRevision'>,
  from: number,
  signal: AbortSignal,
  onPut?: (lease: number) => void,
): Promise<void> {
  for (let revision = from; ;) {
    try {
      for await (const { events } of store.watch(key, { revision, signal })) {
        if (events.some(({ type }) => type === 'delete')) return;
        for (const { kv } of events) onPut?.(kv.lease);
      }
      signal.throwIfAborted();
      // The only other way for a watch to end is that its client is closed.
      throw clientClosedError();
    } catch (error) {
      // After a compaction, read the key to see what was missed.
      if (!(error instanceof CompactedError)) throw error;
    }
    const current = await store.range(key);
    if (current.kvs[0]?.createRevision !== createRevision) return;
    onPut?.(current.kvs[0].lease);
    revision = current.revision + 1;
  }
}

/** Retries `wait` after any error. @throws the signal's reason */
async function retryUntilAborted(wait: () => Promise<void>, signal: AbortSignal): Promise<void> {
  for (let attempt = 0; ; attempt += 1) {
    try {
      return await wait();
    } catch (error) {
      if (signal.aborted) throw error;
      await backoffWithJitter(attempt);
    }
  }
}

/** Creates the handle of an acquired lock, whose key was the oldest in the queue at `revision`. */
export function createHeldLock(
  store: LockStore,
  { key, token, revision }: { readonly key: Uint8Array; readonly token: number; readonly revision: number },
  { holder, hasWaited }: { readonly holder: string; readonly hasWaited: boolean },
  lease: LockLease,
): Lock {
  const held: KeyCondition = { key, target: 'create', result: '=', value: token };
  const since = Date.now();
  const lostController = new AbortController();
  const releaseController = new AbortController();
  const markLost = (reason: string): void => {
    if (!releaseController.signal.aborted) lostController.abort(lockLostError(reason));
  };
  const onLeaseEnded = (): void =>
    markLost(
      isNewCluster(lease.ended.reason) ? 'a new cluster has replaced the old one.' : leaseExpiredReason,
    );
  const rewriteKey = (): void => {
    const put = { type: 'put', key, value: encodeLockValue(holder, since), lease: lease.id } as const;
    // Errors can be ignored: the value is only informational.
    lease.txn({ compare: [held], success: [put] }).catch(() => undefined);
  };
  // If another client overwrites the key without the lease, the key would never expire, so rewrite it.
  const onPut = (leaseId: number): void => (leaseId === lease.id ? undefined : rewriteKey());
  const stopSignal = AbortSignal.any([lease.ended, releaseController.signal]);
  const ownKey = { key: Buffer.from(key), createRevision: token };
  // Node retains a composite signal as long as it has listeners, so do not listen on `stopSignal`.
  lease.ended.addEventListener('abort', onLeaseEnded);
  retryUntilAborted(() => waitForDeletion(store, ownKey, revision + 1, stopSignal, onPut), stopSignal).then(
    () => markLost('its key was deleted.'),
    () => undefined,
  );
  // The key's value still holds the time at which the wait started. Update it to the time of acquisition.
  if (hasWaited) rewriteKey();
  return {
    token,
    held,
    get lost() {
      // After a process pause, the caller may run before the lease's expiry timer has fired.
      if (lease.ended.aborted) onLeaseEnded();
      return lostController.signal;
    },
    async release() {
      releaseController.abort();
      await lease.revoke();
    },
  };
}

const leaseExpiredReason = 'its lease was not renewed in time.';

export function lockLostError(reason: string = leaseExpiredReason): ServiceError {
  return new ServiceError('lock-lost', `the lock was lost or may have been lost: ${reason}`);
}
