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
 * The parts of zod needed to validate trace lines. Browser bundles resolve `#zod` to this file, because they
 * cannot load zod lazily.
 */
export function zod(): Zod {
  return { array, enum: oneOf, int, literal, number, record, strictObject, string, union, unknown };
}
