import type { NodeId } from './message.js';
import { type Follower, sendToFollowers } from './replication.js';
import type { Core, LeaderState } from './state.js';

/**
 * The followers that receive proposals and read confirmations: the quorum that responded first to the leader's
 * last broadcast (a thrifty quorum). A quorum is enough, and each extra recipient costs a wakeup and a disk write. The
 * other followers learn the chosen batches at the next tick.
 *
 * The leader broadcasts to all followers until a quorum has responded, and again whenever a response is overdue.
 *
 * @param spare the number of extra recipients, so that one slow disk does not delay the commit
 */
export function phase2Targets(
  core: Core,
  { progress, preferredQuorum }: LeaderState,
  spare = 0,
): readonly Follower[] {
  if (preferredQuorum === undefined) return [...progress];
  const nonPreferred = [...progress].filter(([id]) => !preferredQuorum.has(id));
  // The timer is only useful if there is another follower to fall back on.
  if (nonPreferred.length > spare) armSlowPeerTimer(core);
  return [...[...progress].filter(([id]) => preferredQuorum.has(id)), ...nonPreferred.slice(0, spare)];
}

/** Records the first quorum to respond, unless there is already a preferred one. */
export function setPreferredQuorum(leader: LeaderState, quorum: ReadonlySet<NodeId>): void {
  leader.preferredQuorum ??= new Set(quorum);
}

/** Records the members that acknowledged the latest heartbeat round as the preferred quorum, if they form one. */
export function setPreferredQuorumFromHeartbeat(core: Core, leader: LeaderState): void {
  const acknowledged = new Set([core.id]);
  for (const [member, { confirmedRound }] of leader.progress)
    if (confirmedRound === leader.round) acknowledged.add(member);
  if (core.quorums.isQuorum(acknowledged)) setPreferredQuorum(leader, acknowledged);
}

/**
 * Asks the host to start a short timer (the `remind` effect), which fires as the `reminded` input. Only one timer is
 * pending at a time; after two ticks it counts as lost.
 */
function armSlowPeerTimer({ state, immediate }: Core): void {
  const { role, now } = state;
  if (role.type !== 'leading' || now - role.timerArmedAt < 2) return;
  role.timerArmedAt = now;
  immediate.push({ type: 'remind' });
}

/**
 * Handles the slow-peer timer. A proposal or read confirmation that was already pending when the timer last fired is
 * overdue, and is sent to all followers.
 */
export function onSlowPeerTimer(core: Core): void {
  const { role } = core.state;
  if (role.type !== 'leading') return;
  role.slowPeerChecks += 1;
  role.timerArmedAt = -Infinity;
  const isLate = (startedAtCheck: number): boolean => role.slowPeerChecks - startedAtCheck > 1;
  const isReadInFlight = (role.pendingReads[0]?.round ?? Infinity) <= role.round;
  if (
    [...role.inflight.values()].some(({ proposedAtCheck }) => isLate(proposedAtCheck)) ||
    (isReadInFlight && isLate(role.roundStartedAtCheck))
  )
    widenToAllPeers(core, role);
  else if (role.preferredQuorum !== undefined && (role.inflight.size > 0 || isReadInFlight))
    armSlowPeerTimer(core);
}

/** Drops the preferred quorum, and sends everything in flight to the followers outside it. */
export function widenToAllPeers(core: Core, leader: LeaderState): void {
  const { preferredQuorum, bal, round, progress, inflight } = leader;
  if (preferredQuorum === undefined) return;
  leader.preferredQuorum = undefined;
  const remaining = [...progress].filter(([member]) => !preferredQuorum.has(member));
  const { executed: chosen } = core.state;
  sendToFollowers(core, remaining, { type: 'heartbeat', bal, chosen, round });
  for (const [slot, { batch }] of inflight)
    sendToFollowers(core, remaining, { type: '2a', bal, slot, batch, chosen });
}
