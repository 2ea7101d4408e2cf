import type { Check, Checklist } from '@synod/checklist/internal';
import type { Policy } from '@synod/compiler/internal';
import type { Diagnosis } from './diagnose.js';

const leftToExplore = {
  remark: 'needs-search',
  reason: 'prove checks theorems; "synod explore" checks the entries of a cfg file',
} as const;

/**
 * A proof does not depend on the cfg file, whose model serves only to cross-check theorems and to infer invariants. An
 * INVARIANT is not a claim of the module: it may be meant to fail, or be about another specification.
 */
export const provePolicy: Policy = {
  constants: 'apply',
  specification: 'apply',
  init: 'apply',
  next: 'apply',
  constraints: 'apply',
  actionConstraints: 'apply',
  invariants: leftToExplore,
  properties: leftToExplore,
  postconditions: leftToExplore,
  possible: leftToExplore,
  checkDeadlock: leftToExplore,
  symmetry: 'ignore',
  view: 'ignore',
  alias: 'ignore',
  periodic: 'ignore',
};

/** The check for a whole theorem. Modules often use the same names, such as `Invariance`. */
export const theoremCheck = (module: string, name: string): Check => ({
  kind: 'theorem',
  name: `${name} of ${module}`,
});

/** Records the outcome of a theorem, or of one of its conjuncts. */
export function recordOutcome(checklist: Checklist, check: Check, { outcome, reason }: Diagnosis): void {
  if (outcome === 'proved') checklist.pass(check, { unit: 'proofs', count: 1 });
  else if (outcome === 'failed') checklist.fail(check);
  else if (outcome === 'not attempted') checklist.remark(check, 'liveness');
  else checklist.leaveUndecided(check, reason ?? 'not proved');
}
