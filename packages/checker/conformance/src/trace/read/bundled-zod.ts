import {
  array,
  int,
  literal,
  number,
  enum as oneOf,
  record,
  strictObject,
  string,
  union,
  unknown,
} from 'zod';
import type { Zod } from './line-schema.js';

/**
 * The parts of zod that trace lines need. Browser bundles resolve `#zod` to this file, because they cannot load it
 * lazily.
 */
export function zod(): Zod {
  return { array, enum: oneOf, int, literal, number, record, strictObject, string, union, unknown };
}
