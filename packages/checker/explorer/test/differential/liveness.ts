import { type LivenessSpec, livenessModel } from '../../../compiler/test/differential/generate/temporal.js';
import { checkModel } from '../../src/index.js';
import { writeModel } from '../write-model.js';

/** Whether `checkModel` finds that the property of a generated specification holds. */
export async function holdsInSynod(generated: LivenessSpec): Promise<boolean> {
  const { root, texts, cfg } = livenessModel([generated]);
  // TLC passes a property that holds vacuously.
  const allow = [
    'no-steps',
    'no-fair-behaviour',
    'initial-states-only',
    'cannot-fail',
    'no-abstract-step',
  ] as const;
  const { verdict, violation, message } = await checkModel(writeModel(root, texts, cfg), { allow });
  if (verdict === 'holds') return true;
  if (violation?.kind === 'liveness' || violation?.kind === 'property') return false;
  throw new Error(message);
}
