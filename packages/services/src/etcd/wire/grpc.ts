import type { IncomingHttpHeaders, OutgoingHttpHeaders, ServerHttp2Stream } from 'node:http2';
import { Call, type Line, longestMessage } from './call.js';
import { EtcdError, noMethod } from './etcd-errors.js';
import type { MessageName, Steps } from './etcd-messages.js';
import { type Begin, grpcMethods } from './etcd-methods.js';
import { decodeMessage, encodeMessage } from './protobuf.js';

/** Before each message stand a byte that says whether it is compressed, and its length in four. */
const prefix = 5;

/** Answers a call of gRPC, which is a stream of HTTP/2. */
export function answerGrpc(stream: ServerHttp2Stream, headers: IncomingHttpHeaders, begin: Begin): void {
  const path = headers[':path'] ?? '';
  const method = grpcMethods.get(path);
  const line = new GrpcLine(stream, method?.response ?? 'Empty');
  if (method === undefined) return line.finish(noMethod(path));
  const call = new Call(line, headers['hasleader'] === 'true');
  stream.on('close', () => call.closed());
  stream.on('drain', () => call.drained());
  // A client may wait for the head before it sends anything.
  if (method.isStream) line.open();
  const listener = begin(method, call);
  const requests = new Messages();
  stream.on('data', (data: Buffer) => {
    try {
      if (!call.isOver) for (const bytes of requests.add(data)) listener.take(decode(method.request, bytes));
    } catch (error) {
      call.fail(error);
    }
    if (!call.isCongested) return;
    // Who takes no answers gets no more of them.
    stream.pause();
    call.whenFree(() => stream.resume());
  });
  stream.on('end', () => listener.end?.());
}

function decode(name: MessageName, bytes: Buffer): object {
  try {
    return decodeMessage(name, bytes);
  } catch (error) {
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

const head = { ':status': 200, 'content-type': 'application/grpc' };

class GrpcLine implements Line {
  readonly #stream: ServerHttp2Stream;
  readonly #response: MessageName;
  #error: EtcdError | undefined;

  constructor(stream: ServerHttp2Stream, response: MessageName) {
    this.#stream = stream;
    this.#response = response;
  }

  get waiting(): number {
    return this.#stream.writableLength;
  }

  *encode(message: object): Steps<Uint8Array> {
    const bytes = yield* encodeMessage(this.#response, message, prefix);
    bytes[0] = 0;
    bytes.writeUInt32BE(bytes.length - prefix, 1);
    return bytes;
  }

  open(): void {
    const stream = this.#stream;
    stream.respond(head, { waitForTrailers: true });
    stream.on('wantTrailers', () => stream.sendTrailers(trailersOf(this.#error)));
  }

  write(bytes: Uint8Array): void {
    if (!this.#stream.closed) this.#stream.write(bytes);
  }

  finish(error: EtcdError | undefined, last?: Uint8Array): void {
    const stream = this.#stream;
    if (stream.closed || stream.destroyed) return;
    this.#error = error;
    if (!stream.headersSent && last === undefined)
      return stream.respond({ ...head, ...trailersOf(error) }, { endStream: true });
    if (!stream.headersSent) this.open();
    stream.end(last);
  }
}

function trailersOf(error: EtcdError | undefined): OutgoingHttpHeaders {
  if (error === undefined) return { 'grpc-status': '0' };
  const message = Buffer.from(error.message)
    .toString('latin1')
    .replace(/[^ -$&-~]/g, (byte) => `%${byte.charCodeAt(0).toString(16).padStart(2, '0').toUpperCase()}`);
  return { 'grpc-status': String(error.code), 'grpc-message': message };
}
