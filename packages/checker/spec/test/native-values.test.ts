import { set, type TlaValue } from '@synod/tla';
import { expect, it } from 'vitest';
import { readConstants, scalar, setOf } from '../src/constants.js';
import { explore, instantiate, type Specification, steps } from '../src/index.js';

function countStates(collect: (members: string[]) => Iterable<string>): number {
  const Club: Specification<object, { members: Iterable<string> }> = {
    name: 'Club',
    constantNames: [],
    variables: ['members'],
    constants: () => ({}),
    Init: () => [{ members: collect([]) }],
    Next: (_, s) =>
      steps(
        'Join',
        [],
        ['a', 'b', 'c'].map((who) => ({ members: collect([...s.members, who]) })),
      ),
    actions: {},
    operators: {},
    invariants: [],
    refinements: [],
  };
  return explore(instantiate(Club, {})).states.length;
}

it('names the variable that holds a JavaScript Set', () => {
  expect(countStates(set)).toBe(8);
  expect(() => countStates((members) => new Set(members))).toThrow(/variable members.* Set .*set\(/);
});

it('names the constant that is a JavaScript Set', () => {
  const read = (Value: unknown): unknown =>
    readConstants('M', { Value: setOf(scalar) }, { Value: Value as TlaValue });
  expect(read(set(['x']))).toEqual({ Value: set(['x']) });
  expect(() => read(new Set(['x']))).toThrow(/constant Value.* Set .*set\(/);
});
