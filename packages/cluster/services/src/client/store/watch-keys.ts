import type { Kinds } from '@synod/runtime/internal';
import { isNewCluster, newCluster, ServiceError } from '../../service-errors.js';
import type { StoreQuestion, StoreReply } from '../../store/commands.js';
import type { ServiceClient } from '../connect-service.js';
import { unlessAborted } from '../service-client-options.js';
import type { Changes, WatchOptions } from './key-value-client.js';
import { checkFields, type Keys, rangeOf } from './keys.js';

/** Whoever has missed changes can do this. */
const readAnew = 'read the keys, and watch from the revision after that answer';

/** The store has forgotten changes that a watcher has not seen: it must read the keys anew. */
export class CompactedError extends ServiceError {
  override readonly name = 'CompactedError';
  /** The oldest revision that there is. */
  readonly oldest: number;

  constructor(oldest: number) {
    const message = `the store has forgotten all changes before revision ${oldest}: ${readAnew}.`;
    super('compacted', message);
    this.oldest = oldest;
  }
}

type Service = Pick<ServiceClient<unknown, unknown, StoreQuestion, object>, 'read' | 'follow'>;

const known: Kinds<WatchOptions> = { revision: 'number', prevKv: 'flag', progress: 'flag', signal: 'signal' };

/** Goes through the changes of keys. Where it loses its member, another one goes on after the last revision that was read. */
export function watch(
  service: Service,
  keys: Keys,
  options: WatchOptions = {},
): AsyncGenerator<Changes, void, undefined> {
  checkFields(options, known, 'watch');
  const { prevKv, signal } = options;
  const range = rangeOf(keys);
  // It is asked now, and not by the first step of the loop: what is written in between must not be missed.
  const begin = options.revision ?? statusOf(service).then(({ revision }) => revision + 1);
  if (typeof begin !== 'number') begin.catch(() => undefined);
  const place = { next: 0 };
  const question = (): StoreQuestion => ({ type: 'watch', ...range, revision: place.next, prevKv });
  // Also now: a revision of this cluster says nothing in a later one.
  return changesFrom(service, service.follow(question, signal), place, begin, options);
}

async function* changesFrom(
  service: Service,
  replies: AsyncIterable<object>,
  place: { next: number },
  begin: number | Promise<number>,
  { progress, signal }: WatchOptions,
): AsyncGenerator<Changes, void, undefined> {
  const first = await unlessAborted(signal, Promise.resolve(begin)).catch((error: unknown) => {
    if (signal?.aborted !== true) throw error;
  });
  if (first === undefined) return;
  place.next = first;
  let last = 0;
  try {
    for await (const reply of replies) {
      const changes = reply as Changes;
      place.next = Math.max(place.next, changes.revision + 1);
      // The store also says how far it is where nothing has changed, and again after each lost connection.
      if (changes.events.length === 0 && (progress !== true || changes.revision <= last)) continue;
      last = changes.revision;
      yield changes;
    }
  } catch (error) {
    if (!(error instanceof ServiceError)) throw error;
    if (isNewCluster(error)) throw newCluster(readAnew);
    if (error.code === 'compacted') throw new CompactedError((await statusOf(service)).compacted);
    if (error.code !== 'too-large') throw error;
    // Whoever watches can't ask for less: a revision is never split.
    const message = `one revision from ${place.next} on has changed more than fits into an answer: ${readAnew}.`;
    throw new ServiceError(error.code, message);
  }
}

type StoreStatus = Extract<StoreReply, { readonly compacted: number }>;

async function statusOf(service: Service): Promise<StoreStatus> {
  return (await service.read({ type: 'status' })) as StoreStatus;
}
