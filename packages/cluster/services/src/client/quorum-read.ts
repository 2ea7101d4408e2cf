import type { ServiceResponse } from '../protocol/messages.js';
import { withTimeout } from '../util/async.js';
import { connectToMember } from './leader-discovery.js';
import { type Dial, type MemberConnection, requestStatus } from './member-connection.js';

/** Linearizable reads in which the client itself confirms the leader. For clients that issue one read at a time. */
export interface QuorumReader {
  /**
   * Sends the query to the leader and, concurrently, asks a second member to confirm the leadership. This takes one
   * round trip, whereas ReadIndex on the leader needs two. Falls back to ReadIndex while no second member is
   * available.
   *
   * @returns the leader's response, in the same form as for a `read` request
   */
  read(leader: MemberConnection, query: Uint8Array): Promise<ServiceResponse | undefined>;
  close(): Promise<void>;
}

/** Connections to the leader and to a second member of the same cluster. */
interface ReadPair {
  readonly leader: MemberConnection;
  readonly follower: MemberConnection;
}

/** A second connection is used only if consecutive reads are less than this far apart. */
const maxReadGapMs = 1000;

const minConfirmTimeoutMs = 5;

/** The range of the backoff after the second member has failed to confirm a read. */
const minBackoffMs = 5;
const maxBackoffMs = 5000;

const statusTimeoutMs = 5000;

export function createQuorumReader(dial: Dial): QuorumReader {
  let pair: ReadPair | undefined;
  let lastReadAt = -Infinity;
  let retryAt = 0;
  let backoffMs = minBackoffMs;
  let dialCount = 0;
  const closeController = new AbortController();
  const backOff = (): void => {
    retryAt = performance.now() + backoffMs;
    backoffMs = Math.min(2 * backoffMs, maxBackoffMs);
  };
  const connectSecond = async (leader: MemberConnection): Promise<void> => {
    retryAt = Infinity;
    void pair?.follower.close();
    pair = undefined;
    dialCount += 1;
    const follower = await dialSecondMember(leader, dial, {
      rotation: dialCount,
      signal: closeController.signal,
    }).catch(() => undefined);
    backOff();
    if (follower === undefined) return;
    if (closeController.signal.aborted) void follower.close();
    else {
      pair = { leader, follower };
      retryAt = 0;
    }
  };
  return {
    async read(leader, query) {
      const now = performance.now();
      const isFrequent = now - lastReadAt < maxReadGapMs;
      lastReadAt = now;
      if (now < retryAt || !isFrequent) return leader.request('read', query);
      if (pair?.leader !== leader || !pair.follower.isOpen) {
        void connectSecond(leader);
        return leader.request('read', query);
      }
      const response = await readWithConfirmation(pair, query);
      if (response !== 'unconfirmed') {
        backoffMs = minBackoffMs;
        return response;
      }
      // At the maximum backoff, disconnect so that the next attempt uses the other follower, which may be closer.
      if (backoffMs === maxBackoffMs) void pair.follower.close();
      backOff();
      return leader.request('read', query);
    },
    async close() {
      closeController.abort();
      await pair?.follower.close();
    },
  };
}

/**
 * Reads from the leader and has a second member confirm its leadership. Both requests are sent after the call starts.
 * The two members form a quorum, so if the second member has not promised a higher ballot, no quorum had promised one
 * when the call started. The leader's state therefore includes every write acknowledged before the call. In Reads.tla
 * the two requests are the actions `Look` and `Confirm`, which may occur in either order.
 */
async function readWithConfirmation(
  { leader, follower }: ReadPair,
  query: Uint8Array,
): Promise<ServiceResponse | 'unconfirmed' | undefined> {
  const startedAt = performance.now();
  // Send to the leader first, because it has more work to do.
  const pendingRead = leader.request('unconfirmed-read', query);
  const pendingConfirmation = follower.request('confirm');
  const response = await pendingRead;
  if (response?.type !== 'ballot-position') return response;
  // Limit the wait to the cost of the fallback: the leader's ReadIndex round would take about as long as its response did.
  const timeoutMs = Math.max(minConfirmTimeoutMs, performance.now() - startedAt);
  const confirmation = await withTimeout(timeoutMs, pendingConfirmation, () => undefined).catch(
    () => undefined,
  );
  const { id, body, configuration, ballot } = response;
  const isConfirmed =
    confirmation?.type === 'ballot-position' &&
    confirmation.configuration === configuration &&
    confirmation.ballot <= ballot;
  return isConfirmed ? { type: 'result', id, body } : 'unconfirmed';
}

/**
 * Connects to a member other than the leader.
 *
 * @param options `rotation` selects the member; `signal` cancels the attempt
 * @returns undefined if no member can confirm reads
 */
async function dialSecondMember(
  leader: MemberConnection,
  dial: Dial,
  { rotation, signal }: { readonly rotation: number; readonly signal: AbortSignal },
): Promise<MemberConnection | undefined> {
  const status = await requestStatus(leader);
  // `glances` is the capability flag for client-confirmed reads. Members without it would not respond to them.
  if (status?.glances !== true || status.identity === undefined) return undefined;
  const { member, identity, addresses } = status;
  const peerAddresses = Object.entries(addresses).flatMap(([id, address]) =>
    id === member ? [] : [address],
  );
  const address = peerAddresses[rotation % peerAddresses.length];
  // With more than three members, two are not a quorum.
  if (address === undefined || peerAddresses.length > 2) return undefined;
  const { connection, status: followerStatus } = await connectToMember(address, dial, {
    statusTimeoutMs,
    identity,
    signal,
  });
  if (
    followerStatus.glances !== true ||
    followerStatus.identity !== identity ||
    followerStatus.member === member
  ) {
    void connection.close();
    return undefined;
  }
  // Disconnect when the leader changes, because this member may be the new leader.
  connection.onLeaderChange = () => void connection.close();
  return connection;
}
