import { connect, type Socket } from 'node:net';
import { connect as connectSecurely, type TLSSocket } from 'node:tls';
import type { Address } from '../address.js';
import type { Limits } from '../limits.js';
import type { Counters } from '../statistics.js';
import { type TlsConnectOptions, tlsFailure } from '../tls/credentials.js';
import type { ClientHello, NodeHello } from '../wire/frame.js';
import { type Connection, createConnection, type ReceivedFrame } from './connection.js';

/** The result of dialling a node. */
export type DialResult =
  /** The node has sent its hello. Validate it, then call `markEstablished`. */
  | { readonly type: 'connected'; readonly connection: Connection; readonly hello: NodeHello }
  /** The node rejected the connection. */
  | { readonly type: 'refused'; readonly reason: string; readonly message: string }
  /**
   * The connection or the handshake failed. `code` is the system's error code, `time-out`, `not-a-node`, `tls`,
   * `certificate` or `other-version`.
   */
  | { readonly type: 'failed'; readonly code: string; readonly detail: string };

export interface DialAttempt {
  readonly socket: Socket;
  /** Aborts the attempt, and closes the connection if there is one. */
  abort(): void;
}

/**
 * Connects to a node and sends a hello.
 *
 * @param tls the TLS options, or undefined for an unencrypted connection
 * @param onResult called once, unless the attempt is aborted. It must set the connection's `onFrame` and `onClose`
 * synchronously
 */
export function dial(
  { host, port }: Address,
  hello: NodeHello | ClientHello,
  limits: Limits,
  counters: Counters,
  tls: TlsConnectOptions | undefined,
  onResult: (result: DialResult) => void,
): DialAttempt {
  let isSettled = false;
  let connection: Connection | undefined;
  const socket = tls === undefined ? connect({ host, port }) : connectSecurely({ ...tls, host, port });
  const settle = (result: DialResult): void => {
    if (isSettled) return;
    isSettled = true;
    clearTimeout(timer);
    if (result.type !== 'connected') abandon();
    onResult(result);
  };
  const abandon = (): void => {
    connection?.close();
    socket.destroy();
  };
  const fail = (code: string, detail: string): void => settle({ type: 'failed', code, detail });
  const timer = setTimeout(() => fail('time-out', 'connection timed out'), limits.patience);

  socket.on('error', (error: NodeJS.ErrnoException) => {
    const { code = 'error', message } = error;
    const problem = tls && tlsFailure(error);
    // If a host has several addresses, the aggregate error has only a code.
    if (problem === undefined) fail(code, message === '' ? code : message);
    else fail(problem.code, problem.detail);
  });
  socket.once(tls === undefined ? 'connect' : 'secureConnect', () => {
    tls?.connections.add(socket as TLSSocket);
    if (socket.destroyed) return fail('certificate', 'it is no longer trusted');
    clearTimeout(timer);
    connection = createConnection(socket, limits, counters);
    const connected = connection;
    connected.onClose = ({ reason, detail }) => fail(reason === 'slow' ? 'time-out' : 'not-a-node', detail);
    connected.onFrame = (frame) => settle(toDialResult(connected, frame));
    connected.write(hello);
  });
  return {
    socket,
    abort() {
      isSettled = true;
      clearTimeout(timer);
      abandon();
    },
  };
}

function toDialResult(connection: Connection, frame: ReceivedFrame): DialResult {
  if (frame.type === 'hello' && frame.as === 'node') return { type: 'connected', connection, hello: frame };
  if (frame.type === 'refused') return frame;
  if (frame.type === 'other-version') {
    return {
      type: 'failed',
      code: 'other-version',
      detail: `it uses protocol version ${frame.version}`,
    };
  }
  return {
    type: 'failed',
    code: 'not-a-node',
    detail: `it responded with an unexpected "${frame.type}" frame`,
  };
}
