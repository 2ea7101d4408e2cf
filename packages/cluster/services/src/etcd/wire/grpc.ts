import type { Line } from './call.js';
import { EtcdError, noMethod } from './etcd-errors.js';
import type { MessageName } from './etcd-messages.js';
import { type Begin, grpcMethods } from './etcd-methods.js';
import type { Exchange, Head, Headers, Receiver } from './exchange.js';
import { parseTimeout } from './grpc-timeout.js';
import { type Chunks, isLarge } from './message-pages.js';
import type { PortLimits } from './port-limits.js';
import { decodeMessage, encodeInChunks, encodeMessage } from './protobuf.js';
import { type Framing, startCall } from './request-reader.js';

/** Before each message stand a byte that says whether it is compressed, and its length in four. */
const prefix = 5;

const grpcContentType = /^application\/grpc(?:$|[+;])/;

/** Whether an HTTP/2 request is meant for gRPC rather than the gateway, even if it is malformed. */
export function isGrpc({ 'content-type': type, ':path': path = '' }: Headers): boolean {
  return type?.startsWith('application/grpc') === true || grpcMethods.has(path);
}

/** Answers a gRPC call, which is an HTTP/2 stream. */
export function answerGrpc(exchange: Exchange, headers: Headers, begin: Begin): Receiver | undefined {
  const { ':path': path = '', ':method': verb, 'content-type': type = '' } = headers;
  const method = grpcMethods.get(path);
  const timeoutMs = parseTimeout(headers['grpc-timeout'], 'internal');
  if (!grpcContentType.test(type)) {
    const error = new EtcdError('invalid', `invalid gRPC request content-type "${type.slice(0, 100)}"`);
    return refuseGrpc(exchange, error, { ':status': '415' });
  }
  if (verb !== 'POST') {
    const error = new EtcdError('internal', 'gRPC requests must use the method POST');
    return refuseGrpc(exchange, error, { ':status': '405', allow: 'POST' });
  }
  if (timeoutMs instanceof EtcdError) return refuseGrpc(exchange, timeoutMs, { ':status': '400' });
  if (method === undefined) return refuseGrpc(exchange, noMethod(path, 'unimplemented'));
  const line = new GrpcLine(
    exchange,
    method.response,
    headers['grpc-encoding'] === undefined ? head : fullHead,
  );
  // A client may wait for the head before it sends anything.
  if (method.isStream) line.open();
  const { connection } = exchange;
  const framing = new GrpcFraming(method.request, connection.port.limits);
  const needsLeader = headers['hasleader'] === 'true';
  return startCall(connection, begin, { method, needsLeader, timeoutMs, line, framing });
}

function decode(name: MessageName, bytes: Buffer, maxFields: number): object {
  try {
    return decodeMessage(name, bytes, maxFields);
  } catch (error) {
    if (error instanceof EtcdError) throw error;
    throw new EtcdError('internal', `grpc: the request cannot be read: ${(error as Error).message}`);
  }
}

class GrpcFraming implements Framing {
  readonly #request: MessageName;
  readonly #maxBytes: number;
  readonly #maxFields: number;

  constructor(request: MessageName, limits: PortLimits) {
    this.#request = request;
    this.#maxBytes = limits.maxMessageBytes;
    this.#maxFields = limits.maxMessageFields;
  }

  lengthOf(bytes: Buffer): number {
    if (bytes.length < prefix) return Number.POSITIVE_INFINITY;
    if (bytes[0] !== 0) throw new EtcdError('unimplemented', 'synod takes no compressed messages.');
    const length = bytes.readUInt32BE(1);
    if (length <= this.#maxBytes) return prefix + length;
    throw new EtcdError(
      'exhausted',
      `grpc: received message larger than max (${length} vs. ${this.#maxBytes})`,
    );
  }

  decode(message: Buffer): object {
    return decode(this.#request, message.subarray(prefix), this.#maxFields);
  }

  finish(rest: Buffer): undefined {
    if (rest.length > 0)
      throw new EtcdError('internal', 'grpc: the request ends in the middle of a message.');
  }
}

function prefixFor(length: number): Buffer {
  const bytes = Buffer.allocUnsafe(prefix);
  bytes.writeUIntBE(length, 0, prefix);
  return bytes;
}

/** Encodes a message in one piece, with its prefix. */
export function frameMessage(name: MessageName, message: object): Buffer {
  const bytes = encodeMessage(name, message, prefix);
  bytes.writeUIntBE(bytes.length - prefix, 0, prefix);
  return bytes;
}

const head: Head = { ':status': '200', 'content-type': 'application/grpc' };
/** Only errors and calls that name an encoding pay for the extra header. */
const fullHead: Head = { ...head, 'grpc-accept-encoding': 'identity' };
const done: Head = { 'grpc-status': '0' };

class GrpcLine implements Line {
  readonly #exchange: Exchange;
  readonly #response: MessageName;
  readonly #head: Head;
  #isOpen = false;

  constructor(exchange: Exchange, response: MessageName, responseHead: Head) {
    this.#exchange = exchange;
    this.#response = response;
    this.#head = responseHead;
  }

  get waiting(): number {
    return this.#exchange.waiting;
  }

  *encode(message: object): Chunks {
    if (isLarge(message)) return yield* encodeInChunks(this.#response, message, prefixFor);
    return frameMessage(this.#response, message);
  }

  open(): void {
    if (!this.#isOpen) this.#exchange.respond(this.#head, true);
    this.#isOpen = true;
  }

  write(bytes: Uint8Array): void {
    this.open();
    this.#exchange.write(bytes);
  }

  finish(error: EtcdError | undefined): void {
    const trailers = error === undefined ? done : trailersOf(error);
    this.#exchange.end(this.#isOpen ? trailers : { ...fullHead, ...trailers });
  }
}

/** Refuses a call before it starts, with a trailers-only response. */
export function refuseGrpc(exchange: Exchange, error: EtcdError, overrides?: Head): undefined {
  exchange.end({ ...fullHead, ...trailersOf(error), ...overrides });
}

/** The characters of an error that are sent: all headers must fit into one frame. */
const longestError = 1000;

function trailersOf({ code, message }: EtcdError): Head {
  const escaped = Buffer.from(message.slice(0, longestError))
    .toString('latin1')
    .replace(/[^ -$&-~]/g, (byte) => `%${byte.charCodeAt(0).toString(16).padStart(2, '0').toUpperCase()}`);
  return { 'grpc-status': String(code), 'grpc-message': escaped };
}
