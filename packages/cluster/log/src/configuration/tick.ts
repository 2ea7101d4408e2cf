import { findMovedPeers, reachableAddress } from './moved-members.js';
import { isInitialMemberBeforeHandshake, probeLatestConfiguration } from './probe-peers.js';
import { currentConfiguration, logWaitingToJoin, type ReconfigurationState, removedError } from './state.js';
import { switchConfiguration } from './switch.js';

/** The interval between periodic checks (calls to `reconfigurationTick`). */
export const checkIntervalMs = 250;

/** For this many checks, the member instances of earlier configurations keep serving peers that missed the membership change. */
const retireGraceChecks = 20;

/** After this many checks without a leader, a member probes its peers for a newer configuration. */
const leaderlessProbeChecks = 8;

/** The number of checks between searches for peers whose configured address is not the stored one. */
const movedProbeChecks = 8;

/**
 * The periodic check: retires earlier configurations, and detects a membership change that this node has missed.
 *
 * @param probe fetches the latest configuration from other nodes
 */
export async function reconfigurationTick(
  state: ReconfigurationState,
  probe: typeof probeLatestConfiguration = probeLatestConfiguration,
): Promise<void> {
  const { current, retiring } = state;
  const { hasSnapshot, replica } = current.member;
  state.checks += 1;
  if (replica.slot > 0) for (const { member } of retiring) member.announceSuccessorActive();
  if (replica.slot > 0 && hasSnapshot && state.checks >= retireGraceChecks && !state.hasPurged) {
    state.hasPurged = true;
    state.pendingPurge = removeOldLogs(state);
    await state.pendingPurge;
  }
  // A removed member still knows its last leader, and may miss the notice that the next configuration is active.
  state.leaderlessChecks = replica.leader === undefined || state.isRemoved ? state.leaderlessChecks + 1 : 0;
  if (
    state.isWaitingToJoin ||
    (state.leaderlessChecks > 0 && state.leaderlessChecks % leaderlessProbeChecks === 0)
  )
    await checkForNewerConfiguration(state, probe);
  if (state.checks % movedProbeChecks === 1) await findMovedPeers(state);
}

/** Stops the member instances of earlier configurations and deletes their logs. */
async function removeOldLogs(state: ReconfigurationState): Promise<void> {
  const { current, retiring, replayed: replayedLogs, disk } = state;
  for (const old of retiring.splice(0)) await old.stop();
  for (const log of replayedLogs.splice(0)) await log.close();
  if (current.configuration > 1) await disk.removeLogsBefore(current.configuration);
}

/**
 * Probes the peers for a newer configuration. They may have stopped responding because the membership changed while
 * this node was down, or because they have not recorded the identity of its data directory yet.
 */
async function checkForNewerConfiguration(
  state: ReconfigurationState,
  probe: typeof probeLatestConfiguration,
): Promise<void> {
  const { options, current, log } = state;
  if (options.transport !== undefined) return;
  const { number, members, identity: localIdentity } = currentConfiguration(state);
  // A node with a new disk derives a different cluster identity, so it must accept any identity.
  const identity = isEmpty(state) ? '' : localIdentity;
  const peerAddresses = Object.entries(members).flatMap(([id, { address }]) =>
    id === options.id ? [] : [reachableAddress(state, id, address)],
  );
  const latest = await probe(peerAddresses, options, identity);
  if (latest === undefined || state.isStopped || state.current !== current) return;
  const { reportedBy, ...configuration } = latest;
  const isMember = latest.members[options.id]?.disk === current.store.origin.identity;
  if (isEmpty(state) && !isMember && !isInitialMemberBeforeHandshake(latest, options.id)) {
    if (!state.isWaitingToJoin) logWaitingToJoin(log, options.id, members[options.id]?.address ?? '', latest);
    state.isWaitingToJoin = true;
    return;
  }
  if (latest.number <= number || (identity !== '' && latest.identity !== identity)) return;
  if (!isMember) {
    // Until the new configuration has committed a slot, this node may hold the only copy of the state.
    if (reportedBy.slot > 0) throw removedError(state, latest.number);
    return;
  }
  await switchConfiguration(state, { configuration, index: 0 });
}

/** Whether this node has no Paxos state (no promise and no executed slot), and so may join a cluster. */
function isEmpty({ current: { configuration, member } }: ReconfigurationState): boolean {
  return configuration === 1 && member.replica.ballot < 0 && member.replica.slot === 0;
}
