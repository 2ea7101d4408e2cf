import type { HandshakeRecord } from '../identity/state.js';
import { ledgerPosition, type ParsedLedger } from './read.js';
import { encodeEntry, encodeHandshakeRecord, encodeLedgerHeader, type StoredEntry } from './records.js';

/** Returns a copy of a write-ahead log (WAL) without its torn tail, ready for appending. */
export function truncateTornTail(bytes: Uint8Array, { end }: ParsedLedger): Uint8Array {
  const repaired = new Uint8Array(end);
  repaired.set(bytes.subarray(0, end));
  // A crash may have lost the last line feed.
  if (end > 0) repaired[end - 1] = 10;
  return repaired;
}

/** A step in atomically replacing a WAL. */
export type ReplaceStep = 'write' | 'sync' | 'rename' | 'sync-folder';

/**
 * The steps that replace a WAL atomically: write a new file, sync it, rename it over the WAL, and sync the
 * directory. A crash at any point leaves either the old or the new WAL intact.
 *
 * A starting node rewrites its WAL this way before it relies on any record. After a failed fsync, Linux marks the
 * lost pages as clean: reads still return them, and the next fsync succeeds without writing them.
 */
export const replaceSteps: readonly ReplaceStep[] = ['write', 'sync', 'rename', 'sync-folder'];

/**
 * Returns the minimal subsequence of entries that restores the same state. For each Paxos instance it keeps the vote
 * in the highest ballot, the highest promise if it is above that vote, and the highest ballot started.
 */
export function compactEntries(entries: readonly StoredEntry[]): readonly StoredEntry[] {
  const last = {
    promise: new Map<Instance, number>(),
    vote: new Map<Instance, number>(),
    ballot: new Map<Instance, number>(),
  };
  const ballotOf = (index: number | undefined): number =>
    index === undefined ? -1 : (entries[index]?.record.bal ?? -1);
  for (const [index, { instance, record }] of entries.entries()) {
    const previousIndex = last[record.type].get(instance);
    if (record.bal > ballotOf(previousIndex)) last[record.type].set(instance, index);
  }
  return entries.filter(({ instance, record }, index) => {
    if (last[record.type].get(instance) !== index) return false;
    // A vote also counts as a promise.
    return record.type !== 'promise' || record.bal > ballotOf(last.vote.get(instance));
  });
}

type Instance = string | undefined;

/**
 * Encodes a compacted WAL, one chunk per record. New records can be appended to it.
 *
 * @throws RangeError if the WAL has no header
 */
export function compactLedger(
  ledger: Pick<ParsedLedger, 'head' | 'entries' | 'acquaintances'>,
): readonly Uint8Array[] {
  const { head: header, entries, acquaintances: handshakeRecords = [] } = ledger;
  if (header === undefined) throw new RangeError('cannot compact a write-ahead log that has no header');
  const { cluster, node, configuration, identity } = header;
  const needed = compactEntries(entries);
  const identityFields =
    identity === undefined ? undefined : { identity, base: ledgerPosition(ledger) - needed.length };
  return [
    encodeLedgerHeader(cluster, node, configuration, identityFields),
    ...compactHandshakeRecords(handshakeRecords).map(encodeHandshakeRecord),
    ...needed.map(encodeEntry),
  ];
}

/** Keeps only the highest position in the `heard` records of each peer. These records track the peers' WAL lengths. */
function compactHandshakeRecords(records: readonly HandshakeRecord[]): readonly HandshakeRecord[] {
  const highest = new Map<string, number>();
  for (const record of records) {
    if (record.type !== 'heard') continue;
    highest.set(record.node, Math.max(record.position, highest.get(record.node) ?? 0));
  }
  return [
    ...records.filter(({ type }) => type !== 'heard'),
    ...Array.from(highest, ([node, position]) => ({ type: 'heard', node, position }) as const),
  ];
}
