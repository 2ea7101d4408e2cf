import type { Connection } from './connections.js';

/** Request headers, with `:method` and `:path` as in HTTP/2. They can be large, so a call must not keep them. */
export type Headers = Readonly<Record<string, string | undefined>>;

/** Response headers or trailers. */
export type ResponseHeaders = Readonly<Record<string, string>>;

/** Receives the events of a request. */
export interface Receiver {
  onData(bytes: Buffer): void;
  /** The request is complete. */
  end(): void;
  /** The client has read everything that was written. */
  onDrain(): void;
  tick(elapsedMs: number): void;
  /** The response is complete, or the client has cancelled the request or disconnected. */
  onClose(): void;
}

/** Starts the response to a request. @returns undefined if the request body is to be ignored */
export type RequestHandler = (exchange: Exchange, headers: Headers) => Receiver | undefined;

/** Responses are written in chunks of this size, so that a slow client's progress can be observed. */
const chunkBytes = 262_144;

/** The heap overhead of each queued buffer. */
const bufferOverheadBytes = 128;

/** An HTTP/1.1 or HTTP/2 request and its response. Nothing is sent after the exchange is closed. */
export abstract class Exchange {
  readonly connection: Connection;
  /** The response bytes that the client has not read yet. */
  unreadBytes = 0;
  stalledMs = 0;
  protected receiver: Receiver | undefined;
  protected isClosed = false;
  /** The bytes that were passed to `send` and are not written yet. */
  protected sendingBytes = 0;
  readonly #unsent: Uint8Array[] = [];
  #accountedBytes = 0;
  #ending: { readonly trailers: ResponseHeaders | undefined } | undefined;

  constructor(connection: Connection) {
    this.connection = connection;
    connection.exchanges.add(this);
    connection.port.calls += 1;
  }

  /** @param headers includes `:status` @param hasTrailers whether `end` will pass trailers */
  abstract respond(headers: ResponseHeaders, hasTrailers?: boolean): void;
  protected abstract send(chunk: Uint8Array, written: () => void): void;
  protected abstract finish(trailers: ResponseHeaders | undefined): void;

  write(bytes: Uint8Array): void {
    if (this.isClosed || this.#ending !== undefined || bytes.length === 0) return;
    this.unreadBytes += bytes.length;
    for (let offset = 0; offset < bytes.length; offset += chunkBytes)
      this.#unsent.push(bytes.length <= chunkBytes ? bytes : bytes.subarray(offset, offset + chunkBytes));
    if (this.sendingBytes === 0) this.#flush();
    this.#updateMemoryAccounting();
    this.connection.port.enforceUnreadLimit();
  }

  /** @param trailers HTTP/2 only. If `respond` was not called, they are the whole response and include `:status` */
  end(trailers?: ResponseHeaders): void {
    if (this.isClosed || this.#ending !== undefined) return;
    this.#ending = { trailers };
    if (this.#unsent.length === 0) this.finish(trailers);
  }

  tick(elapsedMs: number): void {
    if (this.unreadBytes > 0) this.stalledMs += elapsedMs;
    this.receiver?.tick(elapsedMs);
  }

  onClose(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.connection.exchanges.delete(this);
    this.connection.port.calls -= 1;
    this.#unsent.length = 0;
    this.unreadBytes = 0;
    this.#updateMemoryAccounting();
    this.receiver?.onClose();
  }

  #flush(): void {
    let count = 0;
    for (; count < this.#unsent.length && this.sendingBytes < chunkBytes; count += 1)
      this.sendingBytes += (this.#unsent[count] as Uint8Array).length;
    const parts = this.#unsent.splice(0, count);
    this.send(
      count === 1 ? (parts[0] as Uint8Array) : Buffer.concat(parts),
      this.connection.guard(() => this.#onWritten()),
    );
    if (this.#ending !== undefined && this.#unsent.length === 0) this.finish(this.#ending.trailers);
  }

  #onWritten(): void {
    if (this.isClosed) return;
    this.unreadBytes -= this.sendingBytes;
    this.sendingBytes = 0;
    this.stalledMs = 0;
    this.connection.pingCount = 0;
    if (this.#unsent.length > 0) this.#flush();
    this.#updateMemoryAccounting();
    if (this.unreadBytes === 0) this.receiver?.onDrain();
  }

  #updateMemoryAccounting(): void {
    const bytes = this.unreadBytes + bufferOverheadBytes * this.#unsent.length;
    this.connection.responses.addUnread(bytes - this.#accountedBytes);
    this.#accountedBytes = bytes;
  }
}
