import { transcriptions } from '@synod/models/internal';
import { describe, expect, it } from 'vitest';
import { sourceFiles } from './compiled-source.js';
import { analyzeImpact } from './reach.js';

const files = await Promise.all(transcriptions.map(({ package: name }) => sourceFiles(name)));
const impactOf = analyzeImpact(files.flat());

describe('the impact of mutating a definition', () => {
  it.each([
    ['Paxos!Phase2b', 'steps'],
    ['Paxos!Send', 'steps'],
    ['Paxos!votes', 'steps'],
    ['Paxos!Paxos', 'steps'],
    ['Voting!ShowsSafeAt', 'steps'],
    ['Voting!DidNotVoteAt', 'steps'],
    ['Voting!chosen', 'steps'],
    ['Voting!C', 'steps'],
    ['Voting!VotedFor', 'steps'],
    ['Voting!typeCorrect', 'steps'],
    ['Consensus!Init', 'steps'],
    ['Voting!QuorumAssumption', 'constants'],
    ['Paxos!NoneAssumption', 'constants'],
    ['Voting!SafeAt', 'operators'],
    ['Paxos!isMessage', 'operators'],
    ['Paxos!Inv', 'operators'],
    ['Consensus!TypeOK', 'operators'],
  ])('mutating %s can change the %s', (definition, expected) => {
    expect(impactOf(definition).what).toBe(expected);
  });

  it('includes all transitive dependents of the definition, across packages', () => {
    expect(impactOf('Voting!SafeAt').definitions.toSorted()).toEqual([
      'MultiPaxos!InductiveInv',
      'MultiPaxos!Inv',
      'MultiPaxos!NamedSafe',
      'ReplicatedLog!Inv',
      'Voting!AllSafeAtZero',
      'Voting!Inv',
      'Voting!SafeAt',
      'Voting!ShowsSafety',
      'Voting!VotesSafe',
      'Voting!VotesSafeImpliesConsistency',
    ]);
    expect(impactOf('Voting!ShowsSafeAt').definitions).toContain('Paxos!Inv');
    expect(impactOf('Consensus!TypeOK').definitions).toEqual(['Consensus!TypeOK', 'Consensus!Inv']);
  });
});
