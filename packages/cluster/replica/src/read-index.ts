import { quorumProgress, sendToFollowers } from './replication.js';
import { respond, shiftWhile } from './responses.js';
import type { Core, LeaderState, Request } from './state.js';
import { phase2Targets } from './thrifty-quorum.js';

/**
 * Queues a linearizable read (Raft's ReadIndex). It completes once a quorum has acknowledged a heartbeat that was sent
 * after the read arrived, so it waits for the next heartbeat round.
 */
export function enqueueRead(core: Core, leader: LeaderState, request: Request): void {
  leader.pendingReads.push({ request, round: leader.round + 1, since: core.state.now });
}

/**
 * Starts a heartbeat round for pending reads, unless one is already in flight for them. All reads of one step share a
 * round, and reads that arrive in the meantime share the next.
 */
export function confirmLeadership(core: Core): void {
  const { role, executed: chosen } = core.state;
  if (role.type !== 'leading' || role.pendingReads.length === 0) return;
  if ((role.pendingReads[0]?.round ?? 0) <= role.round) return;
  role.round += 1;
  role.roundStartedAtCheck = role.slowPeerChecks;
  const { bal, round } = role;
  sendToFollowers(core, phase2Targets(core, role), { type: 'heartbeat', bal, chosen, round });
  completeReads(core, role);
}

/** Completes the linearizable reads whose heartbeat round a quorum has acknowledged. */
export function completeReads(core: Core, leader: LeaderState): void {
  const { state } = core;
  // Slots recovered in phase 1 may have been acknowledged by an earlier leader, so they must be executed first.
  // Once a reconfiguration (stop command) is proposed, reads are not served: the next configuration may accept writes.
  if (state.role !== leader || leader.pendingReads.length === 0 || state.executed < leader.recoveredThrough)
    return;
  if (leader.isStopProposed) return;
  const lastConfirmedRound = quorumProgress(core, leader, 'confirmedRound', leader.round);
  const confirmedReads = shiftWhile(leader.pendingReads, ({ round }) => round <= lastConfirmedRound);
  for (const { request } of confirmedReads) respond(core, request, { type: 'executed', index: state.index });
}
