import { expect, it } from 'vitest';
import { cases, growingModel } from '../incremental/growing.js';
import { modelOf, pairOf } from './pair.js';

/** Returns why the engine gave up, if it did. */
async function follow(line: string) {
  const { inPlace, run } = await pairOf(
    modelOf(growingModel(...(line.split(' ; ') as [string, string, string])), 'INVARIANT Inv'),
    12,
  );
  inPlace.credit = 40_000;
  for (let i = 1, state; i <= 1000 && inPlace.reason === ''; i++)
    state = run({ action: 'Step', parameters: [i] }, state);
  return inPlace.reason;
}

/** These shift or rewrite a long sequence in every step. */
const isCostly = (line: string) => /x' = (Tail|SubSeq)\(x \\o/.test(line);

it.each(cases.split('\n'))('scans no collection in each step, or gives up: %s', async (line) => {
  expect(await follow(line)).toBe(isCostly(line) ? 'too much work' : '');
});
