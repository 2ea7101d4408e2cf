import { type Batch, bytesOf, type LogMessage, type NodeId } from './message.js';
import { type Core, type LeaderState, type Progress, send } from './state.js';

/** A follower, with the leader's record of its progress. */
export type Follower = readonly [id: NodeId, progress: Progress];

/** Sends followers a 2a or a heartbeat, preceded by any earlier chosen batches that they lack. */
export function sendToFollowers(
  core: Core,
  followers: Iterable<Follower>,
  message: LogMessage & { type: '2a' | 'heartbeat' },
): void {
  for (const [id, progress] of followers) {
    sendMissingChosen(core, id, progress);
    progress.sentChosen = message.chosen;
    if (message.type === '2a') progress.sentSlot = Math.max(progress.sentSlot, message.slot);
    send(core, id, message);
  }
}

/** Sends a follower the chosen batches that it was not asked to vote on. This saves the follower a `fetch` request. */
function sendMissingChosen(core: Core, to: NodeId, progress: Progress): void {
  const { state, timing } = core;
  const from = Math.max(progress.sentSlot, progress.executed) + 1;
  progress.sentSlot = Math.max(progress.sentSlot, state.executed);
  if (from > state.executed || progress.ticksSinceContact >= timing.electionTimeout.min) return;
  const batches = chosenBatchesFrom(core, from);
  if (batches.length > 0) send(core, to, { type: 'chosen', from, batches });
}

/** The retained chosen batches starting at slot `from`, as many as fit in one message. */
export function chosenBatchesFrom({ state, limits }: Core, from: number): readonly Batch[] {
  const batches: Batch[] = [];
  let bytes = 0;
  for (let slot = from; slot <= state.executed && bytes < limits.batchBytes; slot += 1) {
    const batch = state.decided.get(slot);
    if (batch === undefined) break;
    batches.push(batch);
    bytes += bytesOf(batch);
  }
  return batches;
}

/** The highest heartbeat round or executed slot that a quorum has reached, including the leader at `own`. */
export function quorumProgress(
  { id, quorums }: Core,
  { progress }: LeaderState,
  field: 'confirmedRound' | 'executed',
  own: number,
): number {
  const reached = new Set([id]);
  if (quorums.isQuorum(reached)) return own;
  for (const [member, follower] of [...progress].toSorted(([, a], [, b]) => b[field] - a[field])) {
    reached.add(member);
    if (quorums.isQuorum(reached)) return follower[field];
  }
  return 0;
}

const mebibyte = 1_048_576;

/**
 * Caps the resend delay. A throttled follower drops batches, which must be retransmitted well before the
 * clients time out.
 */
const maxResendFactor = 8;

/**
 * The number of resend intervals to wait for these batches: one per MiB, counting only batches of 2 MiB or more.
 * Retransmitting a large batch while it is still in transit would delay it further.
 */
export function resendFactor(batches: readonly Batch[]): number {
  const sizes = batches.map((batch) => Math.floor(bytesOf(batch) / mebibyte)).filter((size) => size >= 2);
  const total = sizes.reduce((sum, size) => sum + size, 0);
  return Math.min(Math.max(1, total), maxResendFactor);
}
