import { ServiceError } from '../../service-errors.js';
import type { Lock, LockStore } from './held-lock.js';
import { inOrder, type LockPlace, placeOf, prefixOf } from './held-lock.js';
import type { KeyValueClient, Stored } from './key-value-client.js';
import { checkFields } from './keys.js';
import { type LockOptions, lock, ofCampaign } from './lock.js';

/** An election is a lock: whoever holds it leads, and says something to the others, such as its address. */
export interface Election {
  /** Waits until this client leads. `release` resigns. The others see the value as `holder`. */
  campaign(value: string, options?: Omit<LockOptions, 'holder'>): Promise<Lock>;
  /** Returns who leads now, if anybody does. */
  leader(): Promise<LockPlace | undefined>;
  /** Goes through all leaders, beginning with the present one. It says undefined when nobody leads. */
  leaders(options?: {
    readonly signal?: AbortSignal | undefined;
  }): AsyncIterableIterator<LockPlace | undefined>;
}

export function election(store: LockStore & Pick<KeyValueClient, 'list'>, name: string): Election {
  const keys = { prefix: prefixOf(name) };
  return {
    async campaign(value, options = {}) {
      checkFields(options, ofCampaign, 'campaign');
      return lock(store, name, { ...options, holder: value });
    },
    async leader() {
      const { kvs } = await store.range(keys, { sort: 'create', limit: 1 });
      return kvs[0] && placeOf(kvs[0]);
    },
    leaders(options = {}) {
      checkFields(options, { signal: 'signal' }, 'leaders');
      return leaders(store, keys, options.signal);
    },
  };
}

/** The codes of a watch that has missed something. */
const missed: ReadonlySet<string> = new Set(['compacted', 'new-cluster', 'too-large']);

async function* leaders(
  store: Pick<KeyValueClient, 'range' | 'watch'>,
  keys: { readonly prefix: string },
  signal: AbortSignal | undefined,
): AsyncGenerator<LockPlace | undefined, void, undefined> {
  // Nobody has told yet who leads, or that nobody does.
  let told: string | undefined;
  const queue = new Map<string, Stored>();
  function* news(): Generator<LockPlace | undefined, void, undefined> {
    const [first] = inOrder(queue.values());
    const leader = first && placeOf(first);
    // A leader also writes its key anew to say since when it leads.
    const text = JSON.stringify([leader?.token, leader?.holder]);
    if (text !== told) yield leader;
    told = text;
  }
  for (;;) {
    const { kvs, revision } = await store.range(keys);
    queue.clear();
    for (const one of kvs) queue.set(one.key.toString('latin1'), one);
    yield* news();
    try {
      for await (const { events } of store.watch(keys, { revision: revision + 1, signal })) {
        for (const { type, kv } of events) {
          if (type === 'put') queue.set(kv.key.toString('latin1'), kv);
          else queue.delete(kv.key.toString('latin1'));
        }
        yield* news();
      }
      return;
    } catch (error) {
      // A watch says so if one must read anew: leaders of that time may be missing.
      if (!(error instanceof ServiceError) || !missed.has(error.code)) throw error;
    }
  }
}
