import { defaultReplicaLimits, type ReplicaLimits, type TimingOptions } from '@synod/replica/internal';
import { type Cluster, clusterOf, validateCluster } from '@synod/roles';
import {
  type Address,
  type ByteRequestHandler,
  type LogTransport,
  type NodeLog,
  RuntimeError,
  type TlsFiles,
  type Transport,
} from '@synod/runtime';
import { namesOf, parseAddress, rejectUnknownOptions, requireOptions } from '@synod/runtime/internal';
import { defaultMaxCommandBytes } from './errors.js';
import type { MemoryLogDisk } from './memory-store.js';
import type { Chunks } from './snapshots/chunks.js';
import type { LogMetrics } from './status.js';

/**
 * Trace recording in production. It can be enabled at any time and has a size limit. A separate process writes the files, so a
 * disk that fails or hangs never stops the member.
 */
export interface RotatingTraceOptions {
  /** The directory for the trace's segments. Members may share it. */
  readonly directory: string;
  /** The size limit of this member's segments (default 256 MiB, at least 64 KiB). The oldest ones are deleted. */
  readonly maxBytes?: number | undefined;
  /**
   * Returns the application's digests, which must be equal on all members. It is called after each slot. `results`
   * covers all commands so far. `state` is the latest digest of the whole state, taken after command `index`.
   * Digests are non-negative integers. `replicate` in `synod/services` supplies them automatically.
   */
  readonly digests?: () => {
    readonly results: number;
    readonly state?: { readonly index: number; readonly digest: number } | undefined;
  };
}

/** Options for opening a log. Only `id` and `members` are required. */
export interface LogOptions {
  readonly id: string;
  /**
   * All members, each with the address at which peers and clients reach it, such as `{ a1: '10.0.0.1:7001' }`. It must
   * be the same on every member. With a custom `transport`, a list of IDs is enough.
   */
  readonly members: Readonly<Record<string, string>> | readonly string[];
  /** The name of the cluster (default `log`). Members of other clusters are rejected. */
  readonly cluster?: string;
  /**
   * The data directory. Without it, everything is kept in memory, and a restarted member counts as having lost its
   * disk. The process then emits a warning, unless you pass `memoryLogDisk()`.
   */
  readonly data?: string | MemoryLogDisk;
  /**
   * Serializes the application's state in chunks. It is called when the application requests its next entry, so the
   * state includes all earlier entries. Without it, the log keeps every command forever, on disk and in memory.
   */
  readonly snapshot?: () => Chunks;
  /**
   * Enables concurrent snapshots: the application keeps applying commands while the chunks are read. The chunks must
   * reflect the state at the time `snapshot` was called.
   */
  readonly snapshotAside?: boolean;
  /**
   * While it returns true, `stop` waits until the application has applied all entries, and takes a snapshot, so that a
   * restart replays nothing. Like every snapshot, it replaces the log, so it must be complete. It must return false if the loop over `entries` itself waits for `stop`.
   * The last call gets an index that includes every command from before the start, or Infinity if none is known.
   */
  readonly snapshotOnStop?: (readIndex?: number) => boolean;
  /**
   * Handles requests from the application's own clients, which share the member's port. These requests, and their
   * responses, start with the byte `applicationRequestTag`.
   */
  readonly onRequest?: ByteRequestHandler;
  /**
   * The snapshot threshold, in bytes of commands (default 16 MiB). It is raised to a third of the last snapshot's size
   * if that is larger. Members stagger their snapshots: three members use 1, 4/3 and 5/3 times this value.
   */
  readonly snapshotEvery?: number;
  /**
   * The limit on the backlog of unapplied commands, in bytes (default 64 MiB). Above it, the member pauses until the
   * backlog is down to half the limit. The other members continue without it.
   */
  readonly unread?: number;
  /**
   * The disk space to keep free, in bytes and in addition to the size of a snapshot (default 256 MiB). A member with
   * less free space stops participating until space is freed, provided that the others form a quorum without it.
   */
  readonly reserve?: number;
  /** The size limit of a command that this member proposes, from 8 MiB (the default) to 15 MiB. */
  readonly maxCommandBytes?: number;
  /** The address to listen on, if it differs from the advertised one. */
  readonly listen?: string;
  /**
   * This member's certificates (default: none, and no encryption). With them, members and clients use mutual TLS, so
   * each of them needs a certificate.
   */
  readonly tls?: TlsFiles;
  /** Allows a port without `tls` on an address other than loopback. Anyone who can reach it can read and write. */
  readonly insecure?: boolean | undefined;
  /**
   * The directory for this member's complete trace, `DIR/ID.ndjson` (default: no trace). It is meant for tests: the file
   * grows without limit, and a failed write stops the member.
   */
  readonly trace?: string;
  /** Records a trace in production, in place of `trace` (default: no trace). */
  readonly rotatingTrace?: RotatingTraceOptions;
  /** The transport to the other members (default: TCP). */
  readonly transport?: LogTransport | Transport;
  /** The tick interval in milliseconds (default 50). All of `timing` is in ticks. */
  readonly tick?: number;
  readonly timing?: TimingOptions;
  readonly limits?: Partial<ReplicaLimits>;
  /** Receives diagnostic log lines. */
  readonly log?: NodeLog;
  /** Called when the leader changes, with undefined if none is known. */
  readonly onLeader?: (leader: string | undefined) => void;
  /**
   * Returns the members whose application state is known to be wrong. They keep voting, but neither lead nor send
   * snapshots. It is called at each tick. `replicate` in `synod/services` supplies it automatically.
   */
  readonly quarantined?: () => readonly string[];
  /** Receives measurements of disk syncs, connections and snapshots. */
  readonly metrics?: LogMetrics;
}

const optionNames = namesOf<LogOptions>()(
  'id members cluster data snapshot snapshotAside snapshotOnStop onRequest snapshotEvery unread reserve maxCommandBytes listen tls insecure trace rotatingTrace transport tick timing limits log onLeader quarantined metrics',
);

const timingNames = namesOf<TimingOptions>()('heartbeat electionTimeout startup resend requestTimeout');

/** An accepted command must fit into one 16 MiB WAL record. The replica's size limit for 1b messages also relies on this. */
const maxCommandBytesCeiling = 15 * 1024 ** 2;

/** @throws RuntimeError `unknown-option`, or `bad-option` if the options are missing or out of range */
export function checkLogOptions(options: LogOptions): void {
  requireOptions(options, 'openLog');
  rejectUnknownOptions(options, optionNames, 'openLog');
  rejectUnknownOptions(options.timing, timingNames, '"timing"');
  rejectUnknownOptions(options.limits, defaultReplicaLimits, '"limits"');
  checkRotatingTrace(options);
  const { maxCommandBytes = defaultMaxCommandBytes } = options;
  if (!(maxCommandBytes >= defaultMaxCommandBytes && maxCommandBytes <= maxCommandBytesCeiling)) {
    const range = `from ${defaultMaxCommandBytes} to ${maxCommandBytesCeiling}`;
    throw new RuntimeError('bad-option', `maxCommandBytes must be ${range}, got ${maxCommandBytes}.`);
  }
}

const minTraceBytes = 65_536;

function checkRotatingTrace({ trace, rotatingTrace }: LogOptions): void {
  if (rotatingTrace === undefined) return;
  rejectUnknownOptions(
    rotatingTrace,
    namesOf<RotatingTraceOptions>()('directory maxBytes digests'),
    '"rotatingTrace"',
  );
  const { directory, maxBytes = minTraceBytes } = rotatingTrace;
  if (trace !== undefined)
    throw new RuntimeError('bad-option', 'Set either "trace" or "rotatingTrace", not both.');
  if (typeof directory !== 'string' || directory === '')
    throw new RuntimeError('bad-option', 'The trace directory must be a non-empty path.');
  if (!(Number.isSafeInteger(maxBytes) && maxBytes >= minTraceBytes)) {
    const message = `The size limit of the trace must be at least ${minTraceBytes} bytes, got ${maxBytes}.`;
    throw new RuntimeError('bad-option', message);
  }
}

/** The parsed membership options. */
export interface Members {
  readonly cluster: Cluster;
  readonly addresses: Readonly<Record<string, Address>>;
  readonly listen: Address | undefined;
}

/**
 * Parses and validates the members in the options.
 *
 * @throws RuntimeError `configuration`, `bad-address`, or `stranger` if `id` is not a member
 */
export function parseMembers({
  id,
  members,
  cluster: name = 'log',
  transport,
  listen,
}: Pick<LogOptions, 'id' | 'members' | 'cluster' | 'transport' | 'listen'>): Members {
  if (Object(members) !== members)
    throw new RuntimeError(
      'configuration',
      `The option "members" is required. List all members, as in { a1: 'HOST:PORT', … }.`,
    );
  if (members instanceof Map || members instanceof Set)
    throw new RuntimeError(
      'configuration',
      `The option "members" must be a plain object or an array, got a ${members.constructor.name}.`,
    );
  const isList = Array.isArray(members);
  // Ballot numbers are assigned by position, so the order must not depend on how the members were listed.
  const ids = (isList ? (members as readonly string[]) : Object.keys(members)).toSorted();
  const cluster = clusterOf(ids, { name });
  const [problem] = validateCluster(cluster);
  if (problem !== undefined) throw new RuntimeError('configuration', `Invalid members: ${problem}`);
  if (!ids.includes(id)) {
    // The ID often comes from the command line, so it may be missing despite its type.
    const isMissing = (id as string | undefined) === undefined;
    const subject = isMissing ? 'The option "id" is required and must be' : `"${id}" is not`;
    throw new RuntimeError('stranger', `${subject} one of the members: ${ids.join(', ')}.`);
  }
  if (isList && transport === undefined) {
    const message = `Members ${ids.join(', ')} have no addresses. Pass { ${ids[0]}: 'HOST:PORT', … } or a transport.`;
    throw new RuntimeError('bad-address', message);
  }
  const addresses = isList ? [] : Object.entries(members as Readonly<Record<string, string>>);
  return {
    cluster,
    addresses: Object.fromEntries(
      addresses.map(([member, text]) => [member, parseMemberAddress(text, member)]),
    ),
    listen: listen === undefined ? undefined : parseMemberAddress(listen, id),
  };
}

/** @throws RuntimeError `bad-address` */
export function parseMemberAddress(text: string, member: string): Address {
  const address = parseAddress(text);
  if (address !== undefined) return address;
  throw new RuntimeError(
    'bad-address',
    `Invalid address "${text}" for ${member}: expected HOST:PORT, such as 127.0.0.1:7001.`,
  );
}
