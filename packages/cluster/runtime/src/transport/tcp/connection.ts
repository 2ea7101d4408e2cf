import type { Socket } from 'node:net';
import { formatAddress } from '../address.js';
import { type Limits, maxHelloBytes } from '../limits.js';
import type { Counters, RefusalReason } from '../statistics.js';
import { decodeFrame, encodeFrame } from '../wire/codec.js';
import type { DecodedFrame, Frame } from '../wire/frame.js';
import { type FrameReader, frameReader } from '../wire/frame-reader.js';
import { frameWriter } from './frame-writer.js';
import type { InputPacer } from './input-pacer.js';
import { type KeepAlive, startKeepAlive } from './keep-alive.js';

/** A frame that a connection passes to its owner. The connection handles pings, pongs and malformed frames itself. */
export type ReceivedFrame = Exclude<DecodedFrame, { readonly type: 'malformed' | 'ping' | 'pong' }>;

/** Why a connection closed. `reason` is set if this side rejected the connection. */
export interface CloseInfo {
  readonly reason?: RefusalReason;
  readonly detail: string;
}

/** A socket that sends and receives frames. */
export interface Connection {
  readonly socket: Socket;
  readonly remote: string;
  /** Called with each frame. Set it before the first frame can arrive. */
  onFrame: (frame: ReceivedFrame) => void;
  /** Called once, when the connection closes. */
  onClose: (closed: CloseInfo) => void;
  /**
   * Called when the buffered byte counts (partly received frame, unsent frames) may have changed, and with zeros on
   * close.
   */
  onBuffered: (unfinished: number, unsent: number) => void;
  /** Decides when a received chunk is handled (default: immediately). */
  pace: InputPacer;
  /**
   * Writes a frame, coalesced with other frames written in the same tick. If the send queue overflows, the connection
   * is closed.
   */
  write(frame: Frame): void;
  /**
   * Call it once the other side has sent a valid hello. It raises the frame size limit to `limits.frame`, and
   * starts keep-alive pings.
   */
  markEstablished(): void;
  /** Whether the other side responds to a ping within half of the handshake timeout. */
  probe(): Promise<boolean>;
  /**
   * Closes the connection. With a `reason`, it counts as rejected. With `finalFrames`, these frames are written after
   * all earlier ones before it closes; otherwise unsent frames may be lost.
   */
  close(reason?: RefusalReason, detail?: string, finalFrames?: readonly Frame[]): void;
  readonly isOpen: boolean;
}

/** The first byte of a TLS handshake. No valid frame starts with it, because the frame's length would exceed any limit. */
export const tlsHandshakeByte = 0x16;

const noTlsDetail = 'the peer uses TLS, but this node has no certificates';
const noTlsRefusal: Frame = {
  type: 'refused',
  reason: 'tls',
  message: 'This node is not configured for TLS.',
};

/** Wraps a socket in a connection. Bad input never causes an exception; only `onFrame` can throw. */
export function createConnection(socket: Socket, limits: Limits, counters: Counters): Connection {
  const { patience: timeoutMs } = limits;
  const deadline = createDeadline(timeoutMs, () =>
    connection.close('slow', 'timed out waiting for the handshake or the rest of a frame'),
  );
  let keepAlive: KeepAlive | undefined;
  let closed: CloseInfo | undefined;
  const reportBuffered = (): void => {
    if (closed === undefined) connection.onBuffered(input.allocatedBytes, output.unsent);
  };
  const output = frameWriter(socket, reportBuffered);

  const connection: Connection = {
    socket,
    remote: formatAddress({ host: socket.remoteAddress ?? '?', port: socket.remotePort ?? 0 }),
    onFrame: () => undefined,
    onClose: () => undefined,
    onBuffered: () => undefined,
    pace: (_, __, handle) => void handle(Number.POSITIVE_INFINITY),
    get isOpen() {
      return closed === undefined;
    },
    write(frame) {
      if (closed !== undefined || !socket.writable) return;
      output.add(encodeFrame(frame));
      const { unsent } = output;
      if (unsent > limits.queue)
        connection.close('slow', 'the send queue is full because the peer is not reading');
      else connection.onBuffered(input.allocatedBytes, unsent);
    },
    markEstablished() {
      deadline.stop();
      keepAlive = startKeepAlive(limits.heartbeat, {
        sendPing: () => connection.write({ type: 'ping' }),
        onDead: () => connection.close('slow', 'keepalive timed out'),
      });
    },
    probe: () =>
      closed === undefined && keepAlive !== undefined
        ? keepAlive.probe(timeoutMs / 2)
        : Promise.resolve(false),
    close(reason, detail = 'closed', finalFrames) {
      if (closed !== undefined) return;
      closed = reason === undefined ? { detail } : { reason, detail };
      if (reason !== undefined) counters.refused[reason] += 1;
      deadline.stop();
      keepAlive?.stop();
      input.stop();
      if (finalFrames === undefined) socket.destroy();
      else {
        output.flush();
        endWith(socket, Buffer.concat(finalFrames.map(encodeFrame)), timeoutMs);
      }
      output.clear();
      connection.onBuffered(0, 0);
      connection.onClose(closed);
    },
  };

  socket.setNoDelay(true);
  const internals = { limits, counters, deadline, keepAlive: () => keepAlive, reportBuffered };
  const input = readFrames(socket, createFrameListener(connection, internals));
  deadline.start();
  return connection;
}

/** The internal state of a connection that its frame listener needs. */
interface ConnectionInternals {
  readonly limits: Limits;
  readonly counters: Counters;
  readonly deadline: Deadline;
  /** Returns undefined until the connection is established. */
  readonly keepAlive: () => KeepAlive | undefined;
  readonly reportBuffered: () => void;
}

function createFrameListener(
  connection: Connection,
  { limits, counters, deadline, keepAlive, reportBuffered }: ConnectionInternals,
): FrameListener {
  const limit = (): number =>
    keepAlive() === undefined ? Math.min(maxHelloBytes, limits.frame) : limits.frame;
  return {
    limit,
    pace: (socket, chunkBytes, handle) => connection.pace(socket, chunkBytes, handle),
    onFrame(bytes) {
      handleFrame(connection, keepAlive(), bytes);
      if (keepAlive() !== undefined) deadline.stop();
    },
    onTooLarge(first) {
      if (first === tlsHandshakeByte && keepAlive() === undefined)
        connection.close('tls', noTlsDetail, [noTlsRefusal]);
      else connection.close('too-large', `the frame length exceeds the limit of ${limit()} bytes`);
    },
    onBytes(bytes) {
      counters.bytesReceived += bytes;
    },
    onChunkRead(isPartial) {
      if (isPartial) deadline.start();
      reportBuffered();
    },
    onEnd: (detail) => connection.close(undefined, detail),
  };
}

/** @param keepAlive set once the connection is established */
function handleFrame(connection: Connection, keepAlive: KeepAlive | undefined, bytes: Buffer): void {
  const frame = decodeFrame(bytes);
  keepAlive?.onActivity();
  if (frame.type === 'malformed') connection.close('malformed', frame.problem);
  else if (frame.type === 'ping' || frame.type === 'pong') {
    if (keepAlive === undefined)
      connection.close('unexpected', `received a ${frame.type} before the handshake`);
    else if (frame.type === 'ping') connection.write({ type: 'pong' });
  } else connection.onFrame(frame);
}

/**
 * Writes the last frames, and gives the other side time to close. If the socket were destroyed immediately, the other
 * side might not read them.
 */
function endWith(socket: Socket, bytes: Buffer, timeoutMs: number): void {
  const timer = setTimeout(() => socket.destroy(), timeoutMs);
  socket.on('close', () => clearTimeout(timer));
  socket.end(bytes);
}

/** The receiver of a socket's frames. */
interface FrameListener {
  /** Returns the maximum frame size. */
  limit(): number;
  readonly pace: InputPacer;
  onBytes(bytes: number): void;
  /** Called with each complete frame. */
  onFrame(bytes: Buffer): void;
  /** Called with the first byte of the current chunk if a frame exceeds the limit. Nothing more is read. */
  onTooLarge(first: number | undefined): void;
  /** Called after each chunk, with whether it ended inside a frame. */
  onChunkRead(isPartial: boolean): void;
  /** Called, possibly more than once, with the reason why no more data will arrive. */
  onEnd(detail: string): void;
}

interface FrameInput {
  /** The memory that an unfinished frame occupies. */
  readonly allocatedBytes: number;
  /** Discards the unfinished frame and all later input. */
  stop(): void;
}

/** Reads frames from a socket until it is stopped. */
function readFrames(socket: Socket, listener: FrameListener): FrameInput {
  let reader: FrameReader | undefined = frameReader();
  const isStopped = (): boolean => reader === undefined;
  const limit = (): number => listener.limit();
  socket.on('data', (chunk: Buffer) => {
    // After `stop`, input is still read and discarded. If it stayed unread, the other side could not read the last
    // frames.
    if (reader === undefined) return;
    listener.onBytes(chunk.length);
    const frames = reader.read(chunk, limit);
    listener.pace(socket, chunk.length, (max) => {
      let count = 0;
      for (; count < max && !isStopped(); count += 1) {
        const next = frames.next();
        if (next.done === true) {
          listener.onChunkRead(reader?.hasPartialFrame === true);
          break;
        }
        if (next.value === 'too-large') listener.onTooLarge(chunk[0]);
        else listener.onFrame(next.value);
      }
      return count;
    });
  });
  socket.on('error', (error) => listener.onEnd(error.message));
  socket.on('end', () => listener.onEnd('closed by the peer'));
  socket.on('close', () => listener.onEnd('the connection was lost'));
  return {
    get allocatedBytes() {
      return reader?.allocatedBytes ?? 0;
    },
    stop() {
      reader = undefined;
    },
  };
}

/** A one-shot timer. */
interface Deadline {
  /** Starts the timer, unless it is running. */
  start(): void;
  stop(): void;
}

function createDeadline(timeoutMs: number, onExpired: () => void): Deadline {
  let timer: ReturnType<typeof setTimeout> | undefined;
  return {
    start() {
      timer ??= setTimeout(onExpired, timeoutMs);
    },
    stop() {
      clearTimeout(timer);
      timer = undefined;
    },
  };
}
