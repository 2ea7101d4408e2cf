import type { Responder } from './call.js';
import { asEtcdError, EtcdError, unknownMethodError } from './errors.js';
import type { Exchange, Headers, Receiver } from './exchange.js';
import { parseTimeout } from './grpc-timeout.js';
import type { PortLimits } from './limits.js';
import { gatewayMethods, type Method, type StartHandler } from './methods.js';
import { messageFromJson, messageToJson } from './protobuf-json.js';
import { type Framing, startCall } from './request-reader.js';
import type { MessageName } from './schema.js';

/** Handles a plain HTTP endpoint such as `GET /health`. Returns the status and body, or undefined for an unknown path. */
export type Endpoints = (
  path: string,
  query: URLSearchParams,
) => Promise<readonly [number, object | string] | undefined>;

/** The equivalent of etcd's gRPC gateway: the gRPC methods as JSON, for curl and for clients without gRPC. */
export function handleJson(
  exchange: Exchange,
  headers: Headers,
  startHandler: StartHandler,
  endpoints: Endpoints,
): Receiver | undefined {
  const { ':path': url = '', ':method': verb, origin } = headers;
  const [path = '', query] = url.split('?', 2);
  const method = gatewayMethods.get(path.replace(/^\/v3(?:beta)?\//, ''));
  // A browser lets any web page POST to 127.0.0.1, and marks such requests with an Origin header.
  if (origin !== undefined)
    return rejectJson(exchange, new EtcdError('denied', 'synod does not accept requests from web pages.'));
  if (method === undefined)
    return void handleEndpoint(exchange, path, endpoints(path, new URLSearchParams(query)));
  if (verb !== 'POST')
    return rejectJson(exchange, new EtcdError('unimplemented', `${path} accepts only POST.`));
  const timeoutMs = parseTimeout(headers['grpc-timeout'], 'invalid');
  if (timeoutMs instanceof EtcdError) return rejectJson(exchange, timeoutMs);
  const { connection } = exchange;
  // `JsonFraming` doubles the size limit, because base64 adds a third and field names take space.
  const framing = new JsonFraming(method.request, connection.port.limits);
  const needsLeader = headers['grpc-metadata-hasleader'] === 'true';
  return startCall(connection, startHandler, {
    method,
    needsLeader,
    timeoutMs,
    responder: createJsonResponder(exchange, method),
    framing,
  });
}

function decode(name: MessageName, text: string, maxFields: number): object {
  try {
    if (text.includes('\0')) throw new RangeError('expected UTF-8, got UTF-16');
    return messageFromJson(name, text, maxFields);
  } catch (error) {
    if (error instanceof EtcdError) throw error;
    throw new EtcdError('invalid', `synod: failed to decode the request: ${(error as Error).message}.`);
  }
}

async function handleEndpoint(
  exchange: Exchange,
  path: string,
  pending: ReturnType<Endpoints>,
): Promise<void> {
  try {
    const result = await pending;
    if (result === undefined) rejectJson(exchange, unknownMethodError(path, 'notFound'));
    else sendResponse(exchange, ...result);
  } catch (error) {
    rejectJson(exchange, asEtcdError(error));
  }
}

export function rejectJson(exchange: Exchange, { http, code, message }: EtcdError): undefined {
  sendResponse(exchange, http, { code, message });
}

function sendResponse(exchange: Exchange, status: number, body: object | string): void {
  const isText = typeof body === 'string';
  exchange.respond({
    ':status': String(status),
    'content-type': isText ? 'text/plain; charset=utf-8' : 'application/json',
  });
  exchange.write(Buffer.from(isText ? body : JSON.stringify(body)));
  exchange.end();
}

const okHeaders = { ':status': '200', 'content-type': 'application/json' };

/** A streaming method writes one response per line. */
function createJsonResponder(exchange: Exchange, { response: name, isStream }: Method): Responder {
  let hasStarted = false;
  const write = (bytes: Uint8Array): void => {
    if (!hasStarted) exchange.respond(okHeaders);
    hasStarted = true;
    exchange.write(bytes);
  };
  return {
    get unreadBytes() {
      return exchange.unreadBytes;
    },
    encode: (message) => messageToJson(name, message, isStream ? ['{"result":', '}\n'] : ['', '']),
    write,
    finish(error) {
      const problem = error && { code: error.code, message: error.message };
      if (error !== undefined && !hasStarted)
        return sendResponse(exchange, error.http, isStream ? { error: problem } : { ...problem });
      write(Buffer.from(problem === undefined ? '' : `${JSON.stringify({ error: problem })}\n`));
      exchange.end();
    },
  };
}

const [quote, backslash, openBrace, closeBrace] = Buffer.from('"\\{}');

/** The highest character code of any JSON whitespace. */
const space = 32;

/**
 * Splits a JSON stream into objects. Each is delivered as soon as it is complete, because the request stream of
 * a watch never ends.
 */
class JsonFraming implements Framing {
  readonly #request: MessageName;
  readonly #maxBytes: number;
  readonly #maxFields: number;
  #scannedBytes = 0;
  #depth = 0;
  #scanState: 'structure' | 'string' | 'escape' = 'structure';
  #hasMessage = false;

  constructor(request: MessageName, limits: PortLimits) {
    this.#request = request;
    this.#maxBytes = 2 * limits.maxMessageBytes;
    this.#maxFields = limits.maxMessageFields;
  }

  lengthOf(bytes: Buffer): number {
    // Whitespace after an object must not count as an unfinished request.
    const whitespaceBytes = this.#scannedBytes > 0 ? 0 : bytes.findIndex((byte) => byte > space);
    if (whitespaceBytes !== 0) return whitespaceBytes < 0 ? bytes.length : whitespaceBytes;
    const end = Math.min(bytes.length, this.#maxBytes);
    for (let i = this.#scannedBytes; i < end; i += 1) if (this.#scanByte(bytes[i])) return i + 1;
    this.#scannedBytes = end;
    if (bytes.length <= this.#maxBytes) return Number.POSITIVE_INFINITY;
    throw new EtcdError('exhausted', `synod: the JSON request exceeds the limit of ${this.#maxBytes} bytes.`);
  }

  decode(message: Buffer): object | undefined {
    this.#scannedBytes = 0;
    // A file that curl sends may start with a BOM, which `trim` removes.
    const text = message.toString().trim();
    if (text === '') return undefined;
    this.#hasMessage = true;
    return decode(this.#request, text, this.#maxFields);
  }

  /** An empty body means an empty object. */
  finish(rest: Buffer): object | undefined {
    return this.decode(rest) ?? (this.#hasMessage ? undefined : decode(this.#request, '{}', this.#maxFields));
  }

  #scanByte(byte: number | undefined): boolean {
    if (this.#scanState === 'escape') this.#scanState = 'string';
    else if (this.#scanState === 'string')
      this.#scanState = byte === backslash ? 'escape' : byte === quote ? 'structure' : 'string';
    else if (byte === quote) this.#scanState = 'string';
    else if (byte === openBrace) this.#depth += 1;
    else if (byte === closeBrace) {
      this.#depth -= 1;
      return this.#depth <= 0;
    }
    return false;
  }
}
