import type { RecoveryPoint } from '@synod/log/internal';
import type { StateMachine } from '../state/application.js';
import { type Image, isSame } from '../state/image.js';
import { createStateMachine } from '../state/machine.js';
import { withTimeout } from '../util/async.js';
import type { Notes } from './notes.js';
import { imageOfState } from './rebuilder.js';

/** A supervisor allows a stop only so much time. */
const timeoutMs = 5000;

/**
 * Notes what this code makes of the snapshot that it has just written. The next start can then tell a `restore` that
 * was always wrong, which a replay makes up for, from a new one that changes the state on purpose.
 */
export async function recordRoundTrip(
  point: RecoveryPoint,
  create: () => StateMachine,
  initial: Image | undefined,
): Promise<Notes> {
  const { latest: index, notes } = point;
  const attempt = async (): Promise<Notes> => {
    const machine = createStateMachine(create());
    // The instances share their state.
    if (!isSame(await imageOfState(machine), initial)) return notes;
    const chunks = point.read(index);
    const image = await machine.restore(chunks, index).then(
      () => imageOfState(machine),
      () => undefined,
    );
    await chunks.return();
    return { ...notes, roundTrip: { index, digest: image?.digest } };
  };
  return withTimeout(timeoutMs, attempt(), () => undefined).catch(() => notes);
}
