import type { StateWitness } from '../witness.js';
import { threeAcceptors } from './constants.js';
import { assumptionReason } from './reasons.js';

const file = 'packages/voting/src/assumptions.test.ts';
const paxosFile = 'packages/paxos/src/constants.test.ts';

/** Witnesses for mutants of the assumptions about constants. */
export const assumptions: readonly StateWitness[] = [
  {
    module: 'Voting',
    why: assumptionReason,
    test: { file, title: 'two disjoint quorums' },
    constants: { ...threeAcceptors, Quorum: '{{a1}, {a2}, {a1, a2, a3}}' },
    call: 'constants',
    mutants: [
      'Voting!QuorumAssumption:return forAll(k.Quorum,(Q)=>isSubset…on(Q1,Q2).size!==0))→TRUE',
      'Voting!QuorumAssumption:forAll(k.Quorum)→exists#2',
      'Voting!QuorumAssumption:forAll(k.Quorum,(Q1)=>forAll(k.Quoru…on(Q1,Q2).size!==0))→dropped',
      'Voting!QuorumAssumption:forAll(k.Quorum)→exists#3',
      'Voting!QuorumAssumption:Q1 in intersection(Q1,Q2)→Q2',
      "Voting!constants:assumeVoting('Voting',k)→left out",
      "Voting!assumeVoting:assume(module,'QuorumAssumption',Quo…(k),quorumAdvice(k))→left out",
    ],
  },
  {
    module: 'Voting',
    why: assumptionReason,
    test: { file, title: 'a quorum with a member that is not an acceptor' },
    constants: { ...threeAcceptors, Quorum: '{{a1, a2}, {a1, a4}}' },
    call: 'constants',
    mutants: [
      'Voting!QuorumAssumption:forAll(k.Quorum)→exists',
      'Voting!QuorumAssumption:forAll(k.Quorum,(Q)=>isSubset(Q,k.Acceptor))→dropped',
    ],
  },
  {
    module: 'Voting',
    why: assumptionReason,
    test: { file, title: 'a ballot below 0' },
    constants: { ...threeAcceptors, Ballot: '{-1, 0}' },
    call: 'constants',
    mutants: [
      'Voting!BallotAssumption:forAll(k.Ballot)→exists',
      'Voting!BallotAssumption:forAll(k.Ballot,(b)=>b>=0)→dropped',
      'Voting!BallotAssumption:return forAll(k.Ballot,(b)=>b>=0)&&f…)=>k.Ballot.has(c)))→TRUE',
      "Voting!assumeVoting:assume(module,'BallotAssumption',Bal…ome n,without gaps')→left out",
    ],
  },
  {
    module: 'Voting',
    why: assumptionReason,
    test: { file, title: 'a gap in Ballot' },
    constants: { ...threeAcceptors, Ballot: '{0, 2}' },
    call: 'constants',
    mutants: [
      'Voting!BallotAssumption:forAll(k.Ballot)→exists#2',
      'Voting!BallotAssumption:forAll(k.Ballot,(b)=>forAll(range(0,…)=>k.Ballot.has(c)))→dropped',
      'Voting!BallotAssumption:forAll(range(0,b))→exists',
      'Voting!BallotAssumption:forAll(range(0,b))→the first only',
      'Voting!BallotAssumption:(c)=>k.Ballot.has(c)→TRUE',
    ],
  },
  {
    module: 'Voting',
    why: assumptionReason,
    test: { file, title: 'no ballot 0' },
    constants: { ...threeAcceptors, Ballot: '{1}' },
    call: 'constants',
    mutants: ['Voting!BallotAssumption:range(0,b)→without its first', 'Voting!BallotAssumption:range(0,b)→1'],
  },
  {
    module: 'Voting',
    why: 'The mutant is equivalent: b ranges over Ballot, so checking that b is in Ballot is redundant.',
    constants: { ...threeAcceptors, Ballot: '{0}' },
    call: 'constants',
    file: 'assumptions.test.ts',
    beneath: 'Voting!BallotAssumption:forAll(range(0,b))→exists',
    mutants: ['Voting!BallotAssumption:range(0,b)→without its last'],
  },
  {
    module: 'Paxos',
    why: assumptionReason,
    test: { file: paxosFile, title: 'two disjoint quorums' },
    constants: { ...threeAcceptors, None: 'None', Quorum: '{{a1}, {a2}}' },
    call: 'constants',
    mutants: ["Paxos!constants:assumeVoting('Paxos',k)→left out"],
  },
  {
    module: 'Paxos',
    why: assumptionReason,
    test: { file: paxosFile, title: 'None is a value' },
    constants: { ...threeAcceptors, None: 'v1' },
    call: 'constants',
    mutants: [
      "Paxos!constants:assume('Paxos','NoneAssumption',None…rename one of them')→left out",
      'Paxos!NoneAssumption:return!k.Value.has(k.None)→TRUE',
    ],
  },
];
