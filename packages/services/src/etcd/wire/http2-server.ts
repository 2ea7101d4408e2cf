import { createServer, type Http2Server, type ServerHttp2Stream } from 'node:http2';
import type { Answer, Exchange, Head, Headers, Receiver } from './exchange.js';

/** Limits that Node and nghttp2 enforce on each connection. */
const options = {
  settings: { initialWindowSize: 1_048_576, maxConcurrentStreams: 32_768, maxHeaderListSize: 65_536 },
  maxHeaderListPairs: 128,
  /** In MB. */
  maxSessionMemory: 128,
  // Node 20 ignores these two and uses nghttp2's defaults: a burst of 1,000, then 33 per second.
  streamResetBurst: 10_000,
  streamResetRate: 1000,
};

const connectionWindowBytes = 16_777_216;

/** Responses reach nghttp2 in chunks, because queued bytes count against `maxSessionMemory`. */
const chunkBytes = 262_144;

/** Creates a server that does not listen: the port passes it sockets through the `connection` event. */
export function http2Server(answer: Answer): Http2Server {
  return createServer(options)
    .on('session', (session) => session.setLocalWindowSize(connectionWindowBytes))
    .on('stream', (stream, headers) => new Http2Exchange(stream, headers as Headers).start(answer));
}

function ignore(): void {}

class Http2Exchange implements Exchange {
  readonly headers: Headers;
  waiting = 0;
  readonly #stream: ServerHttp2Stream;
  readonly #unsent: Uint8Array[] = [];
  #receiver: Receiver | undefined;
  #isWriting = false;
  #isEnding = false;
  #trailers: Head | undefined;

  constructor(stream: ServerHttp2Stream, headers: Headers) {
    this.#stream = stream;
    this.headers = headers;
  }

  start(answer: Answer): void {
    const stream = this.#stream.on('error', ignore);
    if (stream.closed) return void stream.destroy();
    const receiver = answer(this);
    this.#receiver = receiver;
    stream.on('data', (bytes: Buffer) => receiver?.data(bytes));
    // Node reports a reset with NO_ERROR as the end of the request.
    stream.on('end', () => (stream.closed ? stream.destroy() : receiver?.end()));
    stream.on('close', () => receiver?.closed());
  }

  pause(is: boolean): void {
    if (is) this.#stream.pause();
    else this.#stream.resume();
  }

  respond(head: Head, hasTrailers = false): void {
    const stream = this.#stream;
    if (stream.closed) return;
    stream.respond(head, { waitForTrailers: hasTrailers, sendDate: false } as object);
    if (hasTrailers) stream.on('wantTrailers', () => this.#sendTrailers());
  }

  write(bytes: Uint8Array): void {
    if (this.#stream.writableEnded || bytes.length === 0) return;
    this.waiting += bytes.length;
    for (let at = 0; at < bytes.length; at += chunkBytes)
      this.#unsent.push(bytes.length <= chunkBytes ? bytes : bytes.subarray(at, at + chunkBytes));
    if (!this.#isWriting) this.#flush();
  }

  end(trailers?: Head): void {
    const stream = this.#stream;
    if (stream.closed) return;
    this.#isEnding = true;
    this.#trailers = trailers;
    if (!stream.headersSent) {
      stream.respond(trailers, { endStream: true, sendDate: false } as object);
      this.#stopRequest();
    } else if (this.#unsent.length === 0) this.#finish();
  }

  /** Writes about one chunk, and continues when the socket has taken it. */
  #flush(): void {
    let [count, length] = [0, 0];
    for (; count < this.#unsent.length && length < chunkBytes; count += 1)
      length += (this.#unsent[count] as Uint8Array).length;
    const parts = this.#unsent.splice(0, count);
    this.#isWriting = true;
    this.#stream.write(count === 1 ? parts[0] : Buffer.concat(parts), () => {
      this.#isWriting = false;
      if (this.#stream.closed) return;
      this.waiting -= length;
      if (this.#unsent.length > 0) this.#flush();
      else this.#receiver?.drained();
    });
    if (this.#isEnding && this.#unsent.length === 0) this.#finish();
  }

  #finish(): void {
    if (this.#trailers === undefined) this.#stream.end(() => this.#stopRequest());
    else this.#stream.end();
  }

  #sendTrailers(): void {
    this.#stream.sendTrailers(this.#trailers ?? {});
    this.#stopRequest();
  }

  /** Tells the client not to send the rest of a request whose response is complete. */
  #stopRequest(): void {
    // Node submits trailers in an immediate, and the reset must follow them.
    if (!this.#stream.readableEnded) setImmediate(() => this.#stream.resume().close());
  }
}
