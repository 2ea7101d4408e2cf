import { constants, createServer, type ServerHttp2Session, type ServerHttp2Stream } from 'node:http2';
import { TLSSocket } from 'node:tls';
import type { Connection, HttpServer } from './connections.js';
import { EtcdError } from './errors.js';
import { Exchange, type Headers, type RequestHandler, type ResponseHeaders } from './exchange.js';
import { isGrpc, rejectGrpc } from './grpc.js';
import type { PortLimits } from './limits.js';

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
    streamResetBurst: 10_000,
    streamResetRate: 1000,
  };
}

const connectionWindowBytes = 16_777_216;

/**
 * Node 26.1 keeps counting the unsent data of a cancelled stream against `maxSessionMemory`, and would eventually
 * refuse every new stream. After this many bytes, a graceful GOAWAY moves the client to a new connection.
 */
const maxAbandonedBytes = 67_108_864;

/**
 * The limit on PINGs per second. Sending response data resets the count, because gRPC clients ping after receiving
 * data, to estimate the bandwidth.
 */
const maxPings = 200;

/** Limits `:authority` and `:scheme` together, because Node keeps them for the life of the stream. */
const maxOriginLength = 512;

interface Session {
  readonly session: ServerHttp2Session;
  readonly connection: Connection;
  /** Whether we have sent GOAWAY, or are about to. */
  refusesStreams: boolean;
  hasReceivedGoaway: boolean;
}

export function http2Server(limits: PortLimits, handle: RequestHandler): HttpServer {
  const server = createServer(sessionOptions(limits));
  const sessions = new Set<Session>();
  return {
    accept(connection) {
      const start = connection.guard((session: ServerHttp2Session) => {
        const state = { session, connection, refusesStreams: false, hasReceivedGoaway: false };
        sessions.add(state);
        session.once('close', () => sessions.delete(state));
        session.setLocalWindowSize(connectionWindowBytes);
        deferShutdown(state);
        limitPings(state);
        superviseLiveness(state);
        serveStreams(state, handle);
      });
      // The client has sent the HTTP/2 preface, but Node starts no session on a TLS socket unless ALPN negotiated h2.
      if (connection.socket instanceof TLSSocket) connection.socket.alpnProtocol = 'h2';
      // Node emits the session synchronously. The listener is removed so that it does not receive the next client's session.
      server.on('session', start);
      connection.guard(() => server.emit('connection', connection.socket))();
      server.off('session', start);
    },
    drain() {
      for (const state of sessions) goAway(state);
    },
  };
}

/**
 * Node closes or destroys a session from within nghttp2's callbacks, on a GOAWAY or a protocol error. If more frames
 * follow in the same read, that has corrupted Node's heap, which no test can rule out. So the shutdown is deferred.
 */
function deferShutdown(state: Session): void {
  const { session } = state;
  const destroy = session.destroy.bind(session);
  session.close = () => void (state.hasReceivedGoaway = true);
  session.destroy = (...reason) => {
    state.refusesStreams = true;
    setImmediate(destroy, ...reason);
  };
}

function goAway(state: Session, code: number = constants.NGHTTP2_NO_ERROR, reason?: Buffer): void {
  if (state.refusesStreams || state.session.destroyed) return;
  state.refusesStreams = true;
  state.session.goaway(code, 0, reason);
}

function ignore(): void {}

function serveStreams(state: Session, handle: RequestHandler): void {
  const { session, connection } = state;
  let abandonedBytes = 0;
  const onAbandoned = (unsentBytes: number): void => {
    abandonedBytes += unsentBytes;
    if (abandonedBytes > maxAbandonedBytes) goAway(state);
  };
  const serve = (stream: ServerHttp2Stream, rawHeaders: object): void => {
    stream.on('error', ignore);
    if (stream.closed) return void stream.destroy();
    // The GOAWAY tells the client that this stream was not processed. A reset is not safe within nghttp2's callback.
    if (state.refusesStreams) return void setImmediate(() => stream.close(constants.NGHTTP2_REFUSED_STREAM));
    const headers = rawHeaders as Headers;
    const rejection = admissionError(connection, headers);
    const exchange = new Http2Exchange(connection, stream, onAbandoned);
    if (rejection === undefined) return exchange.listen(handle, headers);
    // A rejection has no body, because flow control would let the client keep the stream open.
    rejectGrpc(exchange, rejection, isGrpc(headers) ? undefined : { ':status': String(rejection.http) });
    exchange.onClose();
  };
  session.on('stream', connection.guard(serve));
}

function admissionError(connection: Connection, headers: Headers): EtcdError | undefined {
  const { ':authority': authority = headers['host'] ?? '', ':scheme': scheme = '' } = headers;
  if (authority.length + scheme.length > maxOriginLength)
    return new EtcdError('invalid', `synod: the authority exceeds the limit of ${maxOriginLength} bytes.`);
  const reason = connection.rejectionReason();
  return reason === undefined ? undefined : new EtcdError('exhausted', `synod: ${reason}.`);
}

function limitPings(state: Session): void {
  const { session, connection } = state;
  const onPing = (): void => {
    connection.pingCount += 1;
    if (connection.pingCount <= maxPings) return;
    session.removeAllListeners('ping');
    // gRPC clients recognize this text and double their keepalive interval.
    goAway(state, constants.NGHTTP2_ENHANCE_YOUR_CALM, Buffer.from('too_many_pings'));
    connection.onTick = () => connection.drop(`it sent more than ${maxPings} PINGs per second`);
  };
  session.on('ping', connection.guard(onPing));
}

/**
 * Closes a connection when it is idle and either side has sent GOAWAY, or when the client does not acknowledge our
 * SETTINGS or our periodic PING.
 *
 * The PING doubles as a header timeout: Node does not report an unfinished header block, but such a block keeps the client
 * from sending the acknowledgement. The PING also detects sessions that nghttp2 has ended for a protocol error, which
 * Node may neither report nor close.
 */
function superviseLiveness(state: Session): void {
  const { session, connection } = state;
  const { socket, exchanges, responses, port } = connection;
  const { receiveTimeoutMs } = port.limits;
  let pendingAck: 'SETTINGS' | 'PING' | undefined = 'SETTINGS';
  let [waitedMs, writtenBeforePing] = [0, 0];
  const onAcknowledged = (): void => {
    pendingAck = undefined;
    waitedMs = 0;
  };
  session.once('localSettings', onAcknowledged);
  connection.onTick = (elapsedMs) => {
    const isIdle = exchanges.size === 0;
    if (isIdle && (state.refusesStreams || state.hasReceivedGoaway)) session.destroy();
    // A suspended client with open calls does not time out, provided that the PING was written to the socket.
    const isPaused = pendingAck === 'PING' && !isIdle && socket.bytesWritten > writtenBeforePing;
    waitedMs = isPaused ? 0 : waitedMs + elapsedMs;
    const pingIntervalMs = isIdle ? receiveTimeoutMs / 2 : 3 * receiveTimeoutMs;
    // A PING that is queued behind unread responses may take a long time to be sent.
    const timeoutMs =
      pendingAck === 'PING' && responses.unreadBytes > 0 ? 15 * receiveTimeoutMs : receiveTimeoutMs;
    if (waitedMs <= (pendingAck === undefined ? pingIntervalMs : timeoutMs)) return;
    if (pendingAck !== undefined)
      connection.drop(`it did not acknowledge ${pendingAck} within ${timeoutMs / 1000} s`);
    else if (session.destroyed) socket.destroy();
    else {
      pendingAck = 'PING';
      [waitedMs, writtenBeforePing] = [0, socket.bytesWritten];
      session.ping(onAcknowledged);
    }
  };
}

const withTrailers = { waitForTrailers: true, sendDate: false };
const headersOnly = { endStream: true, sendDate: false };

class Http2Exchange extends Exchange {
  readonly #stream: ServerHttp2Stream;
  readonly #onAbandoned: (bytes: number) => void;

  constructor(connection: Connection, stream: ServerHttp2Stream, onAbandoned: (bytes: number) => void) {
    super(connection);
    this.#stream = stream;
    this.#onAbandoned = onAbandoned;
  }

  listen(handle: RequestHandler, headers: Headers): void {
    const stream = this.#stream;
    this.receiver = handle(this, headers);
    const { connection } = this;
    stream.on(
      'data',
      connection.guard((bytes: Buffer) => this.receiver?.onData(bytes)),
    );
    // Node reports a reset with NO_ERROR as the end of the request.
    stream.on(
      'end',
      connection.guard(() => (stream.closed ? stream.destroy() : this.receiver?.end())),
    );
    stream.on(
      'close',
      connection.guard(() => {
        if (this.sendingBytes > 0) this.#onAbandoned(this.sendingBytes);
        this.onClose();
      }),
    );
  }

  respond(headers: ResponseHeaders, hasTrailers = false): void {
    if (!this.#stream.closed) this.#stream.respond(headers, hasTrailers ? withTrailers : undefined);
  }

  protected send(chunk: Uint8Array, written: () => void): void {
    // Node has already ended the response to a HEAD request.
    if (!this.#stream.writableEnded) this.#stream.write(chunk, written);
  }

  protected finish(trailers: ResponseHeaders | undefined): void {
    const stream = this.#stream;
    if (stream.closed) return;
    if (!stream.headersSent) {
      stream.respond(trailers, headersOnly);
      this.#stopRequest();
    } else if (trailers === undefined) stream.end(() => this.#stopRequest());
    else
      stream
        .on(
          'wantTrailers',
          this.connection.guard(() => {
            stream.sendTrailers(trailers);
            this.#stopRequest();
          }),
        )
        .end();
  }

  /** Tells the client not to send the rest of a request whose response is complete. */
  #stopRequest(): void {
    // Node submits trailers in a `setImmediate` callback, and the reset must follow them.
    if (!this.#stream.readableEnded) setImmediate(this.connection.guard(() => this.#stream.resume().close()));
  }
}
