import { setMaxListeners } from 'node:events';
import { RuntimeError } from '@synod/runtime';
import { isQuarantined, type ServiceStatus } from '../protocol/status.js';
import {
  createMemberConnection,
  type Dial,
  type MemberConnection,
  requestStatus,
} from './member-connection.js';

export interface DiscoveryTiming {
  /** How long to wait for the leader after another member has responded. */
  readonly leaderGraceMs: number;
  readonly statusTimeoutMs: number;
  /** The interval between checks for a leader change. */
  readonly probeIntervalMs: number;
  /** How long a member may send no data during a pending request before it is probed. The probe has the same timeout. */
  readonly readTimeoutMs: number;
}

/** A member that has reported its status. */
export interface ConnectedMember {
  readonly connection: MemberConnection;
  readonly status: ServiceStatus;
  /** Higher is preferred: 2 for the leader, 1 for a member that knows the leader, 0 for one that cannot serve requests now. */
  readonly rank: 0 | 1 | 2;
}

/** Finds the leader, and remembers the cluster's addresses and identity. */
export interface LeaderDiscovery {
  recordStatus(status: ServiceStatus): void;
  /** Creates a `LeaderDiscovery` for the cluster that has replaced this one. It rejects members of the old cluster. */
  forSuccessor(): LeaderDiscovery;
  /**
   * Connects to the member with the highest rank. If `address` is given, the search starts there.
   *
   * @throws RuntimeError if no member is reachable
   */
  connectBest(address?: string): Promise<ConnectedMember>;
  /** The error of the last attempt, if it failed. */
  readonly lastError: RuntimeError | undefined;
}

/** @param formerIdentities the identities of the clusters that this one has replaced */
export function createLeaderDiscovery(
  seeds: readonly string[],
  dial: Dial,
  timing: DiscoveryTiming,
  formerIdentities: ReadonlySet<string> = new Set(),
): LeaderDiscovery {
  let knownAddresses = new Set(seeds);
  let identity: string | undefined;
  let lastError: RuntimeError | undefined;
  const find = async (addresses: Iterable<string>): Promise<ConnectedMember> => {
    try {
      const member = await findBest(addresses, dial, { ...timing, identity, formerIdentities });
      lastError = undefined;
      return member;
    } catch (error) {
      if (error instanceof RuntimeError) lastError = error;
      throw error;
    }
  };
  return {
    recordStatus(status) {
      knownAddresses = new Set([...Object.values(status.addresses), ...seeds]);
      identity ??= status.identity;
    },
    forSuccessor: () =>
      createLeaderDiscovery(
        [...knownAddresses],
        dial,
        timing,
        new Set([...formerIdentities, identity ?? '']),
      ),
    connectBest: (address) => find(address === undefined ? knownAddresses : [address]),
    get lastError() {
      return lastError;
    },
  };
}

export function rankOf(status: ServiceStatus): ConnectedMember['rank'] {
  const { role, leader } = status;
  if (isQuarantined(status)) return 0;
  if (role === 'leading') return 2;
  return leader === undefined ? 0 : 1;
}

export function leaderAddress({ leader, addresses }: ServiceStatus): string | undefined {
  return leader === undefined ? undefined : addresses[leader];
}

interface SearchOptions extends DiscoveryTiming {
  /** The cluster's identity. Members of other clusters are skipped. */
  readonly identity: string | undefined;
  readonly formerIdentities?: ReadonlySet<string>;
}

/**
 * Requests the status of all members concurrently, because a paused member accepts connections and never responds.
 * Picks the first leader that responds or, if none does, the best member that responded within the grace period.
 *
 * @throws RuntimeError if no member is reachable
 */
async function findBest(
  addresses: Iterable<string>,
  dial: Dial,
  options: SearchOptions,
): Promise<ConnectedMember> {
  const attempted = new Set<string>();
  let inFlight = 0;
  const candidates: ConnectedMember[] = [];
  const failures: unknown[] = [];
  // Cancels the remaining attempts, which could keep the process alive for seconds.
  const finishController = new AbortController();
  setMaxListeners(0, finishController.signal);
  return new Promise((resolve, reject) => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const finish = (): void => {
      if (finishController.signal.aborted) return;
      finishController.abort();
      clearTimeout(timer);
      const [best, ...rest] = candidates.toSorted((a, b) => b.rank - a.rank);
      for (const { connection } of rest) void connection.close();
      if (best === undefined) reject(unreachableError([...attempted], failures));
      else resolve(best);
    };
    const probeAddress = async (address: string): Promise<void> => {
      if (attempted.has(address)) return;
      attempted.add(address);
      inFlight += 1;
      try {
        const member = await connectToMember(address, dial, { ...options, signal: finishController.signal });
        if (finishController.signal.aborted) {
          void member.connection.close();
          return;
        }
        candidates.push(member);
        const leader = leaderAddress(member.status);
        if (member.rank === 2) finish();
        else {
          if (leader !== undefined) void probeAddress(leader);
          timer ??= setTimeout(finish, options.leaderGraceMs);
        }
      } catch (error) {
        failures.push(error);
      }
      inFlight -= 1;
      if (inFlight === 0) finish();
    };
    for (const address of addresses) void probeAddress(address);
    if (inFlight === 0) finish();
  });
}

/** The error code for a cluster that has been replaced: only members of its successor respond. */
export const newClusterCode = 'new-cluster';

/** An error if the member belongs to a different cluster than the client expects. */
function clusterError(
  status: ServiceStatus,
  { identity, formerIdentities }: Pick<SearchOptions, 'identity' | 'formerIdentities'>,
  member: string,
): RuntimeError | undefined {
  const { identity: actual } = status;
  if (actual === identity) return undefined;
  if (actual !== undefined && formerIdentities?.has(actual) === true)
    return new RuntimeError(
      'old-cluster',
      `${member} belongs to an old cluster that has been replaced. Stop that member.`,
    );
  if (identity === undefined) return undefined;
  // A member whose disk was replaced has a different identity until it contacts its peers. A member that is waiting to
  // be added may join a new cluster, and would then execute the client's requests there.
  if (rankOf(status) === 0)
    return new RuntimeError('other-cluster', `${member} does not belong to an active cluster.`);
  // Earlier versions do not report an identity.
  if (actual === undefined) return undefined;
  const origin = 'created from a backup or from a single surviving member';
  return new RuntimeError(newClusterCode, `${member} now belongs to a new cluster, ${origin}.`);
}

/** Connects to a member and checks its cluster identity. `signal` cancels the attempt if no status has arrived yet. */
export async function connectToMember(
  address: string,
  dial: Dial,
  {
    statusTimeoutMs,
    signal,
    ...options
  }: Pick<SearchOptions, 'statusTimeoutMs' | 'identity' | 'formerIdentities'> & {
    readonly signal: AbortSignal;
  },
): Promise<ConnectedMember> {
  const channel = await dial(address, signal);
  const connection = createMemberConnection(channel);
  const abort = (): void => void connection.close();
  const timer = setTimeout(abort, statusTimeoutMs);
  if (signal.aborted) abort();
  signal.addEventListener('abort', abort, { once: true });
  const status = await requestStatus(connection);
  clearTimeout(timer);
  signal.removeEventListener('abort', abort);
  if (status !== undefined) {
    const error = clusterError(status, options, `${channel.node} at ${address}`);
    if (error === undefined) return { connection, status, rank: rankOf(status) };
    void connection.close();
    throw error;
  }
  throw new RuntimeError(
    'not-a-service',
    `${channel.node} at ${address} does not serve a store or a replicated state machine.`,
  );
}

function unreachableError(attempted: readonly string[], failures: readonly unknown[]): unknown {
  const newClusterError = failures.find(
    (error) => error instanceof RuntimeError && error.code === newClusterCode,
  );
  if (newClusterError !== undefined) return newClusterError;
  const [first] = failures;
  if (attempted.length < 2 || !(first instanceof RuntimeError)) return first;
  return new RuntimeError(first.code, `No member is reachable at ${attempted.join(', ')}. ${first.message}`);
}
