import { isFar } from '@synod/roles';
import { chosenFrom } from './answers.js';
import { heardChosen } from './execution.js';
import { follow, setLeader, yieldTo } from './following.js';
import { batchName, bytesOf, isSameBatch, type LogMessage, type NodeId } from './message.js';
import { type Core, maxAheadBytes, send, sendDurably, setVote, write } from './replica-state.js';

/** Phase 1b: promises to take part in no lower ballot, and reports its votes. */
export function promise(core: Core, from: NodeId, { bal, from: first }: LogMessage & { type: '1a' }): void {
  const { id, state } = core;
  if (refuses(core, from, bal)) return;
  if (bal > state.maxBal) {
    // What is chosen needs no votes in the new ballot, if the one who begins it learns that in time.
    if (state.role.type === 'leading' && first > state.gone && first <= state.executed)
      send(core, from, { type: 'chosen', from: first, batches: chosenFrom(core, first) });
    yieldTo(core, from, bal);
    setLeader(core, undefined);
    state.maxBal = bal;
    state.promised = bal;
    state.attempts += 1;
    write(core, { type: 'promise', bal });
    core.afterSync.push({ type: 'action', action: 'Phase1b', params: { a: id, b: bal } });
  }
  // Once it has voted in this ballot, its leader has a quorum of promises, and needs no answer.
  if (state.promised === bal) sendDurably(core, from, promiseOf(core, bal, first));
}

/** The promise of a ballot. Slots before `first` are left out, because the leader has executed them. */
export function promiseOf({ state }: Core, bal: number, first: number): LogMessage & { type: '1b' } {
  const votes = [...state.votes].flatMap(([slot, last]) => (slot >= first ? [{ slot, ...last }] : []));
  return { type: '1b', bal, base: state.base, votes };
}

/** Phase 2b: votes for a batch. */
export function vote(core: Core, from: NodeId, message: LogMessage & { type: '2a' }): void {
  const { id, state, limits } = core;
  const { bal, slot, batch, chosen } = message;
  if (refuses(core, from, bal)) return;
  follow(core, from, bal);
  heardChosen(core, from, bal, chosen);
  const executed = state.decided.get(slot);
  if (slot <= state.base || (slot <= state.executed && !isSameBatch(batch, executed))) {
    // The leader is behind, and asks for what is missing.
    send(core, from, { type: 'alive', bal, round: 0, executed: state.executed });
    return;
  }
  if (state.votes.get(slot)?.bal !== bal) {
    // It must remember its votes until it can execute them. The next slot is never too much.
    const isFull =
      state.aheadBytes > limits.behindBytes || state.aheadBytes + bytesOf(batch) > maxAheadBytes.follower;
    if (slot > state.executed + 1 && isFull) return;
    setVote(state, slot, { bal, batch });
    write(core, { type: 'vote', bal, slot, batch, chosen: state.executed });
    const params = { a: id, b: bal, s: slot, v: batchName(batch) };
    core.afterSync.push({ type: 'action', action: 'Phase2b', params });
  }
  sendDurably(core, from, { type: '2b', bal, slot });
}

/** Confirms to a leader that this member takes part in no higher ballot. */
export function confirm(core: Core, from: NodeId, message: LogMessage & { type: 'heartbeat' }): void {
  const { bal, chosen, round } = message;
  if (refuses(core, from, bal)) return;
  follow(core, from, bal);
  heardChosen(core, from, bal, chosen);
  // The leader only says what is chosen, and asks nothing.
  if (round === 0) return;
  send(core, from, { type: 'alive', bal, round, executed: core.state.executed });
}

/**
 * Refuses a ballot below the highest that it has heard of; and one so far above it that it must be a mistake,
 * since a single such message could use up all ballots.
 */
function refuses(core: Core, from: NodeId, bal: number): boolean {
  const { maxBal: promised, heard } = core.state;
  const maxBal = Math.max(promised, heard?.bal ?? -1);
  if (bal >= maxBal && !isFar(bal, maxBal)) return false;
  send(core, from, { type: 'rejected', bal, maxBal });
  return true;
}
