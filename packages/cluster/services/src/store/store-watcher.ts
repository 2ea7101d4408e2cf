import { keyValueOf } from './answer-range.js';
import type { Bytes, KeyValue, StoreEvent } from './commands.js';
import type { FullWatchReply } from './full-commands.js';
import { type Arrays, isItemWithin, keyOf, numberOf } from './items.js';
import { endOf, getItem } from './sorted-items.js';
import { bytesOf, type Span } from './store-bytes.js';
import { changedItem, changeFrom, type History, itemBefore, revisionOf } from './store-history.js';
import type { State } from './store-state.js';

/** Somebody who watches keys. */
export interface Watcher {
  readonly span: Span;
  /** It wants to hear nothing of revisions before this one. */
  from: number;
  readonly prevKv: boolean;
  /** It gets the replies themselves, and not their bytes. */
  readonly inProcess?: boolean;
  /** @returns false if nothing more can be sent */
  readonly send: (event: FullWatchReply) => boolean;
  /** Has its client ask again. */
  readonly end: () => void;
}

/** A change of one key: the item that it made, or 0 for a deletion; and the item that the key had until then, or 0. */
export type Change = readonly [item: number, before: number];

export function changeAt(history: History, at: number): Change {
  return [changedItem(history, at), itemBefore(history, at)];
}

export function isWatched(arrays: Arrays, { span }: Watcher, [item, before]: Change): boolean {
  return isItemWithin(arrays, item || before, span);
}

/** Tells a watcher of changes of one revision; or, without any, how far the store is. @returns false if nothing more can be sent */
export function tellChanges(
  arrays: Arrays,
  watcher: Watcher,
  revision: number,
  changes: readonly Change[],
): boolean {
  if (changes.length > 0 && revision < watcher.from) return true;
  const events = changes.map((change) => eventOf(arrays, watcher, revision, change));
  return sendTo(watcher, { revision, events });
}

export function sendTo({ send }: Watcher, reply: FullWatchReply): boolean {
  try {
    return send(reply);
  } catch {
    // A client that is gone must not change what a command does here.
    return false;
  }
}

/** A change as watchers get it. */
export function eventOf(
  arrays: Arrays,
  { prevKv }: Pick<Watcher, 'prevKv'>,
  revision: number,
  [item, before]: Change,
): StoreEvent {
  const event: StoreEvent =
    item === 0
      ? { type: 'delete', kv: deletionOf(bytesOf(keyOf(arrays, before)), revision) }
      : { type: 'put', kv: keyValueOf(arrays, item) };
  return prevKv && before !== 0 ? { ...event, prevKv: keyValueOf(arrays, before) } : event;
}

function deletionOf(key: Bytes, modRevision: number): KeyValue {
  return { key, value: bytesOf(''), createRevision: 0, modRevision, version: 0, lease: 0 };
}

/** The revision that changed a key last, or deleted it; 0 if it is forgotten, or there was none. */
export function lastChangeOf({ live, gone, slabs }: State, key: string): number {
  const item = getItem(live, key);
  if (item !== 0) return numberOf(slabs.arrays, item, 'mod');
  return getItem(gone, key) === 0 ? 0 : endOf(gone, key);
}

/** The place in the history from which on there may be changes that a watcher has not heard of. */
export function missedFrom(state: State, { span, from }: Watcher): number {
  const { history } = state;
  // Most who watch one key have missed nothing, however much else was written.
  if (span.to === undefined && lastChangeOf(state, span.from) < from) return history.end;
  return changeFrom(history, from);
}

/** Sends all revisions that a watcher wants and that are there, and then how far the store is. @returns false if it was too much */
export function catchUp(state: State, watcher: Watcher): boolean {
  const { history, slabs, revision: now } = state;
  const { arrays } = slabs;
  let revision = 0;
  let changes: Change[] = [];
  for (let at = missedFrom(state, watcher); at < history.end; at += 1) {
    const change = changeAt(history, at);
    if (!isWatched(arrays, watcher, change)) continue;
    const mod = revisionOf(history, at);
    if (mod > revision && changes.length > 0) {
      if (!tellChanges(arrays, watcher, revision, changes)) return false;
      changes = [];
    }
    revision = mod;
    changes.push(change);
  }
  if (changes.length > 0 && !tellChanges(arrays, watcher, revision, changes)) return false;
  return tellChanges(arrays, watcher, now, []);
}
