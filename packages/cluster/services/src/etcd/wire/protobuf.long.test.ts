import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { portLimits } from './limits.js';
import { isLarge } from './message-pages.js';
import { grpcMethods } from './methods.js';
import { decodeMessage, encodeInChunks, encodeMessage } from './protobuf.js';
import { messageFromJson, messageToJson } from './protobuf-json.js';
import { enumerations, type FieldDefinition, type MessageName, messages } from './schema.js';

const { maxMessageFields } = portLimits();
const b = (text: string) => Buffer.from(text);
const decodeHex = <Name extends MessageName>(name: Name, hex: string) =>
  decodeMessage(name, Buffer.from(hex.replaceAll(' ', ''), 'hex'), maxMessageFields);

/** The values that a generator yields, and the one that it returns. */
function drain<T>(steps: Iterator<T, T>): T[] {
  for (const values = []; ;) {
    const { value, done } = steps.next();
    values.push(value);
    if (done === true) return values;
  }
}

const jsonChunks = (name: MessageName, message: object) =>
  drain(messageToJson(name, message, ['', ''])).filter((chunk) => chunk !== undefined);
const binaryChunks = (name: MessageName, message: object) =>
  drain(encodeInChunks(name, message, (length) => b(String(length)))).filter((chunk) => chunk !== undefined);
const toJson = (name: MessageName, message: object) => String(Buffer.concat(jsonChunks(name, message)));

const scalars: Record<string, fc.Arbitrary<unknown>> = {
  bytes: fc.uint8Array({ maxLength: 200, size: 'max' }).map((bytes) => Buffer.from(bytes)),
  string: fc.string({ unit: 'grapheme' }),
  bool: fc.boolean(),
  uint32: fc.nat(2 ** 31 - 1),
  int64: fc.maxSafeInteger(),
  uint64: fc.maxSafeNat(),
  int64String: fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n).map(String),
  uint64String: fc.bigInt(0n, 2n ** 64n - 1n).map(String),
};
for (const [name, values] of Object.entries(enumerations)) scalars[name] = fc.constantFrom(...values);

/** Generates messages with a random subset of their fields, and at most one member of a oneof. */
function messageOf(name: MessageName, depth = 0): fc.Arbitrary<object> {
  const [plain, choices]: [[string, fc.Arbitrary<unknown>][], fc.Arbitrary<object>[]] = [[], []];
  for (const [field, [, declared, oneof]] of Object.entries<FieldDefinition>(messages[name])) {
    const type = declared.replace('[]', '');
    const element = scalars[type] ?? (depth < 3 ? messageOf(type as MessageName, depth + 1) : undefined);
    if (element === undefined) continue;
    if (oneof !== undefined) choices.push(fc.record({ [field]: element }));
    else plain.push([field, type === declared ? element : fc.array(element, { maxLength: 2 })]);
  }
  return fc
    .tuple(fc.record(Object.fromEntries(plain), { requiredKeys: [] }), fc.oneof(fc.constant({}), ...choices))
    .map(([fields, choice]) => ({ ...fields, ...choice }));
}

const names = [...new Set([...grpcMethods.values()].flatMap(({ request, response }) => [request, response]))];
const anyMessage = fc.oneof(...names.map((name) => fc.tuple(fc.constant(name), messageOf(name))));

it('round-trips every message in binary and in JSON', async () => {
  await fc.assert(
    fc.property(anyMessage, ([name, message]) => {
      const decoded = decodeMessage(name, encodeMessage(name, message));
      expect(decoded).toMatchObject(message);
      expect(messageFromJson(name, toJson(name, message))).toEqual(decoded);
    }),
    { numRuns: 300 },
  );
});

describe('binary format', () => {
  it.each<[MessageName, string, object]>([
    ['Lease', '089601', { ID: '150' }],
    ['Lease', '08ffffffffffffffffff01', { ID: '-1' }],
    ['Lease', '08ffffffffffffffff7f', { ID: '9223372036854775807' }],
    ['KeyValue', '0a0161', { key: b('a'), value: b(''), version: 0, lease: '0' }],
    ['Compare', '1a016182040162', { key: b('a'), range_end: b('b') }],
    ['WatchResponse', '5a020801', { events: [{ type: 'DELETE' }] }],
  ])('encodes a %s as %s', (name, hex, message) => {
    expect(encodeMessage(name, message).toString('hex')).toBe(hex);
    expect(decodeHex(name, hex)).toMatchObject(message);
  });

  it.each<[string, MessageName, string, object]>([
    [
      'skips unknown fields',
      'UnlockRequest',
      '7801 7a026162 7d00000000 790000000000000000 0a0161',
      { key: b('a') },
    ],
    ['skips unknown groups', 'UnlockRequest', '7b 0a0162 7b7c 7c 0a0161', { key: b('a') }],
    ['accepts packed and unpacked lists', 'WatchCreate', '2a0100 2801', { filters: ['NOPUT', 'NODELETE'] }],
    [
      'keeps the last member of a oneof',
      'RequestOp',
      '1200 0a00',
      { request_range: {}, request_put: undefined },
    ],
    [
      'keeps the last request of a watch',
      'WatchRequest',
      '0a00 1a00',
      { create_request: undefined, progress_request: {} },
    ],
    ['keeps the last operand of a condition', 'Compare', '2005 3007', { version: 0, mod_revision: 7 }],
    [
      'merges a repeated message field',
      'RequestOp',
      '12030a0161 1203120162',
      { request_put: { key: b('a'), value: b('b') } },
    ],
    [
      'clamps a revision to the largest safe integer',
      'RevisionRequest',
      '08ffffffffffffffff7f',
      { revision: Number.MAX_SAFE_INTEGER },
    ],
  ])('%s', (_, name, hex, message) => {
    expect(decodeHex(name, hex)).toMatchObject(message);
  });

  it.each<[string, MessageName, string, RegExp]>([
    ['field number 0', 'PutRequest', '0a0161 0000', /field number 0/],
    ['a string that is not UTF-8', 'MemberAddRequest', '0a01ff', /utf-?8/i],
    ['a field with the wrong wire type', 'PutRequest', '0a0161 1001', /value has the wrong wire type/],
    ['a group without an end', 'PutRequest', '7b', /out of range/],
    ['a truncated field', 'PutRequest', '0a05', /out of range/],
  ])('rejects %s', (_, name, hex, error) => {
    expect(() => decodeHex(name, hex)).toThrow(error);
  });
});

describe('JSON format', () => {
  it('keeps all digits of an unquoted ID, and leaves strings alone', () => {
    const text = '{"lease": -7587869134694332167, "value": "1234567890123456", "other": 1.12345678901234567}';
    expect(messageFromJson('PutRequest', text)).toMatchObject({
      lease: '-7587869134694332167',
      value: Buffer.from('1234567890123456', 'base64'),
    });
  });

  it.each([
    ['"1e1"', '10'],
    ['"9.007199254740993e15"', '9007199254740993'],
    ['-9007199254740995.0', '-9007199254740995'],
    ['92233720368547758e2', '9223372036854775800'],
  ])('reads the integer %s exactly', (text, ID) => {
    expect(messageFromJson('Lease', `{"ID": ${text}}`)).toEqual({ ID });
  });

  it.each<[string, MessageName, string, RegExp]>([
    ['a duplicate field name', 'RangeRequest', '{"limit": 1, "limit": 2}', /duplicate/],
    ['both spellings of a field name', 'RangeRequest', '{"keys_only": true, "keysOnly": true}', /duplicate/],
    ['two members of a oneof', 'Compare', '{"version": 1, "value": "YQ=="}', /oneof/],
    ['a large fraction', 'Lease', '{"ID": 9007199254740995.5}', /integer/],
    ['text after base64 padding', 'PutRequest', '{"value": "YQ==AAAAAAAA"}', /value must be base64/],
    ['an unterminated string', 'PutRequest', `{"key": "${'\\"'.repeat(200_000)}`, /JSON/],
    [
      'a long invalid value, with a short error message',
      'PutRequest',
      `{"lease": "${'x'.repeat(9999)}"}`,
      /^PutRequest.lease.{0,200}$/,
    ],
    [
      'deep nesting in an unknown field',
      'PutRequest',
      `{"x": ${'['.repeat(10_000)}${']'.repeat(10_000)}}`,
      /nested/,
    ],
  ])('rejects %s', (_, name, text, error) => {
    expect(() => messageFromJson(name, text)).toThrow(error);
  });
});

describe('transaction limits', () => {
  const tooMany = expect.objectContaining({
    code: 3,
    message: 'etcdserver: too many operations in txn request',
  });

  it('rejects 2,000 nested transactions as etcd does', () => {
    let [bytes, text] = [Buffer.of(), '{}'];
    // The length is a padded varint of three bytes.
    const nest = (tag: number, inner: Buffer) =>
      Buffer.concat([
        Buffer.of(tag, inner.length | 0x80, (inner.length >> 7) | 0x80, inner.length >> 14),
        inner,
      ]);
    for (let level = 0; level < 2000; level += 1) {
      bytes = nest(0x12, nest(0x22, bytes));
      text = `{"success":[{"request_txn":${text}}]}`;
    }
    expect(() => decodeMessage('TxnRequest', bytes)).toThrow(tooMany);
    expect(() => messageFromJson('TxnRequest', text)).toThrow(tooMany);
  });

  it('rejects a million empty conditions without decoding them all', () => {
    // The malformed end would cause another error if it were reached.
    expect(() => decodeHex('TxnRequest', `${'0a00'.repeat(1_000_000)}00`)).toThrow(tooMany);
    expect(() =>
      messageFromJson('TxnRequest', `{"compare":[${'{},'.repeat(1_000_000)}`, maxMessageFields),
    ).toThrow(tooMany);
  });
});

it('encodes a large message in bounded chunks that add up to the whole, even from lazy lists', () => {
  const kvs = Array.from({ length: 3000 }, (_, i) => ({
    key: b(`key ${i}`),
    value: Buffer.alloc(i % 500, i),
    version: i,
  }));
  kvs.splice(2000, 0, { key: b('large'), value: Buffer.alloc(300_000, 1), version: 0 });
  const lazy = (list: readonly object[]) => ({
    length: list.length,
    [Symbol.iterator]: () => list.map((element) => ({ ...element })).values(),
  });
  const response = (wrap: (list: readonly object[]) => object) => ({
    header: { revision: 7 },
    succeeded: false,
    responses: [
      { response_put: {} },
      { response_range: { header: {}, kvs: wrap(kvs), more: true, count: 9 } },
      {
        response_txn: {
          responses: [
            { response_range: { kvs: wrap([]) } },
            { response_delete_range: { prev_kvs: wrap(kvs) } },
          ],
        },
      },
    ],
  });
  const whole = encodeMessage(
    'TxnResponse',
    response((list) => list),
  );
  for (const message of [response(lazy), response((list) => list)]) {
    expect(isLarge(message)).toBe(true);
    const [binary, json] = [binaryChunks('TxnResponse', message), jsonChunks('TxnResponse', message)];
    expect(Math.max(...[...binary, ...json].map(({ length }) => length))).toBeLessThan(500_000);
    expect(Buffer.concat(binary).equals(Buffer.concat([b(String(whole.length)), whole]))).toBe(true);
    const parsed = messageFromJson('TxnResponse', String(Buffer.concat(json)));
    expect(encodeMessage('TxnResponse', parsed).equals(whole)).toBe(true);
  }
});

it('iterates a short lazy list once, and rejects a message beyond 2 GiB before it sends anything', () => {
  let passes = 0;
  const repeated = (length: number, key: Buffer) => ({
    length,
    *[Symbol.iterator]() {
      passes += 1;
      for (let i = 0; i < length; i += 1) yield key;
    },
  });
  const [, ...chunks] = binaryChunks('TimeToLiveResponse', { keys: repeated(5000, b('a')) });
  expect([decodeMessage('TimeToLiveResponse', Buffer.concat(chunks)).keys.length, passes]).toEqual([5000, 1]);
  const huge = encodeInChunks('TimeToLiveResponse', { keys: repeated(2048, Buffer.alloc(2 ** 20)) }, () =>
    b('sent'),
  );
  expect(() => {
    for (const chunk of huge) expect(chunk).toBeUndefined();
  }).toThrow(expect.objectContaining({ code: 8 }));
});
