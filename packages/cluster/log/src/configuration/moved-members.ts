// Storing a new address takes a quorum, which members that have all moved cannot form at their stored addresses. The
// options may just as well be out of date, so a configured address is used only after the member has been found there.
import type { NodeId } from '@synod/roles';
import type { MemberInfo } from './configuration.js';
import { fetchStatus } from './probe-peers.js';
import { currentConfiguration, type ReconfigurationState } from './state.js';

interface Difference extends MemberInfo {
  readonly id: NodeId;
  readonly configured: string;
}

function differences(state: ReconfigurationState): readonly Difference[] {
  const { members, transport } = state.options;
  if (transport !== undefined || Array.isArray(members)) return [];
  return Object.entries(currentConfiguration(state).members).flatMap(([id, stored]) => {
    const configured = (members as Readonly<Record<string, string>>)[id] ?? stored.address;
    return configured === stored.address ? [] : [{ ...stored, id, configured }];
  });
}

export function warnOfDifferentAddresses(state: ReconfigurationState): void {
  for (const { id, address, configured } of differences(state)) {
    const message =
      `The stored address of ${id} is ${address}, but "members" has ${configured}. ` +
      `Correct "members", or if ${id} has moved, run: synod member replace ${id} ${configured}`;
    const fields = { member: id, stored: address, configured };
    state.log({ level: 'warn', event: 'different-address', fields, message });
  }
}

/** Updates `state.moved`. A peer that responds at both addresses is reached at the stored one. */
export async function findMovedPeers(
  state: ReconfigurationState,
  getStatus: typeof fetchStatus = fetchStatus,
): Promise<void> {
  const { options, moved } = state;
  const locate = async ({ id, disk, address, configured }: Difference): Promise<void> => {
    const isAt = async (candidate: string): Promise<boolean> =>
      !state.isStopped && (await getStatus(candidate, options))?.disk === disk;
    if (await isAt(address)) moved.delete(id);
    else if (await isAt(configured)) moved.set(id, { from: address, to: configured });
  };
  await Promise.all(
    differences(state)
      .filter(({ id }) => id !== options.id)
      .map(locate),
  );
}

export function reachableAddress({ moved }: ReconfigurationState, id: NodeId, stored: string): string {
  const move = moved.get(id);
  return move?.from === stored ? move.to : stored;
}
