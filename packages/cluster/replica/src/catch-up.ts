import { isThrottled } from './backpressure.js';
import { execute } from './execution.js';
import type { LogMessage, NodeId } from './message.js';
import { chosenBatchesFrom, resendFactor } from './replication.js';
import { type Core, send } from './state.js';

/**
 * Handles the leader's announcement that all slots up to `chosen` (Raft's commit index) are chosen. If this member
 * voted for a slot in the leader's ballot, the batch that it voted for is the chosen one. Other slots are fetched.
 */
export function advanceChosen(core: Core, from: NodeId, bal: number, chosen: number): void {
  const { state } = core;
  state.announced = Math.max(state.announced, chosen);
  for (let slot = state.executed + 1; slot <= chosen; slot += 1) {
    if (state.decided.has(slot)) continue;
    const vote = state.votes.get(slot);
    if (vote?.bal !== bal) break;
    state.decided.set(slot, vote.batch);
  }
  execute(core);
  if (state.executed < chosen) fetchChosen(core, from);
}

/** Requests missing chosen batches from a member that is ahead. Only one request is in flight at a time. */
export function fetchChosen(core: Core, from: NodeId): void {
  const { state } = core;
  if (state.fetching !== undefined || from === core.id || isThrottled(core)) return;
  const first = state.executed + 1;
  state.fetching = { from, first, elapsed: 0 };
  send(core, from, { type: 'fetch', from: first });
}

/** Responds to `fetch` with chosen batches, or with a snapshot if they have been compacted. */
export function handleFetch(core: Core, to: NodeId, { from }: LogMessage & { readonly type: 'fetch' }): void {
  const { state, timing } = core;
  if (from <= state.compactedThrough) return void core.immediate.push({ type: 'send-snapshot', to });
  // The requester may retry while a large response is still in transit, so do not resend it yet.
  const last = state.largeResponses.get(to);
  if (last?.from === from && state.now < last.until) return;
  const batches = chosenBatchesFrom(core, from);
  const factor = resendFactor(batches);
  if (factor > 1) state.largeResponses.set(to, { from, until: state.now + factor * timing.resend });
  send(core, to, { type: 'chosen', from, batches });
}

/** Executes received chosen batches. If they answer a `fetch`, fetches again, because the sender may have more. */
export function handleChosen(
  core: Core,
  sender: NodeId,
  message: LogMessage & { readonly type: 'chosen' },
): void {
  const { state } = core;
  const isResponse = state.fetching?.from === sender && state.fetching.first === message.from;
  if (isResponse) state.fetching = undefined;
  // Do not buffer batches after a gap: they cannot be executed yet and would only use memory.
  if (message.from > state.executed + 1) return fetchChosen(core, sender);
  const executedBefore = state.executed;
  for (const [offset, batch] of message.batches.entries()) {
    const slot = message.from + offset;
    if (slot > state.executed) state.decided.set(slot, batch);
  }
  execute(core);
  if (isResponse && state.executed > executedBefore) fetchChosen(core, sender);
}
