import { checkOptions } from '@synod/tla/internal';

/** The fields of a `TraceSource`, of `LogSource`, which extends it, and of `ParameterOptions`. */
const sourceKinds = {
  // A string is an iterable of strings too.
  chunks: 'any',
  file: 'string',
  part: 'boolean',
  rawParameters: 'boolean',
  archives: 'array',
  counts: 'object',
  usedRules: 'object',
} as const;

/** @throws InputError `unknown-option`, `options` */
export function checkTraceSource(source: object, owner: string): void {
  checkOptions(source, sourceKinds, owner);
}
