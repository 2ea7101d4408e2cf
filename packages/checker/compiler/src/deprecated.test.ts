import { expect, it } from 'vitest';
import { compiledUnits } from '../test/support.js';

it('definitions still have the members `recursive` and `level`', async () => {
  const { lowered } = await compiledUnits(
    'RECURSIVE Sum(_)\nSum(n) == IF n = 0 THEN 0 ELSE n + Sum(n - 1)\nBoth == x + y',
  );
  const members = (name: string) => {
    // oxlint-disable-next-line typescript/no-deprecated -- These members are what is tested.
    const { recursive, level } = lowered.operators.get(name)?.definition() ?? {};
    return [recursive, level];
  };
  expect(members('Sum')).toEqual([true, 0]);
  expect(members('Both')).toEqual([false, 1]);
});
