import { stepDown } from './follower.js';
import { type Batch, batchId, bytesOf, isSameBatch } from './message.js';
import { sendToFollowers } from './replication.js';
import { completeProposal, respond } from './responses.js';
import { type Core, persist } from './state.js';

/** Executes chosen slots in order, up to the first gap. */
export function execute(core: Core): void {
  const { id, state } = core;
  while (!state.isSealed) {
    const slot = state.executed + 1;
    const batch = state.decided.get(slot);
    if (batch === undefined) return;
    const vote = state.votes.get(slot);
    // Always persist the batch with the stop command, which ends this configuration (`ends`), so that after a restart
    // the member knows that all earlier slots are chosen.
    if (batch.ends || !isSameBatch(batch, vote?.batch)) persist(core, { type: 'learned', slot, batch });
    if (vote !== undefined) state.unexecutedBytes -= bytesOf(vote.batch);
    if (slot > state.traced) {
      state.traced = slot;
      const params = { a: id, s: slot, v: batchId(batch) };
      core.immediate.push({ type: 'action', action: 'Execute', params });
    }
    state.executed = slot;
    if (batch.ends) return sealLog(core, slot, batch);
    const index = state.index + 1;
    core.immediate.push({ type: 'execute', slot, index, batch });
    state.index += batch.commands.length;
    completeProposal(core, slot, batch, index);
    clearInflight(core, slot, batch);
  }
}

/**
 * Seals this configuration's log when its stop command is executed. Queued requests and proposals for later slots will
 * never be executed in it.
 */
function sealLog(core: Core, slot: number, batch: Batch): void {
  const { state } = core;
  state.isSealed = true;
  core.immediate.push({ type: 'end', slot, index: state.index, next: batch.commands[0] as Uint8Array });
  completeProposal(core, slot, batch, state.index);
  clearInflight(core, slot, batch);
  const { role, proposals } = state;
  const pending = [...proposals.values()].flatMap(({ requests }) => requests);
  proposals.clear();
  pending.push(...state.queue.splice(0).map(({ request }) => request));
  state.queuedBytes = 0;
  if (role.type === 'leading') {
    pending.push(...role.pendingReads.splice(0).map(({ request }) => request));
    sendToFollowers(core, role.progress, { type: 'heartbeat', bal: role.bal, chosen: slot, round: 0 });
  }
  for (const request of pending) respond(core, request, { type: 'not-executed' });
}

/**
 * Stops collecting votes for an executed slot. If a batch other than the leader's own was chosen, there is a leader
 * with a higher ballot. This leader must then step down, or its next heartbeat would make the followers that voted for
 * its batch treat that batch as chosen.
 */
function clearInflight(core: Core, slot: number, batch: Batch): void {
  const { role } = core.state;
  if (role.type !== 'leading') return;
  const proposal = role.inflight.get(slot);
  role.inflight.delete(slot);
  const isPreempted = proposal !== undefined && !isSameBatch(batch, proposal.batch);
  if (isPreempted || slot >= role.nextSlot) stepDown(core);
}
