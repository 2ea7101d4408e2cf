// Continues after a violation by searching again without the violated check. Each counterexample is thus the one that a
// run with only that check would find, with any number of threads, and the search itself needs no second mode.
import type { PhaseResults } from './phases.js';
import type { CheckResult, FoundViolation, InconclusiveResult } from './result.js';

/** Whether the run ended at a check that the next search can leave out. An `Assert` is part of the specification. */
export function canContinue({ type }: PhaseResults['outcome']): boolean {
  return ['invariant', 'property', 'liveness', 'deadlock'].includes(type);
}

/** The result of a run that was stopped before it could start its next search. */
export function stoppedBetweenSearches(result: CheckResult, cause: string): CheckResult {
  return { ...result, warnings: [...result.warnings, moreViolationsWarning(cause)] };
}

const moreViolationsWarning = (cause: string): string => `there may be more violations: ${cause}`;

/** Combines the result of the last search with the violations that the earlier ones found. */
export function withViolations(last: CheckResult, earlier: readonly FoundViolation[]): CheckResult {
  const { violation, counterexample, message } = last;
  const seed = last.stats.simulation && { seed: last.stats.simulation.seed };
  const violations =
    violation === undefined ? earlier : [...earlier, { violation, counterexample, message, ...seed }];
  const [first] = violations;
  if (first === undefined) return last;
  // Only the fields of an inconclusive verdict are removed, so a new field of the result is kept.
  const { reason, error: _error, errorTrace: _trace, ...details } = last as InconclusiveResult;
  const { model } = details;
  const withoutModel = (text: string): string => text.slice(`${model}: `.length);
  const wasStopped = ['error', 'aborted', 'timeout', 'max-states', 'memory'].includes(reason);
  return {
    ...details,
    verdict: 'violated',
    ...first,
    message: `${model}: ${violations.map((found) => withoutModel(found.message)).join('; ')}`,
    violations,
    warnings: [...last.warnings, ...(wasStopped ? [moreViolationsWarning(withoutModel(message))] : [])],
  };
}
