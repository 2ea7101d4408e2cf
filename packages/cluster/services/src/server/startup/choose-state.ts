import { hasCode, ServiceError } from '../../protocol/errors.js';
import { isSame } from '../../state/equality.js';
import { type Image, mayBeReordered } from '../../state/image.js';
import {
  dropsValues,
  isEmptied,
  isLossy,
  keepsState,
  losesField,
  onlyFillsFields,
  resetsField,
} from '../../state/image-content.js';
import { hasSameEntries } from '../../state/image-order.js';
import { type Finding, type Notes, withDeployment } from './notes.js';
import type { Rebuilder } from './rebuilder.js';

export interface Evidence {
  readonly rebuilder: Rebuilder;
  readonly notes: Notes;
  /** The index of the snapshot from which the previous process had reached the latest one. */
  readonly from: number;
  readonly latest: number;
  /** The latest snapshot. */
  readonly stored: Image;
  /** Its digest of all results that clients have received. */
  readonly results: number;
  /** The indexes of the snapshots from which a replay can start, in ascending order. */
  readonly kept: readonly number[];
}

export interface Choice {
  /** A `rollback` is a replay that overrules what other code has stored and reported since. */
  readonly source: 'replay' | 'snapshot' | 'rollback';
  readonly notes: Notes;
  /**
   * Whether lagging members need the snapshot, because this code may give the commands before it another effect. That
   * ends their own recovery points.
   */
  readonly isForPeers?: boolean;
  /** Why the state cannot be confirmed. */
  readonly warning?: Finding | undefined;
  /** Whether there was no replay, because the instances share their state. */
  readonly isShared?: boolean;
}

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
  const isShared = from < latest && (await sharesState(restored, evidence));
  const undone = isShared ? undefined : await undoDeclaredVersion(restored, evidence);
  if (undone !== undefined) return undone;
  const replayed = from === latest || isShared ? undefined : await rebuilder.tryReplay(from, latest);
  for (const rebuilt of [restored, replayed]) rebuilder.logKeyOrder(stored, rebuilt);
  // New rules may change what equality ignores, such as the order of keys.
  const isSnapshotCloser = restored?.digest === stored.digest && replayed?.digest !== stored.digest;
  if (!isSnapshotCloser && isSame(replayed, stored) && restoresLikeWriter(restored, evidence)) {
    const warning = reproduces(restored, evidence) ? undefined : 'unreadable';
    return { source: 'replay', notes, warning };
  }
  if (restored && replayed && !isSame(replayed, restored) && (await precedesLoss(evidence)))
    return undoLoss(restored, replayed, evidence);
  if (restored && isMisread(restored, replayed, evidence)) throw misreadError(latest);
  if (isShared) return { ...keepSnapshot(restored, evidence), isShared };
  const source = !isSnapshotCloser && isSame(replayed, restored) ? 'replay' : 'snapshot';
  if (source === 'snapshot') await rebuilder.restore(latest);
  return conclude(source, restored, from === latest ? restored : replayed, evidence);
}

async function sharesState(restored: Image | undefined, { rebuilder, notes }: Evidence): Promise<boolean> {
  return (
    (notes.isShared === true && isSame(restored, rebuilder.initial)) || rebuilder.detectSharing(restored)
  );
}

/** Implements `startFrom: 'snapshot'`. */
export async function acceptSnapshot(evidence: Evidence): Promise<Choice> {
  return keepSnapshot(await evidence.rebuilder.imageAt(evidence.latest), evidence);
}

/** Concludes without a replay, and so without knowing whether the rules have changed. */
function keepSnapshot(restored: Image | undefined, evidence: Evidence): Choice {
  const { notes, warning } = conclude('snapshot', restored, evidence.stored, evidence);
  return { source: 'snapshot', notes, warning, isForPeers: true };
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
  const isFaithful = reproduces(restored, evidence);
  if (isFaithful && replayAgrees(replayed, restored, stored))
    return { source, notes, isForPeers: source === 'snapshot' && !isSame(replayed, stored) };
  const warning = isFaithful ? 'changedReplay' : 'changedSnapshot';
  // Restarts of code that does not reproduce its own snapshots must not displace the snapshots of real deployments.
  const isOwnDefect =
    notes.roundTrip?.index === latest
      ? !notes.roundTrip.isFaithful
      : notes.deployments !== undefined && !isFaithful && isSame(replayed, stored);
  if (isOwnDefect) return { source, notes: { ...notes, isHeld: true }, warning };
  const deployment = {
    index: latest,
    from,
    isLossy: restored !== undefined && isLossy(stored, restored, rebuilder.initial),
  };
  return { source, notes: withDeployment(notes, deployment), warning, isForPeers: source === 'snapshot' };
}

/** Whether this code restores the latest snapshot as well as the code that wrote it did in the trial at its stop. */
function reproduces(restored: Image | undefined, evidence: Evidence): boolean {
  const { notes, latest, stored } = evidence;
  const trial = notes.roundTrip?.index === latest ? notes.roundTrip : undefined;
  const reordersAsBefore = trial?.isFaithful === true && restoresLikeWriter(restored, evidence);
  return reordersAsBefore || keepsState(stored, restored, evidence.rebuilder.initial);
}

/** A `restore` that is known to reorder has also reordered the snapshot at which the replay began. */
function replayAgrees(replayed: Image | undefined, restored: Image | undefined, stored: Image): boolean {
  if (isSame(replayed, stored)) return true;
  if (replayed === undefined || restored?.digest === stored.digest) return false;
  return mayBeReordered(replayed, stored) || hasSameEntries(replayed, stored);
}

/**
 * A declared version that changes a snapshot before its switch is faulty. Code that reproduces that snapshot therefore
 * goes back to it unasked, provided that the later commands keep their results.
 */
async function undoDeclaredVersion(
  restored: Image | undefined,
  evidence: Evidence,
): Promise<Choice | undefined> {
  const { rebuilder, notes, latest, results, kept } = evidence;
  const { doubt } = notes;
  const wasMisread = doubt?.isDeclared === true && doubt.reason === 'changedSnapshot';
  if (!wasMisread || !kept.includes(doubt.index) || (await sharesState(restored, evidence))) return undefined;
  const { image } = await rebuilder.stored(doubt.index);
  const reread = await rebuilder.tryReplay(doubt.index, doubt.index);
  if (!keepsState(image, reread, rebuilder.initial)) return undefined;
  const replayed = await rebuilder.tryReplay(doubt.index, latest);
  return replayed && rebuilder.machine.digest === results ? rollBack(doubt.index, evidence) : undefined;
}

/** Whether the code that wrote the latest snapshot has restored it with this outcome. */
function restoresLikeWriter(image: Image | undefined, { notes, latest }: Evidence): boolean {
  return notes.roundTrip?.index === latest && notes.roundTrip.digest === image?.digest;
}

/** Whether this code keeps all of the snapshot from which the last deployment dropped data. The replay stops there. */
async function precedesLoss({ rebuilder, notes, from }: Evidence): Promise<boolean> {
  const last = notes.deployments?.at(-1);
  if (last?.isLossy !== true || last.index < from) return false;
  const { image } = await rebuilder.stored(last.index);
  return mayBeReordered(await rebuilder.tryReplay(from, last.index), image);
}

/** The data may have been purged on purpose, so only fields that the snapshot lacks altogether come back unasked. */
async function undoLoss(restored: Image, replayed: Image, evidence: Evidence): Promise<Choice> {
  const { rebuilder, from, latest, stored } = evidence;
  if (onlyFillsFields({ stored, restored, replayed, initial: rebuilder.initial })) {
    await rebuilder.replayTo(latest);
    return rollBack(from, evidence);
  }
  if (isMisread(restored, replayed, evidence)) throw misreadError(latest);
  await rebuilder.restore(latest);
  return { ...conclude('snapshot', restored, replayed, evidence), warning: 'rolledBack', isForPeers: false };
}

function isMisread(restored: Image, replayed: Image | undefined, evidence: Evidence): boolean {
  const { rebuilder, notes, from, latest, stored } = evidence;
  const { initial, machine } = rebuilder;
  // No `restore` has had a part in this replay.
  const isComplete = from === 0 && replayed !== undefined;
  if (reproduces(restored, evidence) || (isComplete && isSame(replayed, restored))) return false;
  // The writer dropped the same data, and the digest ignores it. It may be obsolete, as in a drained queue.
  if (isSame(stored, restored) && restoresLikeWriter(restored, evidence)) return false;
  if (isEmptied(stored, restored, initial)) return true;
  if (!dropsValues(stored, restored, initial)) return false;
  const wasReadable = notes.roundTrip?.index === latest && notes.roundTrip.isFaithful;
  if (replayed && wasReadable && losesField({ stored, restored, replayed, initial })) return true;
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
