import type { ServiceStatus } from '@synod/services';
import { thousands } from '@synod/tla/internal';
import type { Problem } from './problem.js';

/**
 * Reports a divergence with its remedy. Only a quarantine justifies deleting data: an earlier version reports a
 * divergence without one, and may name the only correct member.
 */
export function divergenceProblems(all: readonly ServiceStatus[], flags: string): readonly Problem[] {
  // A member that has missed a membership change may still report one that has been replaced.
  const latest = Math.max(...all.map(({ configuration }) => configuration));
  const statuses = all.filter(({ configuration }) => configuration === latest);
  const quarantined = [...new Set(statuses.flatMap((status) => status.quarantined ?? []))].toSorted();
  const divergences = statuses.flatMap(({ different }) => different ?? []);
  const divergence = divergences.find(({ isDisputed }) => isDisputed) ?? divergences[0];
  if (divergence === undefined) return [];
  const resolved = 'no member reports diverged states any more';
  const isSettled = divergence.members.some((id) => quarantined.includes(id));
  const advice =
    'Any of them may hold the only correct state, so do not delete a data directory. Copy the data directories of the ' +
    'members that are down, and then start them: their state may decide it. Otherwise see "Diverged members" in docs/store/recovery.md';
  const isBetweenMembers = divergence.in === 'answers' || divergence.in === 'state';
  const text = `${describe(divergence)}${isBetweenMembers && !isSettled ? `. ${advice}` : ''}`;
  return [
    { key: 'diverged', text, resolved },
    ...quarantined.map((id) => ({
      key: `${id} quarantined`,
      text: `${id} is quarantined: ${quarantineAdvice(id, statuses, flags)}`,
    })),
  ];
}

/** Reports different results of members whose states are not known to differ. */
export function resultProblems(statuses: readonly ServiceStatus[]): readonly Problem[] {
  const [different] = statuses.flatMap(({ differentResults }) => differentResults ?? []);
  if (different === undefined) return [];
  const text =
    `${different.members.join(' and ')} returned different results in the last minute, first at or before index ` +
    `${thousands(different.index)}: the members run different code, or the state machine is not deterministic`;
  return [{ key: 'results', text, resolved: 'the members return the same results again' }];
}

function quarantineAdvice(id: string, statuses: readonly ServiceStatus[], flags: string): string {
  const doubting = statuses
    .filter(({ unconfirmed }) => unconfirmed !== undefined)
    .map(({ member }) => member);
  if (doubting.length > 0 && !doubting.includes(id))
    return (
      `keep its data directory. It may have the only correct state, because that of ${doubting.join(' and ')} is unconfirmed. ` +
      'See "If the new code loses data" in docs/store/deploy-a-new-version.md'
    );
  const size = Math.max(...statuses.map(({ addresses }) => Object.keys(addresses).length));
  const otherVoters = statuses.filter(({ member, joining }) => member !== id && joining === undefined);
  return 2 * otherVoters.length > size
    ? `if a deployment caused this, roll it back. Otherwise stop it, move its data directory aside, start it again, and run "synod member replace ${id}${flags}"`
    : 'keep it running for now, because the quorum needs its vote. First start, replace or add another member';
}

function describe(divergence: NonNullable<ServiceStatus['different']>): string {
  const { in: kind, index, isFirst, members, isDisputed } = divergence;
  const names = members.join(' and ');
  // States are compared only periodically, so the exact point of divergence is unknown.
  const where = `${isFirst !== false && kind !== 'state' ? 'at' : 'at or before'} index ${thousands(index)}`;
  return isDisputed === true
    ? `the states of ${names} came to differ ${where}, and there is no clear majority`
    : `the state of ${names} diverged ${where}`;
}
