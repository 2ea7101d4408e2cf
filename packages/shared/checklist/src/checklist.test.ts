import { expect, it } from 'vitest';
import { Checklist, denyWaivers, isDenyList, uncheckedLines } from './index.js';

const safe = { kind: 'invariant', name: 'Safe' } as const;
const live = { kind: 'property', name: 'Live' } as const;

const outcomes = {
  pass: (list) => list.pass(safe, { unit: 'states', count: 1 }),
  waive: (list) => list.waive(safe, 'option'),
  undecided: (list) => list.leaveUndecided(safe, 'timed out'),
  fail: (list) => list.fail(safe),
} satisfies Record<string, (list: Checklist) => void>;

it('is inconclusive without checks', () => {
  expect(new Checklist().conclude().verdict).toBe('inconclusive');
});

it('is inconclusive if a check is forgotten, and names it', () => {
  const list = new Checklist([safe, live]);
  list.pass(safe, { unit: 'states', count: 3 });
  expect(list.pending()).toEqual([live]);
  expect(list.conclude()).toMatchObject({
    verdict: 'inconclusive',
    passed: [safe],
    unchecked: [{ ...live, status: 'undecided' }],
  });
});

it.each([0, Number.NaN])('does not pass a check that examined %d states', (examined) => {
  const list = new Checklist([safe]);
  list.pass(safe, { unit: 'states', count: examined });
  expect(list.conclude().verdict).toBe('inconclusive');
});

it('passes with a waiver, and never lists the waived check as passed', () => {
  const list = new Checklist([safe, live]);
  list.pass(safe, { unit: 'states', count: 3 });
  list.waive(live, 'finite-trace');
  const { verdict, passed, unchecked } = list.conclude();
  expect([verdict, passed]).toEqual(['passed', [safe]]);
  expect(uncheckedLines(unchecked)).toEqual([
    'not checked: property Live: a finite trace cannot violate liveness',
  ]);
});

it.each([
  ['pass', 'waive', { verdict: 'passed', passed: [] }],
  ['pass', 'undecided', { verdict: 'inconclusive' }],
  ['waive', 'undecided', { verdict: 'inconclusive' }],
  ['pass', 'fail', { verdict: 'violated' }],
  ['waive', 'fail', { verdict: 'violated' }],
  ['undecided', 'fail', { verdict: 'violated' }],
] as const)('keeps the more severe of %s and %s, in any order and across parts', (a, b, expected) => {
  for (const order of [[a, b] as const, [b, a] as const]) {
    const [list, whole] = [new Checklist([safe]), new Checklist()];
    for (const name of order) {
      const part = new Checklist([safe]);
      outcomes[name](list);
      outcomes[name](part);
      whole.include(part.conclude(), name);
    }
    expect(list.conclude()).toMatchObject(expected);
    expect(whole.conclude()).toEqual(list.conclude());
  }
});

it('stays inconclusive if an included part had nothing to check', () => {
  const list = new Checklist([safe]);
  list.pass(safe, { unit: 'states', count: 1 });
  list.include(new Checklist().conclude(), 'Empty');
  expect(list.conclude()).toMatchObject({ verdict: 'inconclusive', unchecked: [{ name: 'Empty' }] });
});

it('rejects an outcome for a check that is not listed', () => {
  expect(() => new Checklist([safe]).pass(live, { unit: 'states', count: 1 })).toThrow(
    'property Live is not on the checklist',
  );
});

it('lists a count that falls short of its total', () => {
  const shortfall = { waiver: 'option', cause: 'a limit was set' } as const;
  const conclude = (evidence: { count: number; shortfall?: typeof shortfall }) => {
    const list = new Checklist([safe]);
    list.pass(safe, { unit: 'states', total: 3, ...evidence });
    const { verdict, unchecked } = list.conclude();
    return [verdict, ...unchecked.map(({ reason }) => reason)];
  };
  expect(conclude({ count: 3, shortfall })).toEqual(['passed']);
  expect(conclude({ count: 2, shortfall })).toEqual(['passed', 'only 2 of 3 states: a limit was set']);
  expect(conclude({ count: 2 })).toEqual(['inconclusive', 'only 2 of 3 states']);
  expect(conclude({ count: 0, shortfall })).toEqual(['inconclusive', 'only 0 of 3 states']);
});

it.each([
  ['constraint', 'inconclusive'],
  ['no-fair-behaviour', 'inconclusive'],
  ['vacuous', 'inconclusive'],
  ['all', 'inconclusive'],
  ['simulation', 'passed'],
] as const)('denying %s makes a check with two waivers %s', (name, verdict) => {
  const list = new Checklist([safe, live]);
  list.pass(safe, { unit: 'states', count: 1 });
  list.waive(live, 'constraint');
  list.waive(live, 'no-fair-behaviour');
  const options = { deny: [name] };
  expect(list.conclude(options).verdict).toBe(verdict);
  expect(denyWaivers(list.conclude(), options)).toEqual(list.conclude(options));
  list.fail(safe);
  expect(list.conclude(options).verdict).toBe('violated');
});

it.each([[['vacous']], [['toString']], [['']], [[['option']]], ['vacuous']])('cannot deny %j', (value) => {
  expect(isDenyList(value)).toBe(false);
});
