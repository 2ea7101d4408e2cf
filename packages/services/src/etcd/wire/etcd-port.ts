import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { createServer as createHttp2Server, type Http2Server, type Http2Session } from 'node:http2';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { type Address, addressText, type NodeLog, RuntimeError, type TlsFiles } from '@synod/runtime';
import { callerProblem, credentials, logSparingly, tlsServer } from '@synod/runtime/internal';
import type { Begin } from './etcd-methods.js';
import { answerGrpc } from './grpc.js';
import { answerJson, type Pages } from './json-gateway.js';

export interface PortOptions {
  readonly id: string;
  readonly address: Address;
  readonly tls: TlsFiles | undefined;
  readonly log: NodeLog;
  readonly begin: Begin;
  readonly pages: Pages;
}

export interface Port {
  readonly port: number;
  /** Takes no more connections, and tells clients to begin their next calls elsewhere. */
  sendAway(): void;
  /** Ends all connections. */
  close(): void;
}

/** The time that a caller has to say who it is, and what it talks, in milliseconds. */
const patience = 10_000;

/**
 * Listens for gRPC, which is HTTP/2, and for JSON over either version of HTTP.
 *
 * @throws RuntimeError if the address or the certificates cannot be used
 */
export async function openPort(options: PortOptions): Promise<Port> {
  const { id, address, tls, log, begin, pages } = options;
  const sessions = new Set<Http2Session>();
  const sockets = new Set<Socket>();
  const http2 = http2Server(options, sessions);
  const http1 = createHttpServer({ requestTimeout: 0 }, (request, response) => {
    const { method = '', url = '', headers } = request;
    const respond = (status: number, type: string): void =>
      void response.writeHead(status, { 'content-type': type });
    answerJson({ method, url, headers, request, response, respond }, begin, pages);
  });
  const sparingly = logSparingly(log);
  const refused = (detail: string): void =>
    sparingly('etcd', {
      level: 'warn',
      event: 'etcd-refused',
      fields: { detail },
      message: `a client of etcd's protocol was refused: ${detail}`,
    });
  const accept = (socket: Socket): void =>
    whenKnown(socket, (isHttp2) => {
      const problem = tls === undefined ? undefined : problemOf(socket);
      if (problem === undefined) return void (isHttp2 ? http2 : http1).emit('connection', socket);
      refused(problem);
      turnAway(socket, isHttp2, `synod: ${problem}.`);
    });
  const calls = { accept, failed: refused, protocols: ['h2', 'http/1.1'] };
  const take = tls === undefined ? accept : tlsServer(credentials(tls, { member: id }), { patience }, calls);
  const server = createServer({ noDelay: true, keepAlive: true, keepAliveInitialDelay: 15_000 }, (socket) => {
    sockets.add(socket);
    socket.once('close', () => sockets.delete(socket));
    take(socket);
  });
  try {
    await once(server.listen(address.port, address.host), 'listening');
  } catch (cause) {
    const { code, message: detail } = cause as NodeJS.ErrnoException;
    const why = code === 'EADDRINUSE' ? 'another process listens there' : detail;
    const message = `etcd's protocol cannot be served at ${addressText(address)}: ${why}. Give another address for etcd.`;
    throw new RuntimeError('address-in-use', message, { cause });
  }
  // Such as too many open files: the connections that are there go on.
  server.on('error', ({ message }) => refused(message));
  return {
    port: (server.address() as AddressInfo).port,
    sendAway() {
      server.close();
      for (const session of sessions) session.close();
    },
    close() {
      for (const socket of sockets) socket.destroy();
    },
  };
}

function http2Server({ begin, pages }: PortOptions, sessions: Set<Http2Session>): Http2Server {
  // Node's own limits are for browsers: one connection of a Go client has thousands of streams, and cancels many.
  const limits = { maxSessionMemory: 4096, streamResetBurst: 1_000_000, streamResetRate: 1_000_000 };
  const settings = { initialWindowSize: 1_048_576, maxConcurrentStreams: 65_536 };
  const server = createHttp2Server({ ...limits, settings });
  server.on('session', (session) => {
    sessions.add(session);
    session.once('close', () => sessions.delete(session));
    session.setLocalWindowSize(16_777_216);
  });
  server.on('stream', (stream, headers) => {
    stream.on('error', () => {});
    if (headers['content-type']?.startsWith('application/grpc') === true)
      return answerGrpc(stream, headers, begin);
    const { ':method': method = '', ':path': url = '' } = headers;
    const respond = (status: number, type: string): void =>
      stream.respond({ ':status': status, 'content-type': type });
    answerJson({ method, url, headers, request: stream, response: stream, respond }, begin, pages);
  });
  return server;
}

/** HTTP/2 begins so, and no request of HTTP/1. */
const preface = 'PRI';

/** Tells by the first bytes which version a caller talks. They stay there to be read. */
function whenKnown(socket: Socket, known: (isHttp2: boolean) => void): void {
  const timer = setTimeout(() => socket.destroy(), patience);
  socket.once('close', () => clearTimeout(timer));
  socket.on('error', () => {});
  const look = (): void => {
    const first = socket.read(preface.length) as Buffer | null;
    if (first === null) return;
    clearTimeout(timer);
    socket.off('readable', look);
    socket.unshift(first);
    known(first.toString('latin1') === preface);
  };
  socket.on('readable', look);
}

function problemOf(socket: Socket): string | undefined {
  if (!(socket instanceof TLSSocket)) return 'this store has certificates, and the client talks no TLS';
  const problem = callerProblem(socket);
  return problem && `the certificate of the client is not accepted: ${problem}`;
}

/** Says why, and reads nothing of what the caller has sent. */
function turnAway(socket: Socket, isHttp2: boolean, reason: string): void {
  // Empty settings, with which a server must begin; then GOAWAY, with the code for too little security, and the reason.
  const frames = Buffer.from(
    `000000040000000000 000000070000000000 00000000 0000000c`.replaceAll(' ', ''),
    'hex',
  );
  frames.writeUIntBE(8 + Buffer.byteLength(reason), 9, 3);
  socket.write(isHttp2 ? frames : 'HTTP/1.1 403 Forbidden\r\nconnection: close\r\n\r\n');
  socket.end(reason);
  socket.resume();
  setTimeout(() => socket.destroy(), 1000).unref();
}
