import protobuf from 'protobufjs/light.js';
import { enumerations, type FieldDefinition, messages, type Scalars } from './schema.js';

export type Fields = Readonly<Record<string, unknown>>;

/** Converts between the values that handlers use and those of protobufjs. */
export interface Conversion {
  /** The type that is declared to protobufjs. */
  readonly protoType: string;
  /** The value of an absent field. */
  readonly zero: unknown;
  readonly decode?: (value: never, field: string) => unknown;
  readonly encode?: (value: never) => unknown;
}

export interface Field extends Conversion {
  readonly name: string;
  readonly number: number;
  readonly isRepeated: boolean;
  readonly isOneof: boolean;
  /** The field's type, if it is a message type. */
  readonly message: MessageType | undefined;
}

export interface MessageType {
  readonly proto: protobuf.Type;
  readonly fields: Field[];
}

function saturate(value: { toNumber(): number }): number {
  return Math.max(Number.MIN_SAFE_INTEGER, Math.min(Number.MAX_SAFE_INTEGER, value.toNumber()));
}

/** protobufjs accepts 64-bit integers as decimal strings, but omits the default value only if it is the number 0. */
const unquoteZero = (digits: string): string | 0 => (digits === '0' ? 0 : digits);

const scalars: Readonly<Record<keyof Scalars, Conversion>> = {
  bytes: { protoType: 'bytes', zero: Buffer.alloc(0) },
  string: { protoType: 'string', zero: '' },
  bool: { protoType: 'bool', zero: false },
  uint32: { protoType: 'uint32', zero: 0 },
  int64: { protoType: 'int64', zero: 0, decode: saturate },
  uint64: { protoType: 'uint64', zero: 0, decode: saturate },
  int64String: { protoType: 'int64', zero: '0', decode: String, encode: unquoteZero },
  uint64String: { protoType: 'uint64', zero: '0', decode: String, encode: unquoteZero },
};

/**
 * Builds the protobufjs type of each message in the schema.
 *
 * @param bytes the conversion for fields of type `bytes`
 */
export function buildTypes(
  bytes: Conversion = scalars.bytes,
): Readonly<Record<keyof typeof messages, MessageType>> {
  const root = new protobuf.Root();
  const conversions: Record<string, Conversion> = { ...scalars, bytes };
  for (const [name, names] of Object.entries<readonly string[]>(enumerations)) {
    const values = Object.fromEntries(names.map((value, number) => [value, number]));
    root.add(protobuf.Enum.fromJSON(name, { edition: 'proto3', values }));
    conversions[name] = {
      protoType: name,
      zero: names[0],
      decode: (number: number) => names[number],
      encode: (value: string) => values[value],
    };
  }
  const types: Record<string, MessageType> = {};
  for (const name of Object.keys(messages)) {
    types[name] = { proto: protobuf.Type.fromJSON(name, { edition: 'proto3', fields: {} }), fields: [] };
    root.add(types[name].proto);
  }
  for (const [message, definitions] of Object.entries<Readonly<Record<string, FieldDefinition>>>(messages))
    for (const [name, [number, declared, oneof]] of Object.entries(definitions)) {
      const type = declared.replace('[]', '');
      const { protoType, zero, decode, encode } = conversions[type] ?? { protoType: type, zero: undefined };
      const shape = { name, number, isRepeated: type !== declared, isOneof: oneof !== undefined };
      addField(
        types[message] as MessageType,
        { ...shape, message: types[type], protoType, zero, decode, encode } as Field,
      );
    }
  root.resolveAll();
  return types as ReturnType<typeof buildTypes>;
}

function addField({ proto, fields }: MessageType, field: Field): void {
  const { name, number, protoType, isRepeated, isOneof } = field;
  // In JSON, etcd writes the schema's field names, and accepts their camel-case forms too. protobufjs matches this: it
  // writes `jsonName`, and accepts both `jsonName` and `protoName`.
  const names = { jsonName: name, protoName: protobuf.util.jsonName(name) };
  const rule = isRepeated ? 'repeated' : 'optional';
  const added = protobuf.Field.fromJSON(name, { id: number, type: protoType, rule, ...names });
  proto.add(added);
  if (isOneof && proto.oneofsArray.length === 0) proto.add(new protobuf.OneOf('choice'));
  if (isOneof) proto.oneofsArray[0]?.add(added);
  fields.push(field);
}

/** Converts a message that protobufjs has decoded to the form that handlers receive. @throws RangeError */
export function fromProto(type: MessageType, from: object): object {
  const decoded = from as Fields;
  // protobufjs treats a field with the wrong wire type as unknown. etcd rejects it, so that a put cannot lose its
  // value.
  for (const unknown of (decoded['$unknowns'] as readonly Uint8Array[] | undefined) ?? []) {
    const known = type.proto.fieldsById[protobuf.Reader.create(unknown).uint32() >>> 3];
    if (known !== undefined) throw new RangeError(`field ${known.name} has the wrong wire type`);
  }
  const message: Record<string, unknown> = {};
  for (const field of type.fields) {
    const { name } = field;
    if (field.isRepeated)
      message[name] = ((decoded[name] ?? []) as readonly unknown[]).map((element) =>
        decodeValue(field, element),
      );
    else message[name] = Object.hasOwn(decoded, name) ? decodeValue(field, decoded[name]) : field.zero;
  }
  return message;
}

function decodeValue({ name, message, decode }: Field, value: unknown): unknown {
  if (message !== undefined) return fromProto(message, value as object);
  return decode === undefined ? value : decode(value as never, name);
}

/** Converts an outgoing message to the form that protobufjs encodes. Repeated fields must be arrays, not `LazyList`s. */
export function toProto(type: MessageType, message: object): object {
  let copy: Record<string, unknown> | undefined;
  for (const field of type.fields) {
    if (field.message === undefined && field.encode === undefined) continue;
    const value = (message as Fields)[field.name];
    if (value === undefined) continue;
    const converted = field.isRepeated
      ? (value as readonly unknown[]).map((element) => encodeValue(field, element))
      : encodeValue(field, value);
    if (converted !== value) (copy ??= { ...message })[field.name] = converted;
  }
  return copy ?? message;
}

function encodeValue({ message, encode }: Field, value: unknown): unknown {
  if (message !== undefined) return toProto(message, value as object);
  return encode === undefined ? value : encode(value as never);
}
