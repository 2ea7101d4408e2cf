import { isArray } from '@synod/state-space/core/internal';
import type { Json } from '@synod/tla';
import { tryParse } from '../read/json-values.js';
import { stepInto } from './path.js';
import type { Condition, Rule } from './rule.js';
import { type Reading, Unreadable, UnreadableRecord } from './unreadable.js';

const maxArrayDepth = 10;

/**
 * Keeps a catch-all rule from ignoring an event that the program logged inside an array, or encoded as a string.
 *
 * @throws UnreadableRecord if a rule would match the record with elements in place of its arrays, or with its strings decoded
 */
export function assertNoNestedEvent(rules: readonly Rule[], record: Json): void {
  const matching = (decodes: boolean): Rule | undefined =>
    rules.find(
      ({ ignore, gap, conditions }) =>
        (!ignore || gap === true) && conditions.every((condition) => mayHold(condition, record, 0, decodes)),
    );
  const rule = matching(true);
  if (rule === undefined) return;
  throw new UnreadableRecord(
    matching(false) === rule
      ? `an element of an array matches ${rule.title}; use "split" or an index such as [0] to read it`
      : `the JSON in a string matches ${rule.title}; encode it only once, or use "decode" to read it`,
  );
}

function mayHold(condition: Condition, value: Reading, depth: number, decodes: boolean): boolean {
  if (value instanceof Unreadable)
    return (
      value.known.candidates?.some((candidate) => mayHold(condition, candidate, depth, decodes)) ?? false
    );
  const step = condition.path.steps[depth];
  if (decodes && step !== undefined && typeof value === 'string' && /^\s*["[{]/.test(value))
    return mayHold(condition, tryParse(value), depth, decodes);
  const holds =
    step === undefined
      ? condition.holds(value) !== false
      : mayHold(condition, stepInto(value, step), depth + 1, decodes);
  // With an index or a filter, the mapping expects the array.
  if (holds || value === undefined || !isArray(value) || typeof (step ?? '') !== 'string') return holds;
  const elements = (value as readonly unknown[]).flat(maxArrayDepth) as readonly Json[];
  return elements.some((element) => !isArray(element) && mayHold(condition, element, depth, decodes));
}
