import protobuf from 'protobufjs/light.js';
import type { Steps } from '../time-slices.js';
import { EtcdError, etcdError } from './etcd-errors.js';
import type { Incoming, MessageName } from './etcd-messages.js';
import { splitMessage } from './message-pages.js';
import { buildTypes, fromProto, type MessageType, toProto } from './message-types.js';

const types = buildTypes();

/** A reader that gives up after a number of fields. */
class BoundedReader extends protobuf.BufferReader {
  fieldsLeft = 0;
  override discardUnknown = false;

  override tag(): number {
    this.fieldsLeft -= 1;
    if (this.fieldsLeft < 0) throw new RangeError('it has too many fields');
    return super.tag();
  }
}

/**
 * Decodes a message. Its bytes fields share memory with the input.
 *
 * @param maxFields includes the fields of nested messages
 * @throws EtcdError for a transaction with too many entries or levels, and another Error if the input is malformed
 */
export function decodeMessage<Name extends MessageName>(
  name: Name,
  bytes: Buffer,
  maxFields: number = Infinity,
): Incoming<Name> {
  const type = types[name];
  const reader = new BoundedReader(bytes);
  reader.fieldsLeft = maxFields;
  try {
    return fromProto(type, type.proto.decode(reader)) as Incoming<Name>;
  } catch (error) {
    const isOverLimit = reader.fieldsLeft < 0 || (error as Error).message === 'max depth exceeded';
    throw isOverLimit && name === 'TxnRequest' ? etcdError('too-many-operations') : error;
  }
}

/** One writer is reused, because growing a new buffer for each message costs more than encoding it. */
let idleWriter: protobuf.Writer | undefined;
const maxIdleWriterBytes = 4_194_304;

/** The result is valid until the next call. */
function write(type: MessageType, message: object): protobuf.Writer {
  const writer = idleWriter?.reset() ?? protobuf.Writer.create();
  // If the encoder throws, the writer is left within a nested message and must not be reused.
  idleWriter = undefined;
  type.proto.encode(toProto(type, message), writer);
  if (writer.len <= maxIdleWriterBytes) idleWriter = writer;
  return writer;
}

/** Encodes a message without lazy lists in one piece. @param headroom uninitialized bytes to leave before it */
export function encodeMessage(name: MessageName, message: object, headroom = 0): Buffer {
  const writer = write(types[name], message);
  return writer.finishInto(Buffer.allocUnsafe(headroom + writer.len), headroom) as Buffer;
}

/** The largest message that Protocol Buffers and gRPC clients support. */
const maxMessageBytes = 2 ** 31 - 1;

/** The lengths of large messages, so that nested ones are measured once and not at each level. */
const lengths = new WeakMap<object, number>();

/** Measures a large message by encoding its pages and discarding them. @throws EtcdError if it is too large to send */
export function encodedLength(name: MessageName, message: object): Steps<number> {
  return measure(types[name], message);
}

function* measure(type: MessageType, message: object): Steps<number> {
  let length = 0;
  for (const page of splitMessage(type, message)) {
    if ('partial' in page) length += write(type, page.partial).len;
    else {
      const nested = yield* measure(page.type, page.nested);
      lengths.set(page.nested, nested);
      length += fieldHeader(page.field.number, nested).length + nested;
    }
    if (length > maxMessageBytes)
      throw new EtcdError('exhausted', 'synod: the response would exceed 2 GiB. Set a limit and paginate.');
    yield;
  }
  return length;
}

/** Encodes a large message that `encodedLength` has measured. Concatenated partial messages decode as one message. */
export function encodeInChunks(
  name: MessageName,
  message: object,
): Generator<Uint8Array | undefined, void, undefined> {
  return chunksOf(types[name], message);
}

function* chunksOf(type: MessageType, message: object): Generator<Uint8Array | undefined, void, undefined> {
  for (const page of splitMessage(type, message)) {
    if ('partial' in page) yield write(type, page.partial).finish();
    else {
      yield fieldHeader(
        page.field.number,
        lengths.get(page.nested) ?? (yield* measure(page.type, page.nested)),
      );
      yield* chunksOf(page.type, page.nested);
    }
  }
}

const lengthDelimited = 2;

function fieldHeader(number: number, length: number): Uint8Array {
  return protobuf.Writer.create()
    .uint32((number << 3) | lengthDelimited)
    .uint32(length)
    .finish();
}
