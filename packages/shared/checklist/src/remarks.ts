import type { Check, Unchecked } from './check.js';
import { type DoubtName, doubts, isDoubt } from './doubts.js';
import { scopes } from './scopes.js';
import { isWarning, type WarningName, warnings } from './warnings.js';

/** Why a check did not simply pass: a doubt, a warning, or a limit of the scope. */
export type Remark = DoubtName | WarningName | keyof typeof scopes;

const reasons = { ...doubts, ...warnings, ...scopes };

/** The default explanation of a remark. */
export function reasonFor(remark: Remark): string {
  return reasons[remark];
}

/** A doubt starts undecided, so a front end that forgets the allowances fails closed. */
export function remarkOn(
  { kind, name }: Check,
  remark: Remark,
  reason: string = reasonFor(remark),
): Unchecked {
  if (isDoubt(remark)) return { kind, name, status: 'undecided', waiver: remark, reason };
  return { kind, name, status: 'waived', ...(isWarning(remark) && { waiver: remark }), reason };
}
