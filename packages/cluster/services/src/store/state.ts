import type { StoreSettings } from './commands.js';
import {
  addChange,
  addDeletions,
  bytesOfDeletions,
  compactHistory,
  freeCompacted,
  History,
  historyBytes,
  revisionWithin,
} from './history.js';
import { type Block, blockCapacity } from './index-block.js';
import { addItem, type Item, keyLength, keyOf, numericField, sizeAt, sizeOf, valueLength } from './items.js';
import {
  addBlocks,
  countItems,
  createKeyIndex,
  deleteItem,
  deletionRevision,
  getItem,
  type KeyIndex,
  removeItems,
  removeLeased,
  setItem,
  visitItems,
} from './key-index.js';
import type { KeyInterval } from './keys.js';
import { defaultSettings } from './settings.js';
import { createSlabs, type Slabs } from './slabs.js';

/** The whole state of a store. It must be identical on all members, so it depends only on commands. */
export class State {
  /** The revision of the last change. An empty store is at 1, as in etcd. */
  revision = 1;
  /** The oldest readable revision; 0 if the store was never compacted. */
  compacted = 0;
  /**
   * The revision after the last restore, or 0. A restore bumps the revision, as etcd's `--bump-revision` does. Snapshots do not store it, because they must be identical across
   * versions. It is recovered from the gap in the history.
   */
  restoredAt = 0;
  quota: number = defaultSettings.quotaBytes;
  /** The size limit of the history. Beyond it, the store compacts the oldest revisions automatically. */
  historyQuota: number = defaultSettings.historyBytes;
  /** The history limit that an operator last asked for. Snapshots do not store it, so no command may depend on it. */
  requestedHistory: number | 'auto' | undefined;
  /** The settings in `notes`, parsed. */
  settings: StoreSettings = {};
  /** The size of all live keys and values, plus 200 bytes of overhead per key. */
  bytes = 0;
  slabs: Slabs = createSlabs();
  /** The current item (key, value and metadata) of each live key. */
  live: KeyIndex = createKeyIndex(this.slabs);
  /** The last item of each key that was deleted since the last compaction. */
  tombstones: KeyIndex = createKeyIndex(this.slabs);
  /** The keys that are attached to each lease, by session ID. */
  keysByLease: Map<number, Set<string>> = new Map();
  history: History = new History();
  /** The detached leases by id, and their ids by session. */
  detachedLeases: Map<string, DetachedLease> = new Map();
  detachedLeaseIds: Map<number, string> = new Map();
  /** Replicated metadata entries ("notes"). They are outside the key space and have no revisions. */
  notes: Map<string, string> = new Map();
}

/** An etcd-style lease, which is not tied to a client's session. A dedicated session tracks its TTL. */
export interface DetachedLease {
  readonly session: number;
  readonly ttl: number;
}

export function addDetachedLease(state: State, id: string, lease: DetachedLease): void {
  state.detachedLeases.set(id, lease);
  state.detachedLeaseIds.set(lease.session, id);
}

/** Removes a session lease or a detached lease, and deletes its keys in a new revision. */
export function endLease(state: State, session: number): void {
  state.detachedLeases.delete(state.detachedLeaseIds.get(session) ?? '');
  state.detachedLeaseIds.delete(session);
  if (deleteLeased(state, state.revision + 1, session) > 0) state.revision += 1;
}

/** Writes a key at the revision `mod`. @returns a reference to the key's previous item, or 0 if it had none */
export function putItem(state: State, mod: number, put: Pick<Item, 'key' | 'value' | 'lease'>): number {
  const { key, value, lease } = put;
  const { buffers } = state.slabs;
  const old = getItem(state.live, key);
  const create = old === 0 ? mod : numericField(buffers, old, 'create');
  const version = old === 0 ? 1 : numericField(buffers, old, 'version') + 1;
  changeItem(state, { key, value, create, mod, version, lease, leaseId: state.detachedLeaseIds.get(lease) });
  return old;
}

/** Makes an item the current version of its key, and keeps any previous version as history. */
export function changeItem(state: State, item: Item): void {
  const { live, tombstones, history, slabs } = state;
  const { key, mod, lease } = item;
  const old = getItem(live, key);
  const deleted = old === 0 ? getItem(tombstones, key) : 0;
  const ref = addItem(slabs, item, old + deleted, deleted === 0 ? 0 : deletionRevision(tombstones, key));
  if (deleted !== 0) deleteItem(tombstones, key);
  setItem(live, key, ref);
  const size = old === 0 ? 0 : sizeAt(slabs.buffers, old);
  state.bytes += sizeOf(item) - size;
  moveLease(state, key, old === 0 ? 0 : numericField(slabs.buffers, old, 'lease'), lease);
  addChange(history, mod, ref, old, 50 + size);
}

/** Loads an item that predates the retained history. */
export function loadItem(state: State, item: Item): void {
  setItem(state.live, item.key, addItem(state.slabs, item, 0, 0));
  state.bytes += sizeOf(item);
  moveLease(state, item.key, 0, item.lease);
}

/** Deletes all keys in a key range at a revision. @returns the number of deleted keys */
export function deleteInterval(state: State, revision: number, interval: KeyInterval): number {
  const { live } = state;
  const count = countItems(live, interval);
  if (count > blockCapacity) deleteMany(state, revision, removeItems(live, interval));
  else {
    const refs: number[] = [];
    visitItems(live, interval, (ref) => refs.push(ref) > 0);
    for (const ref of refs) deleteOne(state, revision, ref);
  }
  return count;
}

/** Deletes the keys of a lease at a revision. @returns the number of deleted keys */
function deleteLeased(state: State, revision: number, lease: number): number {
  const { live, keysByLease } = state;
  const keys = keysByLease.get(lease) ?? new Set();
  const { size } = keys;
  // Scanning an item is far cheaper than deleting one individually, so scan the whole index for a large lease.
  if (size > blockCapacity && size > live.size / 64) deleteMany(state, revision, removeLeased(live, lease));
  else for (const key of [...keys].sort()) deleteInterval(state, revision, { from: key });
  return size;
}

function deleteOne(state: State, revision: number, ref: number): void {
  const { live, tombstones, history, slabs } = state;
  const { buffers } = slabs;
  const key = keyOf(buffers, ref);
  deleteItem(live, key);
  setItem(tombstones, key, ref, revision);
  state.bytes -= sizeAt(buffers, ref);
  moveLease(state, key, numericField(buffers, ref, 'lease'), 0);
  const totals = { keys: keyLength(buffers, ref), values: valueLength(buffers, ref), leased: 0 };
  addChange(history, revision, 0, ref, bytesOfDeletions(totals, 1));
}

/** Deletes items that were already removed from the live index. A million items take a few milliseconds. */
function deleteMany(state: State, revision: number, deleted: readonly Block[]): void {
  for (const { totals, length } of deleted) state.bytes -= totals.keys + totals.values + 200 * length;
  detachFromLeases(
    state,
    deleted.filter(({ totals }) => totals.leased > 0),
  );
  addBlocks(state.tombstones, deleted, revision);
  addDeletions(state.history, revision, deleted);
}

/** Detaches deleted keys from their leases. A lease that loses all its keys is dropped without decoding them. */
function detachFromLeases(state: State, deleted: readonly Block[]): void {
  const { keysByLease, slabs } = state;
  const deletedPerLease = new Map<number, number>();
  const visit = (onItem: (ref: number, lease: number) => void): void => {
    for (const { refs, length } of deleted)
      for (const ref of refs.subarray(0, length)) onItem(ref, numericField(slabs.buffers, ref, 'lease'));
  };
  visit((_, lease) => deletedPerLease.set(lease, (deletedPerLease.get(lease) ?? 0) + 1));
  deletedPerLease.delete(0);
  for (const [lease, count] of deletedPerLease)
    if (keysByLease.get(lease)?.size === count) {
      keysByLease.delete(lease);
      deletedPerLease.delete(lease);
    }
  if (deletedPerLease.size > 0)
    visit((ref, lease) => {
      if (deletedPerLease.has(lease)) moveLease(state, keyOf(slabs.buffers, ref), lease, 0);
    });
}

function moveLease({ keysByLease }: State, key: string, from: number, to: number): void {
  if (from === to) return;
  const previousKeys = keysByLease.get(from);
  previousKeys?.delete(key);
  if (previousKeys?.size === 0) keysByLease.delete(from);
  if (to === 0) return;
  const keys = keysByLease.get(to);
  if (keys === undefined) keysByLease.set(to, new Set([key]));
  else keys.add(key);
}

/** Discards the history before a revision. */
export function compact(state: State, revision: number): void {
  state.compacted = revision;
  compactHistory(state.history, revision);
}

/** The oldest revision at which a watch can start. After a restore, any changes made since the backup are unknown. */
export function oldestWatchable({ compacted, restoredAt }: State): number {
  return Math.max(compacted, restoredAt);
}

/** Compacted changes are freed in batches, because freeing a million at once would stall the member. */
const freedPerCommand = 200;

/** Enforces the history limit and frees some compacted memory. It runs after each command. */
export function trimHistory(state: State): void {
  if (historyBytes(state.history) > state.historyQuota) {
    const revision = Math.min(state.revision, revisionWithin(state.history, state.historyQuota));
    if (revision > state.compacted) compact(state, revision);
  }
  freeCompacted(state.history, state.tombstones, freedPerCommand);
}
