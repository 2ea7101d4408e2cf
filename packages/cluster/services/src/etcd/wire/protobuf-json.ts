import protojson from 'protobufjs/ext/protojson.js';
import { etcdError } from './errors.js';
import { type Chunks, isLarge, splitMessage } from './message-pages.js';
import { buildTypes, type Field, fromProto, type MessageType, toProto } from './message-types.js';
import type { Incoming, MessageName } from './schema.js';

// Use Node's base64 codec. The protobufjs decoder is slower, and returns uninitialized memory for text after the padding.
const types = buildTypes({
  protoType: 'string',
  zero: Buffer.alloc(0),
  decode(text: string, field) {
    if (!isBase64(text)) throw new RangeError(`${field} must be base64`);
    return Buffer.from(text, 'base64');
  },
  encode: (bytes: Uint8Array) => Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('base64'),
});

/**
 * Node's decoder skips invalid characters, so without this check a key that a client forgot to encode would silently
 * become another key.
 */
function isBase64(text: string): boolean {
  const digits = text.length % 4 === 0 ? text.replace(/==?$/, '') : text;
  return digits.length % 4 !== 1 && !/[^\w+/-]/.test(digits);
}

/** The nesting limit of etcd's JSON parser. It also applies within unknown fields. */
const maxJsonDepth = 10_000;

/** protobufjs errors quote the offending value, which may be megabytes long. */
const maxErrorLength = 200;

/** Matches strings (even unterminated ones), and the brackets, commas and numbers outside strings. */
const tokens = /"[^"\\]*(?:\\.[^"\\]*)*"?|[[\]{},]|-?\d[\d.eE+-]*/gs;

/** Matches a JSON number, or a quoted number with a decimal point. Other strings are skipped, because they could be base64. */
const decimal = /^(?:"(?=.*\.))?(-?[1-9]\d*)(?:\.(\d+))?(?:[eE]([+-]?\d+))?"?$/;

/** Quotes a 64-bit integer that would lose precision as a double. @returns undefined for any other token */
function exactInteger(token: string): string | undefined {
  const [, whole, fraction = '', exponent = '0'] = (token.length < 64 && decimal.exec(token)) || [];
  const magnitude = Math.abs(Number(`${whole}.${fraction}e${exponent}`));
  if (!(magnitude >= 2 ** 53 && magnitude <= 2 ** 64)) return undefined;
  const shift = Number(exponent) - fraction.length;
  const [digits, scale] = [BigInt(whole + fraction), 10n ** BigInt(Math.abs(shift))];
  if (shift >= 0) return `"${digits * scale}"`;
  // A fraction must remain a fraction, so that it is rejected.
  return digits % scale === 0n ? `"${digits / scale}"` : '0.5';
}

/** Enforces the limits before anything is parsed, and keeps `JSON.parse` from rounding long integers. */
function preprocessJson(name: MessageName, text: string, maxFields: number): string {
  let [prepared, copied, depth, tokensSeen] = ['', 0, 0, 0];
  for (const { 0: token, index } of text.matchAll(tokens)) {
    if (token === '{' || token === '[') depth += 1;
    else if (token === '}' || token === ']') depth -= 1;
    const exact = token.length > 1 ? exactInteger(token) : undefined;
    if (exact !== undefined) {
      prepared += text.slice(copied, index) + exact;
      copied = index + token.length;
    }
    tokensSeen += 1;
    if (depth > maxJsonDepth) throw new RangeError(`JSON may be nested at most ${maxJsonDepth} levels deep`);
    // A field has a name, a value and a comma.
    if (tokensSeen <= 3 * maxFields) continue;
    if (name === 'TxnRequest') throw etcdError('too-many-operations');
    throw new RangeError('it has too many fields');
  }
  return prepared + text.slice(copied);
}

/**
 * Parses a message in the JSON mapping of Protocol Buffers. Unknown fields and enum names are ignored, as in etcd.
 *
 * @param maxFields includes the fields of nested messages, and the elements of lists
 * @throws EtcdError for a transaction that is too large or too deeply nested, and RangeError if the input is malformed
 */
export function messageFromJson<Name extends MessageName>(
  name: Name,
  text: string,
  maxFields: number = Infinity,
): Incoming<Name> {
  const type = types[name];
  const prepared = preprocessJson(name, text, maxFields);
  try {
    const parsed = protojson.fromJsonString(type.proto, prepared, { ignoreUnknownFields: true });
    return fromProto(type, parsed) as Incoming<Name>;
  } catch (cause) {
    const { message } = cause as Error;
    if (message === 'max depth exceeded') throw etcdError('too-many-operations');
    throw new RangeError(message.replace(/^\./, '').slice(0, maxErrorLength), { cause });
  }
}

function stringify(type: MessageType, message: object): string {
  return protojson.toJsonString(type.proto, toProto(type, message));
}

/** Serializes a message as etcd's gateway does, between `prefix` and `suffix`. */
export function* messageToJson(
  name: MessageName,
  message: object,
  [prefix, suffix]: readonly [string, string],
): Chunks {
  if (!isLarge(message)) return Buffer.from(prefix + stringify(types[name], message) + suffix);
  let pending = prefix;
  for (const text of jsonFragments(types[name], message)) {
    pending += text;
    if (pending.length < minChunkLength) continue;
    yield Buffer.from(pending);
    pending = '';
  }
  return Buffer.from(pending + suffix);
}

/** Shorter output, such as punctuation or a small field, is buffered and written with the next fragment. */
const minChunkLength = 4096;

/** Serializes a large message in parts (pages), and yields text fragments that together form one JSON object. */
function* jsonFragments(type: MessageType, message: object): Generator<string, void, undefined> {
  let current: Field | undefined;
  const close = (): string => (current?.isRepeated === true ? ']' : '');
  yield '{';
  for (const page of splitMessage(type, message)) {
    const { field } = page;
    const label = `"${field.name}":${field.isRepeated ? '[' : ''}`;
    const text = 'partial' in page ? stringify(type, page.partial) : '';
    if (text === '{}') continue;
    yield field === current ? ',' : `${close()}${current === undefined ? '' : ','}${label}`;
    current = field;
    if ('partial' in page) yield text.slice(1 + label.length, field.isRepeated ? -2 : -1);
    else yield* jsonFragments(page.type, page.nested);
  }
  yield `${close()}}`;
}
