import type { OptionKinds } from '@synod/runtime/internal';
import type { ServiceClient } from '../../client/connect.js';
import { isNewCluster, newClusterError, ServiceError } from '../../protocol/errors.js';
import { unlessAborted } from '../../util/async.js';
import type { StoreQuery, StoreReply } from '../commands.js';
import { checkFields, type Keys, toKeyRange } from './arguments.js';
import type { WatchOptions, WatchResponse } from './key-value.js';

const rereadAdvice = 'Read the keys again, then watch from the revision after that read';

/** Changes that the watcher has not received were compacted. Read the keys again, and watch from the next revision. */
export class CompactedError extends ServiceError {
  override readonly name = 'CompactedError';
  /** The oldest revision that is still available. */
  readonly oldest: number;

  constructor(oldest: number) {
    const message = `the history before revision ${oldest} has been compacted. ${rereadAdvice}.`;
    super('compacted', message);
    this.oldest = oldest;
  }
}

type Service = Pick<ServiceClient<unknown, unknown, StoreQuery, object>, 'read' | 'subscribe'>;

const optionKinds: OptionKinds<WatchOptions> = {
  revision: 'number',
  prevKv: 'boolean',
  progress: 'boolean',
  signal: 'signal',
};

/**
 * Iterates over changes to the given keys. After a lost connection, the watch resumes on another member, starting after
 * the last revision received.
 */
export function watch(
  service: Service,
  keys: Keys,
  options: WatchOptions = {},
): AsyncGenerator<WatchResponse, void, undefined> {
  checkFields(options, optionKinds, 'watch');
  const { prevKv, signal } = options;
  const range = toKeyRange(keys);
  // Read the revision now and not in the first iteration, so that writes in between are not missed.
  const startRevision = options.revision ?? readStatus(service).then(({ revision }) => revision + 1);
  if (typeof startRevision !== 'number') startRevision.catch(() => undefined);
  const cursor = { next: 0 };
  const query = (): StoreQuery => ({ type: 'watch', ...range, revision: cursor.next, prevKv });
  // Subscribe now too, which binds the watch to this cluster: its revisions are meaningless after a restore or forced recovery.
  return changesFrom(service, service.subscribe(query, signal), cursor, startRevision, options);
}

async function* changesFrom(
  service: Service,
  replies: AsyncIterable<object>,
  cursor: { next: number },
  startRevision: number | Promise<number>,
  { progress, signal }: WatchOptions,
): AsyncGenerator<WatchResponse, void, undefined> {
  const first = await unlessAborted(signal, Promise.resolve(startRevision)).catch((error: unknown) => {
    if (signal?.aborted !== true) throw error;
  });
  if (first === undefined) return;
  cursor.next = first;
  let lastRevision = 0;
  try {
    for await (const reply of replies) {
      const changes = reply as WatchResponse;
      cursor.next = Math.max(cursor.next, changes.revision + 1);
      // The store sends progress notifications, and repeats them after each reconnection.
      if (changes.events.length === 0 && (progress !== true || changes.revision <= lastRevision)) continue;
      lastRevision = changes.revision;
      yield changes;
    }
  } catch (error) {
    if (!(error instanceof ServiceError)) throw error;
    if (isNewCluster(error)) throw newClusterError(rereadAdvice);
    if (error.code === 'compacted') throw new CompactedError((await readStatus(service)).compacted);
    if (error.code !== 'too-large') throw error;
    // The server's advice to request less data does not apply, because a revision is never split.
    const message = `a revision at or after ${cursor.next} has more changes than fit in one response. ${rereadAdvice}.`;
    throw new ServiceError(error.code, message);
  }
}

type StoreStatus = Extract<StoreReply, { readonly compacted: number }>;

async function readStatus(service: Service): Promise<StoreStatus> {
  return (await service.read({ type: 'status' })) as StoreStatus;
}
