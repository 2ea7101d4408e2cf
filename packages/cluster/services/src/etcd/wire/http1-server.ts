import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { Connection, HttpServer } from './connections.js';
import { Exchange, type Headers, type RequestHandler, type ResponseHeaders } from './exchange.js';
import type { PortLimits } from './limits.js';

/** Reading from a connection is paused while it has more than this many pipelined requests. */
const maxPipelined = 16;

export function http1Server({ receiveTimeoutMs }: PortLimits, handle: RequestHandler): HttpServer {
  const connections = new WeakMap<Socket, Connection>();
  const options = {
    maxHeaderSize: 16_384,
    headersTimeout: receiveTimeoutMs,
    connectionsCheckingInterval: Math.ceil(receiveTimeoutMs / 10),
    // A watch request is a long-lived stream, so `RequestReader` applies a per-message timeout instead.
    requestTimeout: 0,
  };
  const server = createServer(options, (request, response) => {
    const connection = connections.get(request.socket) as Connection;
    connection.guard(serveRequest)(connection, request, response, handle);
  });
  // Node starts checking `headersTimeout` on this event.
  server.emit('listening');
  return {
    accept(connection) {
      const { socket, exchanges } = connection;
      connections.set(socket, connection);
      server.emit('connection', socket);
      // Node resumes the socket after every request.
      socket.on('resume', () => exchanges.size > maxPipelined && socket.pause());
    },
    drain: () => void server.close(),
  };
}

function serveRequest(
  connection: Connection,
  request: IncomingMessage,
  response: ServerResponse,
  handle: RequestHandler,
): void {
  const { socket, exchanges } = connection;
  request.on('error', () => {});
  if (socket.destroyed) return;
  const rejection = connection.rejectionReason();
  // The 429 response to a pipelined request would be buffered behind the earlier responses, so drop the connection.
  if (rejection !== undefined && response.socket === null) return connection.drop(rejection);
  if (rejection !== undefined) {
    response.writeHead(429, { 'content-type': 'application/json', connection: 'close' });
    return void response.end(JSON.stringify({ code: 8, message: `synod: ${rejection}.` }));
  }
  const exchange = new Http1Exchange(connection, response);
  if (exchanges.size > maxPipelined) socket.pause();
  // Pipelined requests run one at a time: in order, and no faster than the client reads the responses.
  if (response.socket !== null) exchange.listen(request, handle);
  else response.once('socket', () => setImmediate(connection.guard(() => exchange.listen(request, handle))));
}

class Http1Exchange extends Exchange {
  readonly #response: ServerResponse;

  constructor(connection: Connection, response: ServerResponse) {
    super(connection);
    this.#response = response;
  }

  listen(request: IncomingMessage, handle: RequestHandler): void {
    if (this.isClosed) return;
    const { method, url, headers } = request;
    this.receiver = handle(this, { ...(headers as Headers), ':method': method, ':path': url });
    request.on(
      'data',
      this.connection.guard((bytes: Buffer) => this.receiver?.onData(bytes)),
    );
    request.on(
      'end',
      this.connection.guard(() => this.receiver?.end()),
    );
    this.#response.on('close', () => {
      this.connection.guard(() => this.onClose())();
      const { socket, exchanges, port } = this.connection;
      if (exchanges.size === maxPipelined) socket.resume();
      if (request.complete || socket.destroyed) return;
      // Node would keep discarding the rest of the body for as long as the client sends it, so limit the time.
      const timer = setTimeout(() => socket.destroy(), port.limits.receiveTimeoutMs).unref();
      request.once('end', () => clearTimeout(timer));
    });
  }

  respond({ ':status': status, ...headers }: ResponseHeaders): void {
    if (!this.isClosed) this.#response.writeHead(Number(status), headers);
  }

  protected send(chunk: Uint8Array, written: () => void): void {
    this.#response.write(chunk, written);
  }

  protected finish(): void {
    this.#response.end();
  }
}
