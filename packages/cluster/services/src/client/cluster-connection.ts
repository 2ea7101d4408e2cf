import { RuntimeError } from '@synod/runtime';
import { clientClosedError, newClusterError } from '../protocol/errors.js';
import { bootstrapAdvice } from '../protocol/status.js';
import {
  type ConnectedMember,
  createLeaderDiscovery,
  type DiscoveryTiming,
  type LeaderDiscovery,
  leaderAddress,
  newClusterCode,
  rankOf,
} from './leader-discovery.js';
import { type Dial, type MemberConnection, requestStatus } from './member-connection.js';

/** A client's connection to a cluster. It follows the leader. */
export interface ClusterConnection {
  /**
   * The connection to the leader, or to the best reachable member.
   *
   * @throws RuntimeError if no member is reachable; ServiceError after `close`, or `new-cluster` if there is a
   * `successor`
   */
  connection(): MemberConnection | Promise<MemberConnection>;
  /** The new cluster that has replaced this one. */
  readonly successor?: ClusterConnection | undefined;
  /** Called when `successor` is set. */
  onSuccessor?: () => void;
  /** The error of the last connection attempt, if it failed. */
  readonly lastError?: () => RuntimeError | undefined;
  /** A sentence that explains why the connected member cannot serve requests, if the reason is known. */
  readonly unavailableReason?: () => string | undefined;
  /** The size limit for log entries that the connected member reported. */
  readonly maxCommandBytes?: () => number | undefined;
  close(): Promise<void>;
}

const defaultTiming: DiscoveryTiming = {
  leaderGraceMs: 250,
  statusTimeoutMs: 5000,
  probeIntervalMs: 1000,
  readTimeoutMs: 250,
};

/**
 * Maintains a connection to the leader. Followers serve requests too, but must forward them. The connection discovers
 * the current membership from status responses, and never switches to another cluster at the same addresses.
 *
 * @param seeds the addresses of some or all members
 */
export function connectToCluster(
  seeds: readonly string[],
  dial: Dial,
  timing: DiscoveryTiming = defaultTiming,
): ClusterConnection {
  return trackCluster(createLeaderDiscovery(seeds, dial, timing), timing);
}

/** Connects to a single cluster. Sets `successor` once only members of a new cluster respond at its addresses. */
function trackCluster(discovery: LeaderDiscovery, timing: DiscoveryTiming): ClusterConnection {
  const current = followLeader(discovery, timing);
  let successor: ClusterConnection | undefined;
  const switchToSuccessor = (error: unknown): never => {
    if (!(error instanceof RuntimeError) || error.code !== newClusterCode) throw error;
    if (successor === undefined) {
      successor = trackCluster(discovery.forSuccessor(), timing);
      void current.close();
      cluster.onSuccessor?.();
    }
    throw newClusterError();
  };
  const cluster: ClusterConnection = {
    ...current,
    get successor() {
      return successor;
    },
    connection() {
      if (successor !== undefined) return Promise.reject(newClusterError());
      const connection = current.connection();
      return connection instanceof Promise ? connection.catch(switchToSuccessor) : connection;
    },
  };
  return cluster;
}

/** Keeps a connection to the member with the highest rank: 2 is the leader, 1 knows the leader, 0 is unavailable. */
function followLeader(discovery: LeaderDiscovery, timing: DiscoveryTiming): ClusterConnection {
  const prober = createLeaderProbe(discovery, timing);
  let current: ConnectedMember | undefined;
  let connecting: Promise<MemberConnection> | undefined;
  let isUsedSinceProbe = false;
  let isClosed = false;
  const switchTo = (member: ConnectedMember): MemberConnection => {
    if (isClosed) {
      void member.connection.close();
      throw clientClosedError();
    }
    // A member that is unresponsive or has no leader will not respond soon. Close its connection, so that its
    // requests are retried elsewhere.
    if (current?.rank === 0) void current.connection.close();
    else current?.connection.retire();
    current = member;
    member.connection.onLeaderChange = () => {
      isUsedSinceProbe = true;
      void monitor.probeNow();
    };
    discovery.recordStatus(member.status);
    // Reset the backoff.
    monitor.scheduleProbe(true);
    if (member.rank !== 2) monitor.scheduleProbe(false);
    return member.connection;
  };
  /** @returns whether the leader is known */
  const probeNow = async (): Promise<boolean> => {
    const probed = current;
    if (probed?.connection.isOpen !== true || !(isUsedSinceProbe || probed.connection.isBusy)) return true;
    isUsedSinceProbe = false;
    const { current: refreshed, betterMember, hasLeader } = await prober.probe(probed);
    if (isClosed || current?.connection !== probed.connection) {
      void betterMember?.connection.close();
      return false;
    }
    current = refreshed;
    if (betterMember !== undefined) switchTo(betterMember);
    return hasLeader;
  };
  const monitor = createLeaderMonitor(prober, timing, () => current, probeNow);
  return {
    connection() {
      if (isClosed) return Promise.reject(clientClosedError());
      isUsedSinceProbe = true;
      monitor.armReadTimer();
      if (current?.connection.isOpen === true) return current.connection;
      connecting ??= discovery
        .connectBest()
        .then(switchTo)
        .finally(() => {
          connecting = undefined;
        });
      return connecting;
    },
    lastError: () => discovery.lastError,
    maxCommandBytes: () => current?.status.maxCommandBytes,
    unavailableReason: () =>
      current?.connection.isOpen === true ? bootstrapAdvice(current.status) : undefined,
    async close() {
      isClosed = true;
      monitor.stop();
      await current?.connection.close();
    },
  };
}

/** The delay before the next probe, after `failedProbes` probes that found no leader. */
function probeDelayMs(
  failedProbes: number,
  current: ConnectedMember | undefined,
  { probeIntervalMs: intervalMs }: DiscoveryTiming,
): number {
  if (failedProbes === 0) return intervalMs;
  // A member that knows the leader can forward requests, even if this client cannot reach the leader. Any other member
  // may be partitioned.
  const maxMs = current?.rank === 1 ? 10 * intervalMs : intervalMs;
  return Math.min(2 ** failedProbes * (intervalMs / 20), maxMs);
}

interface ProbeResult {
  /** The connected member, with its refreshed status. */
  readonly current: ConnectedMember;
  /** A better member to switch to, if any. */
  readonly betterMember?: ConnectedMember;
  readonly hasLeader: boolean;
}

/** Checks that the connected member is responsive and still the leader. */
interface LeaderProbe {
  /**
   * Checks whether leadership has moved. An unresponsive member may be paused, in which case its followers soon elect a
   * new leader. The client therefore switches to any other member, unless the connected one responds first.
   */
  probe(current: ConnectedMember): Promise<ProbeResult>;
  /** How long the member may send no data, while a response is outstanding, before it counts as unresponsive. */
  readonly readTimeoutMs: number;
}

/**
 * The factor by which the read timeout is extended for a member that its peers still report as leader. If that
 * member has really failed, a new leader is elected within the extended timeout.
 */
const busyLeaderFactor = 8;

/** The backoff of the read timeout resets after this long without a switch to another member. */
const backoffResetMs = 10_000;

function createLeaderProbe(discovery: LeaderDiscovery, timing: DiscoveryTiming): LeaderProbe {
  let switches = { count: 0, lastAt: 0 };
  // The timeout doubles with each switch: if the next member is unresponsive too, the cause may be a large message on a
  // slow link.
  const recentSwitches = (): number =>
    performance.now() - switches.lastAt < backoffResetMs ? switches.count : 0;
  const prober: LeaderProbe = {
    get readTimeoutMs() {
      return timing.readTimeoutMs * 2 ** Math.min(recentSwitches(), 5);
    },
    async probe(current) {
      const { readTimeoutMs } = prober;
      const status = await raceTimeout(requestStatus(current.connection), readTimeoutMs);
      if (status !== 'timeout') return findBetterMember(current, status, discovery);
      // The unresponsive member is dialed again too. If it responds, only the old connection is dead.
      const candidate = await discovery.connectBest().catch(() => undefined);
      const { member } = current.status;
      // If its peers still report it as leader, it may just be busy, and they would forward requests to it anyway.
      const isReportedAsLeader = candidate?.status.member !== member && candidate?.status.leader === member;
      const isBetter = isUnresponsive(
        current.connection,
        isReportedAsLeader ? busyLeaderFactor * readTimeoutMs : readTimeoutMs,
      );
      const result = toProbeResult({ ...current, rank: 0 }, current, candidate, isBetter);
      if (result.betterMember !== undefined)
        switches = { count: recentSwitches() + 1, lastAt: performance.now() };
      return result;
    },
  };
  return prober;
}

async function findBetterMember(
  current: ConnectedMember,
  status: ConnectedMember['status'] | undefined,
  discovery: LeaderDiscovery,
): Promise<ProbeResult> {
  if (status === undefined) return { current, hasLeader: false };
  discovery.recordStatus(status);
  const refreshed = { ...current, status, rank: rankOf(status) };
  if (refreshed.rank === 2) return { current: refreshed, hasLeader: true };
  const candidate = await discovery.connectBest(leaderAddress(status)).catch(() => undefined);
  return toProbeResult(
    refreshed,
    refreshed,
    candidate,
    candidate !== undefined && candidate.rank > refreshed.rank,
  );
}

/** @param ifSwitching returned as `current` if `candidate` is better; otherwise `ifStaying` is returned */
function toProbeResult(
  ifSwitching: ConnectedMember,
  ifStaying: ConnectedMember,
  candidate: ConnectedMember | undefined,
  isBetter: boolean,
): ProbeResult {
  const hasLeader = candidate?.rank === 2;
  if (candidate !== undefined && isBetter)
    return { current: ifSwitching, betterMember: candidate, hasLeader };
  void candidate?.connection.close();
  return { current: ifStaying, hasLeader };
}

/**
 * Resolves with the result of `work`, or with `'timeout'` after `timeoutMs`. Input that arrived while this process was
 * paused is read before the timeout fires.
 */
function raceTimeout<T>(work: Promise<T>, timeoutMs: number): Promise<T | 'timeout'> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => setImmediate(() => resolve('timeout')), timeoutMs);
    const end = (): void => clearTimeout(timer);
    work.then(resolve, reject).finally(end);
  });
}

function isUnresponsive({ readWaitMs = 0 }: MemberConnection, timeoutMs: number): boolean {
  return readWaitMs >= timeoutMs;
}

/** Schedules leader probes: periodically, and immediately when the member stops responding. */
interface LeaderMonitor {
  probeNow(): Promise<void>;
  scheduleProbe(hasLeader: boolean): void;
  /** Call this for each request. While a response is outstanding, a probe starts if no data arrives in time. */
  armReadTimer(): void;
  stop(): void;
}

/**
 * @param current returns the connected member
 * @param runProbe returns whether the leader is known
 */
function createLeaderMonitor(
  prober: LeaderProbe,
  timing: DiscoveryTiming,
  current: () => ConnectedMember | undefined,
  runProbe: () => Promise<boolean>,
): LeaderMonitor {
  let probeTimer: ReturnType<typeof setTimeout> | undefined;
  let readTimer: ReturnType<typeof setTimeout> | undefined;
  let probesInFlight = 0;
  let failedProbes = 0;
  let isStopped = false;
  const checkReadTimeout = (): void => {
    readTimer = undefined;
    const connection = current()?.connection;
    if (isStopped || connection?.readWaitMs === undefined) return;
    if (probesInFlight === 0 && isUnresponsive(connection, prober.readTimeoutMs)) void monitor.probeNow();
    monitor.armReadTimer();
  };
  const monitor: LeaderMonitor = {
    async probeNow() {
      probesInFlight += 1;
      const hasLeader = await runProbe();
      probesInFlight -= 1;
      monitor.scheduleProbe(hasLeader);
    },
    scheduleProbe(hasLeader) {
      clearTimeout(probeTimer);
      if (isStopped) return;
      failedProbes = hasLeader ? 0 : failedProbes + 1;
      probeTimer = setTimeout(
        () => void monitor.probeNow(),
        probeDelayMs(failedProbes, current(), timing),
      ).unref();
    },
    armReadTimer() {
      readTimer ??= setTimeout(checkReadTimeout, prober.readTimeoutMs / 2).unref();
    },
    stop() {
      isStopped = true;
      clearTimeout(probeTimer);
      clearTimeout(readTimer);
    },
  };
  return monitor;
}
