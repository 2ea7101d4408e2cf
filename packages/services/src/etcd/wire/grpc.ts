import { Call, type Line, longestMessage, receiverOf } from './call.js';
import { EtcdError, noMethod } from './etcd-errors.js';
import type { MessageName } from './etcd-messages.js';
import { type Begin, grpcMethods } from './etcd-methods.js';
import type { Exchange, Head, Receiver } from './exchange.js';
import { type Chunks, isLarge } from './message-pages.js';
import { decodeMessage, encodedLength, encodeInChunks, encodeMessage } from './protobuf.js';

/** Before each message stand a byte that says whether it is compressed, and its length in four. */
const prefix = 5;

/** Answers a call of gRPC, which is a stream of HTTP/2. */
export function answerGrpc(exchange: Exchange, begin: Begin): Receiver | undefined {
  const { ':path': path = '', hasleader } = exchange.headers;
  const method = grpcMethods.get(path);
  const line = new GrpcLine(exchange, method?.response ?? 'Empty');
  if (method === undefined) {
    line.finish(noMethod(path));
    return undefined;
  }
  // A client may wait for the head before it sends anything.
  if (method.isStream) line.open();
  const call = new Call(line, hasleader === 'true');
  const messages = new Messages();
  return receiverOf(exchange, call, begin(method, call), (data) =>
    data === undefined ? [] : messages.add(data).map((bytes) => decode(method.request, bytes)),
  );
}

function decode(name: MessageName, bytes: Buffer): object {
  try {
    return decodeMessage(name, bytes);
  } catch (error) {
    if (error instanceof EtcdError) throw error;
    throw new EtcdError('internal', `grpc: the request cannot be read: ${(error as Error).message}`);
  }
}

/** Takes messages out of pieces that are cut anywhere. */
class Messages {
  #pieces: Buffer[] = [];
  #length = 0;
  /** Nothing is joined before so many bytes are there: at each piece, that would take quadratic time. */
  #wanted = prefix;

  /** @returns the messages that are whole now @throws EtcdError for one that is compressed or too long */
  add(data: Buffer): readonly Buffer[] {
    this.#pieces.push(data);
    this.#length += data.length;
    if (this.#length < this.#wanted) return [];
    const found: Buffer[] = [];
    let rest = this.#pieces.length === 1 ? data : Buffer.concat(this.#pieces);
    for (this.#wanted = endIn(rest); rest.length >= this.#wanted; this.#wanted = endIn(rest)) {
      found.push(rest.subarray(prefix, this.#wanted));
      rest = rest.subarray(this.#wanted);
    }
    this.#pieces = rest.length === 0 ? [] : [rest];
    this.#length = rest.length;
    return found;
  }
}

/** The end of the first message, or of its prefix if that is not whole. */
function endIn(bytes: Buffer): number {
  if (bytes.length < prefix) return prefix;
  if (bytes[0] !== 0) throw new EtcdError('unimplemented', 'synod takes no compressed messages.');
  const length = bytes.readUInt32BE(1);
  if (length <= longestMessage) return prefix + length;
  throw new EtcdError(
    'exhausted',
    `grpc: received message larger than max (${length} vs. ${longestMessage})`,
  );
}

function prefixFor(length: number): Buffer {
  const bytes = Buffer.allocUnsafe(prefix);
  bytes.writeUIntBE(length, 0, prefix);
  return bytes;
}

/** Encodes a message in one piece, with its prefix. */
export function frameMessage(name: MessageName, message: object): Buffer {
  const body = encodeMessage(name, message);
  return Buffer.concat([prefixFor(body.length), body]);
}

const head: Head = { ':status': '200', 'content-type': 'application/grpc' };
const done: Head = { 'grpc-status': '0' };

class GrpcLine implements Line {
  readonly #exchange: Exchange;
  readonly #response: MessageName;
  #isOpen = false;

  constructor(exchange: Exchange, response: MessageName) {
    this.#exchange = exchange;
    this.#response = response;
  }

  get waiting(): number {
    return this.#exchange.waiting;
  }

  *encode(message: object): Chunks {
    if (!isLarge(message)) return frameMessage(this.#response, message);
    yield prefixFor(yield* encodedLength(this.#response, message));
    yield* encodeInChunks(this.#response, message);
    return undefined;
  }

  open(): void {
    if (!this.#isOpen) this.#exchange.respond(head, true);
    this.#isOpen = true;
  }

  write(bytes: Uint8Array): void {
    this.open();
    this.#exchange.write(bytes);
  }

  finish(error: EtcdError | undefined): void {
    const trailers = error === undefined ? done : trailersOf(error);
    this.#exchange.end(this.#isOpen ? trailers : { ...head, ...trailers });
  }
}

/** The characters of an error that are sent: all headers must fit into one frame. */
const longestError = 1000;

function trailersOf({ code, message }: EtcdError): Head {
  const escaped = Buffer.from(message.slice(0, longestError))
    .toString('latin1')
    .replace(/[^ -$&-~]/g, (byte) => `%${byte.charCodeAt(0).toString(16).padStart(2, '0').toUpperCase()}`);
  return { 'grpc-status': String(code), 'grpc-message': escaped };
}
