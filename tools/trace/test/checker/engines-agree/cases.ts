import { random } from '../../../../../packages/checker/tla/fuzz/random.js';
import { linesOfDraft, split } from '../../../../../packages/checker/trace-validation/test/oracle/draft.js';
import {
  type TraceLines,
  textOf,
} from '../../../../../packages/checker/trace-validation/test/oracle/lines.js';
import { mutateTrace } from '../../../../../packages/checker/trace-validation/test/oracle/mutate.js';
import { randomTrace } from '../../../../../packages/checker/trace-validation/test/oracle/random-trace.js';
import type { SampledSpec } from '../../../../../packages/checker/trace-validation/test/oracle/sampled-spec.js';

/** An execution on which all engines must agree. */
export interface Case {
  /** The seed and run number reproduce the case. */
  readonly seed: number;
  readonly run: number;
  /** The mutations applied to the trace. */
  readonly mutations: readonly string[];
  /** One trace, or one per process. */
  readonly files: readonly TraceLines[];
}

/**
 * Generates randomly mutated traces of a specification.
 *
 * @param hidden the maximum number of hidden actions per trace
 */
export function cases(sampled: SampledSpec, count: number, seed: number, hidden: number): readonly Case[] {
  return Array.from({ length: count }, (_, run) => {
    const rng = random(seed, run);
    const draft = mutateTrace(randomTrace(sampled, rng, { hidden }), sampled, rng);
    const lines = linesOfDraft(draft);
    const isSplit = draft.order !== 'total' && rng.below(4) === 0;
    return { seed, run, mutations: draft.mutations, files: isSplit ? split(lines) : [lines] };
  });
}

/** Formats a case for a failure message. */
export function caseText({ seed, run, mutations, files }: Case): string {
  return `seed ${seed}, run ${run} (${mutations.join(', ')}):\n${files.map(textOf).join('\n')}`;
}
