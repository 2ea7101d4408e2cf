import { denyKind } from '@synod/checklist/internal';
import { oneOf } from '@synod/state-space/internal';
import { checkOptions, type OptionKinds } from '@synod/tla/internal';
import type * as fc from 'fast-check';

const sizes = 'xsmall small medium large xlarge max -4 -3 -2 -1 = +1 +2 +3 +4'.split(' ');

/** The range has its own error code. */
const length = ['a number of steps', (value: unknown) => typeof value === 'number'] as const;

/* oxlint-disable typescript/no-deprecated -- fast-check still accepts these */
const runnerKinds: OptionKinds<fc.Parameters> = {
  seed: ['a number', (value) => typeof value === 'number'],
  path: 'string',
  numRuns: 'number',
  examples: 'array',
  endOnFailure: 'boolean',
  verbose: ['a boolean or a VerbosityLevel', (value) => ['boolean', 'number'].includes(typeof value)],
  randomType: 'any',
  maxSkipsPerRun: 'number',
  timeout: 'number',
  skipAllAfterTimeLimit: 'number',
  interruptAfterTimeLimit: 'number',
  markInterruptAsFailure: 'boolean',
  skipEqualValues: 'boolean',
  ignoreEqualValues: 'boolean',
  unbiased: 'boolean',
  logger: 'function',
  reporter: 'function',
  asyncReporter: 'function',
  includeErrorInReport: 'boolean',
  plugins: 'array',
};
/* oxlint-enable typescript/no-deprecated */

const kinds = {
  minLength: length,
  maxLength: length,
  size: oneOf(sizes),
  strict: 'boolean',
  hiddenVariables: 'strings',
  deny: denyKind,
  refusals: 'boolean',
  ...runnerKinds,
};

/**
 * Validates the options of `behaviours`, `driven` or `assertDriven`. Each accepts those of the others, because the types
 * allow `fc.assert(driven(model, adapter, options), options)`.
 *
 * @param ownKinds the options that only `owner` has
 * @throws InputError `unknown-option`, `options`
 */
export function checkPropertyOptions(options: object, owner: string, ownKinds: object = {}): void {
  checkOptions<object>(options, { ...kinds, ...ownKinds }, owner);
}
