import { quorumProgress } from './replication.js';
import type { Core, Drain } from './state.js';

/**
 * The progress of a graceful stop. A follower stays until it has executed every slot that it voted for, and a leader
 * until a quorum has executed its last chosen slot. Once all members have left, every quorum therefore includes one that
 * has executed each acknowledged command.
 */
export interface DrainStatus {
  /** Whether this member may leave. That needs its peers, so the host must limit the wait. */
  readonly isDone: boolean;
  /** The last slot that this member has executed, and that it need not announce to a quorum any more. */
  readonly settledThrough: number;
  /** The last slot whose command may have been acknowledged because of this member. */
  readonly owedThrough: number;
  /** The last slot that this member has executed or voted for, including its own proposals. */
  readonly lastSlot: number;
}

export function drainStatus(core: Core, drain: Drain): DrainStatus {
  const { executed, votedThrough, votes } = core.state;
  const settledThrough = Math.min(executed, announcedThrough(core));
  const owedThrough = Math.max(executed, votedThrough);
  const lastSlot = votes.keys().reduce((last, slot) => Math.max(last, slot), executed);
  const isDone = settledThrough >= owedThrough && !isNeeded(core, drain);
  return { isDone, settledThrough, owedThrough, lastSlot };
}

/** The last slot that a quorum has executed, or that another leader has announced and so must bring to a quorum. */
export function announcedThrough(core: Core): number {
  const { role, executed, announced } = core.state;
  if (role.type !== 'leading') return announced;
  return Math.max(announced, quorumProgress(core, role, 'executed', executed));
}

/** Whether a peer that is stopping too may need this member to learn the outcome of its votes. */
function isNeeded({ state, timing, peers }: Core, drain: Drain): boolean {
  const { role, leader, executed, votedThrough } = state;
  const { min } = timing.electionTimeout;
  if (leader === undefined) return drain.silentTicks < min;
  if (role.type !== 'leading') return drain.reported < votedThrough;
  // A follower that has just begun to stop waits for the next heartbeat.
  if (peers.length > 0 && drain.leadingTicks <= timing.heartbeat) return true;
  const followers = [...role.progress.values()].filter(({ ticksSinceContact }) => ticksSinceContact < min);
  return followers.some((follower) => follower.executed < executed || role.inflight.size > 0);
}

export function tickDrain({ state: { drain, leader, role } }: Core): void {
  if (drain === undefined) return;
  drain.silentTicks = leader === undefined ? drain.silentTicks + 1 : 0;
  drain.leadingTicks = role.type === 'leading' ? drain.leadingTicks + 1 : 0;
}
