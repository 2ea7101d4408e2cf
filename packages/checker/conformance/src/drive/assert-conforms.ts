import { checkOptions } from '@synod/tla/internal';
import { generateBehaviours } from '../generate/generate.js';
import type { FileReference } from '../model/files.js';
import type { Model } from '../model/model.js';
import { specModel } from '../model/open-specification.js';
import type { AnyVocabulary, Vocabulary } from '../model/vocabulary.js';
import { divergenceText } from '../trace/text/divergence.js';
import type { Adapter, NativeAdapter } from './adapter.js';
import { type DriveOptions, driveBehaviours, driveOptionKinds } from './drive.js';
import type { DriveFailure } from './report.js';

/**
 * Drives an implementation through every transition of a specification, and checks that it rejects the disabled actions
 * in each state. It works with any test runner. Anything that was not compared is printed as a warning.
 *
 * @param model a model, or the path of a TLA+ module that has a cfg file with the same name in its directory
 * @throws Error for the first failure, with its cause and the shortest behaviour found that reproduces it
 * @throws InputError if the model or the adapter is invalid
 */
export async function assertConforms<V extends Vocabulary = AnyVocabulary>(
  model: Model<V> | FileReference,
  adapter: Adapter<V> | NativeAdapter<V>,
  options: DriveOptions = {},
): Promise<void> {
  checkOptions(options, driveOptionKinds, 'assertConforms');
  const opened = typeof model === 'object' && 'space' in model ? model : await specModel<V>(model);
  const { behaviours } = generateBehaviours(opened.graph(), { cover: 'steps' });
  const report = await driveBehaviours(opened, adapter, behaviours, options);
  const { failure, left: abandoned } = report;
  if (failure !== undefined)
    throw new Error(
      `${formatDriveFailure(failure)}\n\nbehaviour: ${failure.labels.join(', ') || 'no steps'}`,
    );
  for (const warning of report.warnings) console.warn(`synod: warning: ${warning}`);
  if (abandoned > 0) {
    console.warn(
      `synod: warning: not every transition was tested: ${abandoned} of ${report.behaviours} behaviours ended early, because the implementation chose another allowed transition.`,
    );
  }
}

/** The cause of a failure, and the point at which the run diverges from the specification. */
export function formatDriveFailure({ message, report, thrown }: DriveFailure): string {
  const divergence = report === undefined ? undefined : divergenceText(report);
  return [message, divergence, thrown].filter((text) => text !== undefined).join('\n\n');
}
