import { type LivenessSpec, livenessModel } from '../../../compiler/test/differential/generate/temporal.js';
import { checkModel } from '../../src/index.js';
import { writeModel } from '../write-model.js';

/** Whether `checkModel` finds that the property of a generated specification holds. */
export async function holdsInSynod(generated: LivenessSpec): Promise<boolean> {
  const { root, texts, cfg } = livenessModel([generated]);
  const { verdict, violation, message, unchecked } = await checkModel(writeModel(root, texts, cfg));
  if (verdict === 'holds') return true;
  // TLC passes a property that holds vacuously.
  if (unchecked.some(({ reason }) => reason.startsWith('there is no fair behaviour'))) return true;
  if (violation?.kind === 'liveness' || violation?.kind === 'property') return false;
  throw new Error(message);
}
