import { ServiceError } from '../../protocol/errors.js';
import { isSame, isSameUnordered } from '../../state/image.js';
import { isEmptied } from '../../state/image-content.js';
import { type Choice, type Evidence, misreadError, rollBack } from './choose-state.js';

/**
 * Rebuilds the state from an earlier snapshot, at the operator's request.
 *
 * @param kept the indexes of the snapshots from which a replay can start, in ascending order
 */
export async function recoverState(
  startFrom: 'log' | number,
  kept: readonly number[],
  evidence: Evidence,
): Promise<Choice> {
  const { rebuilder, notes, latest, stored } = evidence;
  await rebuilder.restore(0);
  const isPersistent = notes.isShared === true && isSame(rebuilder.initial, stored);
  if (isPersistent && kept[0] === 0)
    throw new ServiceError(
      'not-restored',
      'a new instance already has the data, so a replay would apply commands twice. Move away the files in which the state machine keeps its state, and start again.',
    );
  const found =
    startFrom === 'log' ? await findOwnStart(kept, evidence) : kept.findLast((index) => index <= startFrom);
  const from = found ?? kept[0] ?? 0;
  const restored = await rebuilder.imageAt(from);
  const original = from === 0 ? restored : (await rebuilder.stored(from)).image;
  if (original && restored && isEmptied(original, restored, rebuilder.initial)) throw misreadError(from);
  await rebuilder.replayTo(latest);
  const warning = isSameUnordered(restored, original) ? undefined : 'changedSnapshot';
  // A rollback ends with a snapshot of the log, which would pass an incomplete `snapshot` on to lagging members.
  if (from === evidence.from && isSame(await rebuilder.image(), stored))
    return { source: 'replay', notes, warning };
  return { ...rollBack(from, evidence), warning };
}

/**
 * Finds the last deployment whose earlier history this code reproduces, and returns the start of that history. An older
 * snapshot may have another format, and its commands other rules.
 */
async function findOwnStart(kept: readonly number[], evidence: Evidence): Promise<number | undefined> {
  const { rebuilder, notes } = evidence;
  for (const { index, from } of notes.deployments?.toReversed() ?? []) {
    if (from === undefined) continue;
    const start = kept.findLast((each) => each <= from) ?? kept[0] ?? 0;
    const restored = await rebuilder.tryReplay(index, index);
    const expected =
      start === index ? (await rebuilder.stored(index)).image : await rebuilder.tryReplay(start, index);
    if (isSameUnordered(restored, expected)) return start;
  }
  return undefined;
}
