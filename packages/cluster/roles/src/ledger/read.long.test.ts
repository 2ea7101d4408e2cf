import { describe, expect, test } from 'vitest';
import { crc32c } from './crc32c.js';
import { frame } from './frame.js';
import { readLedger } from './read.js';
import { encodeEntry, encodeLedgerHeader, type StoredEntry } from './records.js';
import { truncateTornTail } from './rewrite.js';

const header = encodeLedgerHeader('synod', 'a1');

/** Promises, votes and ballots of two instances, with varying lengths. */
function sampleEntries(count: number): readonly StoredEntry[] {
  return Array.from({ length: count }, (_, bal): StoredEntry => {
    const instance = bal % 2 === 0 ? 'one' : 'two';
    if (bal % 3 === 0) return { instance, record: { type: 'promise', bal } };
    if (bal % 3 === 1) return { instance, record: { type: 'vote', bal, val: 'ü'.repeat(bal % 7) } };
    return { record: { type: 'ballot', bal } };
  });
}

function join(parts: readonly Uint8Array[]): Uint8Array {
  return Uint8Array.from(parts.flatMap((part) => [...part]));
}

function encodeWal(entries: readonly StoredEntry[]): Uint8Array {
  return join([header, ...entries.map(encodeEntry)]);
}

/** The end offsets of the header and of each entry. */
function endOffsets(entries: readonly StoredEntry[]): readonly number[] {
  const offsets = [header.length];
  for (const entry of entries) offsets.push((offsets.at(-1) as number) + encodeEntry(entry).length);
  return offsets;
}

const text = (entries: readonly StoredEntry[]): string => JSON.stringify(entries);

describe('readLedger', () => {
  test('returns exactly what was written', () => {
    const entries = sampleEntries(20);
    const bytes = encodeWal(entries);
    expect(readLedger(bytes)).toEqual({
      head: { ledger: 1, cluster: 'synod', node: 'a1' },
      entries,
      end: bytes.length,
      rest: 'whole',
      at: bytes.length,
    });
  });

  test.each(['', '\n', '\0', '\ud800', '"', '𝕂', 'x'.repeat(100_000)])('round-trips a vote for %j', (val) => {
    const entries: readonly StoredEntry[] = [{ instance: val, record: { type: 'vote', bal: 7, val } }];
    expect(readLedger(encodeWal(entries))).toMatchObject({ entries, rest: 'whole' });
  });

  test('encodeEntry rejects oversized entries and invalid ballots', () => {
    const big = { record: { type: 'vote', bal: 0, val: 'x'.repeat(16 * 1024 * 1024) } } as const;
    expect(() => encodeEntry(big)).toThrow('1 to 16777216 bytes');
    for (const bal of [-1, 0.5, Number.NaN, 2 ** 60]) {
      expect(() => encodeEntry({ record: { type: 'promise', bal } })).toThrow('invalid ballot');
    }
  });

  const payload = (value: string): Uint8Array => frame(new TextEncoder().encode(value));
  test.each([
    ['another kind of file', new TextEncoder().encode('{"trace":1,"spec":"Paxos"}\n'), 0, 'checksum'],
    ['a missing header', encodeEntry({ record: { type: 'promise', bal: 1 } }), 0, 'not a WAL header'],
    ['another version', payload('{"ledger":2,"cluster":"c","node":"n"}'), 0, 'format version 2'],
    ['invalid JSON', join([header, payload('{')]), header.length, 'unknown record type'],
    ['null', join([header, payload('null')]), header.length, 'unknown record type'],
    [
      'an unknown record type',
      join([header, payload('{"record":{"type":"x","bal":1}}')]),
      header.length,
      'unknown record type',
    ],
    [
      'a vote without a value',
      join([header, payload('{"record":{"type":"vote","bal":1}}')]),
      header.length,
      'unknown record type',
    ],
    [
      'a ballot below 0',
      join([header, payload('{"record":{"type":"ballot","bal":-1}}')]),
      header.length,
      'unknown record type',
    ],
    ['invalid UTF-8', join([header, frame(Uint8Array.of(0xff, 0xfe))]), header.length, 'unknown record type'],
  ])('%s is reported as corrupt', (_, bytes, at, reason) => {
    const parsed = readLedger(bytes);
    expect(parsed).toMatchObject({ rest: 'damaged', at, entries: [] });
    expect(parsed.reason).toContain(reason);
  });

  test('rejects a record header with a valid checksum and a length of 2 GB', () => {
    const bytes = frame(Uint8Array.of(1));
    const header = new DataView(bytes.buffer);
    header.setUint32(0, 2 ** 31, true);
    header.setUint32(8, crc32c(bytes.subarray(0, 8)), true);
    const reason = 'invalid record length 2147483648';
    expect(readLedger(bytes)).toMatchObject({ rest: 'damaged', at: 0, reason });
  });
});

describe('a crash', () => {
  const entries = sampleEntries(12);
  const bytes = encodeWal(entries);
  const recordEnds = endOffsets(entries);

  test.each([0, 1, 2, 12, 13, 4096])(
    'at any byte, followed by %i zeros, keeps the complete records and drops the torn one',
    (zeros) => {
      const mismatches: number[] = [];
      for (let survivingBytes = 0; survivingBytes <= bytes.length; survivingBytes += 1) {
        const survived = new Uint8Array(survivingBytes + zeros);
        survived.set(bytes.subarray(0, survivingBytes));
        const parsed = readLedger(survived);
        // A record that lacks only its line feed counts as complete.
        const records = recordEnds.filter((end) => end - 1 <= survivingBytes).length;
        const rest = zeros === 0 && recordEnds.includes(survivingBytes) ? 'whole' : 'torn';
        const repaired = bytes.subarray(0, recordEnds[records - 1] ?? 0);
        const isCorrect =
          parsed.rest === rest &&
          text(parsed.entries) === text(entries.slice(0, Math.max(0, records - 1))) &&
          Buffer.compare(truncateTornTail(survived, parsed), repaired) === 0;
        if (!isCorrect) mismatches.push(survivingBytes);
      }
      expect(mismatches).toEqual([]);
    },
  );
});

describe('one corrupt byte', () => {
  const entries = sampleEntries(21);
  const bytes = encodeWal(entries);
  const expected = text(entries);

  test.each([0, 1, 30])('at any offset, with %i trailing zeros, never loses a record silently', (zeros) => {
    const corrupted = new Uint8Array(bytes.length + zeros);
    corrupted.set(bytes);
    const undetected: string[] = [];
    let detected = 0;
    for (let at = 0; at < corrupted.length; at += 1) {
      const original = corrupted[at] as number;
      const isInLastRecord = at >= bytes.length - encodeEntry(entries.at(-1) as StoredEntry).length;
      for (const replacement of isInLastRecord && zeros === 0
        ? everyByte
        : [at % 2 === 0 ? 0 : original ^ 1]) {
        if (replacement === original) continue;
        corrupted[at] = replacement;
        const parsed = readLedger(corrupted);
        if (parsed.rest === 'damaged') detected += 1;
        // A WAL that is not reported as corrupt must contain all entries.
        else if (text(parsed.entries) !== expected) undetected.push(`byte ${at} is ${replacement}`);
      }
      corrupted[at] = original;
    }
    expect(undetected).toEqual([]);
    expect(detected).toBeGreaterThan(bytes.length * 0.9);
  });

  const everyByte = Array.from({ length: 256 }, (_, byte) => byte);
});
