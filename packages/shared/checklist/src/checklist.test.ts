import { expect, it } from 'vitest';
import { Checklist, uncheckedLines } from './index.js';

const safe = { kind: 'invariant', name: 'Safe' } as const;
const live = { kind: 'property', name: 'Live' } as const;

const outcomes = {
  pass: (list) => list.pass(safe, 1),
  waive: (list) => list.waive(safe, 'option'),
  undecided: (list) => list.leaveUndecided(safe, 'timed out'),
  fail: (list) => list.fail(safe),
} satisfies Record<string, (list: Checklist) => void>;

it('is inconclusive without checks', () => {
  expect(new Checklist().conclude().verdict).toBe('inconclusive');
});

it('is inconclusive if a check is forgotten, and names it', () => {
  const list = new Checklist([safe, live]);
  list.pass(safe, 3);
  expect(list.pending()).toEqual([live]);
  expect(list.conclude()).toMatchObject({
    verdict: 'inconclusive',
    passed: [safe],
    unchecked: [{ ...live, status: 'undecided' }],
  });
});

it.each([0, Number.NaN])('does not pass a check that examined %d states', (examined) => {
  const list = new Checklist([safe]);
  list.pass(safe, examined);
  expect(list.conclude().verdict).toBe('inconclusive');
});

it('passes with a waiver, and never lists the waived check as passed', () => {
  const list = new Checklist([safe, live]);
  list.pass(safe, 3);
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
  list.pass(safe, 1);
  list.include(new Checklist().conclude(), 'Empty');
  expect(list.conclude()).toMatchObject({ verdict: 'inconclusive', unchecked: [{ name: 'Empty' }] });
});

it('rejects an outcome for a check that is not listed', () => {
  expect(() => new Checklist([safe]).pass(live, 1)).toThrow('property Live is not on the checklist');
});
