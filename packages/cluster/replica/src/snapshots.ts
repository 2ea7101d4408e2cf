import { execute } from './execution.js';
import { stepDown } from './follower.js';
import { bytesOf } from './message.js';
import { abandonProposal } from './responses.js';
import type { Core } from './state.js';

/** Compacts votes and old batches once a local snapshot through `slot` is durable. */
export function compact(core: Core, slot: number): void {
  const { state, limits } = core;
  if (slot <= state.base || slot > state.executed) return;
  traceSnapshot(core, slot);
  compactVotes(core, slot);
  // Retain the latest batches, up to `kept` slots and `keptBytes` bytes, so that slightly lagging members need no snapshot.
  let bytes = 0;
  let lastSlot = slot;
  for (; lastSlot > state.compactedThrough && slot - lastSlot < limits.kept; lastSlot -= 1) {
    const batch = state.decided.get(lastSlot);
    bytes += batch === undefined ? 0 : bytesOf(batch);
    if (bytes > limits.keptBytes) break;
  }
  compactBatches(core, lastSlot);
}

/** Installs a durable snapshot received from another member, if it is ahead of the last executed slot. */
export function installSnapshot(core: Core, slot: number, index: number): void {
  const { state } = core;
  state.fetching = undefined;
  if (slot <= state.executed) {
    compact(core, slot);
    // The snapshot may come from code with other rules, so lagging members need it instead of the batches.
    return compactBatches(core, slot);
  }
  traceSnapshot(core, slot);
  core.immediate.push({ type: 'restore', slot, index });
  // A snapshot does not reveal which commands it contains, or in which ballots they were chosen.
  stepDown(core);
  for (const pendingSlot of state.proposals.keys())
    if (pendingSlot <= slot) abandonProposal(core, pendingSlot);
  for (const [pendingSlot, { batch }] of state.votes)
    if (pendingSlot > state.executed && pendingSlot <= slot) state.unexecutedBytes -= bytesOf(batch);
  state.executed = slot;
  state.index = index;
  compactVotes(core, slot);
  compactBatches(core, slot);
  return execute(core);
}

/**
 * Emits the `Snapshot` or `Install` action, unless it was already traced before a crash. `tracedBase` and `traced` are
 * the last compacted slot and the last executed slot according to the trace.
 */
export function traceSnapshot({ id, state, immediate }: Core, slot: number): void {
  if (slot <= state.tracedBase) return;
  // After a crash, the trace may show more executed slots than the member has recovered.
  const action = slot > state.traced ? 'Install' : 'Snapshot';
  immediate.push({ type: 'action', action, params: { a: id, s: slot } });
  state.tracedBase = slot;
  state.traced = Math.max(state.traced, slot);
}

function compactVotes({ state }: Core, lastSlot: number): void {
  for (const slot of state.votes.keys()) if (slot <= lastSlot) state.votes.delete(slot);
  state.base = lastSlot;
}

function compactBatches({ state }: Core, lastSlot: number): void {
  for (const slot of state.decided.keys()) if (slot <= lastSlot) state.decided.delete(slot);
  state.compactedThrough = Math.max(state.compactedThrough, lastSlot);
}
