import { once } from 'node:events';
import {
  type ClientHttp2Session,
  type ClientHttp2Stream,
  connect,
  type SecureClientSessionOptions,
} from 'node:http2';
import { connect as connectTcp, type Socket } from 'node:net';
import { setImmediate as turn } from 'node:timers/promises';
import { onTestFinished } from 'vitest';
import { frameMessage } from '../../src/etcd/wire/grpc.js';
import { grpcMethods } from '../../src/etcd/wire/methods.js';

export function openSession(url: string, options: SecureClientSessionOptions = {}): ClientHttp2Session {
  const session = connect(url, { maxSessionMemory: 2000, ...options }).on('error', () => {});
  // A test may end inside one of the session's own callbacks, where `destroy` is not safe.
  onTestFinished(() => turn().then(() => session.destroy()));
  return session;
}

export interface OpenCall {
  readonly stream: ClientHttp2Stream;
  /** Response headers and trailers. */
  readonly headers: Record<string, unknown>;
  /** `CODE MESSAGE` of the gRPC status, or `reset CODE`. It may not resolve until the response is read. */
  readonly status: Promise<string>;
}

/** Starts a gRPC call. A request object is sent as the complete body; a buffer leaves the request open. */
export function startCall(
  session: ClientHttp2Session,
  name: string,
  request: object = Buffer.of(),
  requestHeaders: object = {},
): OpenCall {
  const [path = name, method] = [...grpcMethods].find(([, candidate]) => candidate.name === name) ?? [];
  const defaults = { ':method': 'POST', ':path': path, 'content-type': 'application/grpc' };
  const stream = session
    .request({ ...defaults, ...requestHeaders }, { endStream: false })
    .on('error', () => {});
  const headers: Record<string, string | number | undefined> = {};
  const status = new Promise<string>((resolve) => {
    const received = (fields: object): void => {
      const { 'grpc-status': code, 'grpc-message': message = '' } = Object.assign(headers, fields);
      if (code !== undefined) resolve(`${String(code)} ${String(message)}`.trim());
    };
    stream.on('response', received).on('trailers', received);
    stream.on('close', () => resolve(`reset ${stream.rstCode}`));
  });
  if (!Buffer.isBuffer(request)) stream.end(frameMessage(method?.request ?? 'Empty', request));
  else if (request.length > 0) stream.write(request);
  return { stream, headers, status };
}

/** Makes a gRPC call and discards its response messages. @returns its status */
export function statusOf(...call: Parameters<typeof startCall>): Promise<string> {
  const { stream, status } = startCall(...call);
  stream.resume();
  return status;
}

/** A truncated gRPC message: its length prefix announces one byte more than the `bytes` that follow. */
export function unfinishedMessage(bytes: number): Buffer {
  const start = Buffer.alloc(5 + bytes);
  start.writeUInt32BE(bytes + 1, 1);
  return start;
}

export async function openSocket(url: string): Promise<Socket> {
  const { hostname, port } = new URL(url);
  const socket = connectTcp(Number(port), hostname).on('error', () => {});
  onTestFinished(() => void socket.destroy());
  await once(socket, 'connect');
  return socket;
}

/** Resolves with everything that the server sent, once it has closed the connection. */
export function untilClosed(socket: Socket): Promise<string> {
  let text = '';
  socket.on('data', (bytes: Buffer) => (text += bytes.toString('latin1'))).resume();
  return new Promise((resolve) => socket.once('close', () => resolve(text)));
}

export function http1Post(path: string, body: object, headers = ''): string {
  const text = JSON.stringify(body);
  return `POST /v3/${path} HTTP/1.1\r\nhost: test\r\n${headers}content-length: ${text.length}\r\n\r\n${text}`;
}

export function http2Frame(type: number, flags: number, id: number, payload: Buffer = Buffer.of()): Buffer {
  const header = Buffer.of(0, 0, 0, type, flags, 0, 0, 0, 0);
  header.writeUIntBE(payload.length, 0, 3);
  header.writeUInt32BE(id, 5);
  return Buffer.concat([header, payload]);
}

/** The client's connection preface, its SETTINGS frame, and its ACK of the server's SETTINGS. */
export const http2Start: Buffer = Buffer.concat([
  Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n'),
  http2Frame(4, 0, 0),
  http2Frame(4, 1, 0),
]);

/** A complete HEADERS frame that opens a gRPC call. */
export function grpcHeadersFrame(id: number, path: string): Buffer {
  const headers = { ':method': 'POST', ':scheme': 'http', ':authority': 'test', ':path': path };
  const literals = Object.entries({ ...headers, 'content-type': 'application/grpc' }).map(([name, value]) =>
    Buffer.of(0, name.length, ...Buffer.from(name), value.length, ...Buffer.from(value)),
  );
  return http2Frame(1, 4, id, Buffer.concat(literals));
}
