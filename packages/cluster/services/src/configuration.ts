import { hostname, networkInterfaces } from 'node:os';
import { dirname, resolve } from 'node:path';
import { RuntimeError, type TlsFiles } from '@synod/runtime';
import {
  formatAddress,
  parseAddress,
  parseJson,
  readJsonText,
  rejectConfiguration,
  resolveTlsPaths,
  tlsFilesFor,
  tlsSchema,
} from '@synod/runtime/internal';
import * as z from 'zod';
import type { ElectionSettings } from './server/election-timing.js';
import type { StoreSettings } from './store/commands.js';

/** The configuration file of a key-value store cluster. It is the same on all machines. */
export interface ServerConfiguration extends StoreSettings, ElectionSettings {
  /** The name of the cluster. Members and clients of other clusters are rejected. */
  readonly cluster: string;
  /** The address of each member, for both peers and clients. */
  readonly members: Readonly<Record<string, string>>;
  /** The data directory, which holds the member's durable state. */
  readonly data: string;
  /** The certificates for mutual TLS between members and clients. */
  readonly tls?: TlsFiles | undefined;
  /** The address to listen on, if it differs from the advertised one. */
  readonly listen?: string | undefined;
  /** The address of the HTTP endpoints for health, readiness and metrics (default: 127.0.0.1, member port + 100). */
  readonly http?: string | undefined;
  /** The address at which each member serves the etcd v3 API (default: none). Port 0 picks a free port. */
  readonly etcd?: string | undefined;
  /** The interval between progress notifications on idle etcd watches that request them, in seconds (default 3). */
  readonly etcdProgress?: number | undefined;
  /**
   * The maximum number of client connections to this process, on all its ports together (default: what the file descriptor
   * limit allows, up to 32768).
   */
  readonly maxConnections?: number | undefined;
  /** The maximum number of watches on each member, on the native and etcd ports together (default 200000). */
  readonly maxWatches?: number | undefined;
  /**
   * The total memory budget for large responses on the etcd port (default 256 MiB). It does not limit the size of a
   * single response.
   */
  readonly maxRangeMemoryBytes?: number | undefined;
  /** The directory in which each member records its trace, for `synod validate` (default: no trace). */
  readonly trace?: string | undefined;
  /** The size limit of each member's trace files (default 256 MiB). The oldest ones are deleted. */
  readonly traceMaxBytes?: number | undefined;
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
    'a member ID must be a letter followed by up to 31 letters, digits, dashes or underscores',
  );

const address = z
  .string()
  .refine((text) => parseAddress(text) !== undefined, 'expected HOST:PORT, such as 127.0.0.1:7501');

const schema: z.ZodType<ServerConfiguration> = z.strictObject({
  cluster: z.string().min(1, 'must not be empty').max(64),
  members: z.record(memberId, address),
  data: z.string().min(1, 'must not be empty'),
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
  trace: z.string().min(1, 'must not be empty').optional(),
  traceMaxBytes: z.number().optional(),
  quotaBytes: z.number().optional(),
  historyBytes: z.number().optional(),
  historyRetentionSeconds: z.number().optional(),
  autoCompaction: z.boolean().optional(),
  maxRequestBytes: z.number().optional(),
  maxTxnOps: z.number().optional(),
});

/** By default, health and metrics are served on the member's port plus this offset. */
const httpPortOffset = 100;

/**
 * Reads a configuration file. Relative paths in it are resolved against its directory.
 *
 * @throws RuntimeError `configuration` if the file cannot be read or is invalid
 */
export function readServerConfiguration(file: string): ServerConfiguration {
  const configuration = parseJson(readJsonText(file), schema, file);
  const { members, data, tls, trace } = configuration;
  const ids = Object.keys(members);
  if (ids.length === 0) rejectConfiguration(file, 'at least one member is required.');
  const duplicate = ids.find((id, i) => ids.findIndex((other) => members[other] === members[id]) !== i);
  if (duplicate !== undefined)
    rejectConfiguration(file, `two members have the same address, ${members[duplicate]}.`);
  return {
    ...configuration,
    data: resolve(dirname(file), data),
    ...(trace !== undefined && { trace: resolve(dirname(file), trace) }),
    ...(tls && { tls: resolveTlsPaths(file, tls) }),
  };
}

/**
 * Returns the configuration of one member, with its id substituted for `{id}` in paths.
 *
 * @param id the member (default: the one with a local address)
 * @throws RuntimeError `stranger` if there is no such member, or the local member cannot be determined
 */
export function memberConfiguration(
  configuration: ServerConfiguration,
  id: string = detectLocalId(configuration),
): MemberConfiguration {
  const { members, data, tls, http, trace } = configuration;
  const memberAddress = parseAddress(members[id] ?? '');
  if (memberAddress === undefined) {
    const message = `${id} is not in the configuration. The members are ${Object.keys(members).join(', ')}.`;
    throw new RuntimeError('stranger', message);
  }
  const port =
    memberAddress.port + httpPortOffset > 65_535
      ? memberAddress.port - httpPortOffset
      : memberAddress.port + httpPortOffset;
  return {
    ...configuration,
    id,
    data: data.replaceAll('{id}', id),
    ...(trace !== undefined && { trace: trace.replaceAll('{id}', id) }),
    ...(tls && { tls: tlsFilesFor(id, tls) }),
    http: http ?? formatAddress({ host: '127.0.0.1', port }),
  };
}

/** Returns the arguments of `connectStore` for the members of a configuration. */
export function clientConfiguration({ members, cluster, tls }: ServerConfiguration): ClientConfiguration {
  return {
    addresses: Object.values(members),
    options: { cluster, ...(tls && { tls: tlsFilesFor('client', tls) }) },
  };
}

function detectLocalId({ members }: ServerConfiguration): string {
  const localHosts = new Set([
    hostname(),
    ...Object.values(networkInterfaces()).flatMap((addresses) =>
      (addresses ?? []).map(({ address: host }) => host),
    ),
  ]);
  const ids = Object.keys(members);
  const localIds = ids.filter((id) => localHosts.has(parseAddress(members[id] ?? '')?.host ?? ''));
  if (localIds.length === 1 && localIds[0] !== undefined) return localIds[0];
  const subject = localIds.length === 0 ? 'no member has' : `${localIds.join(' and ')} each have`;
  throw new RuntimeError(
    'stranger',
    `${subject} an address on this machine. Select the member with --id ${ids.join(' or --id ')}.`,
  );
}
