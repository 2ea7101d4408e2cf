import type { Socket } from 'node:net';
import { backoffDelay, defaultTiming, type Greeting, type NodeId, saysTheSame } from '@synod/roles';
import { RuntimeError } from '../../runtime-error.js';
import type { Way } from '../sender.js';
import { callOptions } from '../tls/credentials.js';
import { type Address, addressText, defaultLimits } from '../transport.js';
import { encodeFrame } from '../wire/codec.js';
import { greetingVersion, type NodeHello, wireVersion } from '../wire/wire-frame.js';
import type { Connection } from './connection.js';
import { type Dialled, dial } from './dial.js';
import { helloProblem, type TcpContext } from './tcp-context.js';

/**
 * A node that has just started believes that another process has its id only after being told so many times
 * in a row. The first time, the other process may be the node itself before it was killed, if its last bytes
 * are still being read.
 */
const duplicatesBelieved = 5;

/** The connection to another node over TCP. */
export interface Peer extends Way {
  /** Calls the node, and calls again whenever the connection is lost. */
  start(): void;
  stop(): void;
  /** Calls now instead of waiting. The other node has called, so it can be reached. */
  callNow(): void;
  /** Sends this node's greeting, if it is new to the other. */
  greet(): void;
}

/**
 * Calls another node. This connection only sends; the other node makes its own to answer.
 *
 * @param address returns the address; asked before each call
 */
export function peer(context: TcpContext, node: NodeId, address: () => Address): Peer {
  const { limits, counters, credentials, log } = context;
  const greetings = greeter(context, node);
  const written = (frames: number): void => {
    counters.sent += frames;
  };
  const box = outbox(limits.queue, written, () => greetings.first());
  let known = false;
  let duplicates = 0;
  let stop: (() => void) | undefined;
  const again = redial(context, () => call());

  const call = (): void => {
    const where = address();
    const tls = credentials && callOptions(credentials, where, node);
    const made = dial(where, greetings.hello(), limits, counters, tls, (dialled) => {
      if (dialled.type === 'greeted' && agreed(context, node, dialled.link, dialled.hello)) {
        greetings.connected(dialled.hello);
        talk(dialled.link);
        return;
      }
      if (greetings.isOlder(dialled)) return call();
      if (dialled.type !== 'greeted') complain(context, node, where, dialled);
      duplicates = dialled.type === 'refused' && dialled.reason === 'duplicate-id' ? duplicates + 1 : 0;
      callLater();
      // A node that was accepted before may go on: the process that came later must stop.
      if (!known && duplicates === duplicatesBelieved) context.fail(duplicate(context.id, node, where));
    });
    context.track(made.socket);
    stop = () => made.abort();
  };
  const callLater = (): void => {
    again.later();
    stop = again.stop;
  };
  const talk = (link: Connection): void => {
    if (known) counters.reconnects += 1;
    known = true;
    again.reached();
    link.onFrame = ({ type }) => link.close('unexpected', `a frame "${type}" came where only pongs do`);
    link.onClose = ({ reason, detail }) => {
      box.attach(undefined);
      const fields = { node, detail, ...(reason === undefined ? {} : { reason }) };
      log({ level: 'warn', event: 'disconnected', fields });
      callLater();
    };
    stop = () => {
      link.onClose = () => undefined;
      box.flush();
      box.attach(undefined);
      link.close(undefined, 'stopped', []);
    };
    log({ level: 'info', event: 'connected', fields: { node, remote: link.remote } });
    link.trust();
    box.attach(link.socket);
  };
  return {
    send(bytes) {
      counters.dropped['queue-full'] += box.push(bytes);
    },
    greet: () => box.wake(),
    start: call,
    stop: () => stop?.(),
    callNow: again.now,
  };
}

/**
 * Decides when to call a node again: after a random time that grows with every failure, or as soon as `now`
 * is called.
 */
function redial(
  { limits, random }: TcpContext,
  call: () => void,
): Readonly<Record<'later' | 'now' | 'reached' | 'stop', () => void>> {
  const timing = { ...defaultTiming, backoff: limits.backoff };
  let attempts = 0;
  let timer: NodeJS.Timeout | undefined;
  const stop = (): void => {
    clearTimeout(timer);
    timer = undefined;
  };
  const now = (): void => {
    if (timer === undefined) return;
    stop();
    call();
  };
  return {
    now,
    stop,
    later() {
      timer = setTimeout(now, backoffDelay(timing, attempts, random()));
      attempts += 1;
    },
    reached() {
      attempts = 0;
    },
  };
}

function duplicate(id: NodeId, node: NodeId, address: Address): RuntimeError {
  const message = `another process runs as ${id}: ${node} at ${addressText(address)} is connected to it, and it is alive. Stop one of the two; each needs an id and a ledger of its own.`;
  return new RuntimeError('duplicate-id', message);
}

/** Whether the right node has answered. If not, the connection is closed. */
function agreed(context: TcpContext, node: NodeId, link: Connection, hello: NodeHello): boolean {
  const problem = helloProblem(hello, context, node);
  if (problem === undefined) return true;
  const { reason, message } = problem;
  link.onClose = () => undefined;
  link.close(reason, message);
  const fields = { node, remote: link.remote, reason, detail: message };
  context.logSparingly(`refused ${reason} ${node}`, { level: 'error', event: 'refused', fields });
  return false;
}

/** Logs the reason for which there is no connection to a node. */
function complain(
  context: TcpContext,
  node: NodeId,
  address: Address,
  dialled: Exclude<Dialled, { readonly type: 'greeted' }>,
): void {
  const called = { node, remote: addressText(address) };
  if (dialled.type === 'failed') {
    const fields = { ...called, reason: dialled.code, detail: dialled.detail };
    context.logSparingly(`unreachable ${node}`, { level: 'warn', event: 'unreachable', fields });
    return;
  }
  context.counters.refusedByOthers += 1;
  const fields = { ...called, reason: dialled.reason, detail: dialled.message };
  context.logSparingly(`by other ${dialled.reason} ${node}`, {
    level: 'error',
    event: 'refused-by-other',
    fields,
  });
}

/** Greets one node, over one connection after the other. Older programs are not greeted. */
interface Greeter {
  /** The hello for the next call. */
  hello(): NodeHello;
  /**
   * Whether the other node refused the last hello because its program is older. The next hello will suit it.
   */
  isOlder(dialled: Dialled): boolean;
  /** Call it for each new connection. */
  connected(hello: NodeHello): void;
  /** The greeting that must come before anything else, if it is new to the other node. */
  first(): Buffer | undefined;
}

function greeter(context: TcpContext, node: NodeId): Greeter {
  let version: NodeHello['version'] = greetingVersion;
  let greets = false;
  let told: Greeting | undefined;
  return {
    hello() {
      const { hello } = context;
      greets = context.greeting(node) !== undefined && version === greetingVersion;
      // The other program may be upgraded, so the call after this one tries the new version again.
      version = greetingVersion;
      return greets ? { ...hello, version } : hello;
    },
    isOlder(dialled) {
      if (!greets || dialled.type !== 'refused' || dialled.reason !== 'other-version') return false;
      version = wireVersion;
      return true;
    },
    connected(hello) {
      ({ version } = hello);
      told = undefined;
    },
    first() {
      const greeting = version === greetingVersion ? context.greeting(node) : undefined;
      if (greeting === undefined || saysTheSame(greeting, told)) return undefined;
      told = greeting;
      return encodeFrame({ type: 'greeting', ...greeting });
    },
  };
}

/** Frames on their way to one node. They survive the loss of a connection. */
interface Outbox {
  /**
   * Adds a frame at the end.
   *
   * @returns the number of frames dropped, the oldest first, because too much was waiting
   */
  push(bytes: Buffer): number;
  /**
   * Sends frames over this connection from now on, or over none. Frames handed to an earlier one may be lost.
   */
  attach(socket: Socket | undefined): void;
  /** Writes the waiting frames now. */
  flush(): void;
  /** Writes the waiting frames, and the one of `first`, as soon as the current callback is over. */
  wake(): void;
}

/**
 * Writes all frames of one callback at once, and none while the operating system accepts no more.
 *
 * @param limit the number of bytes that may wait
 * @param onWrite called with the number of frames written
 * @param first returns the frame that must come before the others, if any
 */
function outbox(
  limit: number,
  onWrite: (frames: number) => void,
  first: () => Buffer | undefined = () => undefined,
): Outbox {
  let waiting: Buffer[] = [];
  let size = 0;
  let socket: Socket | undefined;
  let scheduled = false;

  const flush = (): void => {
    scheduled = false;
    if (!socket?.writable || socket.writableNeedDrain) return;
    const before = first();
    if (before === undefined && waiting.length === 0) return;
    socket.write(Buffer.concat(before === undefined ? waiting : [before, ...waiting]));
    if (waiting.length > 0) onWrite(waiting.length);
    waiting = [];
    size = 0;
  };
  const wake = (): void => {
    if (socket === undefined || scheduled) return;
    scheduled = true;
    process.nextTick(flush);
  };
  return {
    push(bytes) {
      waiting.push(bytes);
      size += bytes.length;
      let dropped = 0;
      // A node that is away for long is told everything anew.
      const most = socket === undefined ? Math.min(limit, defaultLimits.queue) : limit;
      while (size > most && waiting.length > dropped) {
        size -= waiting[dropped]?.length ?? 0;
        dropped += 1;
      }
      if (dropped > 0) waiting = waiting.slice(dropped);
      wake();
      return dropped;
    },
    attach(to) {
      socket?.off('drain', flush);
      socket = to;
      socket?.on('drain', flush);
      flush();
    },
    flush,
    wake,
  };
}
