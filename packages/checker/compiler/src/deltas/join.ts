import type { Engine } from '../engine.js';
import { asBailout } from './bailout.js';
import { DeltaEngine } from './engine.js';
import type { SharedDeltas } from './learner.js';
import { EvidencePolicy, forcedPolicy } from './policy.js';

/**
 * Creates a worker's engine for a search with learned deltas.
 *
 * @returns it, and the function through which it must be used
 */
export function joinDeltas(
  plain: Engine,
  shared: SharedDeltas,
): { readonly engine: Engine; readonly enter: (work: () => void) => void } {
  const { shouldSplit, auditInterval } = forcedPolicy() ?? new EvidencePolicy(1);
  const { engine, learner } = new DeltaEngine({
    ...shared,
    origin: shared,
    plain,
    shouldSplit,
    auditInterval,
  });
  const reporting = (work: () => void): void => {
    try {
      work();
    } catch (error) {
      const bailout = asBailout(error);
      if (bailout.consequence === 'defect') learner.shared?.reportDefect(bailout);
      throw bailout;
    }
  };
  return { engine, enter: (work) => learner.enter(() => reporting(work)) };
}
