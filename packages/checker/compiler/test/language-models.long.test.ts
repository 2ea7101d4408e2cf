import { describe, expect, it } from 'vitest';
import { recursiveModels } from './recursive-models.js';
import { stepModels } from './step-models.js';
import { compiledUnits, countsOf } from './support.js';
import { valueModels } from './value-models.js';

describe('a model has the same counts as in TLC', () => {
  it.each([...valueModels, ...stepModels, ...recursiveModels])('%s: %s', async (_, counts, units) => {
    const { engine } = await compiledUnits(units);
    expect(await countsOf(engine)).toBe(counts);
    // The memoizing engine has the same counts.
    expect(await countsOf(engine.forSearch?.() ?? engine)).toBe(counts);
  });
});
