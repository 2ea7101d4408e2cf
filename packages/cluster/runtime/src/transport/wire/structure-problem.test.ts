import { encode } from '@msgpack/msgpack';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { structureProblem } from './msgpack-scan.js';

it('accepts everything that the encoder writes', async () => {
  const values = fc.anything({ withDate: true, withTypedArray: true, maxDepth: 5 });
  await fc.assert(
    fc.property(values, (value) => structureProblem(encode(value)) === undefined),
    { seed: 1 },
  );
  const deepest = Array.from({ length: 99 }).reduce<unknown>((inner) => [inner], 0);
  expect(structureProblem(encode(deepest))).toBeUndefined();
});

it.each([
  ['array lengths that exceed the input', 'dd01c9c380'.repeat(100), 'truncated'],
  ['a map length that exceeds the input', 'df01c9c380a161', 'truncated'],
  ['millions of empty maps', `dd002dc6c0${'80'.repeat(3_000_000)}`, 'more than 2000000'],
  ['deep nesting', `${'91'.repeat(1000)}00`, 'nested'],
])('rejects %s', (_, hex, problem) => {
  expect(structureProblem(Buffer.from(hex, 'hex'))).toContain(problem);
});
