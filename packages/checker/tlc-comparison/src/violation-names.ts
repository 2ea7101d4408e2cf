import type { InvariantDivergence, PropertyDivergence } from './divergence.js';

/** A deadlock is reported as a violation of this invariant. No cfg file can list it, because it is not a name. */
export const deadlockFreedom = 'ENABLED Next';

export function violatedName(violation: InvariantDivergence | PropertyDivergence): string {
  return violation.type === 'invariant' ? violation.invariant : violation.property;
}
