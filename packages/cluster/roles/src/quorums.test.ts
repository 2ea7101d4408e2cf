import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Quorums, quorumAmong, quorumSystem } from './quorums.js';
import { validateQuorums } from './validate-cluster.js';

const fourAcceptors = ['a', 'b', 'c', 'd'];

const smallest = (quorums: Quorums, acceptors = fourAcceptors): readonly string[] =>
  quorumSystem(quorums, acceptors)
    .smallest()
    .map((quorum) => quorum.join(''));

describe('the minimal quorums', () => {
  it.each<[Quorums, string]>([
    [{ type: 'majority' }, 'abc abd acd bcd'],
    [{ type: 'weighted', weights: { a: 1, b: 1, c: 1, d: 0 } }, 'ab ac bc'],
    [{ type: 'weighted', weights: { a: 2, b: 1, c: 1, d: 1 } }, 'ab ac ad bcd'],
    [{ type: 'weighted', weights: { a: 9, b: 1, c: 1, d: 1 } }, 'a'],
    [
      {
        type: 'grid',
        rows: [
          ['a', 'b'],
          ['c', 'd'],
        ],
      },
      'abc abd acd bcd',
    ],
    [{ type: 'grid', rows: [['a', 'b', 'c', 'd']] }, 'abcd'],
    [
      {
        type: 'explicit',
        quorums: [
          ['a', 'b', 'c'],
          ['b', 'a'],
          ['b', 'd'],
        ],
      },
      'ab bd',
    ],
  ])('of %j', (quorums, expected) => {
    expect(validateQuorums(quorums, fourAcceptors)).toEqual([]);
    expect(smallest(quorums).toSorted().join(' ')).toBe(expected);
  });

  it('of a majority system need more than half of the acceptors, not exactly half', () => {
    const system = quorumSystem({ type: 'majority' }, fourAcceptors);
    expect(
      [
        ['a', 'b'],
        ['a', 'b', 'c'],
        ['a', 'b', 'x', 'y'],
      ].map((set) => system.isQuorum(new Set(set))),
    ).toEqual([false, true, false]);
  });

  it('of a grid need a row and a column', () => {
    const rows = [
      ['a', 'b'],
      ['c', 'd'],
      ['e', 'f'],
    ];
    const all = rows.flat();
    const system = quorumSystem({ type: 'grid', rows }, all);
    expect(['ab', 'ace', 'abce', 'abcd', 'abcf'].filter((set) => system.isQuorum(new Set(set)))).toEqual([
      'abce',
    ]);
    expect(smallest({ type: 'grid', rows }, all)).toHaveLength(6);
  });
});

const names = Array.from({ length: 6 }, (_, i) => `a${i}`);
const subset = fc.uniqueArray(fc.constantFrom(...names), { minLength: 1 });
const anyQuorums: fc.Arbitrary<Quorums> = fc.oneof(
  fc.constant<Quorums>({ type: 'majority' }),
  fc.array(fc.nat(5), { minLength: 6, maxLength: 6 }).map(
    (weights): Quorums => ({
      type: 'weighted',
      weights: Object.fromEntries(names.map((name, i) => [name, weights[i] ?? 0])),
    }),
  ),
  fc.constantFrom<Quorums>(
    { type: 'grid', rows: [names.slice(0, 3), names.slice(3)] },
    { type: 'grid', rows: [names.slice(0, 2), names.slice(2, 4), names.slice(4)] },
  ),
  fc.array(subset, { maxLength: 4 }).map((quorums): Quorums => ({ type: 'explicit', quorums })),
);
const valid = anyQuorums.filter((quorums) => validateQuorums(quorums, names).length === 0);

describe('in every valid quorum system', () => {
  it('any two quorums intersect', async () => {
    await fc.assert(
      fc.property(valid, subset, subset, (quorums, members, otherSubset) => {
        const system = quorumSystem(quorums, names);
        fc.pre(system.isQuorum(new Set(members)) && system.isQuorum(new Set(otherSubset)));
        expect(members.some((acceptor) => otherSubset.includes(acceptor))).toBe(true);
      }),
    );
  });

  it('the quorums are exactly the supersets of the minimal ones', async () => {
    await fc.assert(
      fc.property(valid, subset, (quorums, members) => {
        const system = quorumSystem(quorums, names);
        const all = system.smallest();
        expect(all.some((quorum) => quorum.every((acceptor) => members.includes(acceptor)))).toBe(
          system.isQuorum(new Set(members)),
        );
        for (const quorum of all) {
          expect(system.isQuorum(new Set(quorum))).toBe(true);
          for (const acceptor of quorum)
            expect(system.isQuorum(new Set(quorum.filter((other) => other !== acceptor)))).toBe(false);
        }
      }),
    );
  });

  it('quorumAmong finds a minimal quorum if there is one', async () => {
    await fc.assert(
      fc.property(valid, subset, (quorums, members) => {
        const system = quorumSystem(quorums, names);
        const minimal = quorumAmong(system, members);
        expect(minimal !== undefined).toBe(system.isQuorum(new Set(members)));
        if (minimal === undefined) return;
        expect([...minimal].every((acceptor) => members.includes(acceptor))).toBe(true);
        const sorted = (set: Iterable<string>): string => [...set].toSorted().join(' ');
        expect(system.smallest().map(sorted)).toContain(sorted(minimal));
      }),
    );
  });
});
