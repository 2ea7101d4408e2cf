import { expect, it } from 'vitest';
import { type Kinds, wrongOption } from './check-options.js';

interface Options {
  readonly timeout?: number | undefined;
  readonly stale?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
}

const known: Kinds<Options> = { timeout: 'time', stale: 'flag', signal: 'signal' };
const problem = (options: unknown): string | undefined => wrongOption(options as Options, known, 'read');

it.each([
  [{ timeuot: 5 }, 'read does not know "timeuot": it takes timeout, stale, signal.'],
  [5, 'read takes an object with timeout, stale, signal, and not 5.'],
  [{ timeout: '5' }, `"timeout" of read must be a number of milliseconds from 0 to 2147483647, and is '5'.`],
  [{ timeout: Number.NaN }, '"timeout" of read must be a number of milliseconds'],
  [{ timeout: Infinity }, '"timeout" of read must be a number of milliseconds'],
  [{ stale: 'no' }, `"stale" of read must be true or false, and is 'no'.`],
  [{ signal: new AbortController() }, '"signal" of read must be an AbortSignal, and is AbortController'],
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
