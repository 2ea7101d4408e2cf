import { readFileSync } from 'node:fs';
import { type ClientHttp2Session, type ClientHttp2Stream, connect } from 'node:http2';
import { unescape as percentDecode } from 'node:querystring';
import type { SecureContextOptions } from 'node:tls';
import { RuntimeError, type TlsFiles } from '@synod/runtime';
import { formatAddress, parseAddress } from '@synod/runtime/internal';
import { ServiceError } from '../../protocol/errors.js';
import { frameMessage, prefixBytes } from '../wire/grpc.js';
import { type Unary, unary } from '../wire/methods.js';
import { decodeMessage } from '../wire/protobuf.js';
import type { Incoming, Outgoing } from '../wire/schema.js';

export interface EtcdClientOptions {
  readonly tls?: Partial<TlsFiles> | undefined;
  readonly timeoutMs: number;
  readonly maxResponseBytes?: number;
}

/** A failed call that may succeed if it is repeated on a new connection. */
export class TransientError extends ServiceError {
  readonly fault: 'disconnected' | 'timeout' | 'unavailable' | 'stale-token';
  /** The cause alone, without the URL or advice. */
  readonly reason: string;

  constructor(code: string, message: string, { fault, reason }: Pick<TransientError, 'fault' | 'reason'>) {
    super(code, message);
    this.fault = fault;
    this.reason = reason;
  }
}

/** The gRPC statuses CANCELLED, DEADLINE_EXCEEDED and UNAVAILABLE, which etcd returns during an election or a shutdown. */
const unavailableStatuses = new Set(['1', '4', '14']);

/** The HTTP statuses of a proxy that cannot reach etcd. */
const gatewayStatuses = new Set([429, 502, 503, 504]);

/** etcd's errors for a token that has expired, or that predates a change to users or roles. */
const staleTokenPattern = /invalid auth token|user name is empty|revision (of auth store|in header) is old/;

/** A minimal gRPC client for etcd's unary methods, on one connection. */
export class EtcdClient {
  readonly url: string;
  /** The token from `Authenticate`, which is sent with each call. */
  token: string | undefined;
  /** Whether the server has started HTTP/2, which shows that the address and the TLS options are right. */
  hasConnected = false;
  readonly #session: ClientHttp2Session;
  readonly #timeoutMs: number;
  readonly #maxResponseBytes: number;
  #connectionError: Error | undefined;

  /** @throws RuntimeError if the endpoint or the certificates cannot be used */
  constructor(endpoint: string, { tls = {}, timeoutMs, maxResponseBytes = 134_217_728 }: EtcdClientOptions) {
    this.url = parseEndpoint(endpoint, Object.values(tls).some(Boolean));
    this.#timeoutMs = timeoutMs;
    this.#maxResponseBytes = maxResponseBytes;
    try {
      this.#session = connect(this.url, readCertificates(tls));
    } catch (cause) {
      const message = `cannot use the certificates for ${this.url}: ${(cause as Error).message}`;
      throw new RuntimeError('bad-option', message, { cause });
    }
    this.#session.on('error', (error: Error) => (this.#connectionError ??= error));
    this.#session.once('remoteSettings', () => (this.hasConnected = true));
  }

  /**
   * @throws ServiceError `compacted`, `too-large` if the response exceeds the limit, `etcd-rejected` for any other gRPC
   * error status, or `etcd-unreachable` if no gRPC status was received. It is a `TransientError` if a retry may succeed
   */
  async call<Name extends keyof Unary>(
    name: Name,
    request: Outgoing<Unary[Name][2]>,
  ): Promise<Incoming<Unary[Name][3]>> {
    const [service, , requestType, responseType] = unary[name];
    const signal = AbortSignal.timeout(this.#timeoutMs);
    const headers = {
      ':method': 'POST',
      ':path': `/${service}/${name}`,
      'content-type': 'application/grpc',
      te: 'trailers',
      ...(this.token !== undefined && { token: this.token }),
    };
    let message: Buffer;
    try {
      const stream = this.#session.request(headers, { signal });
      message = await this.#readResponse(stream.end(frameMessage(requestType, request)));
    } catch (error) {
      if (error instanceof ServiceError) throw error;
      const reason = signal.aborted
        ? `no response within ${this.#timeoutMs / 1000} s`
        : describeError(this.#connectionError ?? (error as Error));
      throw this.#unreachable(reason, signal.aborted ? 'timeout' : 'disconnected');
    }
    try {
      return decodeMessage(responseType, message) as Incoming<Unary[Name][3]>;
    } catch (error) {
      throw this.#unreachable(describeError(error as Error));
    }
  }

  #unreachable(reason: string, fault?: TransientError['fault']): ServiceError {
    const advice = 'Check that this is a client URL of a running etcd, and that the TLS options match.';
    const message = `cannot read from ${this.url}: ${reason}. ${advice}`;
    return fault === undefined
      ? new ServiceError('etcd-unreachable', message)
      : new TransientError('etcd-unreachable', message, { fault, reason });
  }

  #rejected(status: string, reason: string): ServiceError {
    const message = `${this.url} rejected a request: ${reason}.`;
    if (unavailableStatuses.has(status))
      return new TransientError('etcd-rejected', message, { fault: 'unavailable', reason });
    if (this.token !== undefined && staleTokenPattern.test(reason))
      return new TransientError('etcd-rejected', message, { fault: 'stale-token', reason });
    return new ServiceError(reason.endsWith('has been compacted') ? 'compacted' : 'etcd-rejected', message);
  }

  async #readResponse(stream: ClientHttp2Stream): Promise<Buffer> {
    const metadata: Record<string, string | undefined> = {};
    for (const event of ['response', 'trailers'])
      stream.on(event, (headers) => Object.assign(metadata, headers));
    const chunks: Buffer[] = [];
    let length = 0;
    for await (const chunk of stream as AsyncIterable<Buffer>) {
      length += chunk.length;
      if (length > this.#maxResponseBytes)
        throw new ServiceError(
          'too-large',
          `a response from ${this.url} exceeds ${this.#maxResponseBytes} bytes.`,
        );
      chunks.push(chunk);
    }
    const { 'grpc-status': status, 'grpc-message': text = '' } = metadata;
    if (status === undefined) {
      const httpStatus = Number(metadata[':status'] ?? 200);
      if (httpStatus === 200) throw new Error('the response ended without a gRPC status');
      const fault = gatewayStatuses.has(httpStatus) ? 'unavailable' : undefined;
      throw this.#unreachable(`HTTP status ${httpStatus} without a gRPC status`, fault);
    }
    if (status !== '0') throw this.#rejected(status, percentDecode(text).replace(/\.$/, ''));
    const body = Buffer.concat(chunks);
    if (length < prefixBytes || body.readUIntBE(0, prefixBytes) !== length - prefixBytes)
      throw this.#unreachable('the response is not one uncompressed gRPC message');
    return body.subarray(prefixBytes);
  }

  close(): void {
    this.#session.destroy();
  }
}

/** As in etcdctl, an endpoint without a scheme uses TLS if there are certificates. */
function parseEndpoint(endpoint: string, hasCertificates: boolean): string {
  const [, scheme = hasCertificates ? 'https' : 'http', rest = ''] =
    /^(?:(https?):\/\/)?([^/,@]+)\/?$/.exec(endpoint) ?? [];
  const address = parseAddress(rest);
  if (address === undefined) {
    const message = 'Invalid etcd endpoint: expected one client URL, such as http://127.0.0.1:2379.';
    throw new RuntimeError('bad-address', message);
  }
  if (scheme === 'http' && hasCertificates)
    throw new RuntimeError(
      'bad-option',
      `${endpoint} does not use TLS. Use https://, or omit the certificates.`,
    );
  return `${scheme}://${formatAddress(address)}`;
}

function readCertificates({ ca, cert, key }: Partial<TlsFiles>): SecureContextOptions {
  if ((cert === undefined) !== (key === undefined))
    throw new Error('a client certificate and its key must be given together.');
  // Like etcdctl, trust an intermediate CA without its root.
  return {
    ca: readIfGiven(ca),
    cert: readIfGiven(cert),
    key: readIfGiven(key),
    allowPartialTrustChain: true,
  };
}

function readIfGiven(file: string | undefined): Buffer | undefined {
  return file === undefined ? undefined : readFileSync(file);
}

/** OpenSSL's messages include source locations, and a failed connection to several addresses has no message. */
function describeError({ reason, message, code }: Error & { reason?: string; code?: string }): string {
  return reason ?? (message || String(code));
}
