import { constants, createServer, type ServerHttp2Session, type ServerHttp2Stream } from 'node:http2';
import { EtcdError } from './etcd-errors.js';
import { type Answer, Exchange, type Head, type Headers } from './exchange.js';
import { grpcRefusal, isGrpc } from './grpc.js';
import type { Connection, HttpServer } from './port-connections.js';
import type { PortLimits } from './port-limits.js';

/** The limits that Node and nghttp2 enforce on each connection. */
function sessionOptions({ maxCallsPerConnection }: PortLimits): object {
  return {
    settings: {
      initialWindowSize: 1_048_576,
      maxConcurrentStreams: maxCallsPerConnection,
      maxHeaderListSize: 65_536,
    },
    maxHeaderListPairs: 128,
    // In MB: the state of all streams, the unread responses, and `maxAbandonedBytes`.
    maxSessionMemory: 192,
    // Node 20 ignores these two and uses nghttp2's defaults: a burst of 1,000, then 33 per second.
    streamResetBurst: 10_000,
    streamResetRate: 1000,
  };
}

const connectionWindowBytes = 16_777_216;

/**
 * Node 20 and 22 keep counting the unsent data of a cancelled stream against `maxSessionMemory`, and would eventually
 * refuse every new stream. After this many bytes, a graceful GOAWAY moves the client to a new connection.
 */
const maxAbandonedBytes = 67_108_864;

/** PINGs per second without response data in between. gRPC clients ping after data, to estimate the bandwidth. */
const maxPings = 200;

/** Node keeps `:authority` and `:scheme` for the life of the stream. */
const maxOriginLength = 512;

export function http2Server(limits: PortLimits, answer: Answer): HttpServer {
  const server = createServer(sessionOptions(limits));
  const sessions = new Set<ServerHttp2Session>();
  return {
    accept(connection) {
      server.once('session', (session) => {
        sessions.add(session);
        session.once('close', () => sessions.delete(session));
        session.setLocalWindowSize(connectionWindowBytes);
        supervise(session, connection);
        serveStreams(session, connection, answer);
      });
      server.emit('connection', connection.socket);
    },
    drain() {
      for (const session of sessions) session.close();
    },
  };
}

function ignore(): void {}

function serveStreams(session: ServerHttp2Session, connection: Connection, answer: Answer): void {
  let abandonedBytes = 0;
  const abandoned = (bytes: number): void => {
    abandonedBytes += bytes;
    if (abandonedBytes > maxAbandonedBytes) setImmediate(() => session.close());
  };
  session.on('stream', (stream, given) => {
    stream.on('error', ignore);
    if (stream.closed) return void stream.destroy();
    const headers = given as Headers;
    const refusal = refusalOf(connection, headers);
    const exchange = new Http2Exchange(connection, stream, abandoned);
    if (refusal === undefined) return exchange.listen(answer, headers);
    // A refusal has no body, because flow control would let the client keep the stream open.
    exchange.end({ ...grpcRefusal(refusal), ...(!isGrpc(headers) && { ':status': String(refusal.http) }) });
    exchange.closed();
  });
}

function refusalOf(connection: Connection, headers: Headers): EtcdError | undefined {
  const { ':authority': authority = headers['host'] ?? '', ':scheme': scheme = '' } = headers;
  if (authority.length + scheme.length > maxOriginLength)
    return new EtcdError('invalid', `synod: the authority exceeds the limit of ${maxOriginLength} bytes.`);
  const reason = connection.callRefusal();
  return reason === undefined ? undefined : new EtcdError('exhausted', `synod: ${reason}.`);
}

/**
 * Limits PINGs, and closes a connection that does not acknowledge our SETTINGS or, while it has no calls, our PING.
 * This is also the timeout for headers: Node does not report an unfinished header block, but no frame can follow one.
 */
function supervise(session: ServerHttp2Session, connection: Connection): void {
  const { receiveTimeoutMs } = connection.port.limits;
  let awaited: 'SETTINGS' | 'PING' | undefined = 'SETTINGS';
  let waitedMs = 0;
  const acknowledged = (): void => {
    awaited = undefined;
    waitedMs = 0;
  };
  session.once('localSettings', acknowledged);
  session.on('ping', () => {
    connection.pings += 1;
    if (connection.pings <= maxPings) return;
    // gRPC clients recognize this text and double their keepalive interval.
    session
      .removeAllListeners('ping')
      .goaway(constants.NGHTTP2_ENHANCE_YOUR_CALM, 0, Buffer.from('too_many_pings'));
    connection.onTick = () => connection.drop(`it sent more than ${maxPings} PINGs per second`);
  });
  connection.onTick = (elapsedMs) => {
    connection.pings = 0;
    waitedMs = connection.exchanges.size > 0 && awaited !== 'SETTINGS' ? 0 : waitedMs + elapsedMs;
    if (waitedMs <= (awaited === undefined ? receiveTimeoutMs / 2 : receiveTimeoutMs)) return;
    if (session.closed || session.destroyed) connection.socket.destroy();
    else if (awaited !== undefined)
      connection.drop(`it did not acknowledge ${awaited} within ${receiveTimeoutMs / 1000} s`);
    else {
      awaited = 'PING';
      waitedMs = 0;
      session.ping(acknowledged);
    }
  };
}

const withTrailers = { waitForTrailers: true, sendDate: false };
const headersOnly = { endStream: true, sendDate: false };

class Http2Exchange extends Exchange {
  readonly #stream: ServerHttp2Stream;
  readonly #abandoned: (bytes: number) => void;

  constructor(connection: Connection, stream: ServerHttp2Stream, abandoned: (bytes: number) => void) {
    super(connection);
    this.#stream = stream;
    this.#abandoned = abandoned;
  }

  listen(answer: Answer, headers: Headers): void {
    const stream = this.#stream;
    this.receiver = answer(this, headers);
    stream.on('data', (bytes: Buffer) => this.receiver?.data(bytes));
    // Node reports a reset with NO_ERROR as the end of the request.
    stream.on('end', () => (stream.closed ? stream.destroy() : this.receiver?.end()));
    stream.on('close', () => {
      if (this.sending > 0) this.#abandoned(this.sending);
      this.closed();
    });
  }

  respond(head: Head, hasTrailers = false): void {
    if (!this.#stream.closed) this.#stream.respond(head, hasTrailers ? withTrailers : undefined);
  }

  protected send(chunk: Uint8Array, written: () => void): void {
    // Node has already ended the response to a HEAD request.
    if (!this.#stream.writableEnded) this.#stream.write(chunk, written);
  }

  protected finish(trailers: Head | undefined): void {
    const stream = this.#stream;
    if (stream.closed) return;
    if (!stream.headersSent) {
      stream.respond(trailers, headersOnly);
      this.#stopRequest();
    } else if (trailers === undefined) stream.end(() => this.#stopRequest());
    else
      stream
        .on('wantTrailers', () => {
          stream.sendTrailers(trailers);
          this.#stopRequest();
        })
        .end();
  }

  /** Tells the client not to send the rest of a request whose response is complete. */
  #stopRequest(): void {
    // Node submits trailers in an immediate, and the reset must follow them.
    if (!this.#stream.readableEnded) setImmediate(() => this.#stream.resume().close());
  }
}
