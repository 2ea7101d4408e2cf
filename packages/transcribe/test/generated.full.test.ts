// The specifications with which the compiler is compared with TLC: arbitrary actions, instances and overrides.
import { InputError } from '@synod/tla';
import { expect, it } from 'vitest';
import { specification } from '../../checker/compiler/test/differential/generate/specification.js';
import { standaloneModel } from '../../checker/compiler/test/differential/modules.js';
import { compare } from './compare.js';

it.each([163, 164])(
  'writes generated specifications as they are, or refuses them (seed %i)',
  async (seed) => {
    let compared = 0;
    // Every sixth has evaluation errors on purpose.
    for (const number of Array.from({ length: 60 }, (_, index) => 60 + index).filter(
      (index) => index % 6 > 0,
    )) {
      const plain = {
        ...specification(seed, number),
        symmetry: undefined,
        hasView: false,
        checksDeadlock: false,
      };
      const { texts, cfg } = standaloneModel(plain);
      // Most have a recursive action.
      const { report } = await compare(texts, cfg.replace(/^PROPERTY.*/m, '')).catch((error: unknown) => {
        if (error instanceof InputError && error.code === 'tla-unsupported') return { report: undefined };
        throw error;
      });
      if (report === undefined) continue;
      // The code evaluates the value of an EXCEPT even outside the domain, and then fails.
      expect(report.text).not.toMatch(/cannot evaluate the TypeScript(?!.*outside the domain)/);
      // An invariant may well be violated, but then by both.
      const differences = report.differences.filter(({ divergence }) => divergence.type !== 'invariant');
      expect(differences, `${number}: ${report.text}`).toEqual([]);
      expect(report.formulas?.differences ?? [], `${number}: ${report.text}`).toEqual([]);
      if (report.compared !== undefined) compared += 1;
    }
    expect(compared).toBeGreaterThan(5);
  },
);
