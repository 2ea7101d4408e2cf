import { InputError, type Place } from '@synod/tla';
import { formatFieldPath } from './field-errors.js';
import type { JsonPath } from './repeated-keys.js';

export function repeatedKeyError(path: JsonPath, place: Place): InputError {
  const message = `${formatFieldPath(path)}: the key is repeated with different values, so it is unclear which one counts.`;
  return new InputError('json', message, place);
}
