import { checkTranscription } from '@synod/conformance';
import { expect, it } from 'vitest';
import { mutantsOf } from './mutate.js';
import { transcribeShop } from './shop.js';

it('no mutant that changes a result is the same formula, and nearly all are reported at their line', async () => {
  const shop = await transcribeShop('{a, b, c}');
  const mutants = mutantsOf(shop.code);
  let located = 0;
  for (const { text, line, change } of mutants) {
    const { differences, unproven } = shop.formulasOf(text);
    if (differences.some(({ code }) => Math.abs(code.line - line) <= 1)) located += 1;
    if (differences.length + unproven.length > 0) continue;
    const { verdict } = await checkTranscription(shop.loaded(text), shop.file);
    expect(verdict, `line ${line}: ${change}`).toBe('conforms');
  }
  expect(mutants.length).toBeGreaterThan(150);
  expect(located / mutants.length).toBeGreaterThan(0.85);
});
