import { ServiceError } from '../../protocol/errors.js';
import { isSame } from '../../state/equality.js';
import { mayBeReordered } from '../../state/image.js';
import { isEmptied, keepsState } from '../../state/image-content.js';
import { type Choice, type Evidence, misreadError, rollBack } from './choose-state.js';
import { lastTrusted, otherSources } from './doubt.js';
import type { StartFrom } from './notes.js';

/** Rebuilds the state from an earlier snapshot, at the operator's request. */
export async function recoverState(startFrom: 'log' | number, evidence: Evidence): Promise<Choice> {
  const { rebuilder, notes, latest, stored, kept } = evidence;
  await rebuilder.restore(0);
  const isPersistent = notes.isShared === true && isSame(rebuilder.initial, stored);
  if (isPersistent && kept[0] === 0)
    throw new ServiceError(
      'not-restored',
      'a new instance already has the data, so a replay would apply commands twice. Move away the files in which the state machine keeps its state, and start again.',
    );
  const found =
    startFrom === 'log' ? await findOwnStart(evidence) : kept.findLast((index) => index <= startFrom);
  const from = found ?? kept[0] ?? 0;
  const reorders = await reordersAsBefore(evidence);
  const isRepeated = !reorders && (await repeatsFinding(evidence));
  const restored = await rebuilder.imageAt(from);
  const original = from === 0 ? restored : (await rebuilder.stored(from)).image;
  if (original && restored && isEmptied(original, restored, rebuilder.initial)) throw misreadError(from);
  await rebuilder.replayTo(latest);
  const isFaithful =
    original !== undefined && isSame(restored, original)
      ? keepsState(original, restored, rebuilder.initial)
      : reorders && mayBeReordered(restored, original);
  const warning = isFaithful && !isRepeated ? undefined : 'changedSnapshot';
  // A rollback ends with a snapshot of the log, which would pass an incomplete `snapshot` on to lagging members.
  if (from === evidence.from && isSame(await rebuilder.image(), stored))
    return { source: 'replay', notes, warning };
  return { ...rollBack(from, evidence), warning };
}

/** Whether this `restore` reorders a snapshot just as it did in a trial before any doubt. */
async function reordersAsBefore({ rebuilder, notes, kept, latest }: Evidence): Promise<boolean> {
  const trial = notes.doubt === undefined ? notes.roundTrip : notes.doubt.trial;
  if (trial?.isFaithful !== true || ![...kept, latest].includes(trial.index)) return false;
  if (trial.digest === (await rebuilder.stored(trial.index)).image.digest) return false;
  return trial.digest === (await rebuilder.tryReplay(trial.index, trial.index))?.digest;
}

/** Whether this code changes the snapshot that raised the doubt too. A replay from an earlier one would not show that. */
async function repeatsFinding({ rebuilder, notes: { doubt }, kept, latest }: Evidence): Promise<boolean> {
  if (doubt === undefined || doubt.index === 0 || lastTrusted(doubt) < doubt.index) return false;
  if (![...kept, latest].includes(doubt.index)) return false;
  const { image } = await rebuilder.stored(doubt.index);
  return !keepsState(image, await rebuilder.tryReplay(doubt.index, doubt.index), rebuilder.initial);
}

/**
 * Finds the last deployment whose earlier history this code reproduces, and returns the start of that history. An older
 * snapshot may have another format, and its commands other rules.
 */
async function findOwnStart({ rebuilder, notes, kept }: Evidence): Promise<number | undefined> {
  for (const { index, from } of notes.deployments?.toReversed() ?? []) {
    if (from === undefined) continue;
    const start = kept.findLast((each) => each <= from) ?? kept[0] ?? 0;
    const restored = await rebuilder.tryReplay(index, index);
    const expected =
      start === index ? (await rebuilder.stored(index)).image : await rebuilder.tryReplay(start, index);
    // This only chooses where to start. A start that is too late leaves the state unconfirmed.
    if (mayBeReordered(restored, expected)) return start;
  }
  return undefined;
}

interface Recovery {
  /** The snapshot at which it began. */
  readonly from: number;
  readonly startFrom: StartFrom | undefined;
  /** The snapshots that are kept afterwards. */
  readonly kept: readonly number[];
}

/** Says how far back a recovery has gone, and whether that was far enough. */
export function describeRecovery(
  { from, startFrom, kept }: Recovery,
  { source }: Choice,
  { notes: { doubt, deployments = [] } }: Evidence,
): readonly [event: string, detail: string] {
  const requested = typeof startFrom === 'number' && startFrom > 0 ? startFrom : Infinity;
  const needed = Math.min(requested, doubt === undefined ? Infinity : lastTrusted(doubt));
  const indexes = `"startFrom" accepts these indexes: ${kept.join(', ')}`;
  if (from > needed && from === doubt?.index && from === kept[0])
    return [
      'recovery-incomplete',
      `the state was rebuilt from the snapshot at index ${from}, which was taken just before the deployment. Whatever that snapshot omits has not come back. If data is still missing, ${otherSources}`,
    ];
  if (from > needed) {
    const earlier = kept.findLast((index) => index <= needed);
    const detail =
      earlier === undefined
        ? `the snapshot from before the deployment is gone, so nothing that was lost between index ${needed} and ${from} has come back. Instead, ${otherSources}`
        : `the state was rebuilt only from index ${from}, but was unconfirmed before that. If data is still wrong, start with startFrom: ${earlier}. ${indexes}`;
    return ['recovery-incomplete', detail];
  }
  const older = `For a mistake from before index ${kept[0]}, ${otherSources}`;
  const hadNothingToUndo = source === 'replay' && doubt === undefined && deployments.length === 0;
  if (hadNothingToUndo && from > 0)
    return [
      'state-not-rebuilt',
      `no snapshot from before a deployment is kept, so only the commands after index ${from} were executed again. ${older}`,
    ];
  const detail =
    `the state was rebuilt from index ${from}. This code has executed the later commands again, so their results ` +
    `may differ from those that clients received. ${kept[0] === 0 ? '' : `${older}. `}${indexes}`;
  return ['state-rebuilt', detail];
}
