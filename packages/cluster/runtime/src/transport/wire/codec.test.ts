import { Decoder, Encoder } from '@msgpack/msgpack';
import { clusterOf } from '@synod/roles';
import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { anyFrame, examples } from '../../../test/transport/frames.js';
import { validateTcpOptions } from '../tcp/context.js';
import { decodeFrame, encodeFrame, headerLength } from './codec.js';

const msgpack = new Encoder({ ignoreUndefined: true });
const decode = (value: unknown) => decodeFrame(msgpack.encode(value));

/** All copies of a value that lack one field, at any depth. */
function* withoutAField(value: unknown): Iterable<{ readonly field: string; readonly value: unknown }> {
  if (typeof value !== 'object' || value === null) return;
  for (const [field, inner] of Object.entries(value)) {
    const { [field]: _, ...rest } = value as Record<string, unknown>;
    yield { field, value: rest };
    for (const reduced of withoutAField(inner))
      yield { field: reduced.field, value: { ...value, [field]: reduced.value } };
  }
}

/** All copies of a value that have one more field, at any depth. */
function* withAnotherField(value: unknown): Iterable<unknown> {
  if (typeof value !== 'object' || value === null) return;
  yield { ...value, another: true };
  for (const [field, inner] of Object.entries(value)) {
    for (const extended of withAnotherField(inner)) yield { ...value, [field]: extended };
  }
}

describe('a frame', () => {
  it('round-trips', async () => {
    await fc.assert(
      fc.property(anyFrame, (input) => {
        const bytes = encodeFrame(input);
        expect(bytes.readUInt32BE()).toBe(bytes.length - headerLength);
        expect(decodeFrame(bytes.subarray(headerLength))).toEqual(input);
      }),
    );
  });

  it.each(examples)('is rejected if it is truncated or has trailing bytes: $type', (example) => {
    const bytes = encodeFrame(example).subarray(headerLength);
    expect(decodeFrame(bytes)).toEqual(example);
    for (let length = 0; length < bytes.length; length += 1) {
      expect(decodeFrame(bytes.subarray(0, length)).type).toBe('malformed');
    }
    expect(decodeFrame(Buffer.concat([bytes, Buffer.of(0)])).type).toBe('malformed');
  });

  it.each(examples)('is rejected with a missing or an extra field: $type', (example) => {
    for (const { field, value } of withoutAField(example)) {
      const optional = ['clock', 'n1', 'a', 'b', 'c'].includes(field);
      expect(decode(value).type === 'malformed', JSON.stringify(value)).toBe(!optional);
    }
    for (const value of withAnotherField(example)) {
      // Vector clocks and statuses may have any keys, so only an invalid value is rejected there.
      const isAllowed = example.type === 'response' && JSON.stringify(value).includes('"c":true,"another"');
      expect(decode(value).type === 'malformed', JSON.stringify(value)).toBe(!isAllowed);
    }
  });

  it('is rejected with a number out of range', () => {
    const envelopeOf = (body: object) => ({ type: 'envelope', instance: 'law', message: body });
    const b1 = { type: '1b', acc: 'n1', bal: 1 };
    const invalid: readonly object[] = [
      ...[-1, 0.5, 2 ** 53, Number.NaN, Number.POSITIVE_INFINITY, '1', null, true, 2 ** 64].flatMap(
        (number) => [
          envelopeOf({ type: '1a', bal: number }),
          envelopeOf({ type: 'nothing', bal: number }),
          envelopeOf({ type: 'chosen', bal: number, val: 'K' }),
          envelopeOf({ type: '2a', bal: number, val: 'K' }),
          envelopeOf({ type: '2b', acc: 'n1', bal: number, val: 'K' }),
          envelopeOf({ type: 'rejected', bal: number, maxBal: 1 }),
          envelopeOf({ type: 'rejected', bal: 1, maxBal: number }),
          envelopeOf({ ...b1, bal: number, mbal: -1 }),
          envelopeOf({ ...b1, mbal: number, mval: 'K' }),
          { ...envelopeOf({ type: 'ask' }), clock: { n1: number } },
          { type: 'request', id: number, request: { type: 'status' } },
        ],
      ),
      envelopeOf({ ...b1, mbal: -2 }),
      envelopeOf({ ...b1, mbal: 0 }),
      envelopeOf({ ...b1, mbal: -1, mval: 'K' }),
    ];
    for (const value of invalid)
      expect(decode(value), JSON.stringify(value)).toMatchObject({ type: 'malformed' });
    expect(decode(envelopeOf({ ...b1, mbal: -1 }))).toMatchObject({
      message: { ...b1, mbal: -1, mval: undefined },
    });
    expect(decode(envelopeOf({ type: '1a', bal: 2 ** 53 - 1 }))).toMatchObject({
      message: { bal: 2 ** 53 - 1 },
    });
    // A 1a message whose ballot is the float -0.
    const float = Buffer.from('82a474797065a23161a362616ccb8000000000000000', 'hex');
    const bytes = Buffer.concat([
      Buffer.from('83a474797065a8656e76656c6f7065a8696e7374616e6365a36c6177a76d657373616765', 'hex'),
      float,
    ]);
    expect(decodeFrame(bytes)).toStrictEqual({
      type: 'envelope',
      instance: 'law',
      message: { type: '1a', bal: 0 },
    });
  });

  it('is rejected with an unprintable or overlong name', () => {
    const invalid = ['', 'x'.repeat(201), 'é'.repeat(101), 'two\nlines', '\u001B[2J', 7, null];
    for (const instance of invalid) {
      const value = { type: 'envelope', instance, message: { type: 'ask' } };
      expect(decode(value), JSON.stringify(value)).toMatchObject({ type: 'malformed' });
      expect(decode({ type: 'hello', as: 'client', version: 1, cluster: instance }).type).toBe('malformed');
      expect(decode({ type: 'refused', reason: 'stranger', message: instance }).type === 'malformed').toBe(
        typeof instance !== 'string' || /\p{Cc}/u.test(instance),
      );
    }
    expect(decode({ type: 'envelope', instance: 'é'.repeat(100), message: { type: 'ask' } }).type).toBe(
      'envelope',
    );
  });

  it('is rejected with invalid UTF-8', () => {
    const bytes = encodeFrame({ type: 'response', id: 0, response: { type: 'chosen', val: 'ABC' } });
    for (const invalid of ['80', 'C0AF', 'EDA080', 'F4908080']) {
      const replaced = Buffer.from(bytes.subarray(headerLength));
      replaced.write(invalid.padStart(6, '41').slice(0, 6), replaced.indexOf('ABC'), 'hex');
      expect(decodeFrame(replaced).type, invalid).toBe('malformed');
    }
  });

  it('of another version is recognized as such, whatever its other fields', () => {
    expect(decode({ type: 'hello', version: 2, whatever: { it: 'says' } })).toEqual({
      type: 'other-version',
      version: 2,
    });
    expect(decode({ type: 'hello', version: 0 })).toEqual({ type: 'other-version', version: 0 });
    for (const value of [{ type: 'hello', version: '2' }, { type: 'ping', version: 2 }, { version: 2 }]) {
      expect(decode(value).type).toBe('malformed');
    }
  });
});

describe('invalid bytes', () => {
  it('never cause an exception, and whatever decodes can be encoded again', async () => {
    const bytes = fc.oneof(
      fc.uint8Array({ maxLength: 200 }),
      fc.anything({ withBigInt: false }).map((value) => {
        try {
          return msgpack.encode(value);
        } catch {
          return new Uint8Array();
        }
      }),
      fc.tuple(anyFrame, fc.nat(), fc.nat(255)).map(([input, i, byte]) => {
        const corrupted = encodeFrame(input).subarray(headerLength);
        corrupted[i % corrupted.length] = byte;
        return corrupted;
      }),
    );
    await fc.assert(
      fc.property(bytes, (input) => {
        const decoded = decodeFrame(input);
        if (decoded.type === 'malformed' || decoded.type === 'other-version') return;
        expect(decodeFrame(encodeFrame(decoded).subarray(headerLength))).toEqual(decoded);
      }),
    );
  });

  // The error message shows whether the frame was rejected before or after any allocation.
  it.each([
    ['an array of 4 billion elements', 'ddffffffff', /too many fields/],
    ['a map of 4 billion entries', 'dfffffffff', /too many fields/],
    ['a string of 4 billion bytes', 'dbffffffff', /Insufficient data/],
    ['a binary value of 4 billion bytes', 'c6ffffffff', /Insufficient data/],
    ['an extension', 'c70101ff', /ext length/],
    ['an array', '91c0', /array length/],
    ['empty input', '', /MessagePack/],
    ['nil', 'c0', /expected a map/],
    ['an unused type byte', '81a174c1', /Unrecognized type byte/],
    ['the key __proto__', '81a95f5f70726f746f5f5fc0', /__proto__/],
    ['a map with a numeric key', '8101c0', /a map key is not a string/],
  ])('are rejected: %s', (_, hex, problem) => {
    const expected = { type: 'malformed', problem: expect.stringMatching(problem) };
    expect(decodeFrame(Buffer.from(hex, 'hex'))).toMatchObject(expected);
  });

  it.each([
    ['maps in maps', '81a0'],
    ['maps as keys of maps', '81'],
    ['large maps in maps', 'de044c'],
    ['arrays in arrays', '91'],
  ])('are rejected at any nesting depth: %s', (_, hex) => {
    const deep = Buffer.from(hex.repeat(1_000_000 / (hex.length / 2)), 'hex');
    const decoding = vi.spyOn(Decoder.prototype, 'decode');
    expect(decodeFrame(deep)).toEqual({ type: 'malformed', problem: 'too many fields' });
    // The frame is rejected before anything is decoded.
    expect(decoding).not.toHaveBeenCalled();
    decoding.mockRestore();
    expect(decodeFrame(encodeFrame({ type: 'ping' }).subarray(headerLength))).toEqual({ type: 'ping' });
  });

  it('are rejected with more keys than a frame may have', () => {
    const clock = (size: number) => Object.fromEntries(Array.from({ length: size }, (_, i) => [`n${i}`, i]));
    const value = (size: number) => ({
      type: 'envelope',
      instance: 'law',
      message: { type: 'ask' },
      clock: clock(size),
    });
    expect(decode(value(1000)).type).toBe('envelope');
    expect(decode(value(1001)).type).toBe('malformed');
    expect(decode(value(100_000)).type).toBe('malformed');
  });
});

it('a node cannot be named __proto__, because that name cannot be encoded as a vector clock key', () => {
  const cluster = clusterOf(['a1', '__proto__']);
  const options = { id: 'a1', cluster, addresses: {} };
  expect(() => validateTcpOptions(options, new Set(cluster.acceptors))).toThrow('key in a vector clock');
});
