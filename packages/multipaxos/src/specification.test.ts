import { depth, explore, instantiate, type Specification, shortestPaths } from '@synod/spec';
import { parseValue } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { constantsFor } from '../test/fixtures.js';
import { Log, MultiPaxos, MultiPaxosLeader, ReplicatedLog } from './index.js';

const small = { Command: '{v1, noop}', Ballot: '{0, 1}' };
const singleAcceptor = { ...small, Acceptor: '{a1}', Quorum: '{{a1}}' };

describe('the log specifications', () => {
  it.each<[string, Specification, { readonly [name: string]: string }, readonly number[]]>([
    ['MultiPaxos with one slot', MultiPaxos, { ...small, Slot: '{1}' }, [145, 608, 13]],
    ['MultiPaxosLeader with one acceptor', MultiPaxosLeader, singleAcceptor, [85, 355, 13]],
    ['ReplicatedLog with one replica', ReplicatedLog, singleAcceptor, [325, 1479, 17]],
  ])('%s has the expected states, transitions and depth', (_, specification, overrides, expected) => {
    const { graph } = explore(
      instantiate(specification, constantsFor(specification.constantNames, overrides)),
    );
    expect([graph.size, graph.targets.length, depth(shortestPaths(graph))]).toEqual(expected);
  });

  it('Log grows by one command or by several', () => {
    const { graph } = explore(instantiate(Log, { Command: parseValue('{v1, v2}'), MaxLen: 2 }));
    expect([graph.size, graph.targets.length, depth(shortestPaths(graph))]).toEqual([7, 10, 2]);
  });

  it('declare their refinements, with one instance of Voting per slot', () => {
    const refinements = (specification: Specification): readonly string[] =>
      instantiate(specification, constantsFor(specification.constantNames)).refinements.map(
        (refinement) => `${refinement.name} ${refinement.above.name}`,
      );
    expect(refinements(MultiPaxos)).toEqual(['V(1) Voting', 'V(2) Voting', 'L Log']);
    expect(refinements(MultiPaxosLeader)).toEqual([...refinements(MultiPaxos), 'MultiPaxos MultiPaxos']);
    expect(refinements(ReplicatedLog)).toEqual([
      'V(1) Voting',
      'V(2) Voting',
      'L Log',
      'E Log',
      'M MultiPaxos',
    ]);
  });
});
