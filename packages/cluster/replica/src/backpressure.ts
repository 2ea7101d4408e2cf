import { type Core, sendDurably } from './state.js';

/**
 * Byte limits on votes for slots that cannot be executed yet, because an earlier slot is undecided. A promise reports
 * all such votes in one frame of at most 64 MiB, and an election needs that promise. Both limits leave room in the frame
 * for one more maximum-size batch.
 */
export const maxUnexecutedBytes = { leader: 31_457_280, follower: 49_283_072 } as const;

/**
 * Whether the disk has stalled for `requestTimeout` ticks: the host is throttling but has not repeated its `throttle`
 * input, or a probe is still pending and the backlog exceeds its limit. A disk that is merely slow does not count: it
 * still makes progress, and a change of leader would make it repeat its writes.
 */
export function isDiskStalled({ state, limits, timing }: Core): boolean {
  const { writtenBytes, probedBytes, syncedBytes, probedAt, throttledAt, now } = state;
  if (throttledAt !== undefined && now - throttledAt >= timing.requestTimeout) return true;
  return (
    probedBytes > syncedBytes &&
    now - probedAt >= timing.requestTimeout &&
    writtenBytes - syncedBytes > limits.behindBytes
  );
}

/**
 * Whether the log must wait for this member's disk. A leader then holds proposals back, and a follower drops batches,
 * which are retransmitted or fetched later. Heartbeats, elections and reads continue.
 */
export function isThrottled({ state, limits }: Core): boolean {
  return state.throttledAt !== undefined || state.writtenBytes - state.syncedBytes > limits.behindBytes;
}

/**
 * Sends this member a message that is delivered after the next sync. Its arrival shows how many of the written bytes
 * are durable.
 */
export function probeDisk(core: Core): void {
  const { id, state } = core;
  if (state.writtenBytes === state.probedBytes || state.probedBytes !== state.syncedBytes) return;
  state.probedBytes = state.writtenBytes;
  state.probedAt = state.now;
  sendDurably(core, id, { type: 'alive', bal: 0, round: state.probedBytes, executed: state.executed });
}
