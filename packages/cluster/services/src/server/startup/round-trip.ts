import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import type { RecoveryPoint } from '@synod/log/internal';
import type { StateMachine } from '../../state/application.js';
import { isSame } from '../../state/equality.js';
import { type Image } from '../../state/image.js';
import { keepsState } from '../../state/image-content.js';
import { isFaithfulRoundTrip } from '../../state/image-order.js';
import { createStateMachine } from '../../state/machine.js';
import { withTimeout } from '../../util/async.js';
import { type Notes, notesOf } from './notes.js';
import { imageOfState, type Rebuilder } from './rebuilder.js';

/** A supervisor allows a stop only so much time. */
const timeoutMs = 5000;

/**
 * Notes what this code makes of the snapshot that it has just written. The next start can then tell a `restore` that
 * was always wrong, which a replay makes up for, from a new one that changes the state on purpose.
 */
export async function recordRoundTrip(
  point: RecoveryPoint,
  create: () => StateMachine,
  rebuilder: Rebuilder,
): Promise<Notes> {
  const index = point.latest;
  const notes = notesOf(point);
  const attempt = async (): Promise<Notes> => {
    const machine = createStateMachine(create());
    const [fresh, { image: stored }] = [await imageOfState(machine), await rebuilder.stored(index)];
    if (isSame(fresh, stored) && (notes.isShared === true || !isSame(fresh, rebuilder.initial)))
      return { ...notes, isShared: true };
    const chunks = point.read(index);
    const image = await machine.restore(chunks, index).then(
      () => rebuilder.image(machine),
      () => undefined,
    );
    await chunks.return();
    const restoreAgain = async (): Promise<Image | undefined> => {
      const second = createStateMachine(create());
      const bytes = await buffer(Readable.from(machine.snapshot()));
      await second.restore(Readable.from([bytes]), index);
      return imageOfState(second);
    };
    const isFaithful = isSame(stored, image)
      ? keepsState(stored, image, rebuilder.initial)
      : await isFaithfulRoundTrip(stored, image, restoreAgain).catch(() => false);
    const roundTrip = { index, digest: image?.digest, isFaithful };
    return { ...notes, isShared: undefined, roundTrip };
  };
  return withTimeout(timeoutMs, attempt(), () => undefined).catch(() => notes);
}

/** Repeats a trial that has accepted other bytes: release 1.2.0 accepted misplaced values, and 1.4.0 a total loss. */
export async function recheckRoundTrip(
  point: RecoveryPoint,
  create: () => StateMachine,
  rebuilder: Rebuilder,
  stored: Image,
): Promise<Notes> {
  const notes = notesOf(point);
  const trial = notes.roundTrip;
  const hasReordered = trial?.index === point.latest && trial.isFaithful && trial.digest !== stored.digest;
  if (!hasReordered) return notes;
  const { roundTrip } = await recordRoundTrip(point, create, rebuilder);
  return roundTrip?.digest === trial.digest ? { ...notes, roundTrip } : notes;
}
