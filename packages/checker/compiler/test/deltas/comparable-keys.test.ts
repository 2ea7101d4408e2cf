import { EvaluationError, key, type TlaValue } from '@synod/tla';
import { expect, it } from 'vitest';
import { random, runs } from '../../../tla/fuzz/random.js';
import { bindInternTable } from '../../src/codegen/run.js';
import { ComparableKeys } from '../../src/deltas/comparable-keys.js';
import { compare } from '../../src/values/compare.js';
import { fromTla, toTla } from '../../src/values/convert.js';
import { unknownSpan } from '../../src/values/errors.js';
import { InternTable } from '../../src/values/intern-table.js';
import { equal } from '../../src/values/primitives.js';
import type { ConcreteValue } from '../../src/values/types.js';
import { explorePlain, modelOf } from './support.js';

const atoms = [
  '0',
  '1',
  'TRUE',
  '"a"',
  '"b"',
  'None',
  'A_1',
  'A_2',
  'B_1',
  '{}',
  '<<>>',
  '<<0>>',
  '[a |-> 0]',
];
const wrappers = [
  '?',
  '{?}',
  '{None, ?}',
  '<<?>>',
  '<<0, ?>>',
  '<<?, 0>>',
  '<<?, "a">>',
  '[a |-> ?]',
  '[b |-> ?]',
  '[a |-> 0, b |-> ?]',
  '(? :> 0)',
  '(None :> ?)',
];

async function withValues(
  expressions: readonly string[],
  test: (values: ConcreteValue[]) => void,
): Promise<void> {
  const units = `CONSTANTS None, A_1, A_2, B_1 VARIABLE x\nInit == x = <<${expressions.join(', ')}>>\nNext == x' = x`;
  const { sample } = await explorePlain(
    modelOf(units, 'CONSTANTS None = None A_1 = A_1 A_2 = A_2 B_1 = B_1'),
  );
  const values = sample?.[0]?.[0] as readonly TlaValue[];
  bindInternTable(new InternTable())(() => test(values.map((value) => fromTla(value))));
}

function canCompare(a: ConcreteValue, b: ConcreteValue): boolean {
  try {
    compare(a, b, unknownSpan);
    equal(a, b, unknownSpan);
    return true;
  } catch (error) {
    if (error instanceof EvaluationError) return false;
    throw error;
  }
}

it('accepts a key only if it can be compared with every earlier one', () =>
  withValues(
    wrappers.flatMap((wrapper) => atoms.map((atom) => wrapper.replace('?', atom))),
    (values) => {
      const wronglyAccepted: string[] = [];
      let pairs = 0;
      const keys = new ComparableKeys();
      for (let variable = 0; variable < runs(20_000); variable++) {
        const rng = random(124, variable);
        const earlier: ConcreteValue[] = [];
        for (let value = rng.pick(values); keys.add(variable, value); value = rng.pick(values)) {
          for (const other of earlier)
            if (!canCompare(value, other) || !canCompare(other, value))
              wronglyAccepted.push(key([toTla(other), toTla(value)]));
          pairs += earlier.length;
          earlier.push(value);
        }
      }
      expect(wronglyAccepted).toEqual([]);
      expect(pairs).toBeGreaterThan(5000);
    },
  ));

it.each([
  ['different fields', ['[a |-> 0]', '[b |-> "a"]', '[a |-> "a", b |-> 0]']],
  ['a tag before their payloads', ['<<"a", 0>>', '<<"b", {}>>', '<<"a", 1>>']],
  ['an untyped model value in place of a number', ['[a |-> 0]', '[a |-> None]', '[a |-> 1]']],
])('accepts messages with %s', (_, expressions) =>
  withValues(expressions, (values) => {
    const keys = new ComparableKeys();
    expect(values.map((value) => keys.add(0, value))).not.toContain(false);
  }),
);
