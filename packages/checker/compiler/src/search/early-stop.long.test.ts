import { assert, describe, expect, it } from 'vitest';
import { toyEngine } from '../../test/toy-engine.js';
import { exploreEngine } from './explore.js';

describe('a search stops early', () => {
  const infinite = toyEngine({ start: [[0, 0]], steps: ([x = 0]) => [['Up', [x + 1, 0]]] });

  it('at the memory limit', async () => {
    const { ending, bytes } = await exploreEngine(infinite, { memory: 10_000_000 });
    expect(ending).toEqual({ type: 'memory' });
    expect(bytes).toBeLessThan(10_000_000);
  });

  it('later with a higher memory limit, even if the seen set cannot double', async () => {
    const first = await exploreEngine(infinite, { memory: 1_000_000 });
    assert(first.memoryLimit?.kind === 'states');
    const memory = first.memoryLimit.neededBytes;
    const second = await exploreEngine(infinite, { memory });
    expect(second.distinct).toBeGreaterThan(first.distinct);
    expect(second.bytes).toBeLessThanOrEqual(memory);
  });
});
