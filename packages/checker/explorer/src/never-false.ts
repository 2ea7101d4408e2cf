// Lists the invariants that are true in every state, reachable or not.
import { decisiveSelfComparison, describeFormula } from '@synod/compiler/internal';
import type { Job } from './job.js';
import type { Doubt } from './phases.js';

/** @param known more specific doubts, whose invariants are not listed again */
export function neverFalseInvariants({ model: { lowered } }: Job, known: readonly Doubt[]): readonly Doubt[] {
  const listed = known.filter(({ kind }) => kind === 'invariant').map(({ name }) => name);
  return lowered.invariants.flatMap(({ name, body }): readonly Doubt[] => {
    if (listed.some((other) => other === name || other.endsWith(` in ${name}`))) return [];
    const comparison = decisiveSelfComparison(body, lowered.lowering);
    if (comparison === undefined) return [];
    const reason = `it is true in every state, reachable or not, because ${describeFormula(comparison)} compares a value with itself`;
    // The invariant itself has passed.
    return [{ kind: 'invariant', name: `the claim of ${name}`, waiver: 'cannot-fail', reason }];
  });
}
