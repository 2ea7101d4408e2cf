import { describe, expect, it } from 'vitest';
import { play } from './play.js';

describe('a cluster in which everything can go wrong', () => {
  it.each(Array.from({ length: 12 }, (_, seed) => seed))('executes one log everywhere: seed %i', (seed) => {
    const { hosts, executed, wrong } = play(seed);
    expect(wrong).toEqual([]);
    expect(executed).toBeGreaterThan(50);
    const lengths = hosts.map(({ commands }) => commands.length);
    expect(Math.min(...lengths)).toBe(Math.max(...lengths));
  });
});
