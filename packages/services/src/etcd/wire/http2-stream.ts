import type { Exchange, Head, Receiver } from './exchange.js';
import { type Headers, headerBlock } from './hpack.js';
import { errors, type FrameWriter, flags, largestWindow, longestPayload, types } from './http2-frames.js';

/** The bytes of a request that a client may send before it hears of more. */
export const requestWindow = 1_048_576;

/** The parts of its connection that a stream uses. */
export interface Streams {
  readonly frames: FrameWriter;
  /** Those that are open, by their ids; and those of them whose data waits for room on the connection, the next one first. */
  readonly open: Map<number, Http2Stream>;
  readonly blocked: Set<Http2Stream>;
}

const blocks = new WeakMap<Head, Buffer>();

function blockOf(head: Head): Buffer {
  const block = blocks.get(head) ?? headerBlock(head);
  blocks.set(head, block);
  return block;
}

/** One request over HTTP/2, and its answer. */
export class Http2Stream implements Exchange {
  readonly headers: Headers;
  receiver: Receiver | undefined;
  waiting = 0;
  /** The bytes that the client takes, and that it may send. */
  #window: number;
  #allowed = requestWindow;
  /** Whether the client has sent all of its request. */
  isWhole = false;
  readonly #id: number;
  readonly #streams: Streams;
  readonly #unsent: Uint8Array[] = [];
  #ending: { readonly trailers: Head | undefined } | undefined;
  #hasWaited = false;
  #isPaused = false;
  #isClosed = false;

  constructor(id: number, headers: Headers, streams: Streams) {
    this.#id = id;
    this.headers = headers;
    this.#streams = streams;
    this.#window = streams.frames.streamWindow;
  }

  /** Takes a part of the request. @param counted the bytes that count for flow control, with padding */
  receive(bytes: Buffer | undefined, counted: number, isLast: boolean): void {
    this.#allowed -= counted;
    if (this.isWhole || this.#allowed < 0)
      return this.reset(this.isWhole ? errors.closed : errors.flowControl);
    this.isWhole = isLast;
    if (bytes !== undefined && bytes.length > 0) this.receiver?.data(bytes);
    if (isLast) this.receiver?.end();
    else this.pause(this.#isPaused);
  }

  pause(is: boolean): void {
    this.#isPaused = is;
    if (is || this.#isClosed || this.#allowed > requestWindow / 2) return;
    this.#streams.frames.addNumbers(types.window, this.#id, [requestWindow - this.#allowed]);
    this.#allowed = requestWindow;
  }

  respond(head: Head): void {
    if (!this.#isClosed) this.#streams.frames.addHeaders(this.#id, blockOf(head), false);
  }

  write(bytes: Uint8Array): void {
    if (this.#isClosed || bytes.length === 0) return;
    this.waiting += bytes.length;
    if (this.#unsent.push(bytes) === 1) this.send();
  }

  end(trailers?: Head): void {
    this.#ending = { trailers };
    if (this.#unsent.length === 0) this.send();
  }

  /** The client takes so many bytes more, or fewer. */
  widen(bytes: number): void {
    this.#window += bytes;
    if (this.#window > largestWindow) this.reset(errors.flowControl);
    else if (this.waiting > 0) this.send();
  }

  /** Sends as much as there is room for. */
  send(): void {
    if (this.#isClosed) return;
    const { frames, blocked } = this.#streams;
    blocked.delete(this);
    const unsent = this.#unsent;
    for (let bytes = unsent[0]; bytes !== undefined; bytes = unsent[0]) {
      const length = Math.min(bytes.length, longestPayload, this.#window, frames.room);
      if (length <= 0) {
        this.#hasWaited = true;
        if (this.#window > 0) blocked.add(this);
        return;
      }
      frames.add(types.data, 0, this.#id, length === bytes.length ? bytes : bytes.subarray(0, length));
      frames.window -= length;
      this.#window -= length;
      this.waiting -= length;
      if (length === bytes.length) unsent.shift();
      else unsent[0] = bytes.subarray(length);
    }
    if (this.#ending !== undefined) this.#finish(this.#ending.trailers);
    else if (this.#hasWaited) {
      this.#hasWaited = false;
      this.receiver?.drained();
    }
  }

  #finish(trailers: Head | undefined): void {
    const { frames } = this.#streams;
    if (trailers === undefined) frames.add(types.data, flags.endStream, this.#id);
    else frames.addHeaders(this.#id, blockOf(trailers), true);
    if (this.isWhole) this.close();
    // The client need not send the rest.
    else this.reset(errors.none);
  }

  reset(code: number): void {
    this.#streams.frames.addNumbers(types.reset, this.#id, [code]);
    this.close();
  }

  close(): void {
    this.#isClosed = true;
    this.#streams.open.delete(this.#id);
    this.#streams.blocked.delete(this);
    this.receiver?.closed();
  }
}
