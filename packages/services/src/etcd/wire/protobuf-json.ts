import {
  deepest,
  emptyMessage,
  type Field,
  fieldsIn,
  type Incoming,
  type MessageName,
  type Steps,
} from './etcd-messages.js';
import { safe } from './protobuf.js';

/** Texts, and outside of them whole numbers of which `JSON.parse` may lose digits. */
const longNumbers = /"[^"\\]*(?:\\.[^"\\]*)*"|(?<![\d.eE+-])-?\d{16,}(?![\d.eE])/g;

/**
 * Reads a message as the JSON mapping of Protocol Buffers has it. Fields that it does not know are passed over, as in etcd.
 *
 * @throws SyntaxError or RangeError if it is no such message
 */
export function messageFromJson<Name extends MessageName>(name: Name, text: string): Incoming<Name> {
  // The first reading refuses what is no JSON. The expression would take long to go through a text that has no end.
  const plain: unknown = JSON.parse(text);
  const json: unknown = /\d{16}/.test(text) ? JSON.parse(text.replace(longNumbers, quoted)) : plain;
  return readMessage(name, json, 0) as Incoming<Name>;
}

function quoted(found: string): string {
  return found.startsWith('"') ? found : `"${found}"`;
}

function readMessage(name: string, json: unknown, depth: number): object {
  if (typeof json !== 'object' || json === null || Array.isArray(json))
    throw new RangeError('a message must be an object');
  if (depth > deepest) throw new RangeError(`messages are more than ${deepest} deep in each other`);
  const given = json as Readonly<Record<string, unknown>>;
  const made = emptyMessage(name);
  for (const field of fieldsIn(name)) {
    const value =
      given[field.name] ?? given[field.name.replace(/_(.)/g, (_, first: string) => first.toUpperCase())];
    if (value == null) continue;
    if (!field.isList) made[field.name] = readValue(field, value, depth);
    else if (Array.isArray(value)) made[field.name] = value.map((one) => readValue(field, one, depth));
    else throw new RangeError(`${field.name} must be a list`);
  }
  return made;
}

function readValue({ kind, type, name, names }: Field, value: unknown, depth: number): unknown {
  const refuse = (wanted: string): never => {
    throw new RangeError(`${name} must be ${wanted}`);
  };
  switch (kind) {
    case 'message':
      return readMessage(type, value, depth + 1);
    case 'bool':
      return typeof value === 'boolean' ? value : refuse('true or false');
    case 'text':
      return typeof value === 'string' ? value : refuse('a text');
    case 'bytes':
      return typeof value === 'string' && isBase64(value) ? Buffer.from(value, 'base64') : refuse('base64');
    case 'enumeration':
      if (Number.isInteger(value)) return names[value as number];
      // As in etcd, a name that is not known counts as none.
      return typeof value === 'string'
        ? (names.find((one) => one === value) ?? names[0])
        : refuse(`one of ${names.join(', ')}`);
    default: {
      const digits = typeof value === 'number' || typeof value === 'string' ? String(value) : '';
      const whole = /^-?\d{1,20}$/.test(digits) ? BigInt(digits) : refuse('a whole number');
      // The ids of members have no sign.
      const fitted =
        kind !== 'id' && name.endsWith('ID') ? BigInt.asUintN(64, whole) : BigInt.asIntN(64, whole);
      if (fitted !== whole) refuse('a whole number of 64 bits');
      return kind === 'id' ? String(whole) : safe(Number(whole));
    }
  }
}

/** Node would pass over what is wrong, and a key that somebody forgot to encode would become another one. */
function isBase64(text: string): boolean {
  const digits = text.length % 4 === 0 ? text.replace(/==?$/, '') : text;
  return digits.length % 4 !== 1 && !/[^\w+/-]/.test(digits);
}

/** The characters that are written in one step, about. */
const stepCharacters = 262_144;

/** Writes a message as etcd's gateway does: without the fields that are empty, and with numbers of 64 bits as texts. */
export function* messageToJson(
  name: MessageName,
  message: object,
  [before, after]: readonly [string, string],
): Steps<Buffer> {
  const parts: Buffer[] = [];
  let text = before;
  function* write(type: string, from: object): Steps<void> {
    let isFirst = true;
    text += '{';
    for (const field of fieldsIn(type)) {
      const value = (from as Readonly<Record<string, unknown>>)[field.name];
      if (value === undefined || value === field.absent || (value as ArrayLike<unknown>).length === 0)
        continue;
      text += `${isFirst ? '' : ','}"${field.name}":${field.isList ? '[' : ''}`;
      isFirst = false;
      for (const [at, one] of (field.isList ? (value as readonly unknown[]) : [value]).entries()) {
        if (at > 0) text += ',';
        if (field.kind === 'message') yield* write(field.type, one as object);
        else text += scalarText(field, one);
        if (text.length < stepCharacters) continue;
        parts.push(Buffer.from(text));
        text = '';
        yield;
      }
      if (field.isList) text += ']';
    }
    text += '}';
  }
  yield* write(name, message);
  return Buffer.concat([...parts, Buffer.from(text + after)]);
}

function scalarText({ kind }: Field, value: unknown): string {
  if (value instanceof Uint8Array)
    return `"${Buffer.from(value.buffer, value.byteOffset, value.length).toString('base64')}"`;
  return JSON.stringify(kind === 'int' ? String(value) : value);
}
