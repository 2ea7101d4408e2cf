// Valence analysis (as in FLP): a set of decided values, or decisions, is represented as a bit mask.
import { maxDecisions } from '@synod/liveness/internal';
import { InputError, parseValue, TlaSet } from '@synod/tla';

/**
 * Assigns a bit to each decision, and returns a mask for each of `values`.
 *
 * @param name the TLA+ definition that gives the set of decisions made in a state
 * @param values the distinct values of that definition, as TLA+ text
 * @throws InputError `decided` if a value is not a set, or there are too many decisions
 */
export function encodeDecisions(
  name: string,
  values: readonly string[],
): { readonly decisions: readonly string[]; readonly masks: readonly number[] } {
  const decisions: string[] = [];
  const masks = values.map((text) => {
    const value = parseValue(text);
    if (!(value instanceof TlaSet))
      throw new InputError(
        'decided',
        `${name} must be the set of decisions made so far, but it can be ${text}`,
      );
    return value.keys.reduce((mask, decision) => {
      const bit = decisions.indexOf(decision);
      return mask | (1 << (bit < 0 ? decisions.push(decision) - 1 : bit));
    }, 0);
  });
  if (decisions.length <= maxDecisions) return { decisions, masks };
  const message = `${name} has ${decisions.length} distinct decisions, but the limit is ${maxDecisions}: use a cfg file with fewer values`;
  throw new InputError('decided', message);
}

/** The decisions in a mask. */
export function decodeDecisions(decisions: readonly string[], mask: number): readonly string[] {
  return decisions.filter((_, bit) => (mask & (1 << bit)) !== 0);
}

/** Whether a mask contains more than one decision. */
export function isConflicting(mask: number): boolean {
  return (mask & (mask - 1)) !== 0;
}
