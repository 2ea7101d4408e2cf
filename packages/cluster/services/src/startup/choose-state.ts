import { hasCode, ServiceError } from '../protocol/errors.js';
import { type Image, isSame, isSameUnordered } from '../state/image.js';
import { dropsValues, isEmptied, losesField, onlyFillsFields, resetsField } from '../state/image-content.js';
import { type Notes, withDeployment } from './notes.js';
import type { Rebuilder } from './rebuilder.js';

export interface Evidence {
  readonly rebuilder: Rebuilder;
  readonly notes: Notes;
  /** The index of the snapshot from which the previous process had reached the latest one. */
  readonly from: number;
  readonly latest: number;
  /** The latest snapshot. */
  readonly stored: Image;
}

export interface Choice {
  /** A `rollback` is a replay that overrules what other code has stored and reported since. */
  readonly source: 'replay' | 'snapshot' | 'rollback';
  readonly notes: Notes;
  /** Why the state cannot be confirmed. */
  readonly warning?: keyof typeof warnings | undefined;
}

const recovery =
  'Check the data. If any is missing, start the previous or corrected code with the option startFrom: "log", before compaction ends the recovery point';

export const warnings: Readonly<Record<'changedSnapshot' | 'changedReplay' | 'unreadable', string>> = {
  changedSnapshot: `this code restores a snapshot into a state whose own snapshot is different. Either the format has changed, or "restore" or "snapshot" loses data. ${recovery}`,
  changedReplay: `a replay of the log does not give the state in the latest snapshot, so the snapshot is used. Either the rules have changed, or that snapshot is incomplete. ${recovery}`,
  unreadable:
    'this code does not restore its own snapshot as it was, so the log was replayed instead. Correct "restore" and "snapshot" before compaction ends the recovery point. If "restore" changes the state on purpose, set the option startFrom: "snapshot"',
};

/**
 * Leaves the state at the latest snapshot's index in the rebuilder. That snapshot decides: new rules and conversions in
 * `restore` look like mistakes, and members that guessed differently would diverge. A replay is served only if it
 * contradicts nothing in the snapshot, and then it also has whatever the snapshot has left out.
 *
 * @throws ServiceError `snapshot-misread` or `not-restored`
 */
export async function chooseState(evidence: Evidence): Promise<Choice> {
  const { rebuilder, notes, from, latest, stored } = evidence;
  const restored = await rebuilder.imageAt(latest).catch((error: unknown) => {
    if (hasCode(error, 'not-restored') && restoresLikeWriter(undefined, evidence)) return undefined;
    throw error;
  });
  const replayed = from === latest ? undefined : await rebuilder.tryReplay(from, latest);
  if (isSame(replayed, stored) && restoresLikeWriter(restored, evidence)) {
    const warning = isSameUnordered(restored, stored) ? undefined : 'unreadable';
    return { source: 'replay', notes, warning };
  }
  if (restored && replayed && (await isRollback(restored, replayed, evidence))) {
    await rebuilder.replayTo(latest);
    return rollBack(from, evidence);
  }
  if (restored && isMisread(restored, replayed, evidence)) throw misreadError(latest);
  const source = isSame(replayed, restored) ? 'replay' : 'snapshot';
  if (source === 'snapshot') await rebuilder.restore(latest);
  return conclude(source, restored, from === latest ? restored : replayed, evidence);
}

/** Implements `startFrom: 'snapshot'`. */
export async function acceptSnapshot(evidence: Evidence): Promise<Choice> {
  const { rebuilder, notes, latest, stored } = evidence;
  const isFaithful = isSameUnordered(await rebuilder.imageAt(latest), stored);
  const noted = isFaithful ? notes : withDeployment(notes, { index: latest, from: evidence.from });
  return { source: 'snapshot', notes: { ...noted, anchor: latest } };
}

/** The overruled snapshot is kept, in case the rollback is a mistake too. */
export function rollBack(from: number, { notes, latest }: Evidence): Choice {
  const override = { startFrom: from, index: latest };
  const noted = withDeployment(notes, { index: latest });
  return { source: 'rollback', notes: { ...noted, anchor: from, override } };
}

function conclude(
  source: 'replay' | 'snapshot',
  restored: Image | undefined,
  replayed: Image | undefined,
  evidence: Evidence,
): Choice {
  const { rebuilder, from, latest, stored } = evidence;
  const notes = source === 'snapshot' ? { ...evidence.notes, anchor: latest } : evidence.notes;
  const isFaithful = isSameUnordered(restored, stored);
  if (isFaithful && isSameUnordered(replayed, stored)) return { source, notes };
  const warning = isFaithful ? 'changedReplay' : 'changedSnapshot';
  // Restarts of code that does not reproduce its own snapshots must not displace the snapshots of real deployments.
  const isOwnDefect =
    notes.roundTrip?.index === latest
      ? !restoresLikeWriter(stored, evidence)
      : notes.deployments !== undefined && !isFaithful && isSame(replayed, stored);
  if (isOwnDefect) return { source, notes: { ...notes, isHeld: true }, warning };
  const isLossy = restored !== undefined && dropsValues(stored, restored, rebuilder.initial);
  return { source, notes: withDeployment(notes, { index: latest, from, isLossy }), warning };
}

/** Whether the code that wrote the latest snapshot has restored it with this outcome. */
function restoresLikeWriter(image: Image | undefined, { notes, latest }: Evidence): boolean {
  return notes.roundTrip?.index === latest && notes.roundTrip.digest === image?.digest;
}

/**
 * Whether this is the code from before a deployment that dropped fields, and the replay does no more than fill them.
 * If so, the rebuilder is left at that deployment.
 */
async function isRollback(restored: Image, replayed: Image, evidence: Evidence): Promise<boolean> {
  const { rebuilder, notes, from, stored } = evidence;
  const last = notes.deployments?.at(-1);
  if (last?.isLossy !== true || last.index < from) return false;
  if (!onlyFillsFields({ stored, restored, replayed, initial: rebuilder.initial })) return false;
  return isSame(await rebuilder.tryReplay(from, last.index), (await rebuilder.stored(last.index)).image);
}

function isMisread(restored: Image, replayed: Image | undefined, evidence: Evidence): boolean {
  const { rebuilder, from, stored } = evidence;
  const { initial, machine } = rebuilder;
  // No `restore` has had a part in this replay.
  const isComplete = from === 0 && replayed !== undefined;
  if (isSameUnordered(restored, stored) || (isComplete && isSame(replayed, restored))) return false;
  if (isEmptied(stored, restored, initial)) return true;
  if (!dropsValues(stored, restored, initial)) return false;
  if (replayed && restoresLikeWriter(stored, evidence) && losesField({ stored, restored, replayed, initial }))
    return true;
  // Until its switch, which cannot be undone, a declared version must keep the state as it is.
  return !isComplete && machine.supportedVersion > machine.version && resetsField(stored, restored, initial);
}

export function misreadError(index: number): ServiceError {
  return new ServiceError(
    'snapshot-misread',
    `this code has restored the snapshot at index ${index}, but data of that snapshot is missing from the resulting state. ` +
      'Nothing is lost: start the previous code, and correct "restore" and "snapshot". ' +
      'If this is the previous code, start it once with the option startFrom: "log". ' +
      'If the data is dropped on purpose, start once with startFrom: "snapshot".',
  );
}
