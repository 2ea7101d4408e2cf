import { expect, it } from 'vitest';
import {
  allowancesOf,
  Checklist,
  concludeRun,
  type RemarkOptions,
  remarkOptionKinds,
  settle,
  uncheckedLines,
} from './index.js';

const safe = { kind: 'invariant', name: 'Safe' } as const;
const live = { kind: 'property', name: 'Live' } as const;

const outcomes = {
  pass: (list) => list.pass(safe, { unit: 'states', count: 1 }),
  waive: (list) => list.remark(safe, 'option'),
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

it('passes with a limit of scope, and never lists that check as passed', () => {
  const list = new Checklist([safe, live]);
  list.pass(safe, { unit: 'states', count: 3 });
  list.remark(live, 'finite-trace');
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
  const shortfall = { remark: 'option', cause: 'a limit was set' } as const;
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

function doubted(allowed: RemarkOptions['allow'] = []): Checklist {
  const list = new Checklist([safe, live], allowed);
  list.pass(safe, { unit: 'states', count: 1 });
  list.remark(live, 'simulation');
  list.remark(live, 'unreached-premise');
  list.remark(live, 'no-fair-behaviour');
  return list;
}

it.each<[RemarkOptions, string]>([
  [{}, 'inconclusive'],
  [{ allow: ['no-fair-behaviour'] }, 'passed'],
  [{ allow: ['no-fair-behaviour Live'] }, 'passed'],
  [{ allow: ['no-fair-behaviour Safe'] }, 'inconclusive'],
  [{ allow: ['cannot-fail'] }, 'inconclusive'],
  [{ allow: ['no-fair-behaviour'], deny: ['never-enabled'] }, 'passed'],
  [{ allow: ['no-fair-behaviour'], deny: ['unreached-premise'] }, 'inconclusive'],
  [{ allow: ['no-fair-behaviour'], deny: ['suspicious'] }, 'inconclusive'],
  [{ allow: ['no-fair-behaviour'], deny: ['no-fair-behaviour'] }, 'inconclusive'],
])('with %j, a check with a doubt, a warning and a limit is %s', (options, verdict) => {
  const list = doubted();
  expect(list.conclude(options).verdict).toBe(verdict);
  expect(settle(list.conclude(), options).verdict).toBe(verdict);
  expect(settle(doubted(options.allow).conclude(), { deny: options.deny }).verdict).toBe(verdict);
  list.leaveUndecided(live, 'timed out');
  expect(list.conclude(options).verdict).toBe('inconclusive');
  list.fail(safe);
  expect(list.conclude(options).verdict).toBe('violated');
});

it("does not let one model's allowance accept the doubt of another", () => {
  const parts = [doubted(['no-fair-behaviour']), doubted()];
  for (const order of [parts, parts.toReversed()]) {
    const whole = new Checklist();
    for (const part of order) whole.include(part.conclude(), 'a model');
    expect(whole.conclude().verdict).toBe('inconclusive');
  }
});

it('prints the line that allows a doubt', () => {
  expect(uncheckedLines(doubted().conclude().unchecked)).toEqual([
    'not checked: property Live: random walks are not exhaustive',
    'warning unreached-premise: property Live: its premise is never true',
    'doubt no-fair-behaviour: property Live: the model has no fair behaviour. To accept this, add to the cfg file: \\* synod: allow no-fair-behaviour Live',
  ]);
});

it('warns about an allowance that nothing needs, unless another command could need it', () => {
  const allow = ['no-fair-behaviour', 'cannot-fail', 'skipped-lines'] as const;
  const { verdict, unchecked } = settle(doubted(allow).conclude(), {}, allowancesOf('model', allow));
  expect(verdict).toBe('passed');
  expect(unchecked.filter(({ waiver }) => waiver === 'unused-allowance')).toMatchObject([
    { name: 'allow cannot-fail' },
  ]);
});

it.each([
  [['no-fair-behaviour'], 'passed'],
  [['no-fair-behaviour', 'cannot-fail'], 'inconclusive'],
] as const)('if unused allowances are denied, a run whose cfg file allows %j is %s', (allowed, verdict) => {
  expect(concludeRun(doubted(allowed), 'model', { deny: ['unused-allowance'] }).verdict).toBe(verdict);
});

it.each([
  [['vacuous']],
  [['all']],
  [['simulation']],
  [['toString']],
  [['']],
  [[['no-states']]],
  ['no-states'],
])('can neither allow nor deny %j', (value) =>
  expect(Object.values(remarkOptionKinds).map(([, isValid]) => isValid(value))).toEqual([false, false]),
);
