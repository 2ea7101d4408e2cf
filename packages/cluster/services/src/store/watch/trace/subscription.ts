import type { TracedSubscription, WatchTracer } from '../../../server/watch-tracer.js';
import type { WatchReply } from '../../commands.js';
import { eventCount } from '../unsynced.js';
import type { LocalWatchFields } from '../watcher.js';

/** Implements `WatchTracer.traceSubscription`. A subscription that the client resumes counts as a new watch. */
export function traceSubscription(
  tracer: Pick<WatchTracer, 'trace'>,
  currentRevision: number,
  watchQuery: unknown,
): TracedSubscription | undefined {
  const fields = (watchQuery ?? {}) as Readonly<Record<string, unknown>>;
  const [key, rangeEnd, revision] = [
    fields['key'],
    fields['rangeEnd'] ?? new Uint8Array(),
    fields['revision'] ?? 0,
  ];
  if (!(key instanceof Uint8Array && rangeEnd instanceof Uint8Array && Number.isSafeInteger(revision)))
    return undefined;
  const status = { isSubscribed: false, isBehind: false };
  const watch = tracer.trace({
    protocol: 'native',
    key,
    rangeEnd,
    start: (revision as number) > 0 ? (revision as number) : currentRevision + 1,
    isSynced: () => status.isSubscribed && !status.isBehind,
  });
  return {
    subscribe(query, subscribe) {
      const onBehind = (isBehind: boolean): void => {
        status.isBehind = isBehind;
      };
      const unsubscribe = subscribe({ ...(query as object), onBehind } satisfies LocalWatchFields);
      status.isSubscribed = true;
      return unsubscribe;
    },
    onSent(event) {
      const reply = event as WatchReply;
      const count = eventCount(reply);
      if (count > 0) watch.onEvents(reply.revision, count);
      else watch.onProgress(reply.revision);
    },
    onEnd: () => watch.onEnd(),
  };
}
