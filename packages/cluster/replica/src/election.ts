import { exceedsMaxJump, maxBallotJump, nextBallot, quorumAmong } from '@synod/roles/internal';
import { promiseMessage } from './acceptor.js';
import { isDiskStalled } from './backpressure.js';
import { fetchChosen } from './catch-up.js';
import { becomeFollower, setLeader, stepDown } from './follower.js';
import { becomeLeader } from './leader.js';
import type { LogMessage, NodeId } from './message.js';
import { type Core, persist, send, sendDurably } from './state.js';
import type { ResolvedTiming } from './timing.js';

/**
 * Advances a non-leader by one tick. An election starts here: when the election timeout expires, a follower runs a
 * pre-vote (role `asking`), and if a quorum grants it, starts phase 1 (role `preparing`).
 */
export function tickElection(core: Core, random: number): void {
  const { state, timing } = core;
  const { role } = state;
  const { min, max } = electionTimeoutRange(core);
  state.electionTimeout ??=
    state.electionElapsed + (min + Math.floor(random * (max - min + 1))) * electionBackoff(core);
  state.electionElapsed += 1;
  // A log sealed by a stop command (for a membership change) needs no leader: lagging members catch up from their peers.
  if (state.isSealed) return;
  switch (role.type) {
    case 'follower':
      if (state.electionElapsed >= state.electionTimeout && canCampaign(core))
        becomePreCandidate(core, state.maxBal);
      break;
    case 'asking':
      role.elapsed += 1;
      if (role.elapsed >= timing.electionTimeout.min) abandonElection(core);
      else requestPreVotes(core);
      break;
    case 'preparing':
      role.elapsed += 1;
      if (role.elapsed >= max * electionBackoff(core)) abandonElection(core);
      else if (role.elapsed % timing.resend === 0) requestPromises(core, role.bal);
      maybeBecomeLeader(core);
      break;
    case 'leading':
  }
}

function canCampaign(core: Core): boolean {
  return core.state.ineligibleSince === undefined && !isDiskStalled(core);
}

/** Bars this member from leadership, or lifts the bar. An election that it has started is abandoned. */
export function setIneligible(core: Core, isOn: boolean): void {
  const { state } = core;
  state.ineligibleSince = isOn ? (state.ineligibleSince ?? state.now) : undefined;
  if (isOn && state.role.type !== 'leading') abandonElection(core);
}

/** The `startup` timeout applies until this member has seen a leader or candidate (`contender`). */
function electionTimeoutRange({
  state,
  timing: { electionTimeout, startup },
}: Core): ResolvedTiming['electionTimeout'] {
  return startup === undefined || state.contender !== undefined
    ? electionTimeout
    : { min: startup, max: 2 * startup };
}

/**
 * Doubles the election timeout after each failed election, up to 32 times its base value. With slow disks or links,
 * phase 1 can take longer than the timeout, and each candidate would otherwise preempt the previous one forever.
 */
function electionBackoff({ state }: Core): number {
  return 2 ** Math.min(Math.max(state.failedElections - 1, 0), 5);
}

/** Reverts to follower with a new random timeout, so that two members do not keep campaigning simultaneously. */
function abandonElection(core: Core): void {
  stepDown(core);
  core.state.electionTimeout = undefined;
}

/** Starts a pre-vote. Starting phase 1 directly would depose a healthy leader that only this member cannot reach. */
function becomePreCandidate(core: Core, highestBallot: number): void {
  const { id, state } = core;
  stepDown(core);
  setLeader(core, undefined);
  state.role = { type: 'asking', preVotes: new Map([[id, 0]]), highestBallot, elapsed: 0 };
  requestPreVotes(core);
}

function requestPreVotes(core: Core): void {
  for (const member of core.peers) send(core, member, { type: 'ask' });
  maybeStartPhase1(core);
}

/**
 * Handles a pre-vote request. It is rejected while a leader or candidate other than the sender is active. That includes
 * this member, because a candidate that granted the pre-vote would have its own ballot preempted. A stuck candidate
 * grants pre-votes again after it times out.
 */
export function handlePreVote(core: Core, from: NodeId): void {
  const { state } = core;
  const { type } = state.role;
  const isLeaderActive =
    type === 'leading' || type === 'preparing' || state.electionElapsed < electionTimeoutRange(core).min;
  const isGranted = !isLeaderActive || state.contender?.id === from;
  const { maxBal, executed } = state;
  send(core, from, { type: 'consent', yes: isGranted, maxBal, executed });
}

export function handlePreVoteResponse(
  core: Core,
  from: NodeId,
  message: LogMessage & { type: 'consent' },
): void {
  const { state } = core;
  const { role } = state;
  const { yes: isGranted, maxBal, executed } = message;
  if (executed > state.executed) fetchChosen(core, from);
  if (role.type !== 'asking') return;
  if (isGranted) role.preVotes.set(from, executed);
  else role.preVotes.delete(from);
  if (!exceedsMaxJump(maxBal, state.maxBal)) role.highestBallot = Math.max(role.highestBallot, maxBal);
  maybeStartPhase1(core);
}

/**
 * Starts phase 1 as soon as a quorum has granted the pre-vote.
 *
 * A pre-vote does not count if its sender has executed more slots than this member, which must catch up first. This
 * keeps the number of votes in each 1b message small, however long the log is.
 */
function maybeStartPhase1(core: Core): void {
  const { state, quorums } = core;
  const { role } = state;
  if (role.type !== 'asking') return;
  const granted = [...role.preVotes].flatMap(([member, executed]) =>
    executed <= state.executed ? [member] : [],
  );
  if (!quorums.isQuorum(new Set(granted))) return;
  startPhase1(core, role.highestBallot);
}

/**
 * Starts phase 1 without a pre-vote, on a leadership transfer or in a log that has never had a leader.
 *
 * @param from the leader that requested the transfer, and its ballot
 */
export function campaignWithoutPreVote(
  core: Core,
  from?: { readonly id: NodeId; readonly bal: number },
): void {
  const { state } = core;
  const { leader } = state;
  if (state.isSealed || !canCampaign(core) || leader?.id !== from?.id || leader?.bal !== from?.bal) return;
  stepDown(core);
  setLeader(core, undefined);
  startPhase1(core, state.maxBal, from?.id);
}

/** Phase 1a, for all slots at once. The candidate's own promise is durable before any other member sees the ballot. */
function startPhase1(core: Core, highestBallot: number, previousLeader?: NodeId): void {
  const { id, state, cluster } = core;
  const bal = nextBallot(cluster, id, Math.max(highestBallot, state.maxBal, state.contender?.bal ?? -1));
  if (bal === undefined) return;
  state.role = { type: 'preparing', bal, promises: new Map(), elapsed: 0, previousLeader };
  state.contender = { id, bal };
  state.maxBal = bal;
  state.promised = bal;
  state.failedElections += 1;
  persist(core, { type: 'promise', bal });
  core.afterSync.push({ type: 'action', action: 'Phase1a', params: { b: bal } });
  core.afterSync.push({ type: 'action', action: 'Phase1b', params: { a: id, b: bal } });
  requestPromises(core, bal);
  sendDurably(core, id, promiseMessage(core, bal, state.executed + 1));
}

function requestPromises(core: Core, bal: number): void {
  const { state, peers } = core;
  const promises = state.role.type === 'preparing' ? state.role.promises : undefined;
  for (const member of peers) {
    if (promises?.has(member)) continue;
    sendDurably(core, member, { type: '1a', bal, from: state.executed + 1 });
  }
}

export function handlePromise(core: Core, from: NodeId, message: LogMessage & { type: '1b' }): void {
  const { role } = core.state;
  if (role.type !== 'preparing' || role.bal !== message.bal) return;
  role.promises.set(from, message);
  maybeBecomeLeader(core);
}

/**
 * Becomes leader once a quorum has promised. Only the promises of one quorum are used, as in the specification.
 *
 * After a leadership transfer, the quorum should include the previous leader, which may hold the only votes for its last
 * proposals. The clients that submitted those proposals would otherwise wait until the slots are reused.
 */
function maybeBecomeLeader(core: Core): void {
  const { state, quorums, timing } = core;
  const { role } = state;
  if (role.type !== 'preparing') return;
  const { previousLeader, promises, elapsed } = role;
  const previousHasPromised = previousLeader !== undefined && promises.has(previousLeader);
  if (previousLeader !== undefined && !previousHasPromised && elapsed < timing.electionTimeout.min) return;
  const otherMembers = [...promises.keys()].filter((member) => member !== previousLeader);
  const members = previousHasPromised ? [...otherMembers, previousLeader] : otherMembers;
  // The promise of a member that has compacted further is usable only after its snapshot arrives, and a quarantined
  // member sends none.
  const usable = members.filter((member) => (promises.get(member)?.base ?? 0) <= state.executed);
  // If there are more promises than needed, `quorumAmong` keeps the last ones.
  const quorum = quorumAmong(quorums, usable) ?? quorumAmong(quorums, members);
  if (quorum === undefined) return;
  becomeLeader(core, role.bal, new Map([...role.promises].filter(([member]) => quorum.has(member))));
}

/**
 * Handles the rejection of this member's ballot.
 *
 * If the sender has promised a higher ballot, a candidate backs off for an election timeout, because two candidates
 * that retry immediately can preempt each other indefinitely. A leader runs a pre-vote immediately: the sender may simply
 * have missed this leader's election, and clients are waiting.
 *
 * Otherwise the ballot was rejected as implausibly far above the sender's, so this member sends intermediate ballots to
 * raise the sender's promise step by step.
 */
export function handleRejection(core: Core, from: NodeId, message: LogMessage & { type: 'rejected' }): void {
  const { id, state, cluster, timing } = core;
  const { role } = state;
  if ((role.type !== 'leading' && role.type !== 'preparing') || role.bal !== message.bal) return;
  if (message.maxBal > role.bal) {
    // The transferee has started its ballot. A new election would take leadership away from it again.
    if (role.type === 'leading' && state.now - role.transferStartedAt < 2 * timing.electionTimeout.max)
      return;
    // An implausibly high ballot must not depose this member.
    if (exceedsMaxJump(message.maxBal, role.bal)) return;
    if (state.ineligibleSince !== undefined) return stepDown(core);
    if (role.type === 'leading') return becomePreCandidate(core, message.maxBal);
    const rival = cluster.proposers[message.maxBal % cluster.proposers.length] ?? from;
    becomeFollower(core, rival, message.maxBal);
    return;
  }
  const lowerBound = Math.max(message.maxBal, 0) + maxBallotJump - cluster.proposers.length;
  const intermediate = nextBallot(cluster, id, lowerBound);
  if (intermediate === undefined || intermediate >= role.bal) return;
  core.immediate.push({ type: 'action', action: 'Phase1a', params: { b: intermediate } });
  send(core, from, { type: '1a', bal: intermediate, from: state.executed + 1 });
}
