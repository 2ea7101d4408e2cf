import { setImmediate as turn } from 'node:timers/promises';
import { decodeData, encodeData } from '../data.js';
import { ServiceError } from '../service-errors.js';
import { readerOf } from '../state/service-snapshot.js';
import {
  type Arrays,
  copyStored,
  type Item,
  keyOf,
  kindAt,
  lengthAt,
  numberOf,
  readStored,
  storedLength,
  writeStored,
} from './items.js';
import { pinArrays } from './slabs.js';
import { copyItems } from './sorted-items.js';
import { changedItem, type History, historyNow, itemBefore, revisionOf } from './store-history.js';
import { hasGatedSettings, settingsIn } from './store-settings.js';
import { addGrant, changeItem, deleteSpan, layItem, State } from './store-state.js';

/**
 * The stored form of a store: blocks, each after its length in four bytes. The first block is the head, as `encodeData`
 * writes it. In the others are items: first, in any order, the keys as they were at the last compaction, and then all
 * changes since, in their order. An empty block ends it.
 */
interface Head {
  readonly format: number;
  readonly revision: number;
  readonly compacted: number;
  readonly quota: number;
  readonly historyQuota: number;
  /** These are missing where there are none: members of different versions compare their snapshots. */
  readonly grants?: readonly (readonly [id: string, session: number, ttl: number])[];
  readonly notes?: readonly (readonly [name: string, text: string])[];
}

/** Format 1.1 has the same layout. It keeps earlier versions away from a store with settings that they would ignore. */
const formats = { first: 1, gated: 1.1 };

/** The first byte of an item. */
const kinds = { key: 0, put: 1, delete: 2 } as const;
type Kind = (typeof kinds)[keyof typeof kinds];

/** The approximate size of a block. */
const blockLength = 65_536;

const timeSliceMs = 8;

/** Yields to the event loop once per time slice. Yielding after each block would starve a snapshot on a busy member. */
function timeSlicer(): () => Promise<void> {
  let began = performance.now();
  return async () => {
    if (performance.now() - began < timeSliceMs) return;
    await turn();
    began = performance.now();
  };
}

/** Whoever has copied a piece can hand it back, with `next(piece)`: then the next one is written in the same memory. */
export type Pieces = AsyncGenerator<Uint8Array, void, unknown>;

/** Returns the state of this moment in pieces. Commands may go on while they are read: nothing that is read here changes. */
export function snapshotOf(state: State): Pieces {
  const { revision, compacted, quota, historyQuota, grants, notes } = state;
  const head: Head = {
    format: hasGatedSettings(state.settings) ? formats.gated : formats.first,
    revision,
    compacted,
    quota,
    historyQuota,
    ...(grants.size > 0 && { grants: Array.from(grants, ([id, { session, ttl }]) => [id, session, ttl]) }),
    ...(notes.size > 0 && { notes: [...notes] }),
  };
  return blocksOf(encodeData(head), {
    compacted,
    live: copyItems(state.live),
    history: historyNow(state.history),
    ...pinArrays(state.slabs),
  });
}

/** A state as it was at one moment. */
interface Copy {
  readonly compacted: number;
  readonly live: readonly Uint32Array[];
  readonly history: History;
  readonly arrays: Arrays;
  readonly release: () => void;
}

async function* blocksOf(head: Uint8Array, copy: Copy): Pieces {
  try {
    yield Buffer.concat([lengthOf(head.length), head]);
    yield* itemBlocksOf(copy);
  } finally {
    copy.release();
  }
}

async function* itemBlocksOf(copy: Copy): Pieces {
  const block: Block = { bytes: Buffer.alloc(0), end: 0 };
  const yieldIfDue = timeSlicer();
  for (const _ of writeAll(copy, block)) {
    if (block.end > 0) {
      const piece = finish(block);
      if ((yield piece) !== piece) block.bytes = Buffer.alloc(0);
    }
    await yieldIfDue();
  }
  if (block.end > 0) yield finish(block);
  yield lengthOf(0);
}

/** Writes all items of a state. It stops whenever it has done as much as writing a block takes. */
function* writeAll({ compacted, live, history, arrays }: Copy, to: Block): Generator<void> {
  // To go past an item takes as long as to write so many bytes.
  const past = 20;
  const write = (kind: Kind, place: number): number => {
    const length = lengthAt(arrays, place);
    makeRoom(to, length);
    copyStored(arrays, place, kind, to.bytes, to.end);
    to.end += length;
    return length;
  };
  const writeOld = (place: number): number =>
    place !== 0 && numberOf(arrays, place, 'mod') < compacted ? write(kinds.key, place) : past;
  const writeChange = (at: number): number => {
    const place = changedItem(history, at);
    if (place !== 0) return write(kinds.put, place);
    const deletion = deletionOf(keyOf(arrays, itemBefore(history, at)), revisionOf(history, at));
    const length = storedLength(deletion);
    makeRoom(to, length);
    writeStored(to.bytes, to.end, kinds.delete, deletion);
    to.end += length;
    return length;
  };
  const { start, end } = history;
  const lists: readonly List[] = [
    ...live.map((places) => ({
      from: 0,
      to: places.length,
      write: (at: number) => writeOld(places[at] ?? 0),
    })),
    { from: start, to: end, write: (at) => writeOld(itemBefore(history, at)) },
    { from: start, to: end, write: writeChange },
  ];
  // A stop after each item would make as much garbage as the items have bytes.
  let work = 0;
  for (const list of lists) {
    for (let at = list.from; at < list.to; at += 1) {
      work += list.write(at);
      if (work < blockLength) continue;
      yield;
      work = 0;
    }
  }
}

/** Items that stand one after the other. */
interface List {
  readonly from: number;
  readonly to: number;
  /** @returns about how many bytes could be written meanwhile */
  readonly write: (at: number) => number;
}

/** As deletions are stored. */
function deletionOf(key: string, mod: number): Item {
  return { key, value: '', create: 0, mod, version: 0, lease: 0 };
}

/** A block that is being written: its length, and then the items. */
interface Block {
  bytes: Buffer;
  end: number;
}

function makeRoom(block: Block, length: number): void {
  const { bytes } = block;
  const end = Math.max(block.end, 4);
  block.end = end;
  if (end + length <= bytes.length) return;
  block.bytes = Buffer.allocUnsafeSlow(Math.max(blockLength + 1024, 2 * (end + length)));
  bytes.copy(block.bytes, 0, 0, end);
}

function finish(block: Block): Buffer {
  const { bytes, end } = block;
  bytes.writeUInt32BE(end - 4);
  block.end = 0;
  return bytes.subarray(0, end);
}

function lengthOf(length: number): Buffer {
  const bytes = Buffer.allocUnsafe(4);
  bytes.writeUInt32BE(length);
  return bytes;
}

/** Reads the state that a snapshot holds. Others have their turn now and then. @throws ServiceError if it cannot be read */
export async function readSnapshot(chunks: AsyncIterable<Uint8Array>): Promise<State> {
  const { read } = readerOf(chunks, 'store');
  const next = async (): Promise<Buffer> => read((await read(4)).readUInt32BE());
  const head = decodeData(await next()) as Head;
  const { format: written, revision, compacted, quota, historyQuota, grants = [], notes } = head;
  if (written !== formats.first && written !== formats.gated)
    throw new ServiceError(
      'unknown-format',
      `the store on disk has format ${written}, and this version knows only ${formats.first} and ${formats.gated}: use the version that wrote it.`,
    );
  const state = Object.assign(new State(), {
    revision,
    compacted,
    quota,
    historyQuota,
    notes: new Map(notes),
    settings: settingsIn(new Map(notes)),
  });
  for (const [id, session, ttl] of grants) addGrant(state, id, { session, ttl });
  // Every revision has a change, except for those that a restore skipped.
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
  if (revision > last) state.restoredAt = revision;
  return state;
}

function readItems(state: State, bytes: Buffer, onChange: (revision: number) => void): void {
  for (let at = 0; at < bytes.length; ) {
    const kind = kindAt(bytes, at);
    const item = readStored(bytes, at);
    if (kind === kinds.key) layItem(state, item);
    else if (kind === kinds.put) changeItem(state, item);
    else deleteSpan(state, item.mod, { from: item.key });
    if (kind !== kinds.key) onChange(item.mod);
    at += storedLength(item);
  }
}
