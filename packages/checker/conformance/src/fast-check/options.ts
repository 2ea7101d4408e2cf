import { remarkOptionKinds } from '@synod/checklist/internal';
import { oneOf } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { checkOptions, type OptionKinds } from '@synod/tla/internal';
import * as fc from 'fast-check';

// pnpm and yarn only warn about a peer dependency outside its range.
if (!(Number.parseInt(fc.__version, 10) >= 5)) {
  throw new InputError(
    'peer-version',
    `synod/conformance/fast-check needs fast-check 5 or later, but found ${fc.__version}; run "npm install --save-dev fast-check@5"`,
  );
}

const sizes = 'xsmall small medium large xlarge max -4 -3 -2 -1 = +1 +2 +3 +4'.split(' ');

/** The range has its own error code. */
const length = ['a number of steps', (value: unknown) => typeof value === 'number'] as const;

const runnerKinds: OptionKinds<fc.Parameters> = {
  seed: ['a number', (value) => typeof value === 'number'],
  path: 'string',
  numRuns: 'number',
  examples: 'array',
  endOnFailure: 'boolean',
  verbose: ['a boolean or a VerbosityLevel', (value) => ['boolean', 'number'].includes(typeof value)],
  randomType: 'any',
  maxSkipsPerRun: 'number',
  noDefaultPlugins: 'boolean',
  noGlobalPlugins: 'boolean',
  plugins: 'array',
};

const kinds = {
  minLength: length,
  maxLength: length,
  size: oneOf(sizes),
  hiddenVariables: 'strings',
  ...remarkOptionKinds,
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
