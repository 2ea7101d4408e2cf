import type { StateWitness } from '../witness.js';
import { perAcceptor, threeAcceptors } from './constants.js';
import { twoBallotsReason } from './reasons.js';

const file = 'packages/paxos/src/actions.test.ts';
const common = { module: 'Paxos', constants: { ...threeAcceptors, None: 'None' } } as const;
const initial = {
  maxBal: perAcceptor(-1, -1, -1),
  maxVBal: perAcceptor(-1, -1, -1),
  maxVal: perAcceptor('None', 'None', 'None'),
  msgs: '{}',
};

/**
 * Witnesses for mutants of the Paxos actions that no bounded model kills: each gives a state and a call whose result the
 * mutants change. `beneath` names a base mutant, which is applied to both the original and the mutated code.
 */
export const paxosActions: readonly StateWitness[] = [
  {
    ...common,
    why: 'Any other message in a ballot is sent after the 1a message, which already enables the same Phase1b step.',
    test: { file, title: 'Phase1b: a message that is not a 1a' },
    state: { ...initial, msgs: '{[type |-> "2a", bal |-> 1, val |-> v1]}' },
    call: 'Phase1b(a1)',
    mutants: ["Paxos!Phase1b:if(!(m.type==='1a'))→dropped"],
  },
  {
    ...common,
    why: 'A vote in ballot b implies a 2a message for b, so the preceding guard already disables the action.',
    test: { file, title: 'Phase2a: a quorum has sent messages, but not 1b messages' },
    state: {
      ...initial,
      msgs: '{[type |-> "2b", acc |-> a1, bal |-> 0, val |-> v1], [type |-> "2b", acc |-> a2, bal |-> 0, val |-> v1]}',
    },
    call: 'Phase2a(0, v2)',
    mutants: ["Paxos!Phase2a:m.type==='1b'→dropped"],
  },
  {
    ...common,
    why: twoBallotsReason,
    test: {
      file,
      title: 'Phase2a: a quorum has voted in two ballots, and the value comes from the lower ballot',
    },
    state: {
      ...initial,
      msgs: '{[type |-> "1b", acc |-> a1, bal |-> 2, mbal |-> 0, mval |-> v1], [type |-> "1b", acc |-> a2, bal |-> 2, mbal |-> 1, mval |-> v2]}',
    },
    call: 'Phase2a(2, v1)',
    mutants: [
      'Paxos!Phase2a:forAll(Q1bv)→exists',
      'Paxos!Phase2a:forAll(Q1bv,(mm)=>m.mbal>=mm.mbal)→dropped',
      'Paxos!Phase2a:forAll(Q1bv)→the first only',
      'Paxos!Phase2a:m in m.mbal→mm',
      'Paxos!Phase2a:m.mbal>=→<=#2',
      'Paxos!Phase2a:m.mbal in m.mbal>=mm.mbal→bal',
      'Paxos!Phase2a:mm in mm.mbal→m',
    ],
  },
  {
    ...common,
    why: twoBallotsReason,
    test: {
      file,
      title: 'Phase2a: a quorum has voted in two ballots, and the value comes from the higher ballot',
    },
    state: {
      ...initial,
      msgs: '{[type |-> "1b", acc |-> a1, bal |-> 2, mbal |-> 0, mval |-> v1], [type |-> "1b", acc |-> a2, bal |-> 2, mbal |-> 1, mval |-> v2]}',
    },
    call: 'Phase2a(2, v2)',
    mutants: ['Paxos!Phase2a:exists(Q1bv)→forAll', 'Paxos!Phase2a:exists(Q1bv)→the first only'],
  },
  {
    ...common,
    why: 'A promise without a vote has mbal = -1, so it never affects which reported vote is the highest.',
    state: {
      ...initial,
      msgs: '{[type |-> "1b", acc |-> a1, bal |-> 2, mbal |-> 0, mval |-> v1], [type |-> "1b", acc |-> a2, bal |-> 2, mbal |-> -1, mval |-> v2]}',
    },
    call: 'Phase2a(2, v2)',
    file: 'actions.test.ts',
    beneath: 'Paxos!Phase2a:forAll(Q1bv,(mm)=>m.mbal>=mm.mbal)→dropped',
    mutants: ['Paxos!Phase2a:Q1bv in exists(Q1bv,(m)=>m.mval===v&…)=>m.mbal>=mm.mbal))→Q1b'],
  },
  {
    ...common,
    why: 'A promise without a vote has mbal = -1, so it never affects which reported vote is the highest.',
    state: {
      ...initial,
      msgs: '{[type |-> "1b", acc |-> a1, bal |-> 2, mbal |-> 0, mval |-> v1], [type |-> "1b", acc |-> a2, bal |-> 2, mbal |-> -1, mval |-> None]}',
    },
    call: 'Phase2a(2, v1)',
    file: 'actions.test.ts',
    beneath: 'Paxos!Phase2a:m.mbal>=→<=#2',
    mutants: ['Paxos!Phase2a:Q1bv in forAll(Q1bv,(mm)=>m.mbal>=mm.mbal)→Q1b'],
  },
];
