import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { type Address, addressText, type NodeLog, RuntimeError, type TlsFiles } from '@synod/runtime';
import {
  callerProblem,
  connectionLimiter,
  credentials,
  logSparingly,
  tlsServer,
} from '@synod/runtime/internal';
import { EtcdError } from './etcd-errors.js';
import type { Begin } from './etcd-methods.js';
import type { Exchange, Headers, Receiver } from './exchange.js';
import { answerGrpc, isGrpc, refuseGrpc } from './grpc.js';
import { http1Server } from './http1-server.js';
import { http2Server } from './http2-server.js';
import { answerJson, type Pages, refuse } from './json-gateway.js';
import { Connections } from './port-connections.js';
import { type PortLimits, portLimits } from './port-limits.js';

export interface PortOptions {
  readonly id: string;
  readonly address: Address;
  readonly tls: TlsFiles | undefined;
  readonly log: NodeLog;
  readonly begin: Begin;
  readonly pages: Pages;
  /** Default: `portLimits()`, which also takes the store's request limit. */
  readonly limits?: PortLimits;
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

/** The time for which a refused client stays connected, so that its first call can be told the reason. */
const refusalMs = 1000;

/** Probes are answered at the connection limit, so that an orchestrator does not restart a busy member. */
const probePath = /^\/(?:health|livez|readyz)(?:$|\?)/;

/**
 * Listens for gRPC, which is HTTP/2, and for JSON over either version of HTTP.
 *
 * @throws RuntimeError if the address or the certificates cannot be used
 */
export async function openPort(options: PortOptions): Promise<Port> {
  const { id, address, tls, log, begin, pages, limits = portLimits() } = options;
  const secure = tls && credentials(tls, { member: id });
  const sockets = new Set<Socket>();
  const sparingly = logSparingly(log);
  const refused = (detail: string): void =>
    sparingly('etcd', {
      level: 'warn',
      event: 'etcd-refused',
      fields: { detail },
      message: `a client of etcd's protocol was refused: ${detail}`,
    });
  const served = httpServers(limits, refused, (exchange, headers, isGrpcCall) =>
    isGrpcCall ? answerGrpc(exchange, headers, begin) : answerJson(exchange, headers, begin, pages),
  );
  const refusing = refusingServers(options, refused);
  const drain = (): void => {
    served.drain();
    refusing.drain();
  };
  const accept = (socket: Socket): void =>
    whenKnown(socket, (isHttp2) => {
      const problem = tls === undefined ? undefined : problemOf(socket);
      if (problem !== undefined) {
        refused(problem);
        return refusing.accept(socket, isHttp2, new EtcdError('unauthenticated', `synod: ${problem}.`));
      }
      const excess = guarded.refusal(socket);
      if (excess === undefined) served.accept(socket, isHttp2);
      else refusing.accept(socket, isHttp2, new EtcdError('unavailable', `synod: ${excess}.`));
    });
  const calls = { accept, failed: refused, protocols: ['h2', 'http/1.1'] };
  const take = secure === undefined ? accept : tlsServer(secure, { patience }, calls);
  const server = createServer({ noDelay: true, keepAlive: true, keepAliveInitialDelay: 15_000 }, (socket) => {
    sockets.add(socket);
    socket.once('close', () => sockets.delete(socket));
    take(socket);
  });
  const guarded = connectionLimiter.guard(server, { name: 'etcd', log });
  try {
    await once(server.listen(address.port, address.host), 'listening');
  } catch (cause) {
    drain();
    const { code, message: detail } = cause as NodeJS.ErrnoException;
    const why = code === 'EADDRINUSE' ? 'another process listens there' : detail;
    const message = `etcd's protocol cannot be served at ${addressText(address)}: ${why}. Give another address for etcd.`;
    throw new RuntimeError('address-in-use', message, { cause });
  }
  return {
    port: (server.address() as AddressInfo).port,
    sendAway() {
      server.close();
      drain();
    },
    close() {
      for (const socket of sockets) socket.destroy();
    },
  };
}

/** Serves both versions of HTTP within one set of limits. */
function httpServers(
  limits: PortLimits,
  report: (reason: string) => void,
  answer: (exchange: Exchange, headers: Headers, isGrpcCall: boolean) => Receiver | undefined,
): { accept(socket: Socket, isHttp2: boolean): void; drain(): void } {
  const connections = new Connections(limits, report);
  const http1 = http1Server(limits, (exchange, headers) => answer(exchange, headers, false));
  const http2 = http2Server(limits, (exchange, headers) => answer(exchange, headers, isGrpc(headers)));
  return {
    accept: (socket, isHttp2) => (isHttp2 ? http2 : http1).accept(connections.add(socket)),
    drain() {
      http1.drain();
      http2.drain();
    },
  };
}

/**
 * Answers each call of a refused client with the reason, because clients do not show the text of a GOAWAY. These servers
 * have small limits of their own, so unauthenticated clients use no budget that others need.
 */
function refusingServers(
  { begin, pages }: PortOptions,
  report: (reason: string) => void,
): { accept(socket: Socket, isHttp2: boolean, reason: EtcdError): void; drain(): void } {
  const reasons = new WeakMap<Socket, EtcdError>();
  const limits = { ...portLimits(), maxCallsPerConnection: 128, maxCalls: 4096 };
  const servers = httpServers(limits, report, (exchange, headers, isGrpcCall) => {
    const reason = reasons.get(exchange.connection.socket) as EtcdError;
    if (isGrpcCall) return refuseGrpc(exchange, reason);
    const isProbe = reason.http === 503 && probePath.test(headers[':path'] ?? '');
    return isProbe ? answerJson(exchange, headers, begin, pages) : refuse(exchange, reason);
  });
  return {
    accept(socket, isHttp2, reason) {
      reasons.set(socket, reason);
      servers.accept(socket, isHttp2);
      setTimeout(() => socket.destroy(), refusalMs).unref();
    },
    drain: () => servers.drain(),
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
  if (!(socket instanceof TLSSocket))
    return 'this member requires TLS with a client certificate; use an https:// endpoint';
  // Go clients also withhold a certificate whose authority the server does not list.
  if (socket.getPeerX509Certificate() === undefined)
    return "no client certificate was presented; this member requires one signed by the cluster's certificate authority";
  const problem = callerProblem(socket);
  return problem && `the client certificate was rejected: ${problem}`;
}
