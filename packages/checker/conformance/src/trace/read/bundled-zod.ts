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

/** The parts of zod that lines need. A bundle for a browser has this file for `#zod`: it can load nothing later. */
export function zod(): Zod {
  return { array, enum: oneOf, int, literal, number, record, strictObject, string, union, unknown };
}
