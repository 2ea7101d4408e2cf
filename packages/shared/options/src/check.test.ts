import { expect, it } from 'vitest';
import { type OptionKinds, optionProblem } from './check.js';

interface Options {
  readonly timeout?: number | undefined;
  readonly stale?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
}

const optionKinds: OptionKinds<Options> = { timeout: 'durationMs', stale: 'boolean', signal: 'signal' };
const problem = (options: unknown): string | undefined =>
  optionProblem(options as Options, optionKinds, 'read')?.message;

it.each([
  [{ timeuot: 5 }, 'read has no option "timeuot"; valid options: timeout, stale, signal.'],
  [5, 'read expects an options object (timeout, stale, signal), got 5.'],
  [{ timeout: '5' }, `"timeout" for read must be a number of milliseconds from 0 to 2147483647, got '5'.`],
  [{ timeout: Number.NaN }, '"timeout" for read must be a number of milliseconds'],
  [{ timeout: Infinity }, '"timeout" for read must be a number of milliseconds'],
  [{ stale: 'no' }, `"stale" for read must be true or false, got 'no'.`],
  [{ signal: new AbortController() }, '"signal" for read must be an AbortSignal, got AbortController'],
])('reports the problem with %o', (options, message) => {
  expect(problem(options)).toContain(message);
});

it('accepts omitted options', () => {
  expect([undefined, {}, { timeout: undefined, other: undefined }, { stale: null }].map(problem)).toEqual([
    undefined,
    undefined,
    undefined,
    undefined,
  ]);
});
