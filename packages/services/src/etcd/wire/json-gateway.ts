import type { IncomingHttpHeaders } from 'node:http';
import type { Readable, Writable } from 'node:stream';
import { Call, type Line, longestMessage } from './call.js';
import { EtcdError, noMethod } from './etcd-errors.js';
import type { MessageName } from './etcd-messages.js';
import { type Begin, gatewayMethods, type Method } from './etcd-methods.js';
import { messageFromJson, messageToJson } from './protobuf-json.js';

/** A request over HTTP of either version, and the way back. */
export interface Exchange {
  readonly method: string;
  readonly url: string;
  readonly headers: IncomingHttpHeaders;
  readonly request: Readable;
  readonly response: Writable;
  /** Sends the head of the answer. */
  readonly respond: (status: number, type: string) => void;
}

/** Answers a GET such as `/health` with a status and a body; undefined for any other path. */
export type Pages = (
  path: string,
  query: URLSearchParams,
) => Promise<readonly [number, object | string] | undefined>;

/** Does what etcd's gateway does: the methods of gRPC as JSON, for curl and for clients without gRPC. */
export function answerJson(exchange: Exchange, begin: Begin, pages: Pages): void {
  const { url, headers, request, response } = exchange;
  const [path = '', query] = url.split('?', 2);
  const method = gatewayMethods.get(path.replace(/^\/v3(?:beta)?\//, ''));
  request.on('error', () => {});
  // A browser lets any page send a POST to 127.0.0.1, and says with this that it does.
  if (headers.origin !== undefined)
    return refuse(exchange, new EtcdError('denied', 'synod answers no requests of web pages.'));
  if (method === undefined) return void answerPage(exchange, path, pages(path, new URLSearchParams(query)));
  if (exchange.method !== 'POST')
    return refuse(exchange, new EtcdError('unimplemented', `${path} takes only POST.`));
  const call = new Call(lineOf(exchange, method), headers['grpc-metadata-hasleader'] === 'true');
  response.on('close', () => call.closed());
  response.on('drain', () => call.drained());
  const listener = begin(method, call);
  const objects = new JsonObjects();
  const take = (find: () => readonly string[]): void => {
    try {
      if (!call.isOver) for (const text of find()) listener.take(decode(method.request, text));
    } catch (error) {
      call.fail(error);
    }
  };
  request.on('data', (data: Buffer) => {
    take(() => objects.add(data));
    if (!call.isCongested) return;
    request.pause();
    call.whenFree(() => request.resume());
  });
  request.on('end', () => {
    take(() => objects.rest());
    listener.end?.();
  });
}

function decode(name: MessageName, text: string): object {
  try {
    if (text.includes('\0')) throw new RangeError('it is in UTF-16, and must be in UTF-8');
    return messageFromJson(name, text);
  } catch (error) {
    throw new EtcdError('invalid', `synod: the request cannot be read: ${(error as Error).message}.`);
  }
}

async function answerPage(exchange: Exchange, path: string, found: ReturnType<Pages>): Promise<void> {
  const page = await found;
  if (page === undefined) return refuse(exchange, noMethod(path));
  answerWith(exchange, ...page);
}

function refuse(exchange: Exchange, { http, code, message }: EtcdError): void {
  answerWith(exchange, http, { code, message });
}

function answerWith({ request, response, respond }: Exchange, status: number, body: object | string): void {
  if (response.destroyed) return;
  request.resume();
  respond(status, typeof body === 'string' ? 'text/plain; charset=utf-8' : 'application/json');
  if (!response.writableEnded) response.end(typeof body === 'string' ? body : JSON.stringify(body));
}

/** Where there are many answers, each is a line. */
function lineOf(exchange: Exchange, { response: name, isStream }: Method): Line {
  const { response, respond } = exchange;
  let hasBegun = false;
  const write = (bytes: Uint8Array | string): void => {
    if (response.destroyed) return;
    if (!hasBegun) respond(200, 'application/json');
    hasBegun = true;
    response.write(bytes);
  };
  return {
    get waiting() {
      return response.writableLength;
    },
    encode: (message) => messageToJson(name, message, isStream ? ['{"result":', '}\n'] : ['', '']),
    write,
    finish(error, last) {
      const problem = error && { code: error.code, message: error.message };
      if (error !== undefined && !hasBegun && last === undefined)
        return answerWith(exchange, error.http, isStream ? { error: problem } : { ...problem });
      write(last ?? '');
      response.end(problem && `${JSON.stringify({ error: problem })}\n`);
    },
  };
}

const [quote, backslash, opening, closing] = Buffer.from('"\\{}');

/** base64 makes bytes a third longer, and names take room. */
const longestObject = 2 * longestMessage;

/** Takes objects of JSON out of pieces that are cut anywhere. Each is taken as soon as it is whole: a watch has no end. */
class JsonObjects {
  #pieces: Buffer[] = [];
  #length = 0;
  #depth = 0;
  #within: 'structure' | 'text' | 'escape' = 'structure';
  #hasAny = false;

  /** @throws EtcdError for one that is too long */
  add(data: Buffer): readonly string[] {
    const found: string[] = [];
    let from = 0;
    for (let at = 0; at < data.length; at += 1) {
      if (!this.#ends(data[at])) continue;
      found.push(this.#take(data.subarray(from, at + 1)));
      from = at + 1;
    }
    this.#pieces.push(data.subarray(from));
    this.#length += data.length - from;
    if (this.#length <= longestObject) return found;
    throw new EtcdError('exhausted', `synod: a request may have ${longestObject} bytes of JSON.`);
  }

  /** The text after the last object, if it is more than blanks. No text at all stands for an empty object. */
  rest(): readonly string[] {
    const instead = this.#hasAny ? [] : ['{}'];
    const text = this.#take(Buffer.alloc(0));
    return text === '' ? instead : [text];
  }

  #take(last: Buffer): string {
    // A file that curl sends may begin with a BOM, which `trim` takes away.
    const text = Buffer.concat([...this.#pieces, last])
      .toString()
      .trim();
    this.#pieces = [];
    this.#length = 0;
    this.#hasAny = true;
    return text;
  }

  #ends(byte: number | undefined): boolean {
    if (this.#within === 'escape') this.#within = 'text';
    else if (this.#within === 'text')
      this.#within = byte === backslash ? 'escape' : byte === quote ? 'structure' : 'text';
    else if (byte === quote) this.#within = 'text';
    else if (byte === opening) this.#depth += 1;
    else if (byte === closing) {
      this.#depth -= 1;
      return this.#depth <= 0;
    }
    return false;
  }
}
