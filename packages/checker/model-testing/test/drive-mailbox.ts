import type { TransitionSystem } from '@synod/spec';
import type { Model } from '@synod/state-space/internal';
import { readTrace, validateTrace } from '@synod/trace-validation/internal';
import type { SpaceBehaviour } from '../src/behaviour/behaviour.js';
import { behaviourOf } from '../src/behaviour/by-labels.js';
import { randomBehaviour } from '../src/behaviour/random.js';
import { driveBehaviours } from '../src/drive/drive.js';
import { type DriveFailure, type DriveOptions, type DriveReport } from '../src/drive/report.js';
import { graphModel, type Mailbox, mailbox, seededRandom } from './mailbox.js';
import { type AdapterOverrides, systemAdapter } from './system-adapter.js';

export const system: TransitionSystem<Mailbox> = mailbox(3, ['a', 'b']);
export const model: Model = graphModel(system);
const { space }: Model = model;

/** Random behaviours that together cover most transitions. */
export const randomBehaviours: readonly SpaceBehaviour[] = Array.from({ length: 100 }, (_, i) =>
  randomBehaviour(space, 40, seededRandom(i + 1)),
);

/** Runs the random behaviours against a mailbox adapter with the given overrides. */
export function drive(
  change: AdapterOverrides<Mailbox> = {},
  options: DriveOptions = {},
): Promise<DriveReport> {
  return driveBehaviours(model, systemAdapter(system, change), randomBehaviours, options);
}

export async function failureOf(
  change: AdapterOverrides<Mailbox>,
  options: DriveOptions = {},
): Promise<DriveFailure> {
  const { failure, verdict } = await drive(change, options);
  if (failure === undefined) throw new Error('expected a failure, but the implementation conforms');
  if (verdict !== 'diverges') throw new Error(verdict);
  return failure;
}

export function singleBehaviour(labels: readonly string[]): readonly SpaceBehaviour[] {
  return [behaviourOf(space, labels) as SpaceBehaviour];
}

/** Whether the trace of a failure conforms to the specification. */
export async function conforms({ trace }: DriveFailure): Promise<boolean> {
  const read = await readTrace({ chunks: trace.map((line) => `${line}\n`), file: 'run' });
  return validateTrace(read, space).outcome.conforms;
}
