import type { Socket } from 'node:net';
import type { Answer } from './exchange.js';
import { HeaderReader, type Headers } from './hpack.js';
import {
  errors,
  FrameWriter,
  firstWindow,
  flags,
  Http2Error,
  headLength,
  largestWindow,
  longestPayload,
  types,
} from './http2-frames.js';
import { Http2Stream, requestWindow, type Streams } from './http2-stream.js';

/** A client begins with these bytes. */
export const preface: Buffer = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');

/** The numbers of the settings that matter here. */
const settings = { tableSize: 1, streams: 3, window: 4 } as const;

const mostStreams = 65_536;
const longestHeaders = 65_536;
const mostParts = 64;

/** The bytes of requests that a client may send on all streams before it hears of more. */
const connectionWindow = 16_777_216;

/** A client that takes so few answers is not read any more: each PING would make another one. */
const mostUnread = 8_388_608;

/** The length that the payload of some frames must have. */
const lengths: Readonly<Record<number, number>> = {
  [types.priority]: 5,
  [types.reset]: 4,
  [types.ping]: 8,
  [types.window]: 4,
};

/** The server's side of a connection of HTTP/2. */
export class Http2Connection implements Streams {
  readonly frames: FrameWriter;
  readonly open: Map<number, Http2Stream> = new Map();
  readonly blocked: Set<Http2Stream> = new Set();
  readonly #socket: Socket;
  readonly #answer: Answer;
  readonly #headers = new HeaderReader();
  /** The beginning of a frame, or of the preface. */
  #rest: Buffer = Buffer.alloc(0);
  #state: 'new' | 'open' | 'leaving' | 'over' = 'new';
  #lastStream = 0;
  #received = 0;
  /** A block of headers that goes on in the next frame. */
  #block: { readonly stream: number; readonly isLast: boolean; readonly parts: Buffer[] } | undefined;

  constructor(socket: Socket, answer: Answer) {
    this.#socket = socket;
    this.#answer = answer;
    this.frames = new FrameWriter(socket, () => {
      if (socket.isPaused() && socket.writableLength < mostUnread) socket.resume();
      this.#sendBlocked();
    });
    const own = Buffer.alloc(12);
    own.writeUInt16BE(settings.streams);
    own.writeUInt32BE(mostStreams, 2);
    own.writeUInt16BE(settings.window, 6);
    own.writeUInt32BE(requestWindow, 8);
    this.frames.add(types.settings, 0, 0, own);
    this.frames.addNumbers(types.window, 0, [connectionWindow - firstWindow]);
    socket.on('data', (data: Buffer) => this.#read(data)).once('close', () => this.#closeStreams());
  }

  /** Tells the client to begin its next calls elsewhere. Those that are under way go on. */
  sendAway(): void {
    if (this.#state === 'over') return;
    if (this.#state === 'open') this.#state = 'leaving';
    this.frames.addNumbers(types.goAway, 0, [this.#lastStream, errors.none]);
  }

  /** Ends the connection, and says why. Nothing more of the client is looked at. */
  fail({ code, message }: Http2Error): void {
    this.#state = 'over';
    this.frames.addNumbers(types.goAway, 0, [this.#lastStream, code], message);
    this.frames.flush();
    this.#closeStreams();
    this.#socket.end();
    setTimeout(() => this.#socket.destroy(), 1000).unref();
  }

  #closeStreams(): void {
    for (const stream of this.open.values()) stream.close();
  }

  #read(data: Buffer): void {
    if (this.#state === 'over') return;
    const bytes = this.#rest.length === 0 ? data : Buffer.concat([this.#rest, data]);
    try {
      this.#rest = bytes.subarray(this.#readFrames(bytes));
    } catch (error) {
      // Whatever a client sends, it ends no more than its own connection.
      this.fail(error instanceof Http2Error ? error : new Http2Error('protocol', String(error)));
    }
    if (this.#socket.writableLength > mostUnread) this.#socket.pause();
  }

  /** @returns the number of bytes that were used */
  #readFrames(bytes: Buffer): number {
    let at = 0;
    if (this.#state === 'new') {
      if (bytes.length < preface.length) return 0;
      at = preface.length;
      if (!preface.equals(bytes.subarray(0, at))) throw new Http2Error('protocol', 'this is no HTTP/2');
      this.#state = 'open';
    }
    while (at + headLength <= bytes.length) {
      const length = bytes.readUIntBE(at, 3);
      const end = at + headLength + length;
      const type = bytes[at + 3] as number;
      if (length > longestPayload || length !== (lengths[type] ?? length))
        throw new Http2Error('frameSize', `a frame of type ${type} cannot have ${length} bytes`);
      if (end > bytes.length) break;
      const id = bytes.readUInt32BE(at + 5) & largestWindow;
      this.#take(type, bytes[at + 4] as number, id, bytes.subarray(at + headLength, end));
      at = end;
    }
    return at;
  }

  #take(type: number, flag: number, id: number, payload: Buffer): void {
    if (!this.#mayCome(type, id))
      throw new Http2Error('protocol', `no frame of type ${type} may come for stream ${id} now`);
    switch (type) {
      case types.data:
        return this.#takeData(flag, id, payload);
      case types.headers:
      case types.continuation:
        return this.#takeHeaders(type, flag, id, payload);
      case types.reset:
        return this.open.get(id)?.close();
      case types.settings:
        return this.#takeSettings(flag, payload);
      case types.ping:
        if ((flag & flags.ack) === 0) this.frames.add(types.ping, flags.ack, 0, payload);
        return;
      case types.window:
        return this.#widen(id, payload.readUInt32BE() & largestWindow);
      // Priorities are advice, and a client that goes away closes the connection itself.
      default:
    }
  }

  #mayCome(type: number, id: number): boolean {
    if (this.#block !== undefined) return type === types.continuation && id === this.#block.stream;
    if (type === types.data || type === types.reset) return id > 0 && id <= this.#lastStream;
    if (type === types.headers) return id % 2 === 1;
    if (type === types.window) return id <= this.#lastStream;
    if (type === types.settings || type === types.ping || type === types.goAway) return id === 0;
    return type === types.priority ? id > 0 : type > types.continuation;
  }

  #takeData(flag: number, id: number, payload: Buffer): void {
    this.#received += payload.length;
    if (this.#received >= connectionWindow / 2) {
      this.frames.addNumbers(types.window, 0, [this.#received]);
      this.#received = 0;
    }
    const bytes = withoutPadding(flag, payload, 0);
    // The client may not have heard yet that a stream is closed.
    this.open.get(id)?.receive(bytes, payload.length, (flag & flags.endStream) !== 0);
  }

  #takeHeaders(type: number, flag: number, id: number, payload: Buffer): void {
    const part =
      type === types.headers ? withoutPadding(flag, payload, flag & flags.priority ? 5 : 0) : payload;
    const block = this.#block ?? { stream: id, isLast: (flag & flags.endStream) !== 0, parts: [] };
    const { parts } = block;
    if (parts.push(part) > mostParts || parts.reduce((sum, { length }) => sum + length, 0) > longestHeaders)
      throw new Http2Error('tooMuch', `headers may have ${longestHeaders} bytes, in ${mostParts} frames`);
    this.#block = (flag & flags.endHeaders) === 0 ? block : undefined;
    if (this.#block === undefined)
      this.#begin(id, this.#readHeaders(parts.length > 1 ? Buffer.concat(parts) : part), block.isLast);
  }

  #readHeaders(block: Buffer): Headers {
    try {
      return this.#headers.read(block);
    } catch (error) {
      throw new Http2Error('compression', (error as Error).message);
    }
  }

  #begin(id: number, headers: Headers, isLast: boolean): void {
    // They follow a request, and say nothing here.
    if (id <= this.#lastStream) return this.open.get(id)?.receive(undefined, 0, isLast);
    this.#lastStream = id;
    const stream = new Http2Stream(id, headers, this);
    if (this.#state === 'leaving' || this.open.size >= mostStreams) return stream.reset(errors.refused);
    if (!headers[':method'] || !headers[':path']) return stream.reset(errors.protocol);
    this.open.set(id, stream);
    stream.isWhole = isLast;
    stream.receiver = this.#answer(stream);
    if (isLast) stream.receiver?.end();
  }

  #takeSettings(flag: number, payload: Buffer): void {
    const isAck = (flag & flags.ack) !== 0;
    if (payload.length % 6 !== 0 || (isAck && payload.length > 0))
      throw new Http2Error('frameSize', 'settings are cut off');
    if (isAck) return;
    const { frames } = this;
    const before = frames.streamWindow;
    for (let at = 0; at < payload.length; at += 6) {
      const [name, value] = [payload.readUInt16BE(at), payload.readUInt32BE(at + 2)];
      if (name === settings.tableSize) frames.mustResize = true;
      else if (name === settings.window) frames.streamWindow = value;
    }
    if (frames.streamWindow > largestWindow) throw new Http2Error('flowControl', 'a window is too large');
    frames.add(types.settings, flags.ack, 0);
    if (frames.streamWindow === before) return;
    for (const stream of this.open.values()) stream.widen(frames.streamWindow - before);
  }

  #widen(id: number, bytes: number): void {
    if (bytes === 0) throw new Http2Error('protocol', 'a window cannot grow by nothing');
    if (id === 0) {
      this.frames.window += bytes;
      if (this.frames.window > largestWindow) throw new Http2Error('flowControl', 'a window is too large');
      return this.#sendBlocked();
    }
    this.open.get(id)?.widen(bytes);
  }

  /** One that is blocked again goes to the end, so a long answer does not keep the others waiting. */
  #sendBlocked(): void {
    for (const stream of this.blocked) {
      if (this.frames.room <= 0) return;
      stream.send();
    }
  }
}

/** @param skipped the bytes between the length of the padding and the rest */
function withoutPadding(flag: number, payload: Buffer, skipped: number): Buffer {
  const isPadded = (flag & flags.padded) !== 0;
  if (!isPadded && skipped === 0) return payload;
  const [start, end] = isPadded
    ? [1 + skipped, payload.length - (payload[0] ?? 0)]
    : [skipped, payload.length];
  if (start > end) throw new Http2Error('protocol', 'a frame is shorter than its padding');
  return payload.subarray(start, end);
}
