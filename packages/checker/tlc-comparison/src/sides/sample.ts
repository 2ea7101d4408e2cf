import type { StateGraph, TransitionSystem } from '@synod/spec';
import { stateValues } from '@synod/state-space/internal';

/**
 * Restricts a transcription as a sampled model restricts its module: the sampled states are initial, and only they
 * have successors. TLC has evaluated the sample, so it is read from the export.
 */
export function restrictToSample(system: TransitionSystem, exported: StateGraph): TransitionSystem {
  const sample = new Set(exported.initial);
  return {
    ...system,
    init: () => Array.from(sample, (state) => stateValues(exported, state)),
    next: (state) => (sample.has(exported.find(system.decode(state))) ? system.next(state) : []),
  };
}
