import type { Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import type { Limits } from '../limits.js';
import { tlsHandshakeByte } from '../tcp/connection.js';
import type { CurrentCredentials } from './credentials.js';

export interface TlsServerOptions {
  /**
   * Receives a connection. It is normally a `TLSSocket`, whose certificate must still be checked. If the client does
   * not use TLS, it is a plain socket, so that the callback can send the client an error.
   */
  readonly accept: (socket: Socket) => void;
  /** Called with the reason when a TLS handshake fails. */
  readonly onFailure: (detail: string) => void;
  /** The ALPN protocols that a client may choose from. */
  readonly protocols?: readonly string[];
}

/** Returns a handler that runs the TLS handshake on each socket, with the current certificates. */
export function tlsServer(
  current: CurrentCredentials,
  { patience: timeoutMs }: Pick<Limits, 'patience'>,
  { accept, onFailure, protocols }: TlsServerOptions,
): (socket: Socket) => void {
  let active = current();
  const server = createTlsServer({
    ...active.options,
    ...(protocols && { ALPNProtocols: [...protocols] }),
    requestCert: true,
    // Accept an invalid certificate here, so that the client can be told why it is rejected: see `clientCertificateProblem`.
    rejectUnauthorized: false,
    handshakeTimeout: timeoutMs,
  });
  server.on('secureConnection', (socket) => {
    current.connections.add(socket);
    if (!socket.destroyed) accept(socket);
  });
  server.on('tlsClientError', ({ message }, socket) => {
    // Node leaves the socket open when a handshake times out.
    socket.destroy();
    onFailure(message);
  });
  return (socket) => {
    const latest = current();
    if (latest !== active) server.setSecureContext(latest.options);
    active = latest;
    const timer = setTimeout(() => socket.destroy(), timeoutMs);
    const cancelTimer = (): void => clearTimeout(timer);
    socket.once('close', cancelTimer);
    socket.on('error', () => undefined);
    socket.once('readable', () => {
      cancelTimer();
      const first: Buffer | null = socket.read();
      if (first === null) return;
      socket.unshift(first);
      if (first[0] === tlsHandshakeByte) server.emit('connection', socket);
      else accept(socket);
    });
  };
}
