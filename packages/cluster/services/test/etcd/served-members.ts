import { connect } from 'node:http2';
import { join } from 'node:path';
import type { NodeLog } from '@synod/runtime';
import { type ServedStore, serveStore } from '@synod/services';
import { freeAddress, settled, temporaryDir } from '@synod/testing';
import { onTestFinished, vi } from 'vitest';
import { frameMessage } from '../../src/etcd/wire/grpc.js';
import { grpcMethods } from '../../src/etcd/wire/methods.js';
import { decodeMessage } from '../../src/etcd/wire/protobuf.js';

export type ServedMember = ServedStore & { readonly call: ReturnType<typeof grpcClient> };

/** Members of a store in this process, with real disks and sockets. `start` restarts one or starts a new one. */
export async function servedMembers(...ids: readonly string[]) {
  const dir = temporaryDir();
  const members: Record<string, string> = {};
  for (const id of ids) members[id] = await freeAddress();
  const running: ServedStore[] = [];
  onTestFinished(async () => {
    await Promise.allSettled(running.map((member) => member.stop()));
  });
  const start = async (id: string, overrides: object = {}, log: NodeLog = () => {}) => {
    const options = {
      id,
      cluster: 'test',
      members: { ...members },
      data: join(dir, id),
      etcd: '127.0.0.1:0',
      electionTimeoutMs: 1000,
    };
    const member = await serveStore({ ...options, http: await freeAddress(), ...overrides }, log);
    running.push(member);
    return Object.assign(member, { call: grpcClient(member.etcd ?? '') });
  };
  const initialMembers = await Promise.all(ids.map((id) => start(id)));
  if (ids.length > 0) await settled(initialMembers);
  // The etcd port holds calls until it has published the member's URL.
  await Promise.all(initialMembers.map(({ call }) => call('MemberList', { linearizable: true })));
  return { dir, members, start, initialMembers: initialMembers as [ServedMember, ...ServedMember[]] };
}

/** Retries until the work succeeds, so that the result does not depend on the machine's speed. */
export function eventually<T>(work: () => Promise<T>): Promise<T> {
  return vi.waitFor(work, { timeout: 120_000, interval: 20 });
}

export interface CallOptions {
  readonly headers?: object;
  readonly signal?: AbortSignal;
}

/** Untyped, so that tests can inspect any field. */
type AnyResponse = ReturnType<typeof JSON.parse>;

/**
 * Makes gRPC calls, each on a new connection. A call resolves with all its responses, or rejects with `CODE: message`.
 */
export function grpcClient(url: string) {
  return async (
    name: string,
    request: object | Buffer[] = {},
    { headers, signal }: CallOptions = {},
  ): Promise<AnyResponse[]> => {
    const [path = name, method] = [...grpcMethods].find(([, candidate]) => candidate.name === name) ?? [];
    const session = connect(url).on('error', () => {});
    try {
      const stream = session.request(
        { ':method': 'POST', ':path': path, 'content-type': 'application/grpc', ...headers },
        signal && { signal },
      );
      // The stream may fail during a write. Reading it reports the reason.
      stream.on('error', () => {});
      const status: Record<string, unknown> = {};
      for (const event of ['response', 'trailers'])
        stream.on(event, (fields) => Object.assign(status, fields));
      const chunks = Array.isArray(request) ? request : [frameMessage(method?.request ?? 'Empty', request)];
      for (const chunk of chunks) await new Promise((resolve) => stream.write(chunk, resolve));
      let rest = Buffer.concat(await stream.end().toArray());
      if (status['grpc-status'] !== '0')
        throw new Error(`${String(status['grpc-status'])}: ${String(status['grpc-message'])}`);
      const responses = [];
      for (; rest.length > 0; rest = rest.subarray(5 + rest.readUInt32BE(1)))
        responses.push(
          decodeMessage(method?.response ?? 'Empty', rest.subarray(5, 5 + rest.readUInt32BE(1)), Infinity),
        );
      return responses;
    } finally {
      session.destroy();
    }
  };
}
