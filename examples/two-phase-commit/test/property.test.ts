import { assertDriven } from 'synod/conformance/fast-check';
import { expect, it } from 'vitest';
import { adapter } from '../src/adapter.ts';
import { broken, rules } from '../src/protocol.ts';
import { model } from './model.ts';

it('conforms to the specification in any order of events', () => assertDriven(model, adapter(rules)));

it.each(Object.entries(broken))(
  'violates the specification with the seeded bug %s',
  async (_, buggyRules) => {
    const asserted = assertDriven(model, adapter(buggyRules), { seed: 1 });
    await expect(asserted).rejects.toThrow('TwoPhase does not allow');
  },
);
