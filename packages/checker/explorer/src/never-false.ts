// Lists the invariants that no mixture of reachable states violates.
import { isNeverFalse } from '@synod/compiler/internal';
import { bestEffort } from './best-effort.js';
import type { Job } from './job.js';
import type { Doubt } from './phases.js';
import type { Search } from './search.js';

/** The work is bounded by counts, but one evaluation in an unreachable state may never end. */
const maxMixingMs = 1000;

/** @param known more specific doubts, whose invariants are not listed again */
export function neverFalseInvariants(
  job: Job,
  { sample }: Search,
  known: readonly Doubt[],
): readonly Doubt[] {
  if (sample === undefined) return [];
  const listed = known.filter(({ kind }) => kind === 'invariant').map(({ name }) => name);
  const attempt = bestEffort(performance.now() + maxMixingMs);
  return job.relationalInvariants
    .filter(({ name }) => !listed.some((other) => other === name || other.endsWith(` in ${name}`)))
    .filter(({ body }) => attempt(() => isNeverFalse(body, sample, job.model.lowered)) === true)
    .map(({ name, span: { file, line } }) => ({
      kind: 'invariant',
      // The invariant itself has passed.
      name: `the claim of ${name}`,
      waiver: 'never-false',
      reason: `it is true even in arbitrary mixtures of reachable states (${file}, line ${line}); look for a slip such as a repeated name or \\E for \\A, or enlarge the model`,
    }));
}
