import { setTimeout as sleep } from 'node:timers/promises';
import type { Outcome } from '@synod/replica';
import type { NodeId } from '@synod/roles';
import { RuntimeError } from '@synod/runtime';
import { rejectUnknownOptions } from '@synod/runtime/internal';
import { LogError } from '../errors.js';
import { timingOf } from '../timing.js';
import { type Configuration, encodeConfiguration, type MemberChange } from './configuration.js';
import { fetchStatus } from './probe-peers.js';
import { currentConfiguration, type ReconfigurationState } from './state.js';
import { nextConfiguration } from './validate-change.js';

/**
 * Proposes a stop command, which seals this configuration's log and specifies the next configuration. Only the leader
 * does this, because no other member knows the health of all members.
 *
 * @param getStatus fetches the status of the joining node
 * @throws RuntimeError `members` if the change is rejected, LogError if it may not have been applied
 */
export async function changeMembers(
  state: ReconfigurationState,
  requested: MemberChange,
  getStatus: typeof fetchStatus = fetchStatus,
): Promise<Configuration> {
  rejectUnknownOptions(requested, { type: true, id: true, address: true }, 'A membership change');
  // The caller may reuse its object while the peers are probed.
  const change = { ...requested };
  const { options, current, transport } = state;
  const { id, snapshot } = options;
  const reachable = await reachablePeers(state);
  const { replica, versions } = current.member;
  if (replica.role !== 'leading' || replica.hasEnded) {
    const { leader = 'the next leader' } = replica;
    throw new LogError('not-executed', `${id} is not the leader. Send the membership change to ${leader}.`);
  }
  if (snapshot === undefined)
    throw new RuntimeError('members', 'Membership change rejected: this log does not take snapshots.');
  if (transport.next === undefined)
    throw new RuntimeError('members', 'Membership change rejected: the transport has no `next` method.');
  const configuration = currentConfiguration(state);
  const { members } = configuration;
  const address = 'address' in change && change.address !== '' ? change.address : members[change.id]?.address;
  const joiner =
    change.type === 'remove' || address === undefined ? undefined : await getStatus(address, options);
  const quarantined = options.quarantined?.() ?? [];
  const next = nextConfiguration(
    {
      configuration,
      live: new Set([id, ...reachable]),
      outdated: reachable.filter((peer) => versions.versionsOf(peer).ledger < minWalVersion),
      quarantined,
      unconfined: reachable.filter(
        (peer) => quarantined.includes(peer) && versions.versionsOf(peer).ledger < quarantineVersion,
      ),
      ...(joiner && {
        node: { member: joiner.member, disk: joiner.disk, isWaitingToJoin: joiner.joining !== undefined },
      }),
    },
    change,
  );
  const propose = async (): Promise<Configuration> => {
    // Another change may have completed in the meantime. This one would then reuse a configuration number.
    if (state.current !== current)
      throw new LogError('not-executed', `The membership has just changed. Retry the request on ${id}.`);
    const eligible = [id, ...reachable].filter((member) => !quarantined.includes(member));
    return proposeStop(state, { ...next, first: chooseFirstLeader(next, configuration, eligible) });
  };
  const guard = options.joinGuard;
  const isNewVoter = joiner !== undefined && joiner.disk !== members[change.id]?.disk;
  return guard && isNewVoter ? guard.admit(change.id, joiner.supportedMachineVersion, propose) : propose();
}

/** The first WAL format version (`ledger` in a member's version report) that supports membership changes. */
const minWalVersion = 2;

/** The first WAL format version whose members observe their quarantine. */
const quarantineVersion = 5;

/** The time allowed for a member to acknowledge a heartbeat and to report the format versions that it supports. */
const healthCheckTimeoutMs = 1500;

/**
 * The other members that acknowledge a heartbeat sent after this call. Earlier replies do not count, because their
 * sender may have crashed since. Waits for slow members to reply and report their versions, up to a timeout.
 */
async function reachablePeers({
  options,
  current: { member },
}: ReconfigurationState): Promise<readonly NodeId[]> {
  const acknowledged = new Set<NodeId>();
  const deadline = performance.now() + timingOf(options).heartbeatIntervalMs + healthCheckTimeoutMs;
  const { round = 0 } = member.replica;
  while (member.replica.role === 'leading' && !member.replica.hasEnded) {
    const { members } = member.replica;
    for (const { id, confirmed = 0 } of members) if (confirmed > round) acknowledged.add(id);
    const isComplete = members.every(
      ({ id }) => acknowledged.has(id) && member.versions.versionsOf(id).ledger >= minWalVersion,
    );
    if (isComplete || performance.now() > deadline) break;
    await sleep(20);
  }
  return [...acknowledged];
}

/**
 * The first leader of the next configuration: this member if it stays, otherwise another reachable member that stays
 * and therefore has the state.
 */
function chooseFirstLeader(
  next: Configuration,
  current: Configuration,
  reachable: readonly NodeId[],
): NodeId {
  const isRetained = (id: NodeId): boolean => {
    const member = next.members[id];
    return member !== undefined && member.disk === current.members[id]?.disk;
  };
  return reachable.find(isRetained) ?? (Object.keys(next.members)[0] as NodeId);
}

function proposeStop(
  { options: { id }, current }: ReconfigurationState,
  next: Configuration,
): Promise<Configuration> {
  return new Promise((resolve, reject) => {
    const settle = ({ type }: Outcome): void => {
      if (type === 'executed') resolve(next);
      else if (type === 'not-executed')
        reject(new LogError(type, `${id} could not change the membership; it is safe to retry.`));
      else
        reject(
          new LogError(
            'outcome-unknown',
            `${id} could not determine whether the membership change took effect.`,
          ),
        );
    };
    current.member.submit(encodeConfiguration(next), settle, true);
  });
}
