import { describe, expect, it } from 'vitest';
import { toyEngine } from '../../test/toy-engine.js';
import { exploreEngine } from './explore.js';

describe('a search stops early', () => {
  const infinite = toyEngine({ start: [[0, 0]], steps: ([x = 0]) => [['Up', [x + 1, 0]]] });

  it('at the memory limit', async () => {
    const { ending, bytes } = await exploreEngine(infinite, { memory: 10_000_000 });
    expect(ending).toEqual({ type: 'memory' });
    expect(bytes).toBeLessThan(10_000_000);
  });
});
