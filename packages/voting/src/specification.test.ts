import { depth, explore, instantiate, shortestPaths, withInitialPredicate } from '@synod/spec';
import { key } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { type Assignment, constants, state } from '../test/fixtures.js';
import { Voting } from './specification.js';

const one: Assignment = { Value: '{v1}', Acceptor: '{a1}', Quorum: '{{a1}}', Ballot: '{0, 1}' };
const two: Assignment = { Value: '{v1, v2}', Acceptor: '{a1, a2}', Quorum: '{{a1, a2}}', Ballot: '{0, 1}' };

describe('the Voting specification', () => {
  it.each<[string, Assignment, readonly number[]]>([
    ['one acceptor, one value, two ballots', one, [7, 7, 5]],
    ['two acceptors, two values, two ballots', two, [57, 90, 9]],
  ])('with %s has the expected states, transitions and depth', (_, assignment, expected) => {
    const { graph } = explore(instantiate(Voting, constants(assignment)));
    expect([graph.size, graph.targets.length, depth(shortestPaths(graph))]).toEqual(expected);
  });

  it("uses the module's names", () => {
    expect(Voting.constantNames).toEqual(['Value', 'Acceptor', 'Quorum', 'Ballot']);
    expect(Voting.variables).toEqual(['votes', 'maxBal']);
    expect(Object.keys(Voting.actions)).toEqual(['IncreaseMaxBal', 'VoteFor']);
  });

  it('takes action parameters in the order of the formals', () => {
    const system = instantiate(Voting, constants());
    const s = state(['{}', '{}', '{}'], [0, 0, -1]);
    const [a1, v2] = [Symbol.for('a1'), Symbol.for('v2')];
    const after = (action: string, parameters: (symbol | number)[]): readonly string[] =>
      Array.from(system.perform(s, action, parameters), (next) => system.decode(next).map(key).join(' '));
    expect(after('IncreaseMaxBal', [a1, 2])).toEqual([
      '(a1 :> {} @@ a2 :> {} @@ a3 :> {}) (a1 :> 2 @@ a2 :> 0 @@ a3 :> -1)',
    ]);
    expect(after('VoteFor', [a1, 0, v2])).toEqual([
      '(a1 :> {<<0, v2>>} @@ a2 :> {} @@ a3 :> {}) (a1 :> 0 @@ a2 :> 0 @@ a3 :> -1)',
    ]);
  });

  it('maps to Consensus through the chosen values', () => {
    const refinement = instantiate(Voting, constants()).refinements.at(0);
    const s = state(['{<<0, v1>>}', '{<<0, v1>>}', '{}'], [0, 0, 0]);
    expect(refinement?.name).toBe('C');
    expect(refinement?.above.decode(refinement.map(s)).map(key)).toEqual(['{v1}']);
    expect([...(refinement?.above.init() ?? [])]).toHaveLength(1);
  });
});

describe('the type-correct states', () => {
  const system = instantiate(Voting, constants(two));

  it('are complete and distinct, and satisfy TypeOK', () => {
    const { graph } = explore(withInitialPredicate(system, 'TypeOK', false));
    // Each of the two acceptors has any set of the four votes, and one of two ballots or none.
    expect([graph.size, graph.initial.length]).toEqual([(2 ** 4 * 3) ** 2, (2 ** 4 * 3) ** 2]);
  });

  it('show that Inv is inductive', () => {
    const { graph } = explore(withInitialPredicate(system, 'Inv', true));
    expect(graph.size).toBe(graph.initial.length);
  });
});
