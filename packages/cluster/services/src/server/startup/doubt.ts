// When a state is unconfirmed, and what the operator is told about it.
import type { RecoveryPoint } from '@synod/log/internal';
import { type Doubt, type Finding, type Notes } from './notes.js';

const findings: Readonly<Record<Finding, string>> = {
  changedSnapshot:
    'the code restored a snapshot into a state whose own snapshot is different. Either the format has changed, or "restore" or "snapshot" loses or misplaces data',
  changedReplay:
    'a replay of the log did not give the state in the latest snapshot, so the snapshot was used. Either the rules have changed, or that snapshot is incomplete or misread',
  rolledBack:
    'the last deployment had dropped data that the code would have kept, and the state still lacks it',
  unreadable:
    'the code did not restore its own snapshot as it was, so the log was replayed instead. Correct "restore" and "snapshot" before you confirm it, because a start after compaction depends on them. If "restore" changes the state on purpose, set the option startFrom: "snapshot"',
};

export const otherSources =
  'replace this member ("synod member replace") if a majority has the correct data, which loses nothing. If not, force a new cluster from a member that "synod status" does not list as unconfirmed and that has the data. That member may be quarantined. As a last resort, restore a backup from before the deployment, which discards all later writes';

/** The doubt that comes with a marked snapshot. No snapshot of this member precedes it, so no recovery ends it. */
export const inheritedDoubt: Doubt = {
  reason: 'changedSnapshot',
  index: 0,
  from: 0,
  fingerprint: 'inherited',
  isDeclared: false,
  trial: undefined,
  isInherited: true,
};

/** Adds a finding, unless the operator has confirmed it. A recovery must go back to the first one, so that stays. */
export function withDoubt(notes: Notes, found: Doubt): Notes {
  const { fingerprint } = found;
  if (notes.confirmed === fingerprint) return notes;
  return { ...notes, isHeld: true, doubt: { ...(notes.doubt ?? found), fingerprint } };
}

/** The latest snapshot from which a recovery ends the doubt. */
export function lastTrusted({ reason, index, from }: Doubt): number {
  return reason === 'changedSnapshot' || reason === 'unreadable' ? index : from;
}

/** @param latest the finding of this start. Its index is a possible value of `startFrom` too */
export function describeDoubt(doubt: Doubt, base: number, id: string, latest: Doubt = doubt): string {
  const since =
    latest.index > doubt.index ? ` The state has been unconfirmed since index ${doubt.index}.` : '';
  const finding = doubt.isInherited
    ? 'the state comes from an unconfirmed snapshot or backup, or from a backup that "restore" has changed. If that was a mistake, restore the same file with corrected code.'
    : `at index ${latest.index}, ${findings[latest.reason]}.${since}`;
  const recovery =
    base <= doubt.index
      ? 'start the previous or corrected code with the option startFrom: "log", before compaction ends the recovery point. If a majority has the correct data, replacing this member ("synod member replace") loses nothing either'
      : `this member can no longer rebuild it: ${otherSources}`;
  return (
    `${finding} No switch to a new version starts meanwhile. ` +
    `Check the data, and run "synod member confirm ${id}" if it is correct. Otherwise, ${recovery}`
  );
}

/** Names the snapshots that a doubt holds on a nearly full disk, if any. */
export function describeHeldFiles(point: RecoveryPoint | undefined, id: string): string | undefined {
  const heldFiles = point?.heldFiles ?? [];
  if (point?.notes.doubt === undefined || heldFiles.length === 0) return undefined;
  const paths = heldFiles.map(({ path }) => path).join(', ');
  const mib = heldFiles.reduce((sum, { size }) => sum + size, 0) / 2 ** 20;
  return (
    `${id} keeps ${mib.toFixed(1)} MiB of snapshots (${paths}) while its state is unconfirmed. ` +
    `Check the data, and release them with "synod member confirm ${id}"`
  );
}
