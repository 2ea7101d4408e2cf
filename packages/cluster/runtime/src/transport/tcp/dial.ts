import { connect, type Socket } from 'node:net';
import { type ConnectionOptions, connect as connectSecurely } from 'node:tls';
import { tlsFailure } from '../tls/credentials.js';
import type { Address, Limits } from '../transport.js';
import type { Counters } from '../transport-statistics.js';
import type { ClientHello, NodeHello } from '../wire/wire-frame.js';
import { type Connection, connection, type Heard } from './connection.js';

/** The result of calling a node. */
export type Dialled =
  /** The node has sent its hello. Check it, then `trust` the connection. */
  | { readonly type: 'greeted'; readonly link: Connection; readonly hello: NodeHello }
  /** The node refuses to talk, with a reason. */
  | { readonly type: 'refused'; readonly reason: string; readonly message: string }
  /**
   * No node has answered. `code` is that of the system's error, `time-out`, `not-a-node`, `tls`,
   * `certificate` or `other-version`.
   */
  | { readonly type: 'failed'; readonly code: string; readonly detail: string };

export interface Call {
  readonly socket: Socket;
  /** Gives up, and closes the connection if there is one. */
  abort(): void;
}

/**
 * Calls a node and says hello.
 *
 * @param tls options for calling over TLS; undefined for a call that is not encrypted
 * @param settled called once, unless the call is aborted; it must set `onFrame` and `onClose` of the
 * connection at once
 */
export function dial(
  { host, port }: Address,
  hello: NodeHello | ClientHello,
  limits: Limits,
  counters: Counters,
  tls: ConnectionOptions | undefined,
  settled: (dialled: Dialled) => void,
): Call {
  let done = false;
  let link: Connection | undefined;
  const socket = tls === undefined ? connect({ host, port }) : connectSecurely({ ...tls, host, port });
  const settle = (dialled: Dialled): void => {
    if (done) return;
    done = true;
    clearTimeout(timer);
    if (dialled.type !== 'greeted') abandon();
    settled(dialled);
  };
  const abandon = (): void => {
    link?.close();
    socket.destroy();
  };
  const fail = (code: string, detail: string): void => settle({ type: 'failed', code, detail });
  const timer = setTimeout(() => fail('time-out', 'no connection was made in time'), limits.patience);

  socket.on('error', (error: NodeJS.ErrnoException) => {
    const { code = 'error', message } = error;
    const problem = tls && tlsFailure(error);
    // If a host has several addresses, the joint error has only a code.
    if (problem === undefined) fail(code, message === '' ? code : message);
    else fail(problem.code, problem.detail);
  });
  socket.once(tls === undefined ? 'connect' : 'secureConnect', () => {
    clearTimeout(timer);
    link = connection(socket, limits, counters);
    const made = link;
    made.onClose = ({ reason, detail }) => fail(reason === 'slow' ? 'time-out' : 'not-a-node', detail);
    made.onFrame = (frame) => settle(answered(made, frame));
    made.write(hello);
  });
  return {
    socket,
    abort() {
      done = true;
      clearTimeout(timer);
      abandon();
    },
  };
}

function answered(link: Connection, frame: Heard): Dialled {
  if (frame.type === 'hello' && frame.as === 'node') return { type: 'greeted', link, hello: frame };
  if (frame.type === 'refused') return frame;
  if (frame.type === 'other-version') {
    return {
      type: 'failed',
      code: 'other-version',
      detail: `it speaks version ${frame.version} of the protocol`,
    };
  }
  return { type: 'failed', code: 'not-a-node', detail: `it answered with a frame "${frame.type}"` };
}
