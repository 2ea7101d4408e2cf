import { ServiceError } from '../../protocol/errors.js';
import { campaignOptionKinds, type LockOptions, lock } from './acquire-lock.js';
import { checkFields } from './arguments.js';
import type { Lock, LockStore } from './held-lock.js';
import type { KeyValueClient, StoredKeyValue } from './key-value.js';
import { type LockEntry, lockPrefix, sortByCreation, toLockEntry } from './lock-queue.js';

/** A leader election, implemented as a lock. The holder is the leader and publishes a value, such as its address. */
export interface Election {
  /** Waits until this client is the leader. Other clients see the value as `holder`. Call `release` to resign. */
  campaign(value: string, options?: Omit<LockOptions, 'holder'>): Promise<Lock>;
  /** Returns the current leader, if there is one. */
  leader(): Promise<LockEntry | undefined>;
  /** Iterates over the leaders, starting with the current one. It yields undefined when there is no leader. */
  leaders(options?: {
    readonly signal?: AbortSignal | undefined;
  }): AsyncIterableIterator<LockEntry | undefined>;
}

export function createElection(store: LockStore & Pick<KeyValueClient, 'list'>, name: string): Election {
  const keys = { prefix: lockPrefix(name) };
  return {
    async campaign(value, options = {}) {
      checkFields(options, campaignOptionKinds, 'campaign');
      return lock(store, name, { ...options, holder: value });
    },
    async leader() {
      const { kvs } = await store.range(keys, { sort: 'create', limit: 1 });
      return kvs[0] && toLockEntry(kvs[0]);
    },
    leaders(options = {}) {
      checkFields(options, { signal: 'signal' }, 'leaders');
      return leaders(store, keys, options.signal);
    },
  };
}

/** The error codes of a watch that has missed events. */
const missedEventCodes: ReadonlySet<string> = new Set(['compacted', 'new-cluster', 'too-large']);

async function* leaders(
  store: Pick<KeyValueClient, 'range' | 'watch'>,
  keys: { readonly prefix: string },
  signal: AbortSignal | undefined,
): AsyncGenerator<LockEntry | undefined, void, undefined> {
  // Undefined until the first result, so that an initial lack of a leader is reported too.
  let lastReported: string | undefined;
  const queue = new Map<string, StoredKeyValue>();
  function* reportChange(): Generator<LockEntry | undefined, void, undefined> {
    const [first] = sortByCreation(queue.values());
    const leader = first && toLockEntry(first);
    // Ignore the `since` timestamp: a new leader rewrites its key to update it, which is not a leader change.
    const identity = JSON.stringify([leader?.token, leader?.holder]);
    if (identity !== lastReported) yield leader;
    lastReported = identity;
  }
  for (;;) {
    const { kvs, revision } = await store.range(keys);
    queue.clear();
    for (const kv of kvs) queue.set(kv.key.toString('latin1'), kv);
    yield* reportChange();
    try {
      for await (const { events } of store.watch(keys, { revision: revision + 1, signal })) {
        for (const { type, kv } of events) {
          if (type === 'put') queue.set(kv.key.toString('latin1'), kv);
          else queue.delete(kv.key.toString('latin1'));
        }
        yield* reportChange();
      }
      return;
    } catch (error) {
      // If the watch has missed events, read the queue again. Leaders from that period may be skipped.
      if (!(error instanceof ServiceError) || !missedEventCodes.has(error.code)) throw error;
    }
  }
}
