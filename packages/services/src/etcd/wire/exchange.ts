import type { IncomingMessage, ServerResponse } from 'node:http';

export type Headers = Readonly<Record<string, string | undefined>>;

/** Hears what becomes of a request. */
export interface Receiver {
  data(bytes: Buffer): void;
  /** The request is whole. */
  end(): void;
  /** Nothing waits for the client any more. */
  drained(): void;
  /** The client is gone, or has given the request up. */
  closed(): void;
}

/** Response headers or trailers. */
export type Head = Readonly<Record<string, string>>;

/** A request over HTTP of either version, and the way back. Nothing is sent once it is closed. */
export interface Exchange {
  /** With `:method` and `:path`, as in HTTP/2. */
  readonly headers: Headers;
  /** The bytes that the client has not taken yet. */
  readonly waiting: number;
  /** Asks the client to send no more, or to go on. Some may still come. */
  pause(is: boolean): void;
  /** @param head has `:status` */
  respond(head: Head, hasTrailers?: boolean): void;
  write(bytes: Uint8Array): void;
  /** @param trailers in HTTP/2 only. Where nothing was sent yet, they are the head, too */
  end(trailers?: Head): void;
}

/** Begins to answer. @returns undefined if the rest of the request does not matter */
export type Answer = (exchange: Exchange) => Receiver | undefined;

export function answerHttp1(request: IncomingMessage, response: ServerResponse, answer: Answer): void {
  const { method, url, headers } = request;
  const receiver = answer({
    headers: { ...(headers as Headers), ':method': method, ':path': url },
    get waiting() {
      return response.writableLength;
    },
    pause: (is) => void (is ? request.pause() : request.resume()),
    respond: ({ ':status': status, ...head }) => void response.writeHead(Number(status), head),
    write: (bytes) => void response.write(bytes),
    end: () => void response.end(),
  });
  request.on('error', () => {}).on('data', (bytes: Buffer) => receiver?.data(bytes));
  request.on('end', () => receiver?.end());
  response.on('drain', () => receiver?.drained()).on('close', () => receiver?.closed());
}
