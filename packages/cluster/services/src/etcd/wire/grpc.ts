import type { Responder } from './call.js';
import { EtcdError, unknownMethodError } from './errors.js';
import type { Exchange, Headers, Receiver, ResponseHeaders } from './exchange.js';
import { parseTimeout } from './grpc-timeout.js';
import type { PortLimits } from './limits.js';
import { type Chunks, isLarge } from './message-pages.js';
import { grpcMethods, type StartHandler } from './methods.js';
import { decodeMessage, encodeInChunks, encodeMessage } from './protobuf.js';
import { type Framing, startCall } from './request-reader.js';
import type { MessageName } from './schema.js';

/** Each message is preceded by a compression flag (one byte) and its length (four bytes). */
export const prefixBytes = 5;

const grpcContentType = /^application\/grpc(?:$|[+;])/;

/** Whether an HTTP/2 request is meant for gRPC rather than the JSON gateway, even if it is malformed. */
export function isGrpc({ 'content-type': type, ':path': path = '' }: Headers): boolean {
  return type?.startsWith('application/grpc') === true || grpcMethods.has(path);
}

/** Handles a gRPC call, which is an HTTP/2 stream. */
export function handleGrpc(
  exchange: Exchange,
  headers: Headers,
  startHandler: StartHandler,
): Receiver | undefined {
  const { ':path': path = '', ':method': verb, 'content-type': type = '' } = headers;
  const method = grpcMethods.get(path);
  const timeoutMs = parseTimeout(headers['grpc-timeout'], 'internal');
  if (!grpcContentType.test(type)) {
    const error = new EtcdError('invalid', `invalid gRPC request content-type "${type.slice(0, 100)}"`);
    return rejectGrpc(exchange, error, { ':status': '415' });
  }
  if (verb !== 'POST') {
    const error = new EtcdError('internal', 'gRPC requests must use the method POST');
    return rejectGrpc(exchange, error, { ':status': '405', allow: 'POST' });
  }
  if (timeoutMs instanceof EtcdError) return rejectGrpc(exchange, timeoutMs, { ':status': '400' });
  if (method === undefined) return rejectGrpc(exchange, unknownMethodError(path, 'unimplemented'));
  const responder = new GrpcResponder(
    exchange,
    method.response,
    headers['grpc-encoding'] === undefined ? okHeaders : headersWithEncoding,
  );
  // A client may wait for the response headers before it sends anything.
  if (method.isStream) responder.open();
  const { connection } = exchange;
  const framing = new GrpcFraming(method.request, connection.port.limits);
  const needsLeader = headers['hasleader'] === 'true';
  return startCall(connection, startHandler, { method, needsLeader, timeoutMs, responder, framing });
}

function decode(name: MessageName, bytes: Buffer, maxFields: number): object {
  try {
    return decodeMessage(name, bytes, maxFields);
  } catch (error) {
    if (error instanceof EtcdError) throw error;
    throw new EtcdError('internal', `grpc: failed to decode the request: ${(error as Error).message}`);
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
    if (bytes.length < prefixBytes) return Number.POSITIVE_INFINITY;
    if (bytes[0] !== 0) throw new EtcdError('unimplemented', 'synod does not support compressed messages.');
    const length = bytes.readUInt32BE(1);
    if (length <= this.#maxBytes) return prefixBytes + length;
    throw new EtcdError(
      'exhausted',
      `grpc: received message larger than max (${length} vs. ${this.#maxBytes})`,
    );
  }

  decode(message: Buffer): object {
    return decode(this.#request, message.subarray(prefixBytes), this.#maxFields);
  }

  finish(rest: Buffer): undefined {
    if (rest.length > 0)
      throw new EtcdError('internal', 'grpc: the request ends in the middle of a message.');
  }
}

function prefixFor(length: number): Buffer {
  const bytes = Buffer.allocUnsafe(prefixBytes);
  bytes.writeUIntBE(length, 0, prefixBytes);
  return bytes;
}

/** Encodes a message in one piece, with its prefix. */
export function frameMessage(name: MessageName, message: object): Buffer {
  const bytes = encodeMessage(name, message, prefixBytes);
  bytes.writeUIntBE(bytes.length - prefixBytes, 0, prefixBytes);
  return bytes;
}

const okHeaders: ResponseHeaders = { ':status': '200', 'content-type': 'application/grpc' };
/** `grpc-accept-encoding` is sent only with errors, and for calls that specify an encoding. */
const headersWithEncoding: ResponseHeaders = { ...okHeaders, 'grpc-accept-encoding': 'identity' };
const okTrailers: ResponseHeaders = { 'grpc-status': '0' };

class GrpcResponder implements Responder {
  readonly #exchange: Exchange;
  readonly #response: MessageName;
  readonly #headers: ResponseHeaders;
  #isOpen = false;

  constructor(exchange: Exchange, response: MessageName, headers: ResponseHeaders) {
    this.#exchange = exchange;
    this.#response = response;
    this.#headers = headers;
  }

  get unreadBytes(): number {
    return this.#exchange.unreadBytes;
  }

  *encode(message: object): Chunks {
    if (isLarge(message)) return yield* encodeInChunks(this.#response, message, prefixFor);
    return frameMessage(this.#response, message);
  }

  open(): void {
    if (!this.#isOpen) this.#exchange.respond(this.#headers, true);
    this.#isOpen = true;
  }

  write(bytes: Uint8Array): void {
    this.open();
    this.#exchange.write(bytes);
  }

  finish(error: EtcdError | undefined): void {
    const trailers = error === undefined ? okTrailers : trailersOf(error);
    this.#exchange.end(this.#isOpen ? trailers : { ...headersWithEncoding, ...trailers });
  }
}

/** Rejects a call before it starts, with a trailers-only response. */
export function rejectGrpc(exchange: Exchange, error: EtcdError, overrides?: ResponseHeaders): undefined {
  exchange.end({ ...headersWithEncoding, ...trailersOf(error), ...overrides });
}

/** Error messages are truncated, because all headers must fit into one frame. */
const maxErrorLength = 1000;

function trailersOf({ code, message }: EtcdError): ResponseHeaders {
  const escaped = Buffer.from(message.slice(0, maxErrorLength))
    .toString('latin1')
    .replace(/[^ -$&-~]/g, (byte) => `%${byte.charCodeAt(0).toString(16).padStart(2, '0').toUpperCase()}`);
  return { 'grpc-status': String(code), 'grpc-message': escaped };
}
