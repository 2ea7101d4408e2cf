import { describe, expect, it } from 'vitest';
import { modelsOfSteps } from './models-of-steps.js';
import { modelsOfValues } from './models-of-values.js';
import { compiledUnits, countsOf } from './support.js';

describe('a model has the same counts as in TLC', () => {
  it.each([...modelsOfValues, ...modelsOfSteps])('%s: %s', async (_, counts, units) => {
    const { engine } = await compiledUnits(units);
    expect(await countsOf(engine)).toBe(counts);
    // The memoizing engine has the same counts.
    expect(await countsOf(engine.forSearch?.() ?? engine)).toBe(counts);
  });
});
