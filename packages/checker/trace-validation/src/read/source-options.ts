import { checkOptions } from '@synod/tla/internal';

/** The fields of a `TraceSource`, and of `LogSource`, which extends it. */
const sourceKinds = {
  // A string is an iterable of strings too.
  chunks: 'any',
  file: 'string',
  part: 'boolean',
  archives: 'array',
  counts: 'object',
  usedRules: 'object',
} as const;

/** @throws InputError `unknown-option`, `options` */
export function checkTraceSource(source: object, owner: string): void {
  checkOptions(source, sourceKinds, owner);
}
