import { closed, isNewCluster, ServiceError } from '../../service-errors.js';
import { pauseAfter } from '../service-client-options.js';
import type { Condition, KeyValueClient, Lease, Stored } from './key-value-client.js';
import { checkName } from './keys.js';
import { CompactedError } from './watch-keys.js';

/** A lock that this client holds. */
export interface Lock {
  /** A number that grows with each holder. Whoever remembers the highest that came can refuse a holder of earlier times. */
  readonly token: number;
  /** The condition for `txn` that this client still holds the lock. */
  readonly held: Condition;
  /** Aborted when the lock is lost, or may be: stop what you do under it. */
  readonly lost: AbortSignal;
  release(): Promise<void>;
}

/** The part of the store that a lock uses. */
export interface LockStore extends Pick<KeyValueClient, 'range' | 'watch'> {
  lease(ttl: number): Promise<LockLease>;
}

/**
 * A lease with commands of its own. After a new beginning, the next of the client's own commands must fail, and not one of a lock that
 * begins anew by itself.
 */
export interface LockLease extends Lease, Pick<KeyValueClient, 'txn'> {}

/**
 * Waits for the end of a key.
 *
 * @param changed is told when it is written
 * @throws the reason of the signal
 */
export async function gone(
  store: LockStore,
  { key, createRevision }: Pick<Stored, 'key' | 'createRevision'>,
  from: number,
  signal: AbortSignal,
  changed?: (lease: number) => void,
): Promise<void> {
  for (let revision = from; ; ) {
    try {
      for await (const { events } of store.watch(key, { revision, signal })) {
        if (events.some(({ type }) => type === 'delete')) return;
        for (const { kv } of events) changed?.(kv.lease);
      }
      signal.throwIfAborted();
      // Otherwise only the end of its client ends a watch.
      throw closed();
    } catch (error) {
      // The store has forgotten what came since.
      if (!(error instanceof CompactedError)) throw error;
    }
    const now = await store.range(key);
    if (now.kvs[0]?.createRevision !== createRevision) return;
    changed?.(now.kvs[0].lease);
    revision = now.revision + 1;
  }
}

/** Waits for the end of a key, whatever keeps the store from telling it. @throws the reason of the signal */
async function surelyGone(look: () => Promise<void>, end: AbortSignal): Promise<void> {
  for (let tries = 0; ; tries += 1) {
    try {
      return await look();
    } catch (error) {
      if (end.aborted) throw error;
      await pauseAfter(tries);
    }
  }
}

/** A lock that was obtained: its key was there, and the oldest one, at `revision`. */
export function lockOf(
  store: LockStore,
  { key, token, revision }: { readonly key: Uint8Array; readonly token: number; readonly revision: number },
  { holder, isBehind }: { readonly holder: string; readonly isBehind: boolean },
  lease: LockLease,
): Lock {
  const held: Condition = { key, target: 'create', result: '=', value: token };
  const since = Date.now();
  const loss = new AbortController();
  const released = new AbortController();
  const lose = (why: string): void => {
    if (!released.signal.aborted) loss.abort(lostError(why));
  };
  const lapse = (): void =>
    lose(isNewCluster(lease.ended.reason) ? 'the members have begun a new cluster.' : noSign);
  const write = (): void => {
    const put = { type: 'put', key, value: valueOf(holder, since), lease: lease.id } as const;
    // The lock is held without it: only others see it.
    lease.txn({ compare: [held], success: [put] }).catch(() => undefined);
  };
  // Without its lease, a key that somebody has written would stay for ever.
  const changed = (other: number): void => (other === lease.id ? undefined : write());
  const end = AbortSignal.any([lease.ended, released.signal]);
  const own = { key: Buffer.from(key), createRevision: token };
  // Node keeps a signal that is made of others for as long as somebody listens: so nobody does to `end`.
  lease.ended.addEventListener('abort', lapse);
  surelyGone(() => gone(store, own, revision + 1, end, changed), end).then(
    () => lose('somebody has deleted its key.'),
    () => undefined,
  );
  // It says since when it has waited.
  if (isBehind) write();
  return {
    token,
    held,
    get lost() {
      // After a pause of the process, the caller may ask before any timer has run.
      if (lease.ended.aborted) lapse();
      return loss.signal;
    },
    async release() {
      released.abort();
      await lease.revoke();
    },
  };
}

const noSign = 'its holder gave no sign of life in time.';

export function lostError(why: string = noSign): ServiceError {
  return new ServiceError('lock-lost', `the lock is lost, or may be: ${why}`);
}

/** One who holds a lock, or waits for it. */
export interface LockPlace {
  /** Its token if it holds the lock, or when it will. The lowest one holds it. */
  readonly token: number;
  /** How it calls itself; empty if it says nothing. */
  readonly holder: string;
  /** The time from which it has held the lock, or waited for it, by its own clock. Clients of before did not tell it. */
  readonly since: Date | undefined;
}

/** A lock that somebody holds. */
export interface LockState extends LockPlace {
  readonly name: string;
  /** Those who come next, in their order. */
  readonly waiting: readonly LockPlace[];
}

/**
 * The beginning of the keys of all who want a lock. No name is the beginning of another one's keys.
 *
 * @throws ServiceError `bad-request` for a name that is no text
 */
export function prefixOf(name: string): string {
  checkName(name, 'a lock');
  return `lock/${name.replaceAll(/[%/]/g, encodeURIComponent)}/`;
}

/** The value of a key, for others to see. */
export function valueOf(holder: string, since: number = Date.now()): string {
  return JSON.stringify({ holder, since });
}

export function placeOf({ createRevision: token, value }: Stored): LockPlace {
  const { holder, since } = saidIn(String(value));
  return {
    token,
    holder: typeof holder === 'string' ? holder : '',
    since: typeof since === 'number' ? new Date(since) : undefined,
  };
}

/** Anybody may have written the key. */
function saidIn(text: string): { readonly holder?: unknown; readonly since?: unknown } {
  try {
    return Object(JSON.parse(text));
  } catch {
    return {};
  }
}

/** Returns the locks that somebody holds, or one of them, in the order of their names. */
export async function locks(
  store: Pick<KeyValueClient, 'list'>,
  wanted?: string,
): Promise<readonly LockState[]> {
  const queues = new Map<string, Stored[]>();
  for await (const one of store.list({ prefix: wanted === undefined ? 'lock/' : prefixOf(wanted) })) {
    const name = /^lock\/((?:[^%/]|%25|%2F)*)\/[^/]+$/.exec(String(one.key))?.[1];
    if (name === undefined) continue;
    const queue = queues.get(name) ?? [];
    queue.push(one);
    queues.set(name, queue);
  }
  return [...queues].flatMap(([name, queue]) => {
    const [first, ...waiting] = inOrder(queue).map(placeOf);
    return first === undefined ? [] : [{ name: decodeURIComponent(name), ...first, waiting }];
  });
}

/** The oldest key holds the lock. */
export function inOrder(queue: Iterable<Stored>): readonly Stored[] {
  return [...queue].toSorted((one, other) => one.createRevision - other.createRevision);
}

/**
 * Takes a lock away from its holder, which is told. The next one has it at once, and must not rely on the first one having stopped.
 *
 * @param token takes it from this holder only
 * @returns the one who held it, if it was so
 */
export async function breakLock(
  store: Pick<KeyValueClient, 'range' | 'txn'>,
  name: string,
  token?: number,
): Promise<LockPlace | undefined> {
  const { kvs } = await store.range({ prefix: prefixOf(name) }, { sort: 'create', limit: 1 });
  const [first] = kvs;
  if (first === undefined || (token !== undefined && token !== first.createRevision)) return undefined;
  const { succeeded } = await store.txn({
    compare: [{ key: first.key, target: 'create', result: '=', value: first.createRevision }],
    success: [{ type: 'delete', keys: first.key }],
  });
  return succeeded ? placeOf(first) : undefined;
}
