import type { LogStatus } from '@synod/log';

/** The status of a member, and the addresses of all members. */
export interface ServiceStatus extends LogStatus, MemberHealth {
  readonly sessions: number;
  /** Set if replicas have diverged. */
  readonly different?: Divergence;
  /** Set for a minute after members have returned different results, unless `different` shows that their states differ too. */
  readonly differentResults?: Divergence;
  /** The version of the state machine that is in force at this member's applied index. Earlier releases omit it. */
  readonly machineVersion?: number;
  /** The highest version of the state machine that this member's code supports. */
  readonly supportedMachineVersion?: number;
  /** Why this member's rehearsal of the switch to a new version has failed. The version in force stays while it is set. */
  readonly migrationFailure?: string;
  /**
   * Why this member doubts its state after a deployment, and what to do. It keeps serving, but the version in force stays
   * until the state is confirmed or recovered.
   */
  readonly unconfirmed?: string;
  /** The members whose state differs from a clear majority, if any. They only vote, until it agrees or they are replaced. */
  readonly quarantined?: readonly string[];
  readonly addresses: Readonly<Record<string, string>>;
  /**
   * Whether the member supports client-confirmed reads, in which the client itself confirms the leader with a quorum
   * (`unconfirmed-read` and `confirm` requests). Earlier versions omit this field.
   */
  readonly glances?: true;
  /** The size limit of a log entry, if it is not the default. */
  readonly maxCommandBytes?: number;
}

/** The health of a member, in addition to the status of its log. Some fields are refreshed only every few seconds. */
export interface MemberHealth {
  /** The version of the program that runs the member, if it reports one. */
  readonly program?: string;
  /** When the member last saw the leader change or disappear, in milliseconds since the epoch by its own clock. */
  readonly since?: number;
  /**
   * Replication lag: the number of possibly acknowledged commands that the member has not applied. Undefined if
   * unknown.
   */
  readonly behind?: number;
  /** Undefined if the member has no data directory. */
  readonly space?: DiskSpace;
  /** The active health warnings. */
  readonly troubles?: readonly HealthWarning[];
  /** The active alarms, if the member runs the key-value store. */
  readonly alarms?: readonly AlarmType[];
}

/** The disk space of a member, in bytes. */
export interface DiskSpace {
  /** The space available to the member. `total` is the size of the file system. */
  readonly free: number;
  readonly total: number;
  /** The size of the member's data directory. */
  readonly data: number;
}

/**
 * A health warning: high disk sync latency (`disk-slow`) or high replication lag (`far-behind`). A member logs a warning
 * once when it is raised and once when it is cleared.
 */
export type HealthWarning = 'disk-slow' | 'far-behind';

/** etcd's alarms: the store has reached its quota, or a member's state may be corrupt. */
export type AlarmType = 'NOSPACE' | 'CORRUPT';

export const alarmTypes: readonly AlarmType[] = ['NOSPACE', 'CORRUPT'];

/** A divergence: replicas have different states or results, although they applied the same commands. */
export interface Divergence {
  /**
   * - `answers`: the command at `index` had different results on different members.
   * - `state`: all results agree, but the states after `index` differ.
   * - `repetition`: on this member, the command at `index` had a different result when it was replayed.
   * - `snapshot`: an instance restored from this member's snapshot behaves differently from `index` on, so the snapshot
   *   is incomplete.
   */
  readonly in: 'answers' | 'state' | 'repetition' | 'snapshot';
  readonly index: number;
  /** False if the divergence may have started before `index`; otherwise absent. */
  readonly isFirst?: false;
  /** The members that differ from the majority, or all members that were compared if `isDisputed` is set. */
  readonly members: readonly string[];
  /** Set if there is no clear majority. Any of the `members` may then hold the only correct state. */
  readonly isDisputed?: true;
}

export function isQuarantined({
  member,
  quarantined,
}: Pick<ServiceStatus, 'member' | 'quarantined'>): boolean {
  return quarantined?.includes(member) === true;
}

/**
 * The reason why a member cannot serve requests, according to its own status. If this returns undefined, the member may still be
 * partitioned, which only a linearizable read reveals.
 */
export function unavailableReason(
  status: LogStatus & Pick<ServiceStatus, 'different' | 'quarantined'>,
): string | undefined {
  const {
    member,
    waitsFor: missingPeer,
    joining,
    full: isDiskFull,
    paused: isPaused,
    leader,
    different: divergence,
  } = status;
  if (isQuarantined(status)) return 'it is quarantined, because its state differs from that of the majority';
  if (missingPeer !== undefined) return `it is waiting for the initial handshake with ${missingPeer}`;
  if (joining !== undefined) return 'it has not received the state yet and is not participating';
  if (isPaused === true && isDiskFull === true) return 'it is paused because its disk is nearly full';
  if (isPaused === true)
    return 'it is paused because its backlog of unapplied commands exceeds the memory limit';
  if (leader === undefined) return 'it has no leader';
  if (divergence?.members.includes(member) === true)
    return divergence.isDisputed === true
      ? 'it is not known which member has the correct state'
      : 'its state has diverged from that of other members';
  return undefined;
}

/**
 * Tells the operator what to do if a member is still waiting for the bootstrap handshake, which all members of a new
 * cluster must complete.
 */
export function bootstrapAdvice({
  member,
  waitsFor: missingPeer,
}: Pick<LogStatus, 'member' | 'waitsFor'>): string | undefined {
  if (missingPeer === undefined) return undefined;
  return (
    'A new cluster starts only after all members have completed the initial handshake, ' +
    `and ${member} is still waiting for ${missingPeer}. Start ${missingPeer}.`
  );
}
