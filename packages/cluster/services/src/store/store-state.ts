import { type Block, longestBlock } from './blocks.js';
import type { StoreSettings } from './commands.js';
import { addItem, type Item, keyLength, keyOf, numberOf, sizeAt, sizeOf, valueLength } from './items.js';
import { noSlabs, type Slabs } from './slabs.js';
import {
  addBlocks,
  countItems,
  deleteItem,
  endOf,
  getItem,
  noItems,
  type SortedItems,
  setItem,
  takeItems,
  takeLeased,
  visitItems,
} from './sorted-items.js';
import type { Span } from './store-bytes.js';
import {
  addChange,
  addDeletions,
  bytesOfDeletions,
  forgetBefore,
  freeForgotten,
  History,
  historyBytes,
  revisionWithin,
} from './store-history.js';
import { defaultSettings } from './store-settings.js';

/** The whole state of a store. All members have the same, so nothing in it depends on anything but commands. */
export class State {
  /** The number of the last change. An empty store is at 1, as in etcd. */
  revision = 1;
  /** The oldest revision that can be read; 0 if nothing was forgotten yet. */
  compacted = 0;
  /**
   * The revision to which the last restore jumped, or 0. Snapshots do not store it, because members of different versions
   * compare them: it is recovered from the gap in the history.
   */
  restoredAt = 0;
  quota: number = defaultSettings.quotaBytes;
  /** The most bytes that older revisions may take. Beyond it the store forgets the oldest ones by itself. */
  historyQuota: number = defaultSettings.historyBytes;
  /** The history limit that an operator last asked for. Snapshots do not store it, so no command may depend on it. */
  requestedHistory: number | 'auto' | undefined;
  /** The settings in `notes`, parsed. */
  settings: StoreSettings = {};
  /** The bytes of all keys that exist. */
  bytes = 0;
  slabs: Slabs = noSlabs();
  /** The keys that exist, and the last items of those that were deleted since the last compaction. */
  live: SortedItems = noItems(this.slabs);
  gone: SortedItems = noItems(this.slabs);
  leases: Map<number, Set<string>> = new Map();
  history: History = new History();
  /** The leases that belong to nobody, by their ids; and the ids by their sessions. */
  grants: Map<string, Grant> = new Map();
  grantIds: Map<number, string> = new Map();
  /** Texts that members leave for each other. They are no keys, and have no revisions. */
  notes: Map<string, string> = new Map();
}

/** A lease that belongs to nobody. A session counts its time. */
export interface Grant {
  readonly session: number;
  readonly ttl: number;
}

export function addGrant(state: State, id: string, grant: Grant): void {
  state.grants.set(id, grant);
  state.grantIds.set(grant.session, id);
}

/** Forgets a lease of either kind, and deletes its keys in a revision of their own. */
export function endLease(state: State, session: number): void {
  state.grants.delete(state.grantIds.get(session) ?? '');
  state.grantIds.delete(session);
  if (deleteLeased(state, state.revision + 1, session) > 0) state.revision += 1;
}

/** Writes a key in the revision `mod`. @returns the item that it had, or 0 */
export function putItem(state: State, mod: number, put: Pick<Item, 'key' | 'value' | 'lease'>): number {
  const { key, value, lease } = put;
  const { arrays } = state.slabs;
  const old = getItem(state.live, key);
  const create = old === 0 ? mod : numberOf(arrays, old, 'create');
  const version = old === 0 ? 1 : numberOf(arrays, old, 'version') + 1;
  changeItem(state, { key, value, create, mod, version, lease, leaseId: state.grantIds.get(lease) });
  return old;
}

/** Puts an item in the place of the one that its key has now, if there is one, and keeps that as history. */
export function changeItem(state: State, item: Item): void {
  const { live, gone, history, slabs } = state;
  const { key, mod, lease } = item;
  const old = getItem(live, key);
  const deleted = old === 0 ? getItem(gone, key) : 0;
  const place = addItem(slabs, item, old + deleted, deleted === 0 ? 0 : endOf(gone, key));
  if (deleted !== 0) deleteItem(gone, key);
  setItem(live, key, place);
  const size = old === 0 ? 0 : sizeAt(slabs.arrays, old);
  state.bytes += sizeOf(item) - size;
  moveLease(state, key, old === 0 ? 0 : numberOf(slabs.arrays, old, 'lease'), lease);
  addChange(history, mod, place, old, 50 + size);
}

/** Takes an item from before all history. */
export function layItem(state: State, item: Item): void {
  setItem(state.live, item.key, addItem(state.slabs, item, 0, 0));
  state.bytes += sizeOf(item);
  moveLease(state, item.key, 0, item.lease);
}

/** Deletes all keys of a span in a revision. @returns their number */
export function deleteSpan(state: State, revision: number, span: Span): number {
  const { live } = state;
  const count = countItems(live, span);
  if (count > longestBlock) deleteMany(state, revision, takeItems(live, span));
  else {
    const places: number[] = [];
    visitItems(live, span, (place) => places.push(place) > 0);
    for (const place of places) deleteOne(state, revision, place);
  }
  return count;
}

/** Deletes the keys of a lease in a revision. @returns their number */
function deleteLeased(state: State, revision: number, lease: number): number {
  const { live, leases } = state;
  const keys = leases.get(lease) ?? new Set();
  const { size } = keys;
  // To look at an item takes a small part of the time that its deletion alone does.
  if (size > longestBlock && size > live.size / 64) deleteMany(state, revision, takeLeased(live, lease));
  else for (const key of [...keys].sort()) deleteSpan(state, revision, { from: key });
  return size;
}

function deleteOne(state: State, revision: number, place: number): void {
  const { live, gone, history, slabs } = state;
  const { arrays } = slabs;
  const key = keyOf(arrays, place);
  deleteItem(live, key);
  setItem(gone, key, place, revision);
  state.bytes -= sizeAt(arrays, place);
  moveLease(state, key, numberOf(arrays, place, 'lease'), 0);
  const sums = { keys: keyLength(arrays, place), values: valueLength(arrays, place), leased: 0 };
  addChange(history, revision, 0, place, bytesOfDeletions(sums, 1));
}

/** Deletes items that were taken out of those that exist: a million of them take some milliseconds. */
function deleteMany(state: State, revision: number, deleted: readonly Block[]): void {
  for (const { sums, length } of deleted) state.bytes -= sums.keys + sums.values + 200 * length;
  leaveLeases(
    state,
    deleted.filter(({ sums }) => sums.leased > 0),
  );
  addBlocks(state.gone, deleted, revision);
  addDeletions(state.history, revision, deleted);
}

/** Takes deleted keys from their leases. One that loses all is forgotten without a look at each key. */
function leaveLeases(state: State, deleted: readonly Block[]): void {
  const { leases, slabs } = state;
  const losses = new Map<number, number>();
  const visit = (seen: (place: number, lease: number) => void): void => {
    for (const { places, length } of deleted)
      for (const place of places.subarray(0, length)) seen(place, numberOf(slabs.arrays, place, 'lease'));
  };
  visit((_, lease) => losses.set(lease, (losses.get(lease) ?? 0) + 1));
  losses.delete(0);
  for (const [lease, count] of losses)
    if (leases.get(lease)?.size === count) {
      leases.delete(lease);
      losses.delete(lease);
    }
  if (losses.size > 0)
    visit((place, lease) => {
      if (losses.has(lease)) moveLease(state, keyOf(slabs.arrays, place), lease, 0);
    });
}

function moveLease({ leases }: State, key: string, from: number, to: number): void {
  if (from === to) return;
  const old = leases.get(from);
  old?.delete(key);
  if (old?.size === 0) leases.delete(from);
  if (to === 0) return;
  const keys = leases.get(to);
  if (keys === undefined) leases.set(to, new Set([key]));
  else keys.add(key);
}

/** Forgets how the store was before a revision. */
export function compact(state: State, revision: number): void {
  state.compacted = revision;
  forgetBefore(state.history, revision);
}

/** The oldest revision at which a watch can start. Changes that the old cluster made after its backup are unknown. */
export function oldestWatchable({ compacted, restoredAt }: State): number {
  return Math.max(compacted, restoredAt);
}

/** Freeing a million changes at once would stall the member. */
const freedPerCommand = 200;

/** Keeps the history within its bounds. It runs after each command. */
export function tidy(state: State): void {
  if (historyBytes(state.history) > state.historyQuota) {
    const revision = Math.min(state.revision, revisionWithin(state.history, state.historyQuota));
    if (revision > state.compacted) compact(state, revision);
  }
  freeForgotten(state.history, state.gone, freedPerCommand);
}
