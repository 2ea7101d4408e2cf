import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { constants, createServer as createHttp2Server, type Http2Session } from 'node:http2';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { type Address, addressText, type NodeLog, RuntimeError, type TlsFiles } from '@synod/runtime';
import { callerProblem, credentials, logSparingly, tlsServer } from '@synod/runtime/internal';
import type { Begin } from './etcd-methods.js';
import { type Answer, answerHttp1 } from './exchange.js';
import { answerGrpc } from './grpc.js';
import { http2Server } from './http2-server.js';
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
  const asJson: Answer = (exchange) => answerJson(exchange, begin, pages);
  const answer: Answer = (exchange) =>
    exchange.headers['content-type']?.startsWith('application/grpc') === true
      ? answerGrpc(exchange, begin)
      : asJson(exchange);
  const http2 = http2Server(answer).on('session', (session) => {
    sessions.add(session);
    session.once('close', () => sessions.delete(session));
  });
  // The request of a watch has no end.
  const http1 = createHttpServer({ requestTimeout: 0 }, (request, response) => {
    request.socket.setTimeout(0);
    answerHttp1(request, response, asJson);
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
      if (problem !== undefined) {
        refused(problem);
        turnAway(socket, isHttp2, `synod: ${problem}.`);
      } else if (isHttp2) http2.emit('connection', socket);
      else http1.emit('connection', socket.setTimeout(patience));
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

const preface = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');

/** Tells by the first bytes which version a caller talks. They stay there to be read. */
function whenKnown(socket: Socket, known: (isHttp2: boolean) => void): void {
  const timer = setTimeout(() => socket.destroy(), patience);
  socket.once('close', () => clearTimeout(timer));
  socket.on('error', () => {});
  let first = Buffer.alloc(0);
  const look = (): void => {
    first = Buffer.concat([first, (socket.read() as Buffer | null) ?? Buffer.alloc(0)]);
    const isHttp2 = preface.subarray(0, first.length).equals(first.subarray(0, preface.length));
    if (isHttp2 && first.length < preface.length) return;
    clearTimeout(timer);
    socket.off('readable', look);
    socket.unshift(first);
    known(isHttp2);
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
  if (isHttp2)
    createHttp2Server()
      .on('session', (session) =>
        session.goaway(constants.NGHTTP2_INADEQUATE_SECURITY, 0, Buffer.from(reason)),
      )
      .emit('connection', socket);
  else socket.end(`HTTP/1.1 403 Forbidden\r\nconnection: close\r\n\r\n${reason}\n`).resume();
  setTimeout(() => socket.destroy(), 1000).unref();
}
