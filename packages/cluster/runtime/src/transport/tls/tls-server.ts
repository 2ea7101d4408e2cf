import type { Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { tlsBegins } from '../tcp/connection.js';
import type { Limits } from '../transport.js';
import type { CurrentCredentials } from './credentials.js';

export interface TlsCalls {
  /**
   * Takes a connection. It is a `TLSSocket`, whose certificate must still be checked; or a plain one, if the other side
   * talks no TLS, so that it can be told.
   */
  readonly accept: (socket: Socket) => void;
  /** Called with the reason for which a connection could not be encrypted. */
  readonly failed: (detail: string) => void;
  /** The protocols that a caller may choose from (ALPN). */
  readonly protocols?: readonly string[];
}

/** Takes connections, and encrypts each with the current certificates. */
export function tlsServer(
  current: CurrentCredentials,
  { patience }: Pick<Limits, 'patience'>,
  { accept, failed, protocols }: TlsCalls,
): (socket: Socket) => void {
  let used = current();
  const server = createTlsServer({
    ...used.options,
    ...(protocols && { ALPNProtocols: [...protocols] }),
    requestCert: true,
    // Who sends a wrong certificate is told so: see `callerProblem`.
    rejectUnauthorized: false,
    handshakeTimeout: patience,
  });
  server.on('secureConnection', accept);
  server.on('tlsClientError', ({ message }, socket) => {
    // Node leaves the socket open when a handshake times out.
    socket.destroy();
    failed(message);
  });
  return (socket) => {
    const now = current();
    if (now !== used) server.setSecureContext(now.options);
    used = now;
    const timer = setTimeout(() => socket.destroy(), patience);
    const over = (): void => clearTimeout(timer);
    socket.once('close', over);
    socket.on('error', () => undefined);
    socket.once('readable', () => {
      over();
      const first: Buffer | null = socket.read();
      if (first === null) return;
      socket.unshift(first);
      if (first[0] === tlsBegins) server.emit('connection', socket);
      else accept(socket);
    });
  };
}
