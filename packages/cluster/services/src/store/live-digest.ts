import { crc32 } from 'node:zlib';
import { type LiveDigest, mix, mixBytes, mixWord } from '../state/live-digest.js';
import {
  changedItem,
  type History,
  historyBytes,
  itemBefore,
  revisionOf,
  snapshotHistory,
} from './history.js';
import { numericField, type SlabBuffers, storedLengthAt, storedStartOf } from './items.js';
import { snapshotItems } from './key-index.js';
import { pinBuffers, slabOf } from './slabs.js';
import { oldestWatchable, type State } from './state.js';

/** The work of one step, in bytes. A visit to an item costs about as much as `itemCost` bytes. */
const stepBytes = 524_288;
const itemCost = 256;

/** Digests every live key, the history, the leases and the settings of a store. */
export function digestStore(state: State): LiveDigest {
  const { buffers, release } = pinBuffers(state.slabs);
  const steps = digestItems(
    digestTotals(state),
    buffers,
    snapshotItems(state.live),
    snapshotHistory(state.history),
  );
  let digest: number | undefined;
  return {
    step: () => (digest ??= steps.next().value),
    release,
  };
}

/** Includes what a restore derives from the items, such as their size, the number of keys of each lease, and the parsed settings. */
function digestTotals(state: State): number {
  const { revision, compacted, quota, historyQuota, bytes, live, history, notes } = state;
  const totals = [revision, compacted, oldestWatchable(state), quota, historyQuota, bytes, live.size];
  let digest = mix(totals.reduce(mix, 0), historyBytes(history));
  for (const [name, text] of notes) digest = mixBytes(mixBytes(digest, name), text);
  for (const [id, { session, ttl }] of state.detachedLeases)
    digest = mix(mix(mixBytes(digest, id), session), ttl);
  for (const [session, id] of state.detachedLeaseIds) digest = mixBytes(mix(digest, session), id);
  digest = mixBytes(digest, JSON.stringify(state.settings));
  // A sum, because a restore adds the leases in another order.
  let leased = 0;
  for (const [lease, { size }] of state.keysByLease) leased = (leased + mix(mix(0, lease), size)) >>> 0;
  return mix(digest, leased);
}

function* digestItems(
  initial: number,
  buffers: SlabBuffers,
  live: readonly Uint32Array[],
  history: History,
): Generator<undefined, number> {
  let digest = initial | 0;
  let work = 0;
  const views = buffers.map((): DataView | undefined => undefined);
  const add = (ref: number): void => {
    const view = (views[slabOf(ref)] ??= viewOf(buffers[slabOf(ref)] as Buffer));
    const length = storedLengthAt(buffers, ref);
    digest = mixRange(digest, view, storedStartOf(ref), length);
    work += itemCost + length;
  };
  const isStepDone = (): boolean => {
    if (work < stepBytes) return false;
    work = 0;
    return true;
  };
  // Each item is added once. An item that the history has created is only identified by its revision elsewhere.
  const firstRevision = history.start < history.end ? revisionOf(history, history.start) : Infinity;
  const addOlder = (ref: number): void => {
    const mod = ref === 0 ? 0 : numericField(buffers, ref, 'mod');
    if (ref !== 0 && mod < firstRevision) add(ref);
    else digest = mixWord(digest, mod);
    work += itemCost / 4;
  };
  for (const refs of live)
    for (const ref of refs) {
      addOlder(ref);
      if (isStepDone()) yield;
    }
  for (let change = history.start; change < history.end; change += 1) {
    digest = mixWord(digest, revisionOf(history, change));
    addOlder(change < history.previousFrom ? 0 : itemBefore(history, change));
    const ref = changedItem(history, change);
    if (ref !== 0) add(ref);
    if (isStepDone()) yield;
  }
  return digest >>> 0;
}

const viewOf = ({ buffer, byteOffset }: Buffer): DataView => new DataView(buffer, byteOffset);

/** Below this length, a call of `crc32` costs more than a loop. */
const minCrcBytes = 512;

function mixRange(initial: number, view: DataView, start: number, length: number): number {
  if (length >= minCrcBytes)
    return crc32(new Uint8Array(view.buffer, view.byteOffset + start, length), initial >>> 0) | 0;
  const end = start + length;
  let digest = initial;
  for (let offset = start; offset + 4 < end; offset += 4)
    digest = mixWord(digest, view.getInt32(offset, true));
  // The last word may overlap the previous one. An item is always longer than a word.
  return mixWord(digest, view.getInt32(end - 4, true));
}
