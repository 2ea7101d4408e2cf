import { isArray } from '@synod/state-space/core/internal';
import type { Json } from '@synod/tla';
import { stepInto } from './path.js';
import type { Condition, Rule } from './rule.js';
import { type Reading, Unreadable, UnreadableRecord } from './unreadable.js';

const maxArrayDepth = 10;

/**
 * Keeps a catch-all rule from ignoring an event that the program logged inside an array.
 *
 * @throws UnreadableRecord if a rule would match the record with elements in place of its arrays
 */
export function assertNoEventInArray(rules: readonly Rule[], record: Json): void {
  const rule = rules.find(
    ({ ignore, gap, conditions }) =>
      (!ignore || gap === true) && conditions.every((condition) => mayHold(condition, record, 0)),
  );
  if (rule !== undefined)
    throw new UnreadableRecord(
      `an element of an array matches ${rule.title}; use "split" or an index such as [0] to read it`,
    );
}

function mayHold(condition: Condition, value: Reading, depth: number): boolean {
  if (value instanceof Unreadable)
    return value.known.candidates?.some((candidate) => mayHold(condition, candidate, depth)) ?? false;
  const step = condition.path.steps[depth];
  const holds =
    step === undefined
      ? condition.holds(value) !== false
      : mayHold(condition, stepInto(value, step), depth + 1);
  // With an index or a filter, the mapping expects the array.
  if (holds || value === undefined || !isArray(value) || typeof (step ?? '') !== 'string') return holds;
  const elements = (value as readonly unknown[]).flat(maxArrayDepth) as readonly Json[];
  return elements.some((element) => !isArray(element) && mayHold(condition, element, depth));
}
