import type { Bytes, KeyValue, StoreEvent } from '../commands.js';
import type { WatchReplyV2 } from '../commands-v2.js';
import { changedItem, firstChangeFrom, type History, itemBefore, revisionOf } from '../history.js';
import { isItemWithin, keyOf, numericField, type SlabBuffers } from '../items.js';
import { deletionRevision, getItem } from '../key-index.js';
import { fromBinaryString, type KeyInterval } from '../keys.js';
import { readKeyValue } from '../range.js';
import type { State } from '../state.js';

/** A subscription to the changes of a key range. */
export interface Watcher {
  readonly interval: KeyInterval;
  /** The first revision to deliver. */
  from: number;
  /** The first revision whose events include previous values; Infinity if none were requested. */
  readonly prevKvFrom: number;
  /** Whether the watcher runs in this process, and receives replies as objects rather than encoded bytes. */
  readonly inProcess?: boolean;
  /** @returns false if nothing more can be sent */
  readonly send: (event: WatchReplyV2) => boolean;
  /** Makes the client resubscribe. */
  readonly end: () => void;
  /** Called when the watcher starts to catch up asynchronously, and when it has caught up. */
  readonly onBehind?: ((isBehind: boolean) => void) | undefined;
}

/** The part of a watch query that only this process can set, because no remote client can send a function. */
export type LocalWatchFields = Pick<Watcher, 'onBehind'>;

/**
 * A change to one key, as references to two items (stored versions of the key): the new one, or 0 for a deletion, and the
 * previous one, or 0 if the key did not exist.
 */
export type Change = readonly [item: number, previous: number];

export function changeAt(history: History, index: number): Change {
  return [changedItem(history, index), itemBefore(history, index)];
}

export function isWatched(buffers: SlabBuffers, { interval }: Watcher, [item, previous]: Change): boolean {
  return isItemWithin(buffers, item || previous, interval);
}

/**
 * Sends the changes of one revision, or a progress notification if there are none. @returns false if nothing more can
 * be sent
 */
export function sendChanges(
  buffers: SlabBuffers,
  watcher: Watcher,
  revision: number,
  changes: readonly Change[],
): boolean {
  if (changes.length > 0 && revision < watcher.from) return true;
  const events = changes.map((change) => toEvent(buffers, watcher, revision, change));
  return sendTo(watcher, { revision, events });
}

export function sendTo({ send }: Watcher, reply: WatchReplyV2): boolean {
  try {
    return send(reply);
  } catch {
    // A disconnected client must not affect the outcome of a command on this member.
    return false;
  }
}

/** Converts a change to the event that watchers receive. */
export function toEvent(
  buffers: SlabBuffers,
  { prevKvFrom }: Pick<Watcher, 'prevKvFrom'>,
  revision: number,
  [item, previous]: Change,
): StoreEvent {
  const event: StoreEvent =
    item === 0
      ? { type: 'delete', kv: deletionOf(fromBinaryString(keyOf(buffers, previous)), revision) }
      : { type: 'put', kv: readKeyValue(buffers, item) };
  return revision >= prevKvFrom && previous !== 0
    ? { ...event, prevKv: readKeyValue(buffers, previous) }
    : event;
}

function deletionOf(key: Bytes, modRevision: number): KeyValue {
  return { key, value: fromBinaryString(''), createRevision: 0, modRevision, version: 0, lease: 0 };
}

/** The revision that last changed or deleted a key; 0 if there is none, or the deletion was compacted. */
export function lastChangeRevision({ live, tombstones, slabs }: State, key: string): number {
  const item = getItem(live, key);
  if (item !== 0) return numericField(slabs.buffers, item, 'mod');
  return getItem(tombstones, key) === 0 ? 0 : deletionRevision(tombstones, key);
}

/** The first position in the history that may hold a change that the watcher has not received. */
export function firstMissedChange(state: State, { interval, from }: Watcher): number {
  const { history } = state;
  // Most single-key watchers have missed nothing, however much else was written.
  if (interval.to === undefined && lastChangeRevision(state, interval.from) < from) return history.end;
  return firstChangeFrom(history, from);
}

/**
 * Sends a watcher all revisions that it has missed, and then a progress notification. @returns false if nothing more
 * can be sent
 */
export function catchUp(state: State, watcher: Watcher): boolean {
  const { history, slabs, revision: currentRevision } = state;
  const { buffers } = slabs;
  let revision = 0;
  let changes: Change[] = [];
  for (let index = firstMissedChange(state, watcher); index < history.end; index += 1) {
    const change = changeAt(history, index);
    if (!isWatched(buffers, watcher, change)) continue;
    const modRevision = revisionOf(history, index);
    if (modRevision > revision && changes.length > 0) {
      if (!sendChanges(buffers, watcher, revision, changes)) return false;
      changes = [];
    }
    revision = modRevision;
    changes.push(change);
  }
  if (changes.length > 0 && !sendChanges(buffers, watcher, revision, changes)) return false;
  return sendChanges(buffers, watcher, currentRevision, []);
}
