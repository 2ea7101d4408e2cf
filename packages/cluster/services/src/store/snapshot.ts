import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import { decodeData, encodeData } from '../protocol/data.js';
import { ServiceError } from '../protocol/errors.js';
import { createChunkReader } from '../state/snapshot.js';
import { changedItem, type History, itemBefore, revisionOf, snapshotHistory } from './history.js';
import {
  copyStored,
  type Item,
  keyOf,
  kindAt,
  numericField,
  readStored,
  type SlabBuffers,
  storedLength,
  storedLengthAt,
  writeStored,
} from './items.js';
import { snapshotItems } from './key-index.js';
import { hasVersionGatedSettings, settingsFromNotes } from './settings.js';
import { pinBuffers } from './slabs.js';
import { addDetachedLease, changeItem, compact, deleteInterval, loadItem, State } from './state.js';

/**
 * The snapshot format of the store: blocks, each preceded by its 4-byte length. The first block is this header, encoded
 * with `encodeData`, so its property names are part of the format. The other blocks hold items: first the keys as of
 * the last compaction, in any order, and then all later changes in order. An empty block marks the end.
 */
interface SnapshotHeader {
  readonly format: number;
  readonly revision: number;
  readonly compacted: number;
  readonly quota: number;
  readonly historyQuota: number;
  /**
   * `grants` holds the detached leases (as in etcd, not tied to a client session), and `notes` the replicated metadata
   * entries. Both are omitted if empty, so that the snapshot is identical to the one that an earlier version writes: the
   * members of a mixed-version cluster compare state digests.
   */
  readonly grants?: readonly (readonly [id: string, session: number, ttl: number])[];
  readonly notes?: readonly (readonly [name: string, text: string])[];
}

/**
 * Format 1.1 has the same layout as format 1. It stops earlier versions from opening a store with settings that they would ignore.
 * So does format 1.2, which means that `History.dropsPrevious` is set.
 */
const formats = { first: 1, withSettings: 1.1, withoutPrevious: 1.2 };

/** The first byte of an item. */
const kinds = { key: 0, put: 1, delete: 2 } as const;
type Kind = (typeof kinds)[keyof typeof kinds];

/** The approximate size of a block. */
const blockLength = 65_536;

const timeSliceMs = 8;

/** Yields to the event loop once per time slice. Yielding after each block would starve a snapshot on a busy member. */
function timeSlicer(): () => Promise<void> {
  let sliceStartedAt = performance.now();
  return async () => {
    if (performance.now() - sliceStartedAt < timeSliceMs) return;
    await yieldToEventLoop();
    sliceStartedAt = performance.now();
  };
}

/** A reader that has copied a chunk can hand it back with `next(chunk)`. The next chunk then reuses its buffer. */
export type SnapshotChunks = AsyncGenerator<Uint8Array, void, unknown>;

/**
 * Snapshots the current state. Commands may continue while the chunks are read, because the chunks come from an
 * immutable view.
 */
export function takeSnapshot(state: State): SnapshotChunks {
  const { revision, compacted, quota, historyQuota, detachedLeases, notes } = state;
  const olderFormat = hasVersionGatedSettings(state.settings) ? formats.withSettings : formats.first;
  const header: SnapshotHeader = {
    format: state.history.dropsPrevious ? formats.withoutPrevious : olderFormat,
    revision,
    compacted,
    quota,
    historyQuota,
    ...(detachedLeases.size > 0 && {
      grants: Array.from(detachedLeases, ([id, { session, ttl }]) => [id, session, ttl]),
    }),
    ...(notes.size > 0 && { notes: [...notes] }),
  };
  return encodeBlocks(encodeData(header), {
    compacted,
    live: snapshotItems(state.live),
    history: snapshotHistory(state.history),
    ...pinBuffers(state.slabs),
  });
}

/** An immutable view of the state. */
interface StateView {
  readonly compacted: number;
  readonly live: readonly Uint32Array[];
  readonly history: History;
  readonly buffers: SlabBuffers;
  readonly release: () => void;
}

async function* encodeBlocks(header: Uint8Array, view: StateView): SnapshotChunks {
  try {
    yield Buffer.concat([encodeLength(header.length), header]);
    yield* encodeItemBlocks(view);
  } finally {
    view.release();
  }
}

async function* encodeItemBlocks(view: StateView): SnapshotChunks {
  const block: Block = { bytes: Buffer.alloc(0), end: 0 };
  const yieldIfDue = timeSlicer();
  for (const _ of writeAll(view, block)) {
    if (block.end > 0) {
      const chunk = finishBlock(block);
      if ((yield chunk) !== chunk) block.bytes = Buffer.alloc(0);
    }
    await yieldIfDue();
  }
  if (block.end > 0) yield finishBlock(block);
  yield encodeLength(0);
}

/** Writes all items of a state. It yields after each block's worth of work. */
function* writeAll({ compacted, live, history, buffers }: StateView, to: Block): Generator<void> {
  // The cost of skipping an item, as a number of bytes written.
  const skipCost = 20;
  const write = (kind: Kind, ref: number): number => {
    const length = storedLengthAt(buffers, ref);
    ensureCapacity(to, length);
    copyStored(buffers, ref, kind, to.bytes, to.end);
    to.end += length;
    return length;
  };
  const writeIfBeforeCompaction = (ref: number): number =>
    ref !== 0 && numericField(buffers, ref, 'mod') < compacted ? write(kinds.key, ref) : skipCost;
  const writeDeletedKey = (kind: Kind, i: number, mod: number): number => {
    const deletion = deletionOf(keyOf(buffers, itemBefore(history, i)), mod);
    const length = storedLength(deletion);
    ensureCapacity(to, length);
    writeStored(to.bytes, to.end, kind, deletion);
    to.end += length;
    return length;
  };
  const writeChange = (i: number): number => {
    const ref = changedItem(history, i);
    return ref === 0 ? writeDeletedKey(kinds.delete, i, revisionOf(history, i)) : write(kinds.put, ref);
  };
  // A restore records a deletion only if the key exists, so the key is stored without its value.
  const writeKeyIfDeleted = (i: number): number =>
    changedItem(history, i) === 0 ? writeDeletedKey(kinds.key, i, 0) : skipCost;
  const { start, previousFrom, end } = history;
  const lists: readonly ItemSequence[] = [
    ...live.map((refs) => ({
      from: 0,
      to: refs.length,
      write: (i: number) => writeIfBeforeCompaction(refs[i] ?? 0),
    })),
    { from: start, to: previousFrom, write: writeKeyIfDeleted },
    { from: previousFrom, to: end, write: (i) => writeIfBeforeCompaction(itemBefore(history, i)) },
    { from: start, to: end, write: writeChange },
  ];
  // Yielding after each item would allocate about as much garbage as the size of the items themselves.
  let work = 0;
  for (const list of lists) {
    for (let i = list.from; i < list.to; i += 1) {
      work += list.write(i);
      if (work < blockLength) continue;
      yield;
      work = 0;
    }
  }
}

/** A sequence of items to write. */
interface ItemSequence {
  readonly from: number;
  readonly to: number;
  /** @returns the approximate cost, in bytes written */
  readonly write: (i: number) => number;
}

/** The stored form of a deletion. */
function deletionOf(key: string, mod: number): Item {
  return { key, value: '', create: 0, mod, version: 0, lease: 0 };
}

/** A block that is being written: its length, and then the items. */
interface Block {
  bytes: Buffer;
  end: number;
}

function ensureCapacity(block: Block, length: number): void {
  const { bytes } = block;
  const end = Math.max(block.end, 4);
  block.end = end;
  if (end + length <= bytes.length) return;
  block.bytes = Buffer.allocUnsafeSlow(Math.max(blockLength + 1024, 2 * (end + length)));
  bytes.copy(block.bytes, 0, 0, end);
}

function finishBlock(block: Block): Buffer {
  const { bytes, end } = block;
  bytes.writeUInt32BE(end - 4);
  block.end = 0;
  return bytes.subarray(0, end);
}

function encodeLength(length: number): Buffer {
  const bytes = Buffer.allocUnsafe(4);
  bytes.writeUInt32BE(length);
  return bytes;
}

/** Restores a state from a snapshot, yielding to the event loop regularly. @throws ServiceError if it cannot be read */
export async function readSnapshot(chunks: AsyncIterable<Uint8Array>): Promise<State> {
  const { read } = createChunkReader(chunks, 'store');
  const next = async (): Promise<Buffer> => read((await read(4)).readUInt32BE());
  const header = decodeData(await next()) as SnapshotHeader;
  const { format, revision, compacted, quota, historyQuota, grants = [], notes } = header;
  if (!Object.values(formats).includes(format))
    throw new ServiceError(
      'unknown-format',
      `the store on disk has format version ${format}, ` +
        `but only versions ${formats.first} to ${formats.withoutPrevious} are supported. ` +
        'Use the version of Synod that wrote it.',
    );
  const state = Object.assign(new State(), {
    revision,
    compacted,
    quota,
    historyQuota,
    notes: new Map(notes),
    settings: settingsFromNotes(new Map(notes)),
  });
  for (const [id, session, ttl] of grants) addDetachedLease(state, id, { session, ttl });
  // Every revision has a change, except for those skipped when a backup was restored.
  let last = Math.max(compacted, 1);
  const onChange = (mod: number): void => {
    if (mod > last + 1) state.restoredAt = mod - 1;
    last = mod;
  };
  const yieldIfDue = timeSlicer();
  for (let block = await next(); block.length > 0; block = await next()) {
    readItems(state, block, onChange);
    await yieldIfDue();
  }
  state.history.dropsPrevious = format === formats.withoutPrevious;
  compact(state, compacted);
  if (revision > last) state.restoredAt = revision;
  return state;
}

function readItems(state: State, bytes: Buffer, onChange: (revision: number) => void): void {
  for (let offset = 0; offset < bytes.length;) {
    const kind = kindAt(bytes, offset);
    const item = readStored(bytes, offset);
    if (kind === kinds.key) loadItem(state, item);
    else if (kind === kinds.put) changeItem(state, item);
    else deleteInterval(state, item.mod, { from: item.key });
    if (kind !== kinds.key) onChange(item.mod);
    offset += storedLength(item);
  }
}
