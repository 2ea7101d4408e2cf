import {
  type AnyVocabulary,
  divergenceError,
  type Model,
  type NativeEvent,
  type Vocabulary,
} from '@synod/state-space/internal';
import {
  type FileReference,
  type ModelOptions,
  modelOptionKinds,
  modelSettings,
} from '@synod/state-space/node/internal';
import { checkOptions } from '@synod/tla/internal';
import { assertDecided } from '../assert-decided.js';
import { generateBehaviours } from '../generate/generate.js';
import { printUnchecked } from '../print-once.js';
import type { AnyAdapter, AnyState } from './adapter.js';
import { partlyObserved } from './checklist.js';
import { driveOptionKinds } from './drive.js';
import { driveAll } from './driver.js';
import { formatDriveFailure } from './failure.js';
import type { DriveOptions } from './report.js';
import { openInTime } from './time-limit.js';

/**
 * Drives an implementation through every transition of a specification, and checks that it rejects the disabled actions
 * in each state. It works with any test runner. It prints what it did not check.
 *
 * @param model a model, or the path of a TLA+ module
 * @throws AssertionFailure `diverges` for the first failure, with its cause and the shortest behaviour found that reproduces it
 * @throws InputError if the model or the adapter is invalid, or the result is inconclusive
 */
export async function assertConforms<
  V extends Vocabulary = AnyVocabulary,
  State = AnyState,
  Event extends { readonly type: string } = NativeEvent,
>(
  model: Model<V> | FileReference,
  adapter: AnyAdapter<V, State, Event>,
  options: DriveOptions & ModelOptions = {},
): Promise<void> {
  checkOptions(options, { ...driveOptionKinds, ...modelOptionKinds }, 'assertConforms');
  const settings = modelSettings(options);
  const opened = await openInTime(model, settings, (each) => each.graph());
  const { behaviours } = generateBehaviours(opened.graph(), { cover: 'steps' });
  const { conclusion, report, events } = await driveAll(
    opened,
    adapter,
    { behaviours },
    { ...options, expired: settings.expired },
  );
  const { failure, left: abandoned } = report;
  if (conclusion.verdict === 'violated') {
    const labels = failure?.labels.join(', ') || 'no steps';
    throw divergenceError(`${failure && formatDriveFailure(failure)}\n\nbehaviour: ${labels}`, events);
  }
  assertDecided(conclusion);
  for (const warning of report.warnings) console.warn(`synod: warning: ${warning}`);
  if (abandoned > 0) {
    console.warn(
      `synod: warning: not every transition was tested: ${abandoned} of ${report.behaviours} behaviours ended early, because the implementation chose another allowed transition.`,
    );
  }
  // Leave out what the warnings have said.
  printUnchecked(
    conclusion.unchecked.filter(({ kind, waiver, reason }) =>
      kind === 'comparison'
        ? reason === partlyObserved || waiver === 'hidden-by-option'
        : waiver !== 'nondeterminism',
    ),
    opened.name,
  );
}
