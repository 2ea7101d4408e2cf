import type { AcquaintanceRecord } from '../acquaintance/acquaintance-state.js';
import { type FoundFrame, frameAt, writtenLength } from './frame.js';
import {
  encodeAcquaintance,
  encodeEntry,
  encodeHead,
  isKnownVersion,
  type LedgerHead,
  parseAcquaintance,
  parseEntry,
  parseHead,
  type StoredEntry,
} from './ledger-entry.js';

export interface LedgerReading {
  /** Undefined if not even the head is whole. */
  readonly head: LedgerHead | undefined;
  readonly entries: readonly StoredEntry[];
  /** The records about other nodes, in their order (from version 2 of the format on). */
  readonly acquaintances?: readonly AcquaintanceRecord[];
  /**
   * The end of the whole records: the next one is written here. If only the last line feed is missing, this
   * is one more than the number of bytes.
   */
  readonly end: number;
  /**
   * The state of the bytes after the whole records. `whole`: there are none. `torn`: a crash has interrupted
   * a write that nobody was told of; `mendLedger` cuts it off. `damaged`: no crash explains them. Records
   * that others rely on may be lost, so the node must not run on this ledger.
   */
  readonly rest: 'whole' | 'torn' | 'damaged';
  /** The place where those bytes begin. */
  readonly at: number;
  /** The reason, if `damaged`. */
  readonly reason?: string;
}

/** Reads the whole records of a ledger. It never throws. */
export function readLedger(bytes: Uint8Array): LedgerReading {
  const written = writtenLength(bytes);
  const entries: StoredEntry[] = [];
  const acquaintances: AcquaintanceRecord[] = [];
  let head: LedgerHead | undefined;
  let at = 0;
  const result = (rest: LedgerReading['rest'], where: number, reason?: string): LedgerReading => {
    const known = head?.identity === undefined ? {} : { acquaintances };
    const read = { head, entries, ...known, end: at, rest, at: where };
    return reason === undefined ? read : { ...read, reason };
  };
  while (at < bytes.length) {
    const found: FoundFrame = frameAt(bytes, written, at);
    if (found.type !== 'frame') {
      return result(found.type, at, found.type === 'damaged' ? found.reason : undefined);
    }
    if (head === undefined) {
      head = parseHead(found.payload);
      if (head === undefined)
        return result('damaged', at, 'the first record does not say whose ledger it is');
      if (!isKnownVersion(head)) return result('damaged', at, `its format has version ${head.ledger}`);
    } else {
      const entry = parseEntry(found.payload);
      const acquaintance =
        entry === undefined && head.identity !== undefined ? parseAcquaintance(found.payload) : undefined;
      if (entry !== undefined) entries.push(entry);
      else if (acquaintance !== undefined) acquaintances.push(acquaintance);
      else return result('damaged', at, 'a record is neither promise, vote nor ballot');
    }
    at = found.next;
    if (!found.ended) return result('torn', at - 1);
  }
  return result(head === undefined ? 'torn' : 'whole', at);
}

/**
 * The number of entries that were ever written to a ledger. It only grows, even when entries are left out.
 */
export function ledgerPosition({ head, entries }: Pick<LedgerReading, 'head' | 'entries'>): number {
  return (head?.base ?? 0) + entries.length;
}

/** A copy of a ledger without its torn end. More can be written after it. */
export function mendLedger(bytes: Uint8Array, { end }: LedgerReading): Uint8Array {
  const mended = new Uint8Array(end);
  mended.set(bytes.subarray(0, end));
  // A crash may have taken the last line feed.
  if (end > 0) mended[end - 1] = 10;
  return mended;
}

/** A step in replacing a ledger by new bytes. */
export type ReplaceStep = 'write' | 'sync' | 'rename' | 'sync-folder';

/**
 * The steps that replace a ledger: write the bytes to a new file, sync it, give it the ledger's name, and
 * sync the folder. After a crash at any moment, the old or the new ledger is there, whole.
 *
 * A node that starts does this with the records it has read, and relies on none of them before. For after a
 * failed sync, Linux treats lost data as written: reads still show it, and the next sync succeeds without
 * writing it.
 */
export const replaceSteps: readonly ReplaceStep[] = ['write', 'sync', 'rename', 'sync-folder'];

/**
 * The entries that a node still needs, in their order. They restore the same state as all entries do. For
 * each instance these are the vote in the highest ballot, the promise for the highest ballot if that is above
 * the vote, and the highest ballot begun.
 */
export function compactEntries(entries: readonly StoredEntry[]): readonly StoredEntry[] {
  const last = {
    promise: new Map<Instance, number>(),
    vote: new Map<Instance, number>(),
    ballot: new Map<Instance, number>(),
  };
  const ballotOf = (at: number | undefined): number =>
    at === undefined ? -1 : (entries[at]?.record.bal ?? -1);
  for (const [at, { instance, record }] of entries.entries()) {
    const before = last[record.type].get(instance);
    if (record.bal > ballotOf(before)) last[record.type].set(instance, at);
  }
  return entries.filter(({ instance, record }, at) => {
    if (last[record.type].get(instance) !== at) return false;
    // A vote is a promise too.
    return record.type !== 'promise' || record.bal > ballotOf(last.vote.get(instance));
  });
}

type Instance = string | undefined;

/**
 * The bytes of a ledger without the entries that its node no longer needs, one piece for each record. New
 * records can be added after them.
 *
 * @throws RangeError if the reading has no head
 */
export function compactLedger(
  reading: Pick<LedgerReading, 'head' | 'entries' | 'acquaintances'>,
): readonly Uint8Array[] {
  const { head, entries, acquaintances = [] } = reading;
  if (head === undefined) throw new RangeError('a ledger without a head cannot be written anew');
  const { cluster, node, configuration, identity } = head;
  const needed = compactEntries(entries);
  const life =
    identity === undefined ? undefined : { identity, base: ledgerPosition(reading) - needed.length };
  return [
    encodeHead(cluster, node, configuration, life),
    ...compactAcquaintances(acquaintances).map(encodeAcquaintance),
    ...needed.map(encodeEntry),
  ];
}

/** Keeps only the last progress heard of each node's ledger. */
function compactAcquaintances(records: readonly AcquaintanceRecord[]): readonly AcquaintanceRecord[] {
  const farthest = new Map<string, number>();
  for (const record of records) {
    if (record.type !== 'heard') continue;
    farthest.set(record.node, Math.max(record.position, farthest.get(record.node) ?? 0));
  }
  return [
    ...records.filter(({ type }) => type !== 'heard'),
    ...Array.from(farthest, ([node, position]) => ({ type: 'heard', node, position }) as const),
  ];
}
