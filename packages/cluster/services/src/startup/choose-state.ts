import type { RecoveryNotes } from '@synod/log/internal';
import { ServiceError } from '../protocol/errors.js';
import type { SessionState } from '../state/sessions.js';
import {
  convertsValues,
  dropsValues,
  fillsGaps,
  hasValues,
  type Image,
  isEmptied,
  isSame,
  lacksCommonKey,
  mayLoseData,
  preservesMore,
} from './image.js';
import type { Rebuilder } from './rebuilder.js';

/** A snapshot that new code did not reproduce. Code that does reproduce it is a rollback, or a repair. */
interface Doubt {
  readonly index: number;
  /** The snapshot's `Image.unordered`. */
  readonly digest: number;
  /** Whether the new code may have lost part of it, as opposed to only adding to it. */
  readonly isLossy: boolean;
  /** Whether the new code has put other values in the place of the lost ones. */
  readonly isConverted?: boolean;
}

/** Its property names are part of the stored format. The anchor is the snapshot at which the current rules took over. */
export interface Notes extends RecoveryNotes {
  readonly doubts?: readonly Doubt[] | undefined;
  /** Whether a start found commands but no snapshot, and so could not tell whether its code was new. */
  readonly isInherited?: boolean | undefined;
  /** The operator's choice, which stays in force until a later snapshot than the one at `index` holds its outcome. */
  readonly override?: { readonly startFrom: 'log' | 'snapshot'; readonly index: number } | undefined;
}

export interface Evidence {
  readonly rebuilder: Rebuilder;
  readonly notes: Notes;
  /** The indexes of the oldest and the latest snapshot. */
  readonly base: number;
  readonly latest: number;
  /** The latest snapshot. */
  readonly stored: Image;
  readonly sessions: SessionState;
  /** Whether `apply` has the source text that it had when the latest snapshot was taken. */
  readonly hasSameApply: boolean;
  readonly startFrom: 'log' | 'snapshot' | undefined;
}

export interface Choice {
  /** A `rollback` is a replay that overrules what other code has stored and reported since. */
  readonly source: 'replay' | 'snapshot' | 'rollback';
  readonly notes: Notes;
  /** Why the state cannot be confirmed. */
  readonly warning?: string | undefined;
  /** Whether a replay has given the results that the snapshot records. */
  readonly hasSameResults?: boolean;
}

interface Replay {
  readonly image: Image | undefined;
  readonly hasSameResults: boolean;
  readonly resolved: Doubt | undefined;
  /** Whether the snapshot from which it started came back changed. */
  readonly isBaseChanged: boolean;
}

export const changedSnapshot =
  'this code restores a snapshot into a state whose own snapshot is different. Either the format has changed, or "restore" or "snapshot" loses data';
const changedReplay =
  'a replay of the log does not give the state in the latest snapshot, so the snapshot is used. Either the rules have changed, or that snapshot is incomplete';

/**
 * Leaves the best state at the latest snapshot's index in the rebuilder. A replay is preferred, because only a replay
 * recovers what a snapshot has left out. The snapshot is used if the rules may have changed.
 *
 * @throws ServiceError `snapshot-misread` or `not-restored`
 */
export async function chooseState(evidence: Evidence): Promise<Choice> {
  const { notes, base, latest, stored, startFrom } = evidence;
  if (startFrom === 'log') {
    const { image, hasSameResults, isBaseChanged } = await replayFrom(base, evidence);
    if (isBaseChanged) return { source: 'rollback', notes: { isHeld: true }, warning: changedSnapshot };
    const isConfirmed = isSame(image, stored) && hasSameResults && notes.anchor === undefined;
    return { source: isConfirmed ? 'replay' : 'rollback', notes: { isHeld: !isConfirmed }, hasSameResults };
  }
  const from = notes.anchor ?? base;
  // New code need not understand the older snapshot, or the older commands.
  const replay =
    startFrom === 'snapshot' || from === latest
      ? undefined
      : await replayFrom(from, evidence).catch(() => undefined);
  const choice = replay && judgeReplay(replay, evidence);
  // Code that no longer converts an old snapshot may pass it through unchanged, just as the old code would.
  const mayBeCleanup = choice?.source === 'rollback' && undoesConversion(replay, evidence);
  if (choice !== undefined && !mayBeCleanup) return choice;
  return compareWithRestore(replay, choice, evidence);
}

/** @param rollback applies unless this code reproduces the latest snapshot */
async function compareWithRestore(
  replay: Replay | undefined,
  rollback: Choice | undefined,
  evidence: Evidence,
): Promise<Choice> {
  const { rebuilder, notes, base, latest, stored } = evidence;
  const restoring = rebuilder.restore(latest).then(() => rebuilder.image());
  const restored = await (rollback === undefined ? restoring : restoring.catch(() => undefined));
  const replayAgain = (): Promise<void> =>
    rebuilder.restore(notes.anchor ?? base).then(() => rebuilder.replayTo(latest));
  if (rollback !== undefined && restored?.unordered !== stored.unordered)
    return replayAgain().then(() => rollback);
  if (restored === undefined) return { source: 'snapshot', notes };
  const judged = judgeRestore(restored, replay, evidence);
  if (judged.source === 'replay') await replayAgain();
  return { ...judged, hasSameResults: replay?.hasSameResults === true };
}

function undoesConversion(replay: Replay | undefined, { stored, rebuilder }: Evidence): boolean {
  if (replay?.resolved === undefined || isSame(replay.image, stored)) return false;
  const { isLossy, isConverted = false } = replay.resolved;
  return !isLossy || isConverted || lacksCommonKey(replay.image, rebuilder.initial, stored);
}

async function replayFrom(from: number, { rebuilder, notes, latest, sessions }: Evidence): Promise<Replay> {
  await rebuilder.restore(from);
  const restored = from === 0 ? undefined : await rebuilder.image();
  const stored = restored && (await rebuilder.stored(from)).image;
  const isBaseChanged = restored?.unordered !== stored?.unordered;
  if (isBaseChanged && stored && isEmptied(stored, restored, rebuilder.initial)) throw misreadError(from);
  let resolved: Doubt | undefined;
  for (const doubt of notes.doubts?.filter(({ index }) => index >= from) ?? []) {
    await rebuilder.replayTo(doubt.index);
    const image = doubt.index === from ? restored : await rebuilder.image();
    if (image?.unordered === doubt.digest) resolved ??= doubt;
  }
  await rebuilder.replayTo(latest);
  const { digest, unordered } = rebuilder.machine;
  const hasSameResults =
    digest === sessions.digest || (unordered !== undefined && unordered.total === sessions.unordered?.total);
  return { image: await rebuilder.image(), hasSameResults, resolved, isBaseChanged };
}

/** Decides without restoring the latest snapshot, if the replay allows that. */
function judgeReplay(
  { image, hasSameResults, resolved, isBaseChanged }: Replay,
  { rebuilder, notes, stored, hasSameApply, base, latest }: Evidence,
): Choice | undefined {
  if (resolved !== undefined && (resolved.isLossy || hasSameResults))
    return { ...rollBack(resolved, notes), hasSameResults };
  const warning = isBaseChanged ? changedSnapshot : undefined;
  if (isSame(image, stored)) return { source: 'replay', notes, warning, hasSameResults };
  // A state in a file outlasts the process, so a replay from the initial state has applied each command again.
  if (isSame(rebuilder.initial, stored) && (notes.anchor ?? base) === 0 && hasValues(stored))
    return undefined;
  // The same commands have had the same effect, and this code's `snapshot` shows more of it.
  if (image && hasSameResults && hasSameApply && fillsGaps(stored, image)) {
    const doubt = { index: latest, digest: stored.unordered, isLossy: false };
    return { source: 'replay', notes: withDoubt(notes, doubt), warning, hasSameResults };
  }
  return undefined;
}

function judgeRestore(restored: Image, replay: Replay | undefined, evidence: Evidence): Choice {
  const { notes, base, latest, stored } = evidence;
  const isFaithful = restored.unordered === stored.unordered;
  const doubt = doubtAbout(latest, stored, restored);
  if (isFaithful && notes.doubts?.at(-1)?.index === latest) return rollBack(doubt, notes);
  const isReordered = replay?.image?.unordered === stored.unordered;
  const noted = isFaithful || isReordered ? notes : withDoubt(notes, doubt);
  const warning = isFaithful ? undefined : changedSnapshot;
  const confirmed = replay?.hasSameResults === true && !replay.isBaseChanged ? replay.image : undefined;
  const isWrong =
    !isFaithful && evidence.startFrom !== 'snapshot' && isMisread(restored, confirmed, evidence);
  // Equal results do not prove equal rules, and a replay skips a conversion in `restore`.
  const isReplaySafe =
    confirmed !== undefined && doubt.isConverted !== true && !preservesMore(stored, restored, confirmed);
  // This may be the code that wrote the log, back after a deployment that wrote the first snapshot.
  if (
    !isFaithful &&
    confirmed &&
    notes.isInherited === true &&
    (isWrong || (isReplaySafe && evidence.hasSameApply))
  )
    return { source: 'replay', notes: noted, warning };
  if (isWrong) throw misreadError(latest);
  const isReplayCloser =
    isReplaySafe && dropsValues(stored, restored) && preservesMore(stored, confirmed, restored);
  if (isSame(replay?.image, restored) || (!isFaithful && isReplayCloser))
    return { source: 'replay', notes: noted, warning };
  if (latest === (notes.anchor ?? base)) return { source: 'snapshot', notes: noted, warning };
  // A snapshot that descends from a doubtful restore must not displace the one from before it.
  const anchor = notes.doubts?.some(({ isLossy }) => isLossy) === true ? notes.anchor : latest;
  return {
    source: 'snapshot',
    notes: { ...noted, anchor, isHeld: true },
    warning: warning ?? (isReordered ? undefined : changedReplay),
  };
}

/** @param replayed the image of a replay that has given the recorded results */
function isMisread(restored: Image, replayed: Image | undefined, { rebuilder, stored }: Evidence): boolean {
  const { initial, machine } = rebuilder;
  if (isEmptied(stored, restored, initial)) return true;
  if (replayed !== undefined && isSame(restored, initial) && preservesMore(stored, replayed, restored))
    return true;
  // Until its switch, which cannot be undone, a declared version must keep the state as it is.
  return machine.supportedVersion > machine.version && dropsValues(stored, restored);
}

function rollBack({ index }: Doubt, notes: Notes): Choice {
  return {
    source: 'rollback',
    notes: { ...notes, doubts: notes.doubts?.filter((doubt) => doubt.index < index) },
  };
}

export function doubtAbout(index: number, stored: Image, restored: Image): Doubt {
  const isLossy = mayLoseData(stored, restored);
  return { index, digest: stored.unordered, isLossy, isConverted: convertsValues(stored, restored) };
}

/** Each doubt costs a snapshot at every start, so only the first and the last two are kept. */
export function withDoubt(notes: Notes, doubt: Doubt): Notes {
  const earlier = notes.doubts?.filter(({ index }) => index < doubt.index) ?? [];
  return { ...notes, isHeld: true, doubts: [...earlier.slice(0, 1), ...earlier.slice(1).slice(-1), doubt] };
}

export function misreadError(index: number): ServiceError {
  return new ServiceError(
    'snapshot-misread',
    `this code has restored the snapshot at index ${index}, but data of that snapshot is missing from the resulting state. ` +
      'Nothing is lost: start the previous code, and correct "restore" and "snapshot". ' +
      'If the data is dropped on purpose, start once with the option startFrom: "snapshot".',
  );
}
