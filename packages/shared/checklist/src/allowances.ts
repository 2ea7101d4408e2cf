// What a user says about remarks: the doubts that they allow, and the remarks that they deny.
import type { Check, Unchecked } from './check.js';
import { type DoubtName, type FrontEnd, isDoubt, raisedBy } from './doubts.js';
import { isWarning, type WarningName } from './warnings.js';

/** The name of a doubt, and optionally the only check that may have it, as in `'cannot-fail TypeOK'`. */
export type Allowance = DoubtName | `${DoubtName} ${string}`;

/** The options that every checking function and command takes. */
export interface RemarkOptions {
  /** The doubts that do not make the result inconclusive. */
  readonly allow?: readonly Allowance[] | undefined;
  /** The warnings that do make it inconclusive, or `suspicious` for all. A doubt that is named here cannot be allowed. */
  readonly deny?: readonly (WarningName | DoubtName | 'suspicious')[] | undefined;
}

const doubtOf = (allowance: string): string | undefined => allowance.split(' ')[0];

export const isAllowance = (value: unknown): value is Allowance =>
  typeof value === 'string' && isDoubt(doubtOf(value));

export const isDeniable = (value: unknown): boolean =>
  typeof value === 'string' && (value === 'suspicious' || isWarning(value) || isDoubt(value));

type OptionKind = readonly [string, (value: unknown) => boolean];

/** The kinds of these options, for `checkOptions`. A misspelt name must not silently do nothing. */
export const remarkOptionKinds: Readonly<Record<keyof RemarkOptions, OptionKind>> = {
  allow: [
    'an array of the doubts in docs/reference/remarks.md',
    (value) => Array.isArray(value) && value.every(isAllowance),
  ],
  deny: [
    'an array of "suspicious" or the warnings in docs/reference/remarks.md',
    (value) => Array.isArray(value) && value.every(isDeniable),
  ],
};

/** The allowance that accepts this doubt about this check. */
export function allowanceFor(
  { name }: Check,
  doubt: DoubtName,
  { allow, deny }: RemarkOptions,
): Allowance | undefined {
  if (deny?.includes(doubt) === true) return undefined;
  return allow?.find((allowance) => allowance === doubt || allowance === `${doubt} ${name}`);
}

/** A cfg file serves several commands, so each judges only the allowances that it could need. */
export function allowancesOf(frontEnd: FrontEnd, allow: readonly Allowance[] = []): readonly Allowance[] {
  return allow.filter((allowance) => raisedBy[frontEnd].includes(doubtOf(allowance) as DoubtName));
}

/** Waives a doubt that is allowed, and leaves a denied remark undecided. */
export function applyRemarkOptions(check: Unchecked, options: RemarkOptions): Unchecked {
  const { kind, name, waiver, reason } = check;
  if (waiver === undefined) return check;
  if (options.deny?.some((denied) => denied === waiver || (denied === 'suspicious' && isWarning(waiver))))
    return { kind, name, status: 'undecided', waiver, deniedWaiver: waiver, reason };
  if (!isDoubt(waiver) || check.status === 'waived' || check.deniedWaiver !== undefined) return check;
  const allowedBy = allowanceFor(check, waiver, options);
  return allowedBy === undefined ? check : { ...check, status: 'waived', allowedBy };
}
