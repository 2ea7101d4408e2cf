import { throttleChunks } from '@synod/log/internal';
import { encodeData } from '../../protocol/data.js';
import { CommandRejectedError } from '../../protocol/errors.js';
import { maxResultBytes } from '../../protocol/messages.js';
import { encodedResults, toRejection } from '../../protocol/results.js';
import type { StoreEvent, WatchReply } from '../commands.js';
import { bytesFrom, firstChangeFrom, type History, revisionOf, snapshotHistory } from '../history.js';
import { type SlabBuffers, sizeAt } from '../items.js';
import { snapshotBuffers } from '../slabs.js';
import type { State } from '../state.js';
import {
  type Change,
  catchUp,
  changeAt,
  firstMissedChange,
  isWatched,
  sendChanges,
  sendTo,
  toEvent,
  type Watcher,
} from './watcher.js';

/**
 * Watchers that are so far behind that catching them up synchronously would block the member. They catch up
 * incrementally, one after another.
 */
export interface UnsyncedWatchers {
  /** @param first the changes to deliver first, even if they have been compacted by then */
  add(state: State, watcher: Watcher, first?: HistoryView | PendingChange): void;
  remove(watcher: Watcher): void;
  clear(): void;
}

/** An immutable view of the history. */
export interface HistoryView {
  readonly history: History;
  readonly buffers: SlabBuffers;
}

/** An undelivered change for a single-key watcher, with a snapshot of the key-value buffers at the time of the change. */
export interface PendingChange {
  readonly buffers: SlabBuffers;
  readonly revision: number;
  readonly change: Change;
}

/** The maximum number of changes that are delivered synchronously. */
export const maxSyncChanges = 1000;

/** The maximum size of the changes that are delivered synchronously, including previous values, which some watchers request. */
const maxSyncBytes = 4_194_304;

/** The number of changes to process before yielding. */
const changesPerStep = 250;

/** Caches the last reply, because many watchers often watch the same range. */
interface ReplyCache {
  latest?: { readonly cacheKey: string } & NextReply;
}

/** A watcher's next reply, if there is one, and the position in the history after it. */
interface NextReply {
  readonly reply: WatchReply | undefined;
  readonly end: number;
}

/** @param onSynced called with each watcher that has caught up */
export function createUnsyncedWatchers(onSynced: (state: State, watcher: Watcher) => void): UnsyncedWatchers {
  const unsynced = new Map<
    Watcher,
    { readonly state: State; readonly first: HistoryView | PendingChange | undefined }
  >();
  const isUnsynced = (watcher: Watcher): boolean => unsynced.has(watcher);
  let isRunning = false;

  /** Catches all watchers up, in short steps. */
  function* syncAll(): Generator<string, void> {
    const cache: ReplyCache = {};
    for (const [watcher, { state, first }] of unsynced) {
      let view = first !== undefined && 'history' in first ? first : undefined;
      if (first !== undefined && 'change' in first) {
        const { buffers, revision, change } = first;
        if (!sendChanges(buffers, watcher, revision, [change])) unsynced.delete(watcher);
        watcher.from = Math.max(watcher.from, revision + 1);
      }
      while (isUnsynced(watcher) && (view !== undefined || isFarBehind(state, watcher))) {
        if (!(yield* sendFromView(view ?? viewHistory(state), watcher, isUnsynced, cache)))
          unsynced.delete(watcher);
        view = undefined;
      }
      if (!unsynced.delete(watcher)) continue;
      // Changes after the view may have been compacted. The client learns that when it resubscribes.
      if (watcher.from < state.compacted) watcher.end();
      else if (catchUp(state, watcher)) {
        watcher.onBehind?.(false);
        onSynced(state, watcher);
      }
      yield '';
    }
  }

  const run = async (): Promise<void> => {
    isRunning = true;
    // Watchers may be added just as a pass ends.
    while (unsynced.size > 0) for await (const _ of throttleChunks(syncAll()));
    isRunning = false;
  };
  return {
    add(state, watcher, first) {
      unsynced.set(watcher, { state, first });
      watcher.onBehind?.(true);
      if (!isRunning) void run();
    },
    remove: (watcher) => void unsynced.delete(watcher),
    clear: () => unsynced.clear(),
  };
}

export function viewHistory({ history, slabs }: State): HistoryView {
  return { history: snapshotHistory(history), buffers: snapshotBuffers(slabs) };
}

/** Sends a watcher all matching changes in a history view. @returns false if nothing more can be sent */
function* sendFromView(
  view: HistoryView,
  watcher: Watcher,
  isUnsynced: (watcher: Watcher) => boolean,
  cache: ReplyCache,
): Generator<string, boolean> {
  const { history } = view;
  for (let index = firstChangeFrom(history, watcher.from); index < history.end;) {
    const { reply, end } = yield* nextReply(view, watcher, index, cache);
    if (!isUnsynced(watcher) || (reply !== undefined && !sendTo(watcher, reply))) return false;
    watcher.from = revisionOf(history, end - 1) + 1;
    index = end;
  }
  return true;
}

/** Finds the next revision that affects a watcher. Most revisions do not, so skipping one must be cheap. */
function* nextReply(
  { history, buffers }: HistoryView,
  watcher: Watcher,
  from: number,
  cache: ReplyCache,
): Generator<string, NextReply> {
  const { interval, prevKvFrom, inProcess = false } = watcher;
  // The revision is part of the key, because positions change their meaning when a snapshot replaces the state.
  const cacheKey = JSON.stringify([from, revisionOf(history, from), interval, prevKvFrom, inProcess]);
  if (cache.latest?.cacheKey === cacheKey) return cache.latest;
  const changes: Change[] = [];
  let revision = 0;
  let end = from;
  for (; end < history.end && (revision === 0 || revisionOf(history, end) === revision); end += 1) {
    const change = changeAt(history, end);
    if (isWatched(buffers, watcher, change)) {
      revision = revisionOf(history, end);
      changes.push(change);
    }
    if ((end - from) % changesPerStep === changesPerStep - 1) yield '';
  }
  const build = inProcess ? buildReply : encodeReply;
  const reply = revision === 0 ? undefined : yield* build(buffers, { revision, prevKvFrom, changes });
  cache.latest = { cacheKey, reply, end };
  return cache.latest;
}

/** Whether a watcher is too far behind to catch up synchronously. */
export function isFarBehind(state: State, watcher: Watcher): boolean {
  return (
    watcher.from >= state.compacted && exceedsSyncLimit(state.history, firstMissedChange(state, watcher))
  );
}

/** Whether there are too many changes from index `start` onwards to deliver synchronously. `start` must begin a revision. */
export function exceedsSyncLimit(history: History, start: number, watchers = 1): boolean {
  const count = history.end - start;
  // A hundred changes are delivered synchronously to ten watchers, but not to a thousand.
  if (count >= maxSyncChanges / 10 && count * watchers > maxSyncChanges) return true;
  return count > 1 && bytesFrom(history, start) > maxSyncBytes;
}

/** The changes of one revision. They must not be modified while the reply is being built. */
interface RevisionChanges {
  readonly revision: number;
  readonly prevKvFrom: number;
  readonly changes: readonly Change[];
}

/** Builds a reply incrementally. */
function* buildReply(
  buffers: SlabBuffers,
  { revision, prevKvFrom, changes }: RevisionChanges,
): Generator<string, WatchReply> {
  const events: StoreEvent[] = [];
  for (const change of changes)
    if (events.push(toEvent(buffers, { prevKvFrom }, revision, change)) % changesPerStep === 0) yield '';
  return { revision, events };
}

/** The number of events in each reply of `encodeReply`. */
const encodedCounts = new WeakMap<WatchReply, number>();

/** Equals `reply.events.length`, but does not decode the events of a reply that is already encoded. */
export function eventCount(reply: WatchReply): number {
  return encodedCounts.get(reply) ?? reply.events.length;
}

/** MessagePack's marker for an array with a 32-bit length. An empty array is a single byte. */
const array32Marker = 0xdd;

/** The approximate size of the events that are encoded in one step. */
const stepBytes = 262_144;

/**
 * Encodes a reply incrementally, because encoding it in one step would block the member.
 *
 * @returns the reply, which can be sent when all steps are done
 */
function* encodeReply(
  buffers: SlabBuffers,
  { revision, prevKvFrom, changes }: RevisionChanges,
): Generator<string, WatchReply> {
  const parts: Uint8Array[] = [];
  let bytes = 0;
  const eventsFrom = (from: number, to?: number): WatchReply['events'] =>
    changes.slice(from, to).map((change) => toEvent(buffers, { prevKvFrom }, revision, change));
  for (let index = 0; index < changes.length && bytes <= maxResultBytes;) {
    const from = index;
    for (
      let size = 0;
      index < changes.length && index - from < changesPerStep && size < stepBytes;
      index += 1
    )
      for (const item of changes[index] ?? []) size += item === 0 ? 0 : sizeAt(buffers, item);
    const list = encodeData(eventsFrom(from, index));
    // Strip the array header, which is one or three bytes long.
    const part = list.subarray(index - from < 16 ? 1 : 3);
    parts.push(part);
    bytes += part.length;
    yield '';
  }
  const reply = {
    revision,
    get events() {
      return eventsFrom(0);
    },
  };
  encodedCounts.set(reply, changes.length);
  encodedResults.set(
    reply,
    bytes > maxResultBytes ? encodeTooLarge(revision) : joinEvents(revision, changes.length, parts),
  );
  return reply;
}

function encodeTooLarge(revision: number): Uint8Array {
  const message = `the changes in revision ${revision} exceed the limit of ${maxResultBytes} bytes.`;
  return encodeData(toRejection(new CommandRejectedError('too-large', message)));
}

function joinEvents(revision: number, count: number, events: readonly Uint8Array[]): Uint8Array {
  const head = encodeData({ answer: { revision, events: [] } });
  const length = Buffer.alloc(5, array32Marker);
  length.writeUInt32BE(count, 1);
  return Buffer.concat([head.subarray(0, -1), length, ...events]);
}
