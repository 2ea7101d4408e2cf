import { hostname, networkInterfaces } from 'node:os';
import { dirname, resolve } from 'node:path';
import { addressText, type NodeLog, parseAddress, RuntimeError, type TlsFiles } from '@synod/runtime';
import {
  filesFor,
  namesOf,
  parseJson,
  pathsFrom,
  readJsonText,
  refuseConfiguration,
  refuseUnknown,
  tlsSchema,
} from '@synod/runtime/internal';
import * as z from 'zod';
import { openMember, type Replicated } from '../state/replicate.js';
import type { ReplicateOptions } from '../state/replicate-options.js';
import type {
  StoreAnswer,
  StoreCommand,
  StoreQuestion,
  StoreReply,
  StoreSettings,
} from '../store/commands.js';
import { fullStore, type store } from '../store/key-value-store.js';
import { maxStoreCommandBytes } from '../store/store-settings.js';
import { limitConnections } from './client-limits.js';
import { splitSettings } from './configured-settings.js';
import { type ElectionSettings, electionOptions } from './election-timing.js';
import type { Figures } from './http.js';
import { maintainStore } from './maintain-store.js';
import { reportAlarms } from './store-alarms.js';

export type StoreMember = Replicated<StoreCommand, StoreAnswer, StoreQuestion, StoreReply>;

/** A member that `serveStore` runs. */
export interface ServedStore extends StoreMember {
  /** The URL at which it answers etcd's clients, if it does. */
  readonly etcd?: string;
}

type ServeOptions = MemberConfiguration & Pick<ReplicateOptions, 'program'>;

const names = namesOf<ServeOptions>()(
  'id cluster members data http tls listen program etcd etcdProgress heartbeatIntervalMs electionTimeoutMs maxConnections maxWatches maxRangeMemoryBytes quotaBytes historyBytes historyRetentionSeconds autoCompaction maxRequestBytes maxTxnOps',
);

/**
 * Runs one member of a key-value store, which clients reach over TCP: what `synod serve` does.
 *
 * @throws RuntimeError if the options, the folder or an address cannot be used: one sentence says why
 */
export async function serveStore(configuration: ServeOptions, log: NodeLog): Promise<ServedStore> {
  refuseUnknown(configuration, names, 'serveStore');
  const { maxConnections, ...others } = configuration;
  const restoreLimit = limitConnections(maxConnections, log);
  try {
    const served = await startStore(others, log);
    served.stopped.then(restoreLimit, restoreLimit);
    return served;
  } catch (error) {
    restoreLimit();
    throw error;
  }
}

async function startStore(
  configuration: Omit<ServeOptions, 'maxConnections'>,
  log: NodeLog,
): Promise<ServedStore> {
  let member: StoreMember | undefined;
  const figures = (): Figures => {
    const status = member?.readStale({ type: 'status' });
    return status !== undefined && 'quota' in status
      ? { bytes: status.bytes, quota: status.quota, keys: status.keys, revision: status.revision }
      : {};
  };
  const [
    settings,
    { etcd, etcdProgress, maxRangeMemoryBytes, heartbeatIntervalMs, electionTimeoutMs, ...others },
  ] = splitSettings(configuration);
  const election = electionOptions({ heartbeatIntervalMs, electionTimeoutMs });
  const server =
    etcd === undefined
      ? undefined
      : await (await import('../etcd/serve-etcd.js')).serveEtcd({
          ...others,
          etcd,
          etcdProgress,
          maxRangeMemoryBytes,
          maxRequestBytes: settings.maxRequestBytes,
          log,
        });
  const hear: NodeLog = (line) => {
    if (line.event === 'joining') server?.wait();
    log(line);
  };
  // The store is tested for that which `check` looks for, and may be large. An option that is undefined counts as missing.
  const options = {
    ...others,
    ...election,
    log: server === undefined ? log : hear,
    figures,
    check: false,
    maxCommandBytes: maxStoreCommandBytes,
  } as ReplicateOptions;
  // Earlier versions refuse the snapshot, and so cannot replay the following commands differently.
  const create = (): unknown => fullStore(() => setImmediate(() => member?.takeSnapshot()));
  const opened = await openMember(create as typeof store, options, (service, stopped) =>
    reportAlarms(maintainStore(service, settings, log, stopped), log, stopped),
  ).catch(async (error: unknown) => {
    await server?.close();
    throw error;
  });
  member = opened.member;
  if (server === undefined) return member;
  server.serve({
    service: opened.service,
    handOver: (to) => opened.log.handOver(to),
    takeSnapshot: () => opened.member.takeSnapshot(),
  });
  const stopped = member.stopped.finally(() => server.close());
  stopped.catch(() => {});
  return {
    ...member,
    etcd: server.url,
    stopped,
    stop: () => server.close().then(() => opened.member.stop()),
  };
}

/** The configuration of a store that is served: one file, the same on all machines. */
export interface ServerConfiguration extends StoreSettings, ElectionSettings {
  /** The name of the cluster. Members and clients of another one are refused. */
  readonly cluster: string;
  /** All members, each with the address at which the others and clients reach it. */
  readonly members: Readonly<Record<string, string>>;
  /** The folder with everything that a member must not forget. */
  readonly data: string;
  /** The certificates, if members and clients prove who they are. */
  readonly tls?: TlsFiles | undefined;
  /** The address at which members listen, if others reach them at a different one. */
  readonly listen?: string | undefined;
  /** The address of health, readiness and metrics. */
  readonly http?: string | undefined;
  /** The address at which each member answers etcd's clients (default: none). Port 0 takes a free one. */
  readonly etcd?: string | undefined;
  /** The seconds after which a quiet watch of etcd's clients hears how far the store is, if it wants to (default 3). */
  readonly etcdProgress?: number | undefined;
  /**
   * The maximum number of client connections to this process, on all its ports together (default: what the file descriptor
   * limit allows, up to 32768).
   */
  readonly maxConnections?: number | undefined;
  /** The maximum number of watches on each member, on the native port and etcd's together (default 200000). */
  readonly maxWatches?: number | undefined;
  /** The memory that large responses on etcd's port share (default 256 MiB). It does not limit the size of a response. */
  readonly maxRangeMemoryBytes?: number | undefined;
}

export interface MemberConfiguration extends ServerConfiguration {
  readonly id: string;
  readonly http: string;
}

/** The arguments of `connectStore`. */
export interface ClientConfiguration {
  readonly addresses: readonly string[];
  readonly options: { readonly cluster: string; readonly tls?: TlsFiles };
}

const memberId = z
  .string()
  .regex(
    /^[A-Za-z][A-Za-z0-9_-]{0,31}$/,
    'the id of a member must be a letter, and up to 31 letters, digits, dashes and underscores',
  );

const address = z
  .string()
  .refine((text) => parseAddress(text) !== undefined, 'it must be HOST:PORT, such as 127.0.0.1:7501');

const schema: z.ZodType<ServerConfiguration> = z.strictObject({
  cluster: z.string().min(1, 'it is empty').max(64),
  members: z.record(memberId, address),
  data: z.string().min(1, 'it is empty'),
  tls: tlsSchema.optional(),
  listen: address.optional(),
  http: address.optional(),
  etcd: address.optional(),
  etcdProgress: z.number().optional(),
  heartbeatIntervalMs: z.number().optional(),
  electionTimeoutMs: z.number().optional(),
  maxConnections: z.number().optional(),
  maxWatches: z.number().optional(),
  maxRangeMemoryBytes: z.number().optional(),
  quotaBytes: z.number().optional(),
  historyBytes: z.number().optional(),
  historyRetentionSeconds: z.number().optional(),
  autoCompaction: z.boolean().optional(),
  maxRequestBytes: z.number().optional(),
  maxTxnOps: z.number().optional(),
});

/** Health and metrics are at the port of the member and so many more, where nothing else is said. */
const httpDistance = 100;

/**
 * Reads a configuration file. Paths in it begin at its own folder.
 *
 * @throws RuntimeError `configuration`: one sentence says what is wrong, and where
 */
export function readServerConfiguration(file: string): ServerConfiguration {
  const configuration = parseJson(readJsonText(file), schema, file);
  const { members, data, tls } = configuration;
  const ids = Object.keys(members);
  if (ids.length === 0) refuseConfiguration(file, 'it has no members.');
  const twice = ids.find((id, at) => ids.findIndex((other) => members[other] === members[id]) !== at);
  if (twice !== undefined) refuseConfiguration(file, `two members have the address ${members[twice]}.`);
  return {
    ...configuration,
    data: resolve(dirname(file), data),
    ...(tls && { tls: pathsFrom(file, tls) }),
  };
}

/**
 * The configuration of one member: `{id}` in a path stands for its id.
 *
 * @param id the member (default: the one whose address is one of this machine)
 * @throws RuntimeError `stranger` if there is no such member, or it cannot be told which one this is
 */
export function memberConfiguration(
  configuration: ServerConfiguration,
  id: string = ownId(configuration),
): MemberConfiguration {
  const { members, data, tls, http } = configuration;
  const own = parseAddress(members[id] ?? '');
  if (own === undefined) {
    const message = `the configuration has no member ${id}: it has ${Object.keys(members).join(', ')}.`;
    throw new RuntimeError('stranger', message);
  }
  const port = own.port + httpDistance > 65_535 ? own.port - httpDistance : own.port + httpDistance;
  return {
    ...configuration,
    id,
    data: data.replaceAll('{id}', id),
    ...(tls && { tls: filesFor(id, tls) }),
    http: http ?? addressText({ host: '127.0.0.1', port }),
  };
}

/**
 * Returns the arguments with which `connectStore` reaches the members of a configuration.
 *
 * @param name stands for `{id}` in the paths of certificates
 */
export function clientConfiguration(
  { members, cluster, tls }: ServerConfiguration,
  name = 'client',
): ClientConfiguration {
  return {
    addresses: Object.values(members),
    options: { cluster, ...(tls && { tls: filesFor(name, tls) }) },
  };
}

function ownId({ members }: ServerConfiguration): string {
  const here = new Set([
    hostname(),
    ...Object.values(networkInterfaces()).flatMap((each) => (each ?? []).map(({ address: host }) => host)),
  ]);
  const ids = Object.keys(members);
  const own = ids.filter((id) => here.has(parseAddress(members[id] ?? '')?.host ?? ''));
  if (own.length === 1 && own[0] !== undefined) return own[0];
  const found = own.length === 0 ? 'none of the members has' : `${own.join(' and ')} have`;
  throw new RuntimeError(
    'stranger',
    `${found} an address of this machine: say which member this is with --id ${ids.join(' or --id ')}.`,
  );
}
