import { describe, expect, it } from 'vitest';
import { simulate } from './simulation.js';

describe('a cluster with random faults', () => {
  it.each(Array.from({ length: 12 }, (_, seed) => seed))(
    'executes the same log on every member: seed %i',
    (seed) => {
      const { hosts, executed, violations } = simulate(seed);
      expect(violations).toEqual([]);
      expect(executed).toBeGreaterThan(50);
      const lengths = hosts.map(({ commands }) => commands.length);
      expect(Math.min(...lengths)).toBe(Math.max(...lengths));
    },
  );
});
