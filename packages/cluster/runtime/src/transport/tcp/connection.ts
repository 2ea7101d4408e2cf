import type { Socket } from 'node:net';
import { addressText, helloLimit, type Limits } from '../transport.js';
import type { Counters, RefusalReason } from '../transport-statistics.js';
import { decodeFrame, encodeFrame } from '../wire/codec.js';
import { type FrameReader, frameReader } from '../wire/frame-reader.js';
import type { Decoded, Frame } from '../wire/wire-frame.js';
import { frameWriter } from './frame-writer.js';
import type { InputPacer } from './input-pacer.js';

/** A frame that a connection hands on. It handles pings, pongs and malformed frames itself. */
export type Heard = Exclude<Decoded, { readonly type: 'malformed' | 'ping' | 'pong' }>;

/** The end of a connection. `reason` is set if this side has ended it. */
export interface Closed {
  readonly reason?: RefusalReason;
  readonly detail: string;
}

/** A socket that sends and receives frames. */
export interface Connection {
  readonly socket: Socket;
  readonly remote: string;
  /** Called with each frame. Set it before any can come. */
  onFrame: (frame: Heard) => void;
  /** Called once, at the end. */
  onClose: (closed: Closed) => void;
  /** Called when the bytes of an unfinished frame or of unsent frames may have changed; with zeros at the end. */
  onBuffered: (unfinished: number, unsent: number) => void;
  /** Decides when a received chunk is handled (default: immediately). */
  pace: InputPacer;
  /**
   * Writes a frame, together with all others that this callback writes. If too much waits, the connection is
   * closed.
   */
  write(frame: Frame): void;
  /**
   * Call it once the other side has said who it is. From then on frames may have their full length, and the
   * other side must give signs of life.
   */
  trust(): void;
  /** Whether the other side gives a sign of life, within half of the time that it has for a hello. */
  probe(): Promise<boolean>;
  /**
   * Closes the connection. With a reason, it counts as refused. With `last`, these frames are written first,
   * after all earlier ones; otherwise frames on their way may be lost.
   */
  close(reason?: RefusalReason, detail?: string, last?: readonly Frame[]): void;
  readonly open: boolean;
}

/** The first byte of a connection over TLS. No frame begins with it: it would be longer than any may be. */
export const tlsBegins = 0x16;

const noTls = 'it talks TLS, and this node has no certificates';
const talksNoTls: Frame = { type: 'refused', reason: 'tls', message: 'This node has no certificates.' };

/** Makes a connection of a socket. It never throws because of what comes; only `onFrame` can throw. */
export function connection(socket: Socket, limits: Limits, counters: Counters): Connection {
  const clock = patience(limits.patience, () => made.close('slow', 'it did not complete what it began'));
  let heart: Pulse | undefined;
  let closed: Closed | undefined;
  const report = (): void => {
    if (closed === undefined) made.onBuffered(input.heldBytes, output.unsent);
  };
  const output = frameWriter(socket, report);

  const made: Connection = {
    socket,
    remote: addressText({ host: socket.remoteAddress ?? '?', port: socket.remotePort ?? 0 }),
    onFrame: () => undefined,
    onClose: () => undefined,
    onBuffered: () => undefined,
    pace: (_, __, handle) => void handle(Number.POSITIVE_INFINITY),
    get open() {
      return closed === undefined;
    },
    write(frame) {
      if (closed !== undefined || !socket.writable) return;
      output.add(encodeFrame(frame));
      const { unsent } = output;
      if (unsent > limits.queue) made.close('slow', 'it does not read what it is sent');
      else made.onBuffered(input.heldBytes, unsent);
    },
    trust() {
      clock.stop();
      heart = pulse(limits.heartbeat, {
        ask: () => made.write({ type: 'ping' }),
        dead: () => made.close('slow', 'nothing was heard from it'),
      });
    },
    probe: () =>
      closed === undefined && heart !== undefined ? heart.probe(limits.patience / 2) : Promise.resolve(false),
    close(reason, detail = 'closed', last) {
      if (closed !== undefined) return;
      closed = reason === undefined ? { detail } : { reason, detail };
      if (reason !== undefined) counters.refused[reason] += 1;
      clock.stop();
      heart?.stop();
      input.stop();
      if (last === undefined) socket.destroy();
      else {
        output.flush();
        endWith(socket, Buffer.concat(last.map(encodeFrame)), limits.patience);
      }
      output.clear();
      made.onBuffered(0, 0);
      made.onClose(closed);
    },
  };

  socket.setNoDelay(true);
  const input = readFrames(
    socket,
    listenerFor(made, { limits, counters, clock, heart: () => heart, report }),
  );
  clock.start();
  return made;
}

/** The private parts of a connection that its input needs. */
interface Internals {
  readonly limits: Limits;
  readonly counters: Counters;
  readonly clock: Patience;
  /** Returns undefined until the connection is trusted. */
  readonly heart: () => Pulse | undefined;
  readonly report: () => void;
}

function listenerFor(link: Connection, { limits, counters, clock, heart, report }: Internals): FrameListener {
  const limit = (): number => (heart() === undefined ? Math.min(helloLimit, limits.frame) : limits.frame);
  return {
    limit,
    pace: (socket, chunkBytes, handle) => link.pace(socket, chunkBytes, handle),
    frame(bytes) {
      hear(link, heart(), bytes);
      if (heart() !== undefined) clock.stop();
    },
    tooLarge(first) {
      if (first === tlsBegins && heart() === undefined) link.close('tls', noTls, [talksNoTls]);
      else link.close('too-large', `it announced more than ${limit()} bytes`);
    },
    came(bytes) {
      counters.bytesReceived += bytes;
    },
    read(isPartial) {
      if (isPartial) clock.start();
      report();
    },
    ended: (detail) => link.close(undefined, detail),
  };
}

/** @param heart set once the connection is trusted */
function hear(link: Connection, heart: Pulse | undefined, bytes: Buffer): void {
  const frame = decodeFrame(bytes);
  heart?.heard();
  if (frame.type === 'malformed') link.close('malformed', frame.problem);
  else if (frame.type === 'ping' || frame.type === 'pong') {
    if (heart === undefined) link.close('unexpected', `a ${frame.type} came before a hello`);
    else if (frame.type === 'ping') link.write({ type: 'pong' });
  } else link.onFrame(frame);
}

/**
 * Writes the last frames, and gives the other side time to close. If the socket were destroyed at once, the
 * other side might not read them.
 */
function endWith(socket: Socket, bytes: Buffer, time: number): void {
  const timer = setTimeout(() => socket.destroy(), time);
  socket.on('close', () => clearTimeout(timer));
  socket.end(bytes);
}

/** The receiver of a socket's frames. */
interface FrameListener {
  /** Returns the longest length of a frame. */
  limit(): number;
  readonly pace: InputPacer;
  came(bytes: number): void;
  /** Called with each complete frame. */
  frame(bytes: Buffer): void;
  /** Called with the first byte of what came, if the length of a frame is above the limit. Nothing more is read. */
  tooLarge(first: number | undefined): void;
  /** Called after each chunk, with whether it ended inside a frame. */
  read(isPartial: boolean): void;
  /** Called, perhaps more than once, with the reason for which nothing more will come. */
  ended(detail: string): void;
}

interface FrameInput {
  /** The memory that an unfinished frame occupies. */
  readonly heldBytes: number;
  /** Drops that frame, and everything that comes later. */
  stop(): void;
}

/** Reads frames from a socket until it is stopped. */
function readFrames(socket: Socket, listener: FrameListener): FrameInput {
  let reader: FrameReader | undefined = frameReader();
  const isStopped = (): boolean => reader === undefined;
  const limit = (): number => listener.limit();
  socket.on('data', (chunk: Buffer) => {
    // Bytes after the end are read and thrown away. If they stayed unread, the other side could not read the
    // last frames.
    if (reader === undefined) return;
    listener.came(chunk.length);
    const frames = reader.read(chunk, limit);
    listener.pace(socket, chunk.length, (max) => {
      let count = 0;
      for (; count < max && !isStopped(); count += 1) {
        const next = frames.next();
        if (next.done === true) {
          listener.read(reader?.partial === true);
          break;
        }
        if (next.value === 'too-large') listener.tooLarge(chunk[0]);
        else listener.frame(next.value);
      }
      return count;
    });
  });
  socket.on('error', (error) => listener.ended(error.message));
  socket.on('end', () => listener.ended('the other side ended it'));
  socket.on('close', () => listener.ended('the connection was lost'));
  return {
    get heldBytes() {
      return reader?.heldBytes ?? 0;
    },
    stop() {
      reader = undefined;
    },
  };
}

/** Tells whether the other side of a connection is alive. */
interface Pulse {
  /** Call it whenever something comes from the other side. */
  heard(): void;
  /**
   * Asks for a sign of life. Resolves with whether one comes within so many milliseconds, and before `stop`.
   */
  probe(time: number): Promise<boolean>;
  stop(): void;
}

/** The number of questions in a row that may go unanswered. A process that was held up reads them late. */
const patientFor = 2;

function pulse(
  heartbeat: number,
  { ask, dead }: { readonly ask: () => void; readonly dead: () => void },
): Pulse {
  let silent = 0;
  let probes: ((alive: boolean) => void)[] = [];
  const settle = (alive: boolean): void => {
    const settled = probes;
    probes = [];
    for (const resolve of settled) resolve(alive);
  };
  const beat = setInterval(() => {
    if (silent >= patientFor) return dead();
    silent += 1;
    ask();
  }, heartbeat);
  return {
    heard() {
      silent = 0;
      settle(true);
    },
    probe(time) {
      return new Promise((resolve) => {
        const timer = setTimeout(() => resolve(false), time);
        probes.push((alive) => {
          clearTimeout(timer);
          resolve(alive);
        });
        ask();
      });
    },
    stop() {
      clearInterval(beat);
      settle(false);
    },
  };
}

/** A clock that runs out once. */
interface Patience {
  /** Starts the clock, unless it runs. */
  start(): void;
  stop(): void;
}

function patience(time: number, onOut: () => void): Patience {
  let timer: ReturnType<typeof setTimeout> | undefined;
  return {
    start() {
      timer ??= setTimeout(onOut, time);
    },
    stop() {
      clearTimeout(timer);
      timer = undefined;
    },
  };
}
