import { Call, type Line, longestMessage, receiverOf } from './call.js';
import { EtcdError, noMethod } from './etcd-errors.js';
import type { MessageName } from './etcd-messages.js';
import { type Begin, gatewayMethods, type Method } from './etcd-methods.js';
import type { Exchange, Receiver } from './exchange.js';
import { messageFromJson, messageToJson } from './protobuf-json.js';

/** Answers a GET such as `/health` with a status and a body; undefined for any other path. */
export type Pages = (
  path: string,
  query: URLSearchParams,
) => Promise<readonly [number, object | string] | undefined>;

/** Does what etcd's gateway does: the methods of gRPC as JSON, for curl and for clients without gRPC. */
export function answerJson(exchange: Exchange, begin: Begin, pages: Pages): Receiver | undefined {
  const {
    ':path': url = '',
    ':method': verb,
    origin,
    'grpc-metadata-hasleader': hasLeader,
  } = exchange.headers;
  const [path = '', query] = url.split('?', 2);
  const method = gatewayMethods.get(path.replace(/^\/v3(?:beta)?\//, ''));
  // A browser lets any page send a POST to 127.0.0.1, and says with this that it does.
  if (origin !== undefined)
    return refuse(exchange, new EtcdError('denied', 'synod answers no requests of web pages.'));
  if (method === undefined) return void answerPage(exchange, path, pages(path, new URLSearchParams(query)));
  if (verb !== 'POST') return refuse(exchange, new EtcdError('unimplemented', `${path} takes only POST.`));
  const call = new Call(lineOf(exchange, method), hasLeader === 'true');
  const objects = new JsonObjects();
  return receiverOf(exchange, call, begin(method, call), (data) =>
    (data === undefined ? objects.rest() : objects.add(data)).map((text) => decode(method.request, text)),
  );
}

function decode(name: MessageName, text: string): object {
  try {
    if (text.includes('\0')) throw new RangeError('it is in UTF-16, and must be in UTF-8');
    return messageFromJson(name, text);
  } catch (error) {
    if (error instanceof EtcdError) throw error;
    throw new EtcdError('invalid', `synod: the request cannot be read: ${(error as Error).message}.`);
  }
}

async function answerPage(exchange: Exchange, path: string, found: ReturnType<Pages>): Promise<void> {
  const page = await found;
  if (page === undefined) refuse(exchange, noMethod(path));
  else answerWith(exchange, ...page);
}

function refuse(exchange: Exchange, { http, code, message }: EtcdError): undefined {
  answerWith(exchange, http, { code, message });
}

function answerWith(exchange: Exchange, status: number, body: object | string): void {
  const isText = typeof body === 'string';
  exchange.respond({
    ':status': String(status),
    'content-type': isText ? 'text/plain; charset=utf-8' : 'application/json',
  });
  if (exchange.headers[':method'] !== 'HEAD')
    exchange.write(Buffer.from(isText ? body : JSON.stringify(body)));
  exchange.end();
}

const head = { ':status': '200', 'content-type': 'application/json' };

/** Where there are many answers, each is a line. */
function lineOf(exchange: Exchange, { response: name, isStream }: Method): Line {
  let hasBegun = false;
  const write = (bytes: Uint8Array): void => {
    if (!hasBegun) exchange.respond(head);
    hasBegun = true;
    exchange.write(bytes);
  };
  return {
    get waiting() {
      return exchange.waiting;
    },
    encode: (message) => messageToJson(name, message, isStream ? ['{"result":', '}\n'] : ['', '']),
    write,
    finish(error) {
      const problem = error && { code: error.code, message: error.message };
      if (error !== undefined && !hasBegun)
        return answerWith(exchange, error.http, isStream ? { error: problem } : { ...problem });
      write(Buffer.from(problem === undefined ? '' : `${JSON.stringify({ error: problem })}\n`));
      exchange.end();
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
