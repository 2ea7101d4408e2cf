import {
  defaultReplicaLimits,
  defaultReplicaTiming,
  type ReplicaLimits,
  type ReplicaTiming,
} from '@synod/replica';
import { type Cluster, clusterOf, clusterProblems } from '@synod/roles';
import {
  type Address,
  type AnswerBytes,
  type NodeLog,
  parseAddress,
  RuntimeError,
  type TlsFiles,
  type Transport,
} from '@synod/runtime';
import { namesOf, needOptions, refuseUnknown } from '@synod/runtime/internal';
import { defaultMaxCommandBytes } from './log-errors.js';
import type { LogMetrics } from './log-status.js';
import type { MemoryLogDisk } from './memory-store.js';
import type { Chunks } from './snapshots/paced.js';

/** Options for opening a log. Only `id` and `members` are needed. */
export interface LogOptions {
  readonly id: string;
  /**
   * All members, each with the address at which the others and clients reach it, such as `{ a1: '10.0.0.1:7001' }`. It
   * must be the same on every member. With a `transport`, the ids are enough.
   */
  readonly members: Readonly<Record<string, string>> | readonly string[];
  /** The name of the cluster (default `log`). Members of another one are refused. */
  readonly cluster?: string;
  /**
   * The folder with everything that the member must not forget. Without it everything is in memory: a member that
   * starts again then counts as one that has lost its disk. The process warns of it, unless you give `memoryLogDisk()`.
   */
  readonly data?: string | MemoryLogDisk;
  /**
   * Returns the state of the program, in pieces. It is called when the program asks for its next entry, so the state
   * has all entries before that one. Without it the log keeps every command for ever, on disk and in memory.
   */
  readonly snapshot?: () => Chunks;
  /**
   * Says that the program may change its state while the pieces of a snapshot are read: then commands need not wait for
   * it. The pieces must be those of the moment at which `snapshot` was called.
   */
  readonly snapshotAside?: boolean;
  /**
   * Takes requests of the program's own clients, which come over the same port. They are those whose first byte is
   * `programRequest`; an answer begins with the same byte.
   */
  readonly onRequest?: AnswerBytes;
  /**
   * A snapshot is taken after so many bytes of commands, or a third of the last snapshot if that is more (default 16 MiB). Members take
   * theirs at different times: the last of three after five thirds of it.
   */
  readonly snapshotEvery?: number;
  /**
   * The bytes of commands that may wait for the program (default 64 MiB). Beyond it the member stands still until half
   * of them are read. The others go on without it.
   */
  readonly unread?: number;
  /**
   * The bytes that should be free on the disk, besides the size of a snapshot (default 256 MiB). A member with less takes no part
   * until it has room, as long as the others can go on without it.
   */
  readonly reserve?: number;
  /** The size limit of a command that this member proposes, from 8 MiB (the default) to 15 MiB. */
  readonly maxCommandBytes?: number;
  /** The address at which the member listens, if others reach it at a different one. */
  readonly listen?: string;
  /**
   * The certificates of this member (default: none, and nothing is encrypted). With them, members and clients talk over
   * TLS, and all need a certificate.
   */
  readonly tls?: TlsFiles;
  /** The folder for the trace of this member, `FOLDER/ID.ndjson` (default: none is written). */
  readonly trace?: string;
  /** The way to the other members (default: TCP). */
  readonly transport?: Transport;
  /** The time of a tick in milliseconds (default 50), and the waiting times, in ticks. */
  readonly tick?: number;
  readonly timing?: Partial<ReplicaTiming>;
  readonly limits?: Partial<ReplicaLimits>;
  readonly log?: NodeLog;
  /** Called when this member follows another leader, or itself; with undefined when it knows of none any more. */
  readonly onLeader?: (leader: string | undefined) => void;
  /** Is told how long the disk takes, and what becomes of connections and snapshots. */
  readonly metrics?: LogMetrics;
}

const names = namesOf<LogOptions>()(
  'id members cluster data snapshot snapshotAside onRequest snapshotEvery unread reserve maxCommandBytes listen tls trace transport tick timing limits log onLeader metrics',
);

/** A vote must fit into one record of 16 MiB on disk. The replica's limit on the size of a promise relies on this, too. */
const largestCommandBytes = 15 * 1024 ** 2;

/** @throws RuntimeError `unknown-option`, or `bad-option` if there are none or one is out of range */
export function checkLogOptions(options: LogOptions): void {
  needOptions(options, 'openLog');
  refuseUnknown(options, names, 'openLog');
  refuseUnknown(options.timing, { ...defaultReplicaTiming, startup: true }, 'The option "timing"');
  refuseUnknown(options.limits, defaultReplicaLimits, 'The option "limits"');
  const { maxCommandBytes = defaultMaxCommandBytes } = options;
  if (!(maxCommandBytes >= defaultMaxCommandBytes && maxCommandBytes <= largestCommandBytes)) {
    const range = `from ${defaultMaxCommandBytes} to ${largestCommandBytes}`;
    throw new RuntimeError('bad-option', `maxCommandBytes must be ${range}, but is ${maxCommandBytes}.`);
  }
}

/** The members of a log, as its parts need them. */
export interface Members {
  readonly cluster: Cluster;
  readonly addresses: Readonly<Record<string, Address>>;
  readonly listen: Address | undefined;
}

/**
 * Reads the members from the options.
 *
 * @throws RuntimeError `configuration`, `bad-address` or `stranger`
 */
export function membersOf({
  id,
  members,
  cluster: name = 'log',
  transport,
  listen,
}: Pick<LogOptions, 'id' | 'members' | 'cluster' | 'transport' | 'listen'>): Members {
  if (Object(members) !== members)
    throw new RuntimeError(
      'configuration',
      "No members are given: give all of them, { a1: 'HOST:PORT', … }.",
    );
  const isList = Array.isArray(members);
  // Their order gives them their ballots, so it must not depend on how somebody wrote them down.
  const ids = (isList ? (members as readonly string[]) : Object.keys(members)).toSorted();
  const cluster = clusterOf(ids, { name });
  const [problem] = clusterProblems(cluster);
  if (problem !== undefined)
    throw new RuntimeError('configuration', `The members of a log are wrong: ${problem}`);
  if (!ids.includes(id)) {
    // It often comes from the command line.
    const isMissing = (id as string | undefined) === undefined;
    const given = isMissing ? 'No id is given, which must be' : `"${id}" is not`;
    throw new RuntimeError('stranger', `${given} among the members ${ids.join(', ')}.`);
  }
  if (isList && transport === undefined) {
    const message = `The members ${ids.join(', ')} have no addresses: give { ${ids[0]}: 'HOST:PORT', … }, or a transport.`;
    throw new RuntimeError('bad-address', message);
  }
  const addresses = isList ? [] : Object.entries(members as Readonly<Record<string, string>>);
  return {
    cluster,
    addresses: Object.fromEntries(addresses.map(([member, text]) => [member, addressOf(text, member)])),
    listen: listen === undefined ? undefined : addressOf(listen, id),
  };
}

/** @throws RuntimeError `bad-address` */
export function addressOf(text: string, member: string): Address {
  const address = parseAddress(text);
  if (address !== undefined) return address;
  throw new RuntimeError(
    'bad-address',
    `The address "${text}" of ${member} is not HOST:PORT, such as 127.0.0.1:7001.`,
  );
}
