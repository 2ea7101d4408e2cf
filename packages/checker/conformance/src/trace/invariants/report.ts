import { describe, InputError, type Place } from '@synod/tla';
import type { InvariantReport, TraceReport } from '../report.js';

/**
 * Reports the invariants that every matching behaviour violates, each at the first event that no behaviour passes
 * without violating it.
 *
 * @param failure returns that location for a conjunction of invariants, or undefined if some behaviour satisfies them
 */
export function violations(
  names: readonly string[],
  failure: (names: readonly string[]) => { readonly place: Place; readonly isInitial: boolean } | undefined,
): readonly InvariantReport[] {
  const violation = (subset: readonly string[]): readonly InvariantReport[] => {
    const found = failure(subset);
    if (found === undefined) return [];
    const message = `${subject(subset)} is violated ${found.isInitial ? 'in the initial state' : 'at this event'}`;
    return [reportAt('violated', subset, message, found.place)];
  };
  const single = names.flatMap((name) => violation([name]));
  // Different behaviours may violate different invariants.
  if (single.length === 0 && names.length > 1) return violation(names);
  return single.toSorted((a, b) => (a.line ?? 0) - (b.line ?? 0));
}

/** Only some of the behaviours that match the trace violate these invariants. */
export function possibleViolation(names: readonly string[], place: Place): InvariantReport {
  const message = `${subject(names)} may be violated: the trace matches states that satisfy it and states that do not. Log more parameters or state`;
  return reportAt('unknown', names, message, place);
}

/** The invariants could not be checked. */
export function uncheckedInvariants(names: readonly string[], reason: string, place: Place): InvariantReport {
  const noun = names.length === 1 ? subject(names) : 'the invariants';
  return reportAt('unknown', names, `${noun} could not be checked: ${reason}`, place);
}

function subject(names: readonly string[]): string {
  return names.length === 1 ? `invariant ${names[0]}` : `one of the invariants ${names.join(', ')}`;
}

function reportAt(
  status: InvariantReport['status'],
  names: readonly string[],
  text: string,
  { file, line }: Place,
): InvariantReport {
  const message = describe(new InputError('invariant', text, { file, line }));
  return {
    status,
    names,
    ...(file === undefined ? {} : { file }),
    ...(line === undefined ? {} : { line }),
    message,
  };
}

/**
 * Adds invariant problems to a report. They are warnings unless `enforce` is set, in which case the first one decides
 * the verdict of an otherwise conforming trace.
 */
export function withInvariants<R extends Omit<TraceReport, 'seconds'>>(
  report: R,
  invariants: readonly InvariantReport[],
  enforce: boolean | undefined,
): R {
  const [first] = invariants;
  if (first === undefined) return report;
  const messages = invariants.map(({ message }) => message);
  const isViolated = first.status === 'violated';
  // A violation also overrides the inconclusive verdict of --strict, as a divergence does.
  const decides =
    enforce === true && (isViolated ? report.verdict !== 'diverges' : report.verdict === 'conforms');
  if (!decides) return { ...report, invariants, warnings: [...report.warnings, ...messages] };
  const verdict = isViolated ? 'diverges' : 'could not tell';
  return {
    ...report,
    verdict,
    reason: first.message,
    invariants,
    warnings: [...report.warnings, ...messages.slice(1)],
  };
}
