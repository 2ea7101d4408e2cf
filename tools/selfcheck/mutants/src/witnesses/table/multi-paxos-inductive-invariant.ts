import type { StateWitness } from '../witness.js';
import { logWitnesses } from './log-defaults.js';
import { invariantReason } from './reasons.js';

const common = { module: 'MultiPaxos', file: 'MultiPaxos/inductive-invariant' } as const;
const impliedReason =
  'The other conjuncts imply NamedSafe, by induction on the ballot. It is listed so that a prover need not do that induction.';

/** Witnesses for mutants of the inductive invariant of MultiPaxos. */
export const multiPaxosInductiveInvariant: readonly StateWitness[] = [
  ...logWitnesses(invariantReason, [
    {
      ...common,
      title: 'a recorded vote above maxBal',
      call: 'AcceptorInv',
      state: {
        accepted:
          '(a1 :> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>> @@ a2 :> <<[bal |-> -1, val |-> None], [bal |-> 0, val |-> v1]>>)',
        msgs: '{[type |-> "2b", acc |-> a2, bal |-> 0, slot |-> 2, val |-> v1]}',
      },
      mutants: [
        'MultiPaxos!AcceptorInv:forAll(k.Acceptor)→exists',
        'MultiPaxos!AcceptorInv:return forAll(k.Acceptor,(a)=>forAll…te.accepted,a),s))))→TRUE',
        'MultiPaxos!AcceptorInv:forAll(k.Slot)→exists',
        'MultiPaxos!AcceptorInv:at(at(state.accepted,a),s).bal<=at(state.maxBal,a)→dropped',
      ],
    },
    {
      ...common,
      title: 'a recorded vote that was not cast',
      call: 'AcceptorInv',
      state: {
        maxBal: '(a1 :> 0 @@ a2 :> 0)',
        accepted:
          '(a1 :> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>> @@ a2 :> <<[bal |-> -1, val |-> None], [bal |-> 0, val |-> v1]>>)',
      },
      mutants: [
        'MultiPaxos!IsVote:return equal(r,NoVote(k))||Voted(state,a,r.bal,s,r.val)→TRUE',
        'MultiPaxos!AcceptorInv:IsVote(k,state,a,s,at(at(state.accepted,a),s))→dropped',
      ],
    },
    {
      ...common,
      title: 'the second of two promises is above maxBal',
      call: 'Phase1bInv',
      state: {
        maxBal: '(a1 :> 1 @@ a2 :> 0)',
        msgs: '{[type |-> "1b", acc |-> a1, bal |-> 1, votes |-> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>], [type |-> "1b", acc |-> a2, bal |-> 1, votes |-> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>]}',
      },
      mutants: [
        'MultiPaxos!Phase1bInv:return forAll(state.msgs,(m)=>!(m.ty…votes,n.slot).bal)))→TRUE',
        'MultiPaxos!Phase1bInv:forAll(state.msgs)→the first only',
        'MultiPaxos!Phase1bInv:m.bal<=at(state.maxBal,m.acc)→dropped',
      ],
    },
    {
      ...common,
      title: 'a promise that reports a vote in its own ballot',
      call: 'Phase1bInv',
      state: {
        maxBal: '(a1 :> 1 @@ a2 :> 1)',
        msgs: '{[type |-> "1b", acc |-> a1, bal |-> 1, votes |-> <<[bal |-> -1, val |-> None], [bal |-> 1, val |-> v1]>>], [type |-> "2b", acc |-> a1, bal |-> 1, slot |-> 2, val |-> v1]}',
      },
      mutants: [
        'MultiPaxos!Phase1bInv:forAll(k.Slot)→exists',
        'MultiPaxos!Phase1bInv:forAll(k.Slot,(s)=>at(m.votes,s).bal…cc,s,at(m.votes,s)))→dropped',
        'MultiPaxos!Phase1bInv:at(m.votes,s).bal<→<=',
        'MultiPaxos!Phase1bInv:at(m.votes,s).bal<m.bal→dropped',
      ],
    },
    {
      ...common,
      title: 'a reported vote that was not cast',
      call: 'Phase1bInv',
      state: {
        maxBal: '(a1 :> 1 @@ a2 :> 1)',
        msgs: '{[type |-> "1b", acc |-> a1, bal |-> 1, votes |-> <<[bal |-> -1, val |-> None], [bal |-> 0, val |-> v1]>>]}',
      },
      mutants: ['MultiPaxos!Phase1bInv:IsVote(k,state,m.acc,s,at(m.votes,s))→dropped'],
    },
    {
      ...common,
      title: 'a promise that omits a vote',
      call: 'Phase1bInv',
      state: {
        maxBal: '(a1 :> 1 @@ a2 :> 1)',
        msgs: '{[type |-> "1b", acc |-> a1, bal |-> 1, votes |-> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>], [type |-> "1b", acc |-> a2, bal |-> 1, votes |-> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>], [type |-> "2b", acc |-> a2, bal |-> 0, slot |-> 1, val |-> v1]}',
      },
      mutants: [
        'MultiPaxos!Phase1bInv:forAll(state.msgs)→exists#2',
        "MultiPaxos!Phase1bInv:forAll(state.msgs,(n)=>!(n.type==='2…m.votes,n.slot).bal)→dropped",
        'MultiPaxos!Phase1bInv:forAll(state.msgs)→the first only#2',
        "MultiPaxos!Phase1bInv:n.type==='2b'→'1a'",
        'MultiPaxos!Phase1bInv:n.bal<=→>=',
      ],
    },
    {
      ...common,
      title: 'a proposal that no quorum shows to be safe',
      call: 'Phase2aInv',
      state: {
        maxBal: '(a1 :> 0 @@ a2 :> -1)',
        msgs: '{[type |-> "1b", acc |-> a1, bal |-> 0, votes |-> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>], [type |-> "2a", bal |-> 0, slot |-> 1, val |-> v1]}',
      },
      mutants: [
        'MultiPaxos!Phase2aInv:return forAll(state.msgs,(m)=>!(m.ty…ot),Q,m.bal,m.val)))→TRUE',
        'MultiPaxos!Phase2aInv:forAll(state.msgs)→the first only',
        "MultiPaxos!Phase2aInv:m.type==='2a'→'2b'",
        'MultiPaxos!Phase2aInv:(Q)=>ShowsSafeAt(ofVoting(k),V(k,sta…slot),Q,m.bal,m.val)→TRUE',
      ],
    },
    {
      ...common,
      title: 'a vote above the recorded vote',
      call: 'Phase2bInv',
      state: {
        maxBal: '(a1 :> 0 @@ a2 :> 0)',
        msgs: '{[type |-> "1b", acc |-> a1, bal |-> 0, votes |-> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>], [type |-> "2a", bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2b", acc |-> a2, bal |-> 0, slot |-> 1, val |-> v1]}',
      },
      mutants: [
        'MultiPaxos!Phase2bInv:return forAll(state.msgs,(m)=>!(m.ty…m.slot,val:m.val})))→TRUE',
        'MultiPaxos!Phase2bInv:forAll(state.msgs)→the first only',
        'MultiPaxos!Phase2bInv:m.bal<=at(at(state.accepted,m.acc),m.slot).bal→dropped',
      ],
    },
    {
      ...common,
      title: 'a vote for a command that was not proposed',
      call: 'Phase2bInv',
      state: {
        maxBal: '(a1 :> 0 @@ a2 :> 0)',
        accepted:
          '(a1 :> <<[bal |-> 0, val |-> v1], [bal |-> -1, val |-> None]>> @@ a2 :> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>)',
        msgs: '{[type |-> "2a", bal |-> 0, slot |-> 1, val |-> v2], [type |-> "2b", acc |-> a1, bal |-> 0, slot |-> 1, val |-> v1]}',
      },
      mutants: ["MultiPaxos!Phase2bInv:state.msgs.has({type:'2a',bal:m.bal,slot:m.slot,val:m.val})→dropped"],
    },
    {
      ...common,
      title: 'InductiveInv: only TypeOK is false',
      call: 'InductiveInv',
      state: { msgs: '{[type |-> "1a", bal |-> 7]}' },
      mutants: [
        'MultiPaxos!InductiveInv:TypeOK(k,state)→dropped',
        'MultiPaxos!InductiveInv:return TypeOK(k,state)&&OneCommandPe…&&NamedSafe(k,state)→TRUE',
      ],
    },
    {
      ...common,
      title: 'InductiveInv: only OneCommandPerBallot is false',
      call: 'InductiveInv',
      state: {
        maxBal: '(a1 :> 0 @@ a2 :> 0)',
        msgs: '{[type |-> "2a", bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2a", bal |-> 0, slot |-> 1, val |-> v2]}',
      },
      mutants: ['MultiPaxos!InductiveInv:OneCommandPerBallot(k,state)→dropped'],
    },
    {
      ...common,
      title: 'InductiveInv: only AcceptorInv is false',
      call: 'InductiveInv',
      state: {
        maxBal: '(a1 :> 0 @@ a2 :> 0)',
        accepted:
          '(a1 :> <<[bal |-> 0, val |-> v1], [bal |-> -1, val |-> None]>> @@ a2 :> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>)',
      },
      mutants: ['MultiPaxos!InductiveInv:AcceptorInv(k,state)→dropped'],
    },
    {
      ...common,
      title: 'InductiveInv: only Phase2bInv is false',
      call: 'InductiveInv',
      state: { msgs: '{[type |-> "2b", acc |-> a1, bal |-> 0, slot |-> 1, val |-> v1]}' },
      mutants: ['MultiPaxos!InductiveInv:Phase2bInv(k,state)→dropped'],
    },
    {
      ...common,
      title: 'InductiveInv: only Phase1bInv is false',
      call: 'InductiveInv',
      state: {
        msgs: '{[type |-> "1b", acc |-> a1, bal |-> 1, votes |-> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>]}',
      },
      mutants: ['MultiPaxos!InductiveInv:Phase1bInv(k,state)→dropped'],
    },
    {
      ...common,
      title: 'InductiveInv: only Phase2aInv is false',
      call: 'InductiveInv',
      state: { msgs: '{[type |-> "2a", bal |-> 0, slot |-> 1, val |-> v1]}' },
      mutants: ['MultiPaxos!InductiveInv:Phase2aInv(k,state)→dropped'],
    },
  ]),
  ...logWitnesses(impliedReason, [
    {
      ...common,
      call: 'InductiveInv',
      state: { msgs: '{[type |-> "2a", bal |-> 1, slot |-> 1, val |-> v1]}' },
      beneath: 'MultiPaxos!InductiveInv:Phase2aInv(k,state)→dropped',
      mutants: ['MultiPaxos!InductiveInv:NamedSafe(k,state)→dropped'],
    },
  ]),
];
