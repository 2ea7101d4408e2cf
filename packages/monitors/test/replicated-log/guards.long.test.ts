import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { guardLine } from '../../src/replicated-log/report.js';
import { root } from '../root.js';
import { compareWithGraph, graphOf } from './compare.js';
import type { ModelBounds } from './events.js';

/** The first model has one member and two ballots. The second has two members, and a1 alone is a quorum. */
const models: readonly ModelBounds[] = [
  {
    constants: { acceptors: ['a1'], quorums: [['a1']] },
    ballots: [0, 1],
    slots: [1, 2],
    commands: ['v1', 'noop'],
  },
  {
    constants: { acceptors: ['a1', 'a2'], quorums: [['a1']] },
    ballots: [0],
    slots: [1, 2],
    commands: ['v1', 'noop'],
  },
];

it('the slot window allows the same events as ReplicatedLog and reports the false guards', () => {
  const comparisons = models.flatMap((bounds) => {
    const graph = graphOf(bounds);
    return [compareWithGraph(bounds, graph, 10), compareWithGraph(bounds, graph, 0)];
  });
  expect(comparisons.map(({ states }) => states)).toEqual([325, 325, 532, 532]);
  expect(comparisons.flatMap(({ mismatches }) => mismatches).slice(0, 3)).toEqual([]);
  // If the window drops a slot as soon as all members have compacted it, it cannot check a new proposal for that slot.
  expect(comparisons.map(({ inconclusive }) => inconclusive)).toEqual([0, 66, 0, 0]);
  const text = readFileSync(join(root, 'specs/ReplicatedLog.tla'), 'utf8');
  const soleGuards = [...new Set(comparisons.flatMap((one) => [...one.soleGuards]))].toSorted();
  const locatedGuards = soleGuards.map((guard) => {
    const [action = '', guardText = ''] = guard.split(': ');
    const line = guardLine(text, action, guardText);
    return text.split('\n')[line - 1]?.includes(guardText) ? guard : `${guard} is not on line ${line}`;
  });
  // Each of these guards is the only reason for disabling some event.
  expect(locatedGuards).toEqual([
    'Execute: s = Len(done[a]) + 1',
    'Execute: v \\in Chosen(s)',
    'Install: Len(m.log) = s',
    'Install: s > Len(done[a])',
    'Phase1b: [type |-> "1a", bal |-> b] \\in msgs',
    'Phase1b: b > maxBal[a]',
    'Phase2a: \\E Q \\in Quorum : Answered(b, Q) /\\ Allows(b, Q, s, v)',
    'Phase2a: ~ Named(b, s)',
    'Phase2b: [type |-> "2a", bal |-> b, slot |-> s, val |-> v] \\in msgs',
    'Phase2b: b >= maxBal[a]',
    'Phase2b: s > base[a]',
    'Snapshot: s <= Len(done[a])',
    'Snapshot: s > base[a]',
  ]);
});
