import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { freePorts, settled, startProcess, type TestProcess, temporaryDir } from '@synod/testing';
import { onTestFinished } from 'vitest';
import { encodeFrame } from '../../../../packages/cluster/runtime/src/transport/wire/codec.js';
import { encodeData } from '../../../../packages/cluster/services/src/protocol/data.js';
import {
  encodeServiceRequest,
  type ServiceRequest,
} from '../../../../packages/cluster/services/src/protocol/messages.js';
import { main } from '../synod.js';
import { memberAt } from './nodes.js';

/** A `synod serve` process that is killed if it exceeds a memory cap. */
export interface CappedMember {
  readonly child: TestProcess['child'];
  readonly config: string;
  readonly address: string;
  readonly ports: Readonly<Record<'native' | 'metrics' | 'etcd', number>>;
  /** Rejects as soon as the process exits, so that a test does not wait for a dead member. */
  rejectOnExit<T>(work: Promise<T>): Promise<T>;
  /** Returns the value of a metric. @param labels the start of its labels, such as `port="native"` */
  metric(name: string, labels?: string): Promise<number>;
}

export interface CappedOptions {
  /** The limit on open file descriptors. */
  readonly descriptors?: number;
  /** Whether the member belongs to a cluster whose other members never start. */
  readonly lacksQuorum?: boolean;
  readonly settings?: object;
  /** Called before the process has written anything. */
  readonly onSpawn?: (child: TestProcess['child']) => void;
}

const capMegabytes = 1000;

export async function cappedMember(options: CappedOptions = {}): Promise<CappedMember> {
  const dir = temporaryDir();
  const [native = 0, metrics = 0, etcd = 0, absent = 0] = await freePorts(4);
  const localAddress = (port: number): string => `127.0.0.1:${port}`;
  const members = {
    a1: localAddress(native),
    ...(options.lacksQuorum === true && { a2: localAddress(absent) }),
  };
  const config = join(dir, 'synod.json');
  const fields = {
    cluster: 'shop',
    members,
    data: 'a1',
    http: localAddress(metrics),
    etcd: localAddress(etcd),
    ...options.settings,
  };
  writeFileSync(config, JSON.stringify(fields));
  const limit = options.descriptors === undefined ? '' : `ulimit -n ${options.descriptors};`;
  const command = [process.execPath, main, 'serve', '--config', config, '--id', 'a1'];
  const { child, exited } = startProcess('sh', ['-c', `${limit} exec "$@"`, 'sh', ...command]);
  let reason: string | undefined;
  options.onSpawn?.(child);
  const sampler = setInterval(() => {
    const [, kilobytes] = /VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${child.pid}/status`, 'utf8')) ?? [];
    if (!(Number(kilobytes) > capMegabytes * 1024)) return;
    reason = `it exceeded ${capMegabytes} MB`;
    child.kill('SIGKILL');
  }, 50);
  child.once('exit', () => clearInterval(sampler));
  const failure = async (): Promise<never> => {
    const { stderr } = await exited;
    throw new Error(`the member exited: ${reason ?? stderr.slice(-1000)}`);
  };
  const rejectOnExit = <T>(work: Promise<T>): Promise<T> => Promise.race([work, failure()]);
  const metricsText = async (): Promise<string> =>
    (await fetch(`http://${localAddress(metrics)}/metrics`)).text();
  // This metric appears when the member serves clients.
  while (!(await metricsText().catch(() => '')).includes('synod_state_keys')) await rejectOnExit(delay(20));
  if (options.lacksQuorum !== true) await rejectOnExit(settled([memberAt(members.a1)]));
  return {
    child,
    config,
    address: localAddress(native),
    ports: { native, metrics, etcd },
    rejectOnExit,
    async metric(name, labels = '') {
      const line = (await metricsText()).split('\n').find((sample) => sample.startsWith(`${name}{${labels}`));
      return Number(line?.split(' ').at(-1));
    },
  };
}

/** Opens a connection that is closed at the end of the test. It reads nothing unless the caller does. */
export async function openSocket(port: number): Promise<Socket> {
  const socket = connect(port, '127.0.0.1').on('error', () => {});
  onTestFinished(() => void socket.destroy());
  await once(socket, 'connect');
  return socket;
}

/** Opens a connection to the native-protocol port that reads nothing, but keeps sending keep-alives. */
export async function nonReadingClient(port: number): Promise<Socket> {
  const socket = await openSocket(port);
  socket.write(encodeFrame({ type: 'hello', as: 'client', version: 1 }));
  const timer = setInterval(() => socket.write(encodeFrame({ type: 'pong' })), 500);
  return socket.once('close', () => clearInterval(timer));
}

/** Resolves when the operating system has accepted the bytes, or the connection is closed. */
export function write(socket: Socket, bytes: Uint8Array): Promise<void> {
  return new Promise((resolve) => void socket.write(bytes, () => resolve()));
}

/** Encodes a request `count` times, each with a different id. */
export function requestFrames(count: number, type: ServiceRequest['type'], request: unknown): Buffer {
  const body = request instanceof Uint8Array ? request : encodeData(request);
  const frame = (_: unknown, id: number): Buffer =>
    encodeFrame({ type: 'bytes', bytes: encodeServiceRequest({ type, id, body }) });
  return Buffer.concat(Array.from({ length: count }, frame));
}
