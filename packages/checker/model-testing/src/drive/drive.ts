import { remarkOptionKinds } from '@synod/checklist/internal';
import type { AnyVocabulary, Model, NativeEvent, Vocabulary } from '@synod/state-space/internal';
import { checkOptions, type OptionKinds } from '@synod/tla/internal';
import { assertDecided } from '../assert-decided.js';
import type { SpaceBehaviour } from '../behaviour/behaviour.js';
import type { AnyAdapter, AnyState, UntypedAdapter } from './adapter.js';
import { driveAll } from './driver.js';
import type { DriveOptions, DriveReport } from './report.js';

export const driveOptionKinds: OptionKinds<DriveOptions> = {
  refusals: 'boolean',
  hiddenVariables: 'strings',
  ...remarkOptionKinds,
  shrink: 'boolean',
  onProgress: 'function',
  onFailure: 'function',
  onStep: 'function',
};

/**
 * Drives an implementation through behaviours of a specification (model-based testing). After each step, the observed
 * values are compared with the set of possible states, so the implementation may lack the `hiddenVariables`, and
 * choose any transition with the requested label. On the first visit to a state, every disabled step is attempted and
 * must be rejected, unless only a constraint excludes it. The run stops at the first failure, which is reproduced and shrunk.
 *
 * @throws InputError if `observe` returns an invalid value, or the result is inconclusive, as it is without a behaviour
 */
export function driveBehaviours<
  V extends Vocabulary = AnyVocabulary,
  State = AnyState,
  Event extends { readonly type: string } = NativeEvent,
>(
  model: Model<V>,
  adapter: AnyAdapter<V, State, Event>,
  behaviours: Iterable<SpaceBehaviour>,
  options?: DriveOptions,
): Promise<DriveReport>;
export async function driveBehaviours<V extends Vocabulary>(
  model: Model<V>,
  adapter: UntypedAdapter,
  behaviours: Iterable<SpaceBehaviour>,
  options: DriveOptions = {},
): Promise<DriveReport> {
  checkOptions(options, driveOptionKinds, 'driveBehaviours');
  const limit = ['option', 'the given behaviours did not reach them'] as const;
  const { conclusion, report } = await driveAll(
    model,
    adapter,
    { behaviours, limit, isReplay: true },
    options,
  );
  if (conclusion.verdict !== 'violated') assertDecided(conclusion);
  return report;
}
