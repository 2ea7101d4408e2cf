import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Batch, type LogMessage, noop } from '../message.js';
import type { LogRecord } from '../step.js';
import { CodecError } from './bytes.js';
import { decodeMessage, decodeRecord, encodeMessage, encodeRecord } from './codec.js';

/** Numbers of every encoded length, including the boundaries between lengths. */
const number = fc.oneof(
  fc.nat(300),
  fc.integer({ min: 1, max: 7 }).chain((bytes) => fc.constantFrom(128 ** bytes - 1, 128 ** bytes)),
  fc.maxSafeNat(),
);
const ballot = fc.oneof(fc.constant(-1), fc.nat());
const slot = fc.integer({ min: 1, max: 2 ** 40 });
const command = fc.uint8Array({ maxLength: 130 });
const batch: fc.Arbitrary<Batch> = fc.oneof(
  fc.constant(noop),
  fc.record({ bal: number, slot, commands: fc.array(command, { maxLength: 3 }) }),
  fc.record({ bal: number, slot, commands: fc.tuple(command), ends: fc.constant(true as const) }),
);
const index = fc.nat(2 ** 40);
const outcome = fc.oneof(
  fc.record({ type: fc.constant('executed' as const), index }),
  fc.record({ type: fc.constantFrom('not-executed' as const, 'unknown' as const) }),
);

/** One arbitrary per type, so that a new type without one fails to compile. */
const records: { readonly [T in LogRecord['type']]: fc.Arbitrary<LogRecord & { type: T }> } = {
  promise: fc.record({ type: fc.constant('promise'), bal: ballot }),
  vote: fc.record({ type: fc.constant('vote'), bal: number, slot, batch, chosen: number }),
  learned: fc.record({ type: fc.constant('learned'), slot, batch }),
};
const vote = fc.record({ slot, bal: number, batch });
const messages: { readonly [T in LogMessage['type']]: fc.Arbitrary<LogMessage & { type: T }> } = {
  '1a': fc.record({ type: fc.constant('1a'), bal: number, from: number }),
  '1b': fc.record({
    type: fc.constant('1b'),
    bal: number,
    base: number,
    votes: fc.array(vote, { maxLength: 3 }),
  }),
  '2a': fc.record({ type: fc.constant('2a'), bal: number, slot, batch, chosen: number }),
  '2b': fc.record({ type: fc.constant('2b'), bal: number, slot }),
  rejected: fc.record({ type: fc.constant('rejected'), bal: number, maxBal: ballot }),
  heartbeat: fc.record({ type: fc.constant('heartbeat'), bal: number, chosen: number, round: number }),
  alive: fc.record({ type: fc.constant('alive'), bal: number, round: number, executed: number }),
  ask: fc.record({ type: fc.constant('ask') }),
  consent: fc.record({ type: fc.constant('consent'), yes: fc.boolean(), maxBal: ballot, executed: number }),
  fetch: fc.record({ type: fc.constant('fetch'), from: number }),
  chosen: fc.record({
    type: fc.constant('chosen'),
    from: number,
    batches: fc.array(batch, { maxLength: 3 }),
  }),
  request: fc.record(
    { type: fc.constant('request'), bal: number, life: number, id: number, command },
    { requiredKeys: ['type', 'bal', 'life', 'id'] },
  ),
  answer: fc.record({ type: fc.constant('answer'), life: number, id: number, outcome }),
  lead: fc.record({ type: fc.constant('lead'), bal: number }),
};

const isSame = (a: Uint8Array, b: Uint8Array): boolean => Buffer.compare(a, b) === 0;

describe.each([
  ['record', fc.oneof(...Object.values(records)), encodeRecord, decodeRecord] as const,
  ['message', fc.oneof(...Object.values(messages)), encodeMessage, decodeMessage] as const,
])('the %s encoding', (_, arbitrary, encodeAny, decode) => {
  const encode = encodeAny as (value: LogRecord | LogMessage) => Uint8Array;
  const read = (bytes: Uint8Array): LogRecord | LogMessage | CodecError => {
    try {
      return decode(bytes);
    } catch (error) {
      if (error instanceof CodecError) return error;
      throw error;
    }
  };

  it('round-trips', async () => {
    await fc.assert(
      fc.property(arbitrary, (value) => {
        expect(decode(encode(value))).toEqual(value);
      }),
      { numRuns: 150 },
    );
  });

  it('rejects truncated input and trailing bytes', async () => {
    const expectMalformed = (bytes: Uint8Array): void =>
      expect(read(bytes)).toMatchObject({ code: 'malformed' });
    await fc.assert(
      fc.property(arbitrary, fc.nat(), (value, cut) => {
        const bytes = encode(value);
        expectMalformed(bytes.subarray(0, cut % bytes.length));
        expectMalformed(Uint8Array.of(...bytes, 0));
      }),
    );
  });

  it('is canonical: altered bytes are rejected, or are the encoding of another value', async () => {
    await fc.assert(
      fc.property(arbitrary, fc.nat(), fc.nat(255), (value, position, byte) => {
        const bytes = encode(value).slice();
        bytes[position % bytes.length] = byte;
        const decoded = read(bytes);
        expect(decoded instanceof CodecError || isSame(encode(decoded), bytes)).toBe(true);
      }),
      { numRuns: 200 },
    );
  });

  it('distinguishes an unknown type tag from malformed input', () => {
    expect(() => decode(Uint8Array.of(99, 1, 2))).toThrow(
      expect.objectContaining({ code: 'unknown-kind', message: expect.stringContaining('kind 99') }),
    );
  });
});

describe('the codec', () => {
  it('does not allocate for a list length that exceeds the input', () => {
    // 2^40 votes, in a message of ten bytes.
    const bytes = Uint8Array.of(2, 0, 0, 128, 128, 128, 128, 128, 32, 0);
    expect(() => decodeMessage(bytes)).toThrow('expected 1099511627776 elements');
  });

  it('refuses to encode a number that it could not decode', () => {
    for (const bal of [0.5, -1, Number.NaN, 2 ** 53]) {
      expect(() => encodeMessage({ type: '2b', bal, slot: 1 })).toThrow(RangeError);
    }
  });

  it('decodes commands without copying them', () => {
    const bytes = encodeRecord({
      type: 'learned',
      slot: 1,
      batch: { bal: 0, slot: 1, commands: [Uint8Array.of(7)] },
    });
    const read = decodeRecord(bytes) as LogRecord & { type: 'learned' };
    expect(read.batch.commands[0]?.buffer).toBe(bytes.buffer);
  });
});
