import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { type Address, type NodeLog, RuntimeError, type TlsFiles } from '@synod/runtime';
import {
  clientCertificateProblem,
  connectionLimiter,
  createRateLimitedLog,
  credentials,
  formatAddress,
  hostToBind,
  tlsServer,
} from '@synod/runtime/internal';
import { Connections } from './connections.js';
import { EtcdError } from './errors.js';
import type { Exchange, Headers, Receiver } from './exchange.js';
import { handleGrpc, isGrpc, rejectGrpc } from './grpc.js';
import { http1Server } from './http1-server.js';
import { http2Server } from './http2-server.js';
import { type Endpoints, handleJson, rejectJson } from './json-gateway.js';
import { type PortLimits, portLimits } from './limits.js';
import type { StartHandler } from './methods.js';

export interface PortOptions {
  readonly id: string;
  readonly address: Address;
  readonly tls: TlsFiles | undefined;
  readonly insecure?: boolean | undefined;
  readonly log: NodeLog;
  /** Starts handling an API call. */
  readonly begin: StartHandler;
  readonly endpoints: Endpoints;
  /** Default: `portLimits()`, which assumes the store's default request limit. */
  readonly limits?: PortLimits;
}

export interface Port {
  readonly port: number;
  /** Stops accepting connections, and tells clients to send new calls to another member. */
  drain(): void;
  /** Closes all connections. */
  close(): void;
}

/** The time that a client has for the TLS handshake, and to send its first bytes. */
const handshakeTimeoutMs = 10_000;

/** How long a rejected client stays connected, so that its first call can return the reason. */
const rejectionLingerMs = 1000;

/** Probes are served even at the connection limit, so that an orchestrator does not restart a busy member. */
const probePath = /^\/(?:health|livez|readyz)(?:$|[/?])/;

/**
 * Serves the etcd API on one port: gRPC over HTTP/2, and the JSON gateway over HTTP/1.1 or HTTP/2.
 *
 * @throws RuntimeError if the address or the certificates cannot be used
 */
export async function openPort(options: PortOptions): Promise<Port> {
  const { id, address, tls, log, begin, endpoints, limits = portLimits() } = options;
  const tlsCredentials = tls && credentials(tls, { member: id });
  const sockets = new Set<Socket>();
  const rateLimitedLog = createRateLimitedLog(log);
  const logRejection = (detail: string): void =>
    rateLimitedLog('etcd', {
      level: 'warn',
      event: 'etcd-refused',
      fields: { detail },
      message: `rejected an etcd client: ${detail}`,
    });
  const servers = httpServers(limits, logRejection, (exchange, headers, isGrpcCall) =>
    isGrpcCall ? handleGrpc(exchange, headers, begin) : handleJson(exchange, headers, begin, endpoints),
  );
  const rejecting = rejectingServers(options, logRejection);
  const drain = (): void => {
    servers.drain();
    rejecting.drain();
  };
  const accept = (socket: Socket): void =>
    detectHttpVersion(socket, (isHttp2) => {
      const problem = tls === undefined ? undefined : checkClientCertificate(socket);
      if (problem !== undefined) {
        logRejection(problem);
        return rejecting.accept(socket, isHttp2, new EtcdError('unauthenticated', `synod: ${problem}.`));
      }
      const refusal = connectionGuard.refusal(socket);
      if (refusal === undefined) servers.accept(socket, isHttp2);
      else rejecting.accept(socket, isHttp2, new EtcdError('unavailable', `synod: ${refusal}.`));
    });
  const tlsOptions = { accept, onFailure: logRejection, protocols: ['h2', 'http/1.1'] };
  const onConnection =
    tlsCredentials === undefined
      ? accept
      : tlsServer(tlsCredentials, { patience: handshakeTimeoutMs }, tlsOptions);
  const server = createServer({ noDelay: true, keepAlive: true, keepAliveInitialDelay: 15_000 }, (socket) => {
    sockets.add(socket);
    socket.once('close', () => sockets.delete(socket));
    onConnection(socket);
  });
  const connectionGuard = connectionLimiter.guard(server, { name: 'etcd', log });
  try {
    await once(server.listen(address.port, await hostToBind(address, options)), 'listening');
  } catch (cause) {
    drain();
    if (cause instanceof RuntimeError) throw cause;
    const { code, message: detail } = cause as NodeJS.ErrnoException;
    const reason = code === 'EADDRINUSE' ? 'the address is already in use' : detail;
    const message = `cannot serve the etcd API on ${formatAddress(address)}: ${reason}. Set "etcd" to another address.`;
    throw new RuntimeError('address-in-use', message, { cause });
  }
  return {
    port: (server.address() as AddressInfo).port,
    drain() {
      server.close();
      drain();
    },
    close() {
      for (const socket of sockets) socket.destroy();
    },
  };
}

/** Creates an HTTP/1.1 and an HTTP/2 server that share one set of limits. */
function httpServers(
  limits: PortLimits,
  report: (reason: string) => void,
  handle: (exchange: Exchange, headers: Headers, isGrpcCall: boolean) => Receiver | undefined,
): { accept(socket: Socket, isHttp2: boolean): void; drain(): void } {
  const connections = new Connections(limits, report);
  const http1 = http1Server(limits, (exchange, headers) => handle(exchange, headers, false));
  const http2 = http2Server(limits, (exchange, headers) => handle(exchange, headers, isGrpc(headers)));
  return {
    accept: (socket, isHttp2) => (isHttp2 ? http2 : http1).accept(connections.add(socket)),
    drain() {
      http1.drain();
      http2.drain();
    },
  };
}

/**
 * Answers each call from a rejected client with an error that gives the reason, because clients do not show the text of
 * a GOAWAY. These servers have small limits of their own, so unauthenticated clients cannot use up the budget of other
 * clients.
 */
function rejectingServers(
  { begin, endpoints }: PortOptions,
  report: (reason: string) => void,
): { accept(socket: Socket, isHttp2: boolean, reason: EtcdError): void; drain(): void } {
  const reasons = new WeakMap<Socket, EtcdError>();
  const limits = { ...portLimits(), maxCallsPerConnection: 128, maxCalls: 4096 };
  const servers = httpServers(limits, report, (exchange, headers, isGrpcCall) => {
    const reason = reasons.get(exchange.connection.socket) as EtcdError;
    if (isGrpcCall) return rejectGrpc(exchange, reason);
    const isProbe = reason.http === 503 && probePath.test(headers[':path'] ?? '');
    return isProbe ? handleJson(exchange, headers, begin, endpoints) : rejectJson(exchange, reason);
  });
  return {
    accept(socket, isHttp2, reason) {
      reasons.set(socket, reason);
      servers.accept(socket, isHttp2);
      setTimeout(() => socket.destroy(), rejectionLingerMs).unref();
    },
    drain: () => servers.drain(),
  };
}

const preface = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');

/** Detects the HTTP version from the first bytes, without consuming them. */
function detectHttpVersion(socket: Socket, onDetected: (isHttp2: boolean) => void): void {
  const timer = setTimeout(() => socket.destroy(), handshakeTimeoutMs);
  socket.once('close', () => clearTimeout(timer));
  socket.on('error', () => {});
  let firstBytes = Buffer.alloc(0);
  const onReadable = (): void => {
    firstBytes = Buffer.concat([firstBytes, (socket.read() as Buffer | null) ?? Buffer.alloc(0)]);
    const isHttp2 = preface.subarray(0, firstBytes.length).equals(firstBytes.subarray(0, preface.length));
    if (isHttp2 && firstBytes.length < preface.length) return;
    clearTimeout(timer);
    socket.off('readable', onReadable);
    socket.unshift(firstBytes);
    onDetected(isHttp2);
  };
  socket.on('readable', onReadable);
}

function checkClientCertificate(socket: Socket): string | undefined {
  if (!(socket instanceof TLSSocket))
    return 'this member requires TLS with a client certificate; use an https:// endpoint';
  // Go clients also withhold a certificate if its issuer is not among the CAs that the server advertises.
  if (socket.getPeerX509Certificate() === undefined)
    return "no client certificate was presented; this member requires one signed by the cluster's certificate authority";
  const problem = clientCertificateProblem(socket);
  return problem && `the client certificate was rejected: ${problem}`;
}
