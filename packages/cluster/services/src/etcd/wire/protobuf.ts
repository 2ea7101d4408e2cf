import protobuf from 'protobufjs/light.js';
import type { YieldingTask } from '../../util/time-slices.js';
import { EtcdError, etcdError } from './errors.js';
import { type Chunks, splitMessage } from './message-pages.js';
import { buildTypes, fromProto, type MessageType, toProto } from './message-types.js';
import type { Incoming, MessageName } from './schema.js';

const types = buildTypes();

/** A reader that throws after `fieldsLeft` fields. */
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
 * @throws EtcdError for a transaction that is too large or too deeply nested, and another Error if the input is malformed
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

/** Encodes a message with the shared writer. The returned writer is valid until the next call. */
function write(type: MessageType, message: object): protobuf.Writer {
  const writer = idleWriter?.reset() ?? protobuf.Writer.create();
  // If the encoder throws, the writer is left within a nested message and must not be reused.
  idleWriter = undefined;
  type.proto.encode(toProto(type, message), writer);
  if (writer.pos <= maxIdleWriterBytes) idleWriter = writer;
  return writer;
}

/**
 * Encodes a message into one buffer. The message must not contain a `LazyList`.
 *
 * @param headroom the number of uninitialized bytes to leave before the message
 */
export function encodeMessage(name: MessageName, message: object, headroom = 0): Buffer {
  const writer = write(types[name], message);
  return writer.finishInto(Buffer.allocUnsafe(headroom + writer.pos), headroom) as Buffer;
}

/** The largest message that Protocol Buffers and gRPC clients support. */
const maxMessageBytes = 2 ** 31 - 1;

/** The lengths of large messages, so that nested ones are measured once and not at each level. */
const lengths = new WeakMap<object, number>();

/** Up to this message size, the pages (parts) encoded to compute the length are cached instead of being encoded twice. */
const maxCachedBytes = 1_048_576;

/**
 * Encodes a large message page by page. Concatenated partial messages decode as one message.
 *
 * @param prefixFor returns the bytes that precede a message of the given length
 * @throws EtcdError before the first chunk, if the message is too large to send
 */
export function* encodeInChunks(
  name: MessageName,
  message: object,
  prefixFor: (length: number) => Uint8Array,
): Chunks {
  const cachedPages: Uint8Array[] = [];
  const length = yield* measure(types[name], message, cachedPages);
  yield prefixFor(length);
  const isComplete = cachedPages.reduce((sum, page) => sum + page.length, 0) === length;
  if (!isComplete) cachedPages.length = 0;
  for (const chunk of isComplete ? cachedPages : chunksOf(types[name], message)) yield chunk;
  return undefined;
}

/** Finds the length of a large message by encoding its pages. @param cachedPages collects the first pages that are not nested */
function* measure(type: MessageType, message: object, cachedPages?: Uint8Array[]): YieldingTask<number> {
  let length = 0;
  for (const page of splitMessage(type, message)) {
    if ('partial' in page) {
      const writer = write(type, page.partial);
      length += writer.pos;
      if (length <= maxCachedBytes) cachedPages?.push(writer.finish());
    } else {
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

function* chunksOf(type: MessageType, message: object): Generator<Uint8Array | undefined, void, undefined> {
  for (const page of splitMessage(type, message)) {
    if ('partial' in page) yield write(type, page.partial).finish();
    else {
      const length = lengths.get(page.nested) ?? (yield* measure(page.type, page.nested));
      yield fieldHeader(page.field.number, length);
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
