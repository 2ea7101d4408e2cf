// The modules have no cfg file, so only the proof itself can reject a theorem.
import { expect, test } from 'vitest';
import { declarations, falseTheorems, type GeneratedTheorem, trueTheorems } from './generate-theorems.js';
import { createPicker, moduleFile, proveFiles, runs } from './support.js';

/** The texts of the theorems whose outcome is not among `expected`. */
async function unexpected(
  theorems: readonly GeneratedTheorem[],
  expected: readonly string[],
): Promise<readonly string[]> {
  const body = [declarations, ...theorems.map(({ text }) => text)].join('\n');
  const result = await proveFiles(moduleFile('Generated', body));
  expect(result.theorems).toHaveLength(theorems.length);
  return result.theorems.flatMap(({ outcome, reason = '' }, index) =>
    expected.includes(outcome) ? [] : [`${theorems[index]?.text}\n${outcome} ${reason}`],
  );
}

test('no false theorem is proved, or skipped as liveness', async () => {
  expect(await unexpected(falseTheorems(await createPicker(), runs(40)), ['failed', 'unknown'])).toEqual([]);
});

test('true theorems of the same kind are proved', async () => {
  expect(await unexpected(trueTheorems(await createPicker(), runs(12)), ['proved'])).toEqual([]);
});
