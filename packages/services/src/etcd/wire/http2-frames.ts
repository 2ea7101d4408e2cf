import type { Socket } from 'node:net';

// HTTP/2 is RFC 9113. node:http2 took half the processor time of a read, with an object and two writes for each call.

export const types = {
  data: 0,
  headers: 1,
  priority: 2,
  reset: 3,
  settings: 4,
  push: 5,
  ping: 6,
  goAway: 7,
  window: 8,
  continuation: 9,
} as const;

export const flags = { endStream: 1, ack: 1, endHeaders: 4, padded: 8, priority: 32 } as const;

export const errors = {
  none: 0,
  protocol: 1,
  flowControl: 3,
  closed: 5,
  frameSize: 6,
  refused: 7,
  compression: 9,
  tooMuch: 11,
  security: 12,
} as const;

/** A client has broken the protocol so that the connection ends. */
export class Http2Error extends Error {
  readonly code: number;

  constructor(code: keyof typeof errors, message: string) {
    super(message);
    this.code = errors[code];
  }
}

/** The bytes before the payload of a frame, and the most that this may have: both sides take so many, whatever they say. */
export const headLength = 9;
export const longestPayload = 16_384;

/** The bytes that either side may send before it hears of more, and the most that it can ever be told. */
export const firstWindow = 65_535;
export const largestWindow: number = 2 ** 31 - 1;

/** The bytes that may wait in a socket. With more, no data is added. */
const mostUnsent = 1_048_576;

const nothing: Uint8Array = new Uint8Array();

/** Writes the frames of a connection. Those of one turn go out in one write. */
export class FrameWriter {
  /** The bytes of data that the client takes on the whole connection, and at first on each stream. */
  window: number = firstWindow;
  streamWindow: number = firstWindow;
  /** Whether the next block of headers must name the size of the table, because the client has set a limit. */
  mustResize = false;
  readonly #socket: Socket;
  readonly #written: () => void;
  #frames: { readonly head: number; readonly stream: number; readonly payload: Uint8Array }[] = [];
  #length = 0;

  /** @param written called whenever the socket has taken some frames */
  constructor(socket: Socket, written: () => void) {
    this.#socket = socket;
    this.#written = written;
  }

  /** The bytes of data that may be added now. */
  get room(): number {
    return this.#socket.writableLength + this.#length < mostUnsent ? this.window : 0;
  }

  add(type: number, flag: number, stream: number, payload: Uint8Array = nothing): void {
    if (this.#frames.push({ head: 256 * type + flag, stream, payload }) === 1)
      process.nextTick(() => this.flush());
    this.#length += headLength + payload.length;
  }

  /** Adds a frame whose payload is numbers of four bytes, and perhaps a text. */
  addNumbers(type: number, stream: number, numbers: readonly number[], text = ''): void {
    const payload = Buffer.alloc(4 * numbers.length);
    for (const [at, number] of numbers.entries()) payload.writeUInt32BE(number, 4 * at);
    this.add(type, 0, stream, Buffer.concat([payload, Buffer.from(text)]));
  }

  addHeaders(stream: number, block: Uint8Array, isLast: boolean): void {
    const payload = this.mustResize ? Buffer.concat([Uint8Array.of(0x20), block]) : block;
    this.mustResize = false;
    this.add(types.headers, flags.endHeaders | (isLast ? flags.endStream : 0), stream, payload);
  }

  flush(): void {
    if (this.#length === 0) return;
    const bytes = Buffer.allocUnsafe(this.#length);
    let at = 0;
    for (const { head, stream, payload } of this.#frames) {
      bytes.writeUIntBE(payload.length, at, 3);
      bytes.writeUInt16BE(head, at + 3);
      bytes.writeUInt32BE(stream, at + 5);
      bytes.set(payload, at + headLength);
      at += headLength + payload.length;
    }
    this.#frames = [];
    this.#length = 0;
    if (this.#socket.writable) this.#socket.write(bytes, this.#written);
  }
}
