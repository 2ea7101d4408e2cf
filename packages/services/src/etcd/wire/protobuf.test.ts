import fc from 'fast-check';
import { expect, it } from 'vitest';
import { emptyMessage, type Field, fieldsIn, type MessageName, type Steps } from './etcd-messages.js';
import { grpcMethods } from './etcd-methods.js';
import { decodeMessage, encodeMessage } from './protobuf.js';
import { messageFromJson, messageToJson } from './protobuf-json.js';

function all(steps: Steps<Buffer>): { bytes: Buffer; stops: number } {
  for (let stops = 0; ; stops += 1) {
    const step = steps.next();
    if (step.done === true) return { bytes: step.value, stops };
  }
}

function valueOf({ kind, type, names, name }: Field, depth: number): fc.Arbitrary<unknown> {
  if (kind === 'message') return messageOf(type, depth + 1);
  if (kind === 'enumeration') return fc.constantFrom(...names);
  return {
    bytes: fc.uint8Array({ maxLength: 200, size: 'max' }).map((bytes) => Buffer.from(bytes)),
    text: fc.string({ unit: 'grapheme' }),
    bool: fc.boolean(),
    int: name.endsWith('ID') ? fc.maxSafeNat() : fc.maxSafeInteger(),
    uint32: fc.nat(2 ** 31 - 1),
    id: fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n).map(String),
  }[kind];
}

function messageOf(name: string, depth = 0): fc.Arbitrary<object> {
  const fields = fieldsIn(name).filter(({ kind }) => kind !== 'message' || depth < 3);
  const arbitraryOf = (field: Field) =>
    field.isList ? fc.array(valueOf(field, depth), { maxLength: 2 }) : valueOf(field, depth);
  return fc
    .record(Object.fromEntries(fields.map((field) => [field.name, arbitraryOf(field)])), { requiredKeys: [] })
    .map((some) => ({ ...emptyMessage(name), ...some }));
}

const names = [...new Set([...grpcMethods.values()].flatMap(({ request, response }) => [request, response]))];
const anyMessage = fc.oneof(...names.map((name) => fc.tuple(fc.constant(name), messageOf(name))));

it('reads each message as it was written, in bytes and in JSON', () => {
  fc.assert(
    fc.property(anyMessage, ([name, message]) => {
      expect(decodeMessage(name, all(encodeMessage(name, message)).bytes)).toEqual(message);
      expect(messageFromJson(name, String(all(messageToJson(name, message, ['', ''])).bytes))).toEqual(
        message,
      );
    }),
    { numRuns: 500 },
  );
});

it.each<[MessageName, string, object]>([
  ['Lease', '089601', { ID: '150' }],
  ['Lease', '08ffffffffffffffffff01', { ID: '-1' }],
  ['Lease', '08ffffffffffffffff7f', { ID: '9223372036854775807' }],
  ['Compare', '1a016182040162', { key: Buffer.from('a'), range_end: Buffer.from('b') }],
  ['WatchResponse', '5a020801', { events: [{ type: 'DELETE' }] }],
])('%s has the bytes %s', (name, hex, message) => {
  expect(all(encodeMessage(name, message)).bytes.toString('hex')).toBe(hex);
  expect(decodeMessage(name, Buffer.from(hex, 'hex'))).toMatchObject(message);
});

it('takes packed lists, and passes over fields that it does not know', () => {
  const unknown = ['7801', '7a026162', '7d00000000', '790000000000000000'].join('');
  expect(decodeMessage('WatchCreate', Buffer.from(`${unknown}2a020001`, 'hex')).filters).toEqual([
    'NOPUT',
    'NODELETE',
  ]);
});

it('refuses damaged bytes with a RangeError, and nothing else', () => {
  const damaged = fc.tuple(messageOf('TxnRequest'), fc.nat(), fc.nat(255), fc.boolean());
  let refused = 0;
  fc.assert(
    fc.property(damaged, ([message, at, byte, isCut]) => {
      const { bytes } = all(encodeMessage('TxnRequest', message));
      bytes[at % (bytes.length + 1)] = byte;
      try {
        decodeMessage('TxnRequest', isCut ? bytes.subarray(0, -1) : bytes);
      } catch (error) {
        if (!(error instanceof RangeError)) throw error;
        refused += 1;
      }
    }),
  );
  expect(refused).toBeGreaterThan(20);
});

it('refuses messages that are too deep, before the stack does', () => {
  let deep = {};
  for (let level = 0; level < 200; level += 1) deep = { success: [{ request_txn: deep }] };
  expect(() => decodeMessage('TxnRequest', all(encodeMessage('TxnRequest', deep)).bytes)).toThrow('300 deep');
  expect(() => messageFromJson('TxnRequest', JSON.stringify(deep))).toThrow('300 deep');
});

it('keeps all digits of an id that JSON has as a number, and leaves texts alone', () => {
  const text = '{"lease": -7587869134694332167, "value": "1234567890123456", "other": 1.12345678901234567}';
  expect(messageFromJson('PutRequest', text)).toMatchObject({
    lease: '-7587869134694332167',
    value: Buffer.from('1234567890123456', 'base64'),
  });
});

it('writes a long answer in steps, also within a transaction', () => {
  const kvs = Array.from({ length: 20_000 }, () => ({ key: Buffer.alloc(100) }));
  const answer = { responses: [{ response_range: { kvs } }] };
  expect(all(encodeMessage('TxnResponse', answer)).stops).toBeGreaterThanOrEqual(10);
  expect(all(messageToJson('TxnResponse', answer, ['', ''])).stops).toBeGreaterThanOrEqual(10);
});
