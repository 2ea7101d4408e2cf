import { checkName } from './arguments.js';
import type { KeyValueClient, StoredKeyValue } from './key-value.js';

/** The holder of a lock, or a client that is waiting for it. */
export interface LockEntry {
  /** The client's fencing token, assigned when it joins the queue. The entry with the lowest token holds the lock. */
  readonly token: number;
  /** The client's description of itself; empty if it gave none. */
  readonly holder: string;
  /**
   * When the client acquired the lock or started to wait, by its own clock. Undefined for clients of earlier versions.
   */
  readonly since: Date | undefined;
}

/** A held lock and its queue. */
export interface LockState extends LockEntry {
  readonly name: string;
  /** The waiters, in the order in which they will acquire the lock. */
  readonly waiting: readonly LockEntry[];
}

/**
 * The key prefix of a lock's queue. The name is escaped, so that no lock's prefix covers the keys of another.
 *
 * @throws ServiceError `bad-request` if the name is not a string
 */
export function lockPrefix(name: string): string {
  checkName(name, 'a lock');
  return `lock/${name.replaceAll(/[%/]/g, encodeURIComponent)}/`;
}

/** The value of a queue key. It is only informational. */
export function encodeLockValue(holder: string, since: number = Date.now()): string {
  return JSON.stringify({ holder, since });
}

export function toLockEntry({ createRevision: token, value }: StoredKeyValue): LockEntry {
  const { holder, since } = parseLockValue(String(value));
  return {
    token,
    holder: typeof holder === 'string' ? holder : '',
    since: typeof since === 'number' ? new Date(since) : undefined,
  };
}

/** Any client may have written the key, so the value can be anything. */
function parseLockValue(text: string): { readonly holder?: unknown; readonly since?: unknown } {
  try {
    return Object(JSON.parse(text));
  } catch {
    return {};
  }
}

/** Lists all held locks, or the named one, sorted by name. */
export async function listLocks(
  store: Pick<KeyValueClient, 'list'>,
  onlyName?: string,
): Promise<readonly LockState[]> {
  const queues = new Map<string, StoredKeyValue[]>();
  for await (const kv of store.list({ prefix: onlyName === undefined ? 'lock/' : lockPrefix(onlyName) })) {
    const name = /^lock\/((?:[^%/]|%25|%2F)*)\/[^/]+$/.exec(String(kv.key))?.[1];
    if (name === undefined) continue;
    const queue = queues.get(name) ?? [];
    queue.push(kv);
    queues.set(name, queue);
  }
  return [...queues].flatMap(([name, queue]) => {
    const [first, ...waiting] = sortByCreation(queue).map(toLockEntry);
    return first === undefined ? [] : [{ name: decodeURIComponent(name), ...first, waiting }];
  });
}

/** The oldest key holds the lock. */
export function sortByCreation(queue: Iterable<StoredKeyValue>): readonly StoredKeyValue[] {
  return [...queue].toSorted((a, b) => a.createRevision - b.createRevision);
}

/**
 * Forcibly releases a lock. The holder is notified, but the next waiter acquires the lock immediately and must not
 * assume that the former holder has stopped.
 *
 * @param token releases the lock only if its holder has this token
 * @returns the former holder, if the lock was released
 */
export async function breakLock(
  store: Pick<KeyValueClient, 'range' | 'txn'>,
  name: string,
  token?: number,
): Promise<LockEntry | undefined> {
  const { kvs } = await store.range({ prefix: lockPrefix(name) }, { sort: 'create', limit: 1 });
  const [first] = kvs;
  if (first === undefined || (token !== undefined && token !== first.createRevision)) return undefined;
  const { succeeded } = await store.txn({
    compare: [{ key: first.key, target: 'create', result: '=', value: first.createRevision }],
    success: [{ type: 'delete', keys: first.key }],
  });
  return succeeded ? toLockEntry(first) : undefined;
}
