import { exceedsMaxJump } from '@synod/roles/internal';
import { maxUnexecutedBytes } from './backpressure.js';
import { advanceChosen } from './catch-up.js';
import { becomeFollower, follow, setLeader } from './follower.js';
import { batchId, bytesOf, isSameBatch, type LogMessage, type NodeId } from './message.js';
import { chosenBatchesFrom } from './replication.js';
import { type Core, persist, send, sendDurably, setVote } from './state.js';

/** Phase 1b: promises not to vote in a lower ballot, and reports this member's votes. */
export function promise(
  core: Core,
  from: NodeId,
  { bal, from: firstSlot }: LogMessage & { type: '1a' },
): void {
  const { id, state } = core;
  if (rejectBallot(core, from, bal)) return;
  if (bal > state.maxBal) {
    // Send the candidate the batches that are already chosen, so that it need not propose those slots again.
    if (state.role.type === 'leading' && firstSlot > state.compactedThrough && firstSlot <= state.executed)
      send(core, from, { type: 'chosen', from: firstSlot, batches: chosenBatchesFrom(core, firstSlot) });
    becomeFollower(core, from, bal);
    setLeader(core, undefined);
    state.maxBal = bal;
    state.promised = bal;
    state.failedElections += 1;
    persist(core, { type: 'promise', bal });
    core.afterSync.push({ type: 'action', action: 'Phase1b', params: { a: id, b: bal } });
  }
  // If this member has voted in the ballot, that ballot's leader already has a quorum of promises and needs no reply.
  if (state.promised === bal) sendDurably(core, from, promiseMessage(core, bal, firstSlot));
}

/** Builds the 1b message. It omits slots before `firstSlot`, which the candidate has executed. */
export function promiseMessage({ state }: Core, bal: number, firstSlot: number): LogMessage & { type: '1b' } {
  const votes = [...state.votes].flatMap(([slot, lastVote]) =>
    slot >= firstSlot ? [{ slot, ...lastVote }] : [],
  );
  return { type: '1b', bal, base: state.base, votes };
}

/** Phase 2b: votes for a batch. */
export function vote(core: Core, from: NodeId, message: LogMessage & { type: '2a' }): void {
  const { id, state, limits } = core;
  const { bal, slot, batch, chosen } = message;
  if (rejectBallot(core, from, bal)) return;
  follow(core, from, bal);
  advanceChosen(core, from, bal, chosen);
  const decided = state.decided.get(slot);
  if (slot <= state.base || (slot <= state.executed && !isSameBatch(batch, decided))) {
    // The leader is behind. The reply makes it fetch the missing slots.
    send(core, from, { type: 'alive', bal, round: 0, executed: state.executed });
    return;
  }
  // A stopping member still votes for the batches that a new leader has recovered, which may have been acknowledged.
  if (state.drain !== undefined && slot > state.votedThrough && batch.bal === bal) return;
  if (state.votes.get(slot)?.bal !== bal) {
    // Votes stay in memory until their slots are executed, so their total size is limited. The next slot to execute
    // is exempt, to ensure progress.
    const isFull =
      state.unexecutedBytes > limits.behindBytes ||
      state.unexecutedBytes + bytesOf(batch) > maxUnexecutedBytes.follower;
    if (slot > state.executed + 1 && isFull) return;
    setVote(state, slot, { bal, batch });
    persist(core, { type: 'vote', bal, slot, batch, chosen: state.executed });
    const params = { a: id, b: bal, s: slot, v: batchId(batch) };
    core.afterSync.push({ type: 'action', action: 'Phase2b', params });
  }
  state.votedThrough = Math.max(state.votedThrough, slot);
  sendDurably(core, from, { type: '2b', bal, slot });
}

/** Acknowledges a heartbeat, which confirms to the leader that this member has promised no higher ballot. */
export function handleHeartbeat(core: Core, from: NodeId, message: LogMessage & { type: 'heartbeat' }): void {
  const { bal, chosen, round } = message;
  if (rejectBallot(core, from, bal)) return;
  follow(core, from, bal);
  advanceChosen(core, from, bal, chosen);
  // A heartbeat with round 0 only announces the commit index (`chosen`) and needs no response.
  if (round === 0) return;
  const { executed, drain } = core.state;
  send(core, from, { type: 'alive', bal, round, executed });
  if (drain !== undefined && executed >= chosen) drain.reported = chosen;
}

/**
 * Rejects a ballot below the highest one seen. Also rejects an implausibly high one, because a single such message
 * could exhaust the ballot numbers.
 *
 * @returns whether the ballot was rejected
 */
function rejectBallot(core: Core, from: NodeId, bal: number): boolean {
  const { maxBal: promised, contender } = core.state;
  const maxBal = Math.max(promised, contender?.bal ?? -1);
  if (bal >= maxBal && !exceedsMaxJump(bal, maxBal)) return false;
  send(core, from, { type: 'rejected', bal, maxBal });
  return true;
}
