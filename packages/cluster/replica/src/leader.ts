import { isDiskStalled, isThrottled, maxUnexecutedBytes } from './backpressure.js';
import { fetchChosen } from './catch-up.js';
import { execute } from './execution.js';
import { onLeaderKnown, stepDown } from './follower.js';
import { type Batch, batchId, bytesOf, type LogMessage, type NodeId, noop, type Vote } from './message.js';
import { completeReads, enqueueRead } from './read-index.js';
import { resendFactor, sendToFollowers } from './replication.js';
import { abandonProposal, requestBytes } from './responses.js';
import {
  type Core,
  type LeaderState,
  type Progress,
  persist,
  type Request,
  send,
  sendDurably,
  setVote,
} from './state.js';
import {
  phase2Targets,
  setPreferredQuorum,
  setPreferredQuorumFromHeartbeat,
  widenToAllPeers,
} from './thrifty-quorum.js';

/**
 * Becomes leader after a quorum has promised. For each slot with reported votes, it re-proposes the batch with the
 * highest ballot, and it fills the gaps between them with no-ops. If a member of the quorum has compacted slots that
 * this member has not executed, this member fetches them instead and does not become leader yet.
 */
export function becomeLeader(
  core: Core,
  bal: number,
  promises: ReadonlyMap<NodeId, LogMessage & { type: '1b' }>,
): void {
  const { id, state, peers, timing } = core;
  // A member that has not promised yet may be down.
  const initialTicksSinceContact = (member: NodeId): number =>
    promises.has(member) ? 0 : timing.electionTimeout.min;
  for (const [member, { base }] of promises) if (base > state.executed) return fetchChosen(core, member);
  const highestVotes = new Map<number, Vote>();
  let recoveredThrough = state.executed;
  for (const { votes } of promises.values()) {
    for (const { slot, bal: voteBal, batch } of votes) {
      if (slot <= state.executed) continue;
      recoveredThrough = Math.max(recoveredThrough, slot);
      if (voteBal > (highestVotes.get(slot)?.bal ?? -1)) highestVotes.set(slot, { bal: voteBal, batch });
    }
  }
  const leader: LeaderState = {
    type: 'leading',
    bal,
    recoveredThrough,
    nextSlot: recoveredThrough + 1,
    inflight: new Map(),
    progress: new Map(
      peers.map((member) => [
        member,
        {
          ticksSinceContact: initialTicksSinceContact(member),
          confirmedRound: 0,
          executed: 0,
          sentChosen: 0,
          sentSlot: recoveredThrough,
        },
      ]),
    ),
    preferredQuorum: undefined,
    slowPeerChecks: 0,
    timerArmedAt: -Infinity,
    unannouncedBytes: 0,
    round: 0,
    roundStartedAtCheck: 0,
    pendingReads: [],
    isStopProposed: [...highestVotes.values()].some(({ batch }) => batch.ends),
    transferStartedAt: -Infinity,
    lastRequestIds: new Map(),
  };
  state.role = leader;
  // No later slot was chosen in an earlier ballot. The previous leader now relies on this one to announce the others.
  state.votedThrough = recoveredThrough;
  state.announced = Math.min(state.announced, Math.max(state.executed - 1, 0));
  onLeaderKnown(core, { id, bal });
  for (let slot = state.executed + 1; slot <= recoveredThrough; slot += 1) {
    propose(core, leader, slot, highestVotes.get(slot)?.batch ?? noop);
  }
  if (core.hasPredecessor && leader.nextSlot === 1) {
    // Members of the previous configuration can retire only after something is chosen in this one.
    leader.nextSlot = 2;
    propose(core, leader, 1, { bal, slot: 1, commands: [] });
  }
  if (leader.inflight.size === 0) broadcastHeartbeat(core, leader);
}

/** Phase 2a: proposes a batch to the followers while the leader writes its own vote to disk. */
function propose(core: Core, leader: LeaderState, slot: number, batch: Batch): void {
  const { id, state } = core;
  const { bal, inflight } = leader;
  const v = batchId(batch);
  inflight.set(slot, { batch, voters: new Set(), age: 0, proposedAtCheck: leader.slowPeerChecks });
  core.immediate.push({ type: 'action', action: 'Phase2a', params: { b: bal, s: slot, v } });
  sendToFollowers(core, phase2Targets(core, leader, core.limits.spare), {
    type: '2a',
    bal,
    slot,
    batch,
    chosen: state.executed,
  });
  setVote(state, slot, { bal, batch });
  persist(core, { type: 'vote', bal, slot, batch, chosen: state.executed });
  core.afterSync.push({ type: 'action', action: 'Phase2b', params: { a: id, b: bal, s: slot, v } });
  sendDurably(core, id, { type: '2b', bal, slot });
}

/** Batches the queued commands and proposes them, up to the in-flight limit. */
export function proposeQueued(core: Core): void {
  const { state, limits } = core;
  const { role } = state;
  if (role.type !== 'leading' || state.drain !== undefined) return;
  while (state.queue.length > 0 && role.inflight.size < limits.inFlight && !role.isStopProposed) {
    if (isThrottled(core) || (role.inflight.size > 0 && state.unexecutedBytes > maxUnexecutedBytes.leader))
      return;
    const requests: Request[] = [];
    const commands: Uint8Array[] = [];
    let bytes = 0;
    let count = 0;
    for (const { request } of state.queue) {
      const size = requestBytes(request);
      if (count > 0 && bytes + size > limits.batchBytes) break;
      // A stop command gets a separate batch.
      if (request.isStop && commands.length > 0) break;
      count += 1;
      bytes += size;
      if (request.command === undefined) {
        enqueueRead(core, role, request);
        continue;
      }
      requests.push(request);
      commands.push(request.command);
      if (request.isStop) {
        role.isStopProposed = true;
        break;
      }
    }
    state.queue.splice(0, count);
    state.queuedBytes -= bytes;
    if (commands.length === 0) continue;
    const slot = role.nextSlot;
    const batch: Batch = { bal: role.bal, slot, commands, ...(role.isStopProposed && { ends: true }) };
    role.nextSlot += 1;
    // This member may have proposed a batch for this slot in an earlier ballot, which no promise reported.
    abandonProposal(core, slot);
    state.proposals.set(slot, { batch, requests, since: state.now });
    propose(core, role, slot, batch);
  }
}

/** Counts a 2b vote. A batch is chosen once a quorum has it on disk. */
export function handleVote(core: Core, from: NodeId, { bal, slot }: LogMessage & { type: '2b' }): void {
  const { state, quorums } = core;
  const { role } = state;
  if (role.type !== 'leading' || role.bal !== bal) return;
  markActive(role, from);
  const proposal = role.inflight.get(slot);
  if (proposal === undefined) return;
  proposal.voters.add(from);
  if (!quorums.isQuorum(proposal.voters)) return;
  setPreferredQuorum(role, proposal.voters);
  role.inflight.delete(slot);
  state.decided.set(slot, proposal.batch);
  const wasRecovering = state.executed < role.recoveredThrough;
  execute(core);
  completeReads(core, role);
  role.unannouncedBytes += bytesOf(proposal.batch);
  if (state.role !== role) return;
  // Announce the commit index early in two cases: the previous leader's clients are waiting for the recovered slots, or
  // followers outside the preferred quorum are falling too far behind.
  const hasRecovered = wasRecovering && state.executed >= role.recoveredThrough;
  if (hasRecovered || role.unannouncedBytes > core.limits.batchBytes / 4) broadcastHeartbeat(core, role);
}

function markActive({ progress }: LeaderState, peer: NodeId): Progress | undefined {
  const follower = progress.get(peer);
  if (follower !== undefined) follower.ticksSinceContact = 0;
  return follower;
}

/** Records that a follower has promised no higher ballot, which confirms leadership for pending reads. */
export function handleHeartbeatResponse(
  core: Core,
  from: NodeId,
  message: LogMessage & { type: 'alive' },
): void {
  const { state } = core;
  const { role } = state;
  const { bal, round, executed } = message;
  if (executed > state.executed) fetchChosen(core, from);
  if (role.type !== 'leading' || role.bal !== bal) return;
  const progress = markActive(role, from);
  if (progress === undefined) return;
  progress.confirmedRound = Math.max(progress.confirmedRound, round);
  progress.executed = Math.max(progress.executed, executed);
  // Votes are a better measure of speed than heartbeats, because they include disk latency.
  if (role.preferredQuorum === undefined && role.inflight.size === 0)
    setPreferredQuorumFromHeartbeat(core, role);
  completeReads(core, role);
}

/**
 * Tells another member to start an election. This member remains leader until it promises the new ballot, so clients
 * are not blocked while the transferee persists its promise.
 */
export function transferLeadership(core: Core, to: NodeId): void {
  const { role, now } = core.state;
  if (role.type !== 'leading') return;
  role.transferStartedAt = now;
  send(core, to, { type: 'lead', bal: role.bal });
}

function broadcastHeartbeat(core: Core, leader: LeaderState): void {
  leader.round += 1;
  leader.unannouncedBytes = 0;
  const { bal, round } = leader;
  sendToFollowers(core, leader.progress, { type: 'heartbeat', bal, chosen: core.state.executed, round });
  completeReads(core, leader);
}

/** Advances the leader by one tick: checks the quorum, sends heartbeats and retransmits unacknowledged proposals. */
export function tickLeader(core: Core, leader: LeaderState): void {
  const { id, state, timing, quorums } = core;
  const active = new Set([id]);
  for (const [peer, progress] of leader.progress) {
    if (progress.ticksSinceContact < timing.electionTimeout.max) active.add(peer);
    progress.ticksSinceContact += 1;
  }
  // Step down without a quorum: the others may have elected a new leader, and clients should go there. Also step down
  // if the local disk has stalled, because unwritten records accumulate in memory.
  if (!quorums.isQuorum(active) || isDiskStalled(core)) return stepDown(core);
  if (state.now - (state.ineligibleSince ?? Infinity) > timing.electionTimeout.max) return stepDown(core);
  // Followers learn of commits from heartbeats, so send one early to avoid delaying their watch events.
  if (state.now % timing.heartbeat === 0 || leader.unannouncedBytes > 0) broadcastHeartbeat(core, leader);
  // Reset the preferred quorum periodically: another follower may be faster by now.
  if (state.now % timing.requestTimeout === 0) leader.preferredQuorum = undefined;
  const resend = timing.resend * resendFactor(Array.from(leader.inflight.values(), ({ batch }) => batch));
  for (const [slot, proposal] of leader.inflight) {
    proposal.age += 1;
    if (proposal.age > 1) widenToAllPeers(core, leader);
    if (proposal.age % resend !== 0) continue;
    const { bal } = leader;
    const message = { type: '2a', bal, slot, batch: proposal.batch, chosen: state.executed } as const;
    const unacknowledged = [...leader.progress].filter(([peer]) => !proposal.voters.has(peer));
    sendToFollowers(core, unacknowledged, message);
  }
}
