import type { StateWitness } from '../witness.js';
import { logWitnesses } from './log-defaults.js';
import { invariantReason } from './reasons.js';

const matchingProposalReason =
  'In every reachable state, each 2b message has a matching 2a message, and only 2b messages have both an acceptor and a slot.';

/**
 * Witnesses for mutants of the MultiPaxos invariants: unreachable states in which a mutant changes the result of `call`.
 * `beneath` names a second mutant that must be applied first for the difference to show.
 */
export const multiPaxosInvariants: readonly StateWitness[] = [
  ...logWitnesses(invariantReason, [
    {
      title: 'two commands chosen for a slot',
      module: 'MultiPaxos',
      call: 'Agreement',
      state: {
        msgs: '{[type |-> "2b", acc |-> a1, bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2b", acc |-> a2, bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2b", acc |-> a1, bal |-> 1, slot |-> 1, val |-> v2], [type |-> "2b", acc |-> a2, bal |-> 1, slot |-> 1, val |-> v2]}',
      },
      mutants: [
        'MultiPaxos!Agreement:forAll(Chosen(k,state,s))→exists#2',
        'MultiPaxos!Agreement:forAll(k.Slot)→exists',
        'MultiPaxos!Agreement:return forAll(k.Slot,(s)=>forAll(Cho…ate,s),(w)=>v===w)))→TRUE',
        'MultiPaxos!Agreement:v in v===w→w',
      ],
    },
    {
      title: 'Inv: two commands chosen for a slot',
      module: 'MultiPaxos',
      call: 'Inv',
      state: {
        accepted:
          '(a1 :> <<[bal |-> 1, val |-> v2], [bal |-> -1, val |-> None]>> @@ a2 :> <<[bal |-> 1, val |-> v2], [bal |-> -1, val |-> None]>>)',
        msgs: '{[type |-> "2b", acc |-> a1, bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2b", acc |-> a2, bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2b", acc |-> a1, bal |-> 1, slot |-> 1, val |-> v2], [type |-> "2b", acc |-> a2, bal |-> 1, slot |-> 1, val |-> v2]}',
      },
      mutants: ['MultiPaxos!Inv:Agreement(k,state)→dropped'],
    },
    {
      title: 'Inv: an unsafe proposal',
      module: 'MultiPaxos',
      call: 'Inv',
      state: {
        accepted:
          '(a1 :> <<[bal |-> 0, val |-> v1], [bal |-> -1, val |-> None]>> @@ a2 :> <<[bal |-> 0, val |-> v1], [bal |-> -1, val |-> None]>>)',
        msgs: '{[type |-> "2b", acc |-> a1, bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2b", acc |-> a2, bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2a", bal |-> 1, slot |-> 1, val |-> v2]}',
      },
      mutants: ['MultiPaxos!Inv:NamedSafe(k,state)→dropped'],
    },
    {
      title: 'Inv: two proposals for a slot in one ballot',
      module: 'MultiPaxos',
      call: 'Inv',
      state: {
        msgs: '{[type |-> "2a", bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2a", bal |-> 0, slot |-> 1, val |-> v2]}',
      },
      mutants: ['MultiPaxos!Inv:OneCommandPerBallot(k,state)→dropped'],
    },
    {
      title: 'Inv: a promise for a ballot outside Ballot',
      module: 'MultiPaxos',
      call: 'Inv',
      state: { maxBal: '(a1 :> -1 @@ a2 :> 7)' },
      mutants: [
        'MultiPaxos!Inv:TypeOK(k,state)→dropped',
        'MultiPaxos!Inv:return TypeOK(k,state)&&Agreement(k,…ndPerBallot(k,state)→TRUE',
      ],
    },
    {
      title: 'an unsafe proposal',
      module: 'MultiPaxos',
      call: 'NamedSafe',
      state: {
        msgs: '{[type |-> "2b", acc |-> a1, bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2b", acc |-> a2, bal |-> 0, slot |-> 1, val |-> v1], [type |-> "1a", bal |-> 0], [type |-> "2a", bal |-> 1, slot |-> 1, val |-> v2]}',
      },
      mutants: [
        'MultiPaxos!NamedSafe:forAll(state.msgs)→the first only',
        "MultiPaxos!NamedSafe:m.type==='2a'→'2b'",
        'MultiPaxos!NamedSafe:return forAll(state.msgs,(m)=>!(m.ty….slot),m.bal,m.val))→TRUE',
      ],
    },
    {
      title: 'two proposals for a slot in one ballot',
      module: 'MultiPaxos',
      call: 'OneCommandPerBallot',
      state: {
        msgs: '{[type |-> "2a", bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2a", bal |-> 0, slot |-> 1, val |-> v2]}',
      },
      mutants: [
        'MultiPaxos!OneCommandPerBallot:forAll(state.msgs)→exists#2',
        "MultiPaxos!OneCommandPerBallot:m.type==='2a'→'2b'",
        'MultiPaxos!OneCommandPerBallot:m.type===→!==',
        "MultiPaxos!OneCommandPerBallot:n.type==='2a'→'2b'",
        'MultiPaxos!OneCommandPerBallot:n.type===→!==',
        'MultiPaxos!OneCommandPerBallot:return forAll(state.msgs,(m)=>forAll…ot)||m.val===n.val))→TRUE',
      ],
    },
    {
      title: 'two proposals for a slot, and a vote in another slot',
      module: 'MultiPaxos',
      call: 'OneCommandPerBallot',
      state: {
        msgs: '{[type |-> "2b", acc |-> a1, bal |-> 0, slot |-> 2, val |-> v1], [type |-> "2a", bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2a", bal |-> 0, slot |-> 1, val |-> v2]}',
      },
      mutants: [
        'MultiPaxos!OneCommandPerBallot:forAll(state.msgs)→the first only',
        'MultiPaxos!OneCommandPerBallot:forAll(state.msgs)→the first only#2',
      ],
    },
    {
      module: 'MultiPaxos',
      call: 'Agreement',
      state: {
        msgs: '{[type |-> "2b", acc |-> a1, bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2b", acc |-> a2, bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2b", acc |-> a1, bal |-> 1, slot |-> 1, val |-> v2], [type |-> "2b", acc |-> a2, bal |-> 1, slot |-> 1, val |-> v2]}',
      },
      beneath: 'MultiPaxos!Agreement:forAll(Chosen(k,state,s))→the first only#2',
      mutants: ['MultiPaxos!Agreement:forAll(Chosen(k,state,s))→the first only'],
    },
    {
      module: 'MultiPaxos',
      call: 'Agreement',
      state: {
        msgs: '{[type |-> "2b", acc |-> a1, bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2b", acc |-> a2, bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2b", acc |-> a1, bal |-> 1, slot |-> 1, val |-> v2], [type |-> "2b", acc |-> a2, bal |-> 1, slot |-> 1, val |-> v2]}',
      },
      beneath: 'MultiPaxos!Agreement:forAll(Chosen(k,state,s))→the first only',
      mutants: ['MultiPaxos!Agreement:forAll(Chosen(k,state,s))→the first only#2'],
    },
  ]),
  ...logWitnesses(matchingProposalReason, [
    {
      title: 'a vote is not a proposal',
      module: 'MultiPaxos',
      call: 'Named(0, 1)',
      state: { msgs: '{[type |-> "2b", acc |-> a1, bal |-> 0, slot |-> 1, val |-> v1]}' },
      mutants: ["MultiPaxos!Named:m.type==='2a'→dropped"],
    },
    {
      title: 'a vote for another command is not a second proposal',
      module: 'MultiPaxos',
      call: 'OneCommandPerBallot',
      state: {
        msgs: '{[type |-> "2a", bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2b", acc |-> a1, bal |-> 0, slot |-> 1, val |-> v2]}',
      },
      mutants: [
        "MultiPaxos!OneCommandPerBallot:m.type==='2a'→dropped",
        "MultiPaxos!OneCommandPerBallot:n.type==='2a'→dropped",
      ],
    },
    {
      title: 'messages of another type do not count as votes',
      module: 'MultiPaxos',
      call: 'Agreement',
      state: {
        msgs: '{[type |-> "2b", acc |-> a1, bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2b", acc |-> a2, bal |-> 0, slot |-> 1, val |-> v1], [type |-> "3b", acc |-> a1, bal |-> 1, slot |-> 1, val |-> v2], [type |-> "3b", acc |-> a2, bal |-> 1, slot |-> 1, val |-> v2]}',
      },
      mutants: ["MultiPaxos!VotesIn:mm.type==='2b'→dropped"],
    },
  ]),
];
