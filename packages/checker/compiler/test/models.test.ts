import { describe, expect, it } from 'vitest';
import { modelsOfSteps } from './models-of-steps.js';
import { modelsOfValues } from './models-of-values.js';
import { compiledUnits, figuresOf } from './support.js';

describe('the figures of a model are those of TLC', () => {
  it.each([...modelsOfValues, ...modelsOfSteps])('%s: %s', async (_, figures, units) => {
    const { engine } = await compiledUnits(units);
    expect(await figuresOf(engine)).toBe(figures);
    // So are those of the engine that remembers what it has found.
    expect(await figuresOf(engine.forSearch?.() ?? engine)).toBe(figures);
  });
});
