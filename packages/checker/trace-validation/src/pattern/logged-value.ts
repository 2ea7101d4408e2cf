import type { Pattern } from '@synod/state-space/core/internal';
import { mapping, set, type TlaValue } from '@synod/tla';

/** The parts of a value that a pattern gives. */
export function loggedValue(pattern: Pattern): TlaValue {
  if (pattern.type === 'whole') return pattern.value;
  if (pattern.type === 'contains') return set(pattern.elements.map(loggedValue));
  if (pattern.type === 'resembles') return pattern.json as TlaValue;
  return mapping(pattern.entries.map((entry) => [entry.argument, loggedValue(entry.pattern)]));
}
