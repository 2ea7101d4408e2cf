import type { StateWitness } from '../witness.js';
import { perAcceptor, threeAcceptors } from './constants.js';
import { invariantReason } from './reasons.js';

const file = 'packages/paxos/src/Inv.test.ts';
const inductiveFile = 'packages/paxos/src/InductiveInv.test.ts';
const common = { module: 'Paxos', constants: { ...threeAcceptors, None: 'None' } } as const;
const initial = {
  maxBal: perAcceptor(-1, -1, -1),
  maxVBal: perAcceptor(-1, -1, -1),
  maxVal: perAcceptor('None', 'None', 'None'),
  msgs: '{}',
};

/** Witnesses for mutants of Inv, LastVote and InductiveInv in Paxos. */
export const paxosInvariant: readonly StateWitness[] = [
  {
    ...common,
    why: invariantReason,
    test: { file, title: 'Inv: TypeOK alone is false' },
    state: { ...initial, msgs: '{[type |-> "1a", bal |-> 7]}' },
    call: 'Inv',
    mutants: [
      'Paxos!Inv:TypeOK(k,s)→dropped',
      'Paxos!Inv:return TypeOK(k,s)&&forAll(k.Accepto…&&mm.val===m.val))))→TRUE',
    ],
  },
  {
    ...common,
    why: invariantReason,
    test: { file, title: 'Inv: a last vote above maxBal' },
    state: {
      ...initial,
      maxBal: perAcceptor(-1, 0, 0),
      maxVBal: perAcceptor(0, -1, -1),
      maxVal: perAcceptor('v1', 'None', 'None'),
      msgs: '{[type |-> "2a", bal |-> 0, val |-> v1], [type |-> "2b", acc |-> a1, bal |-> 0, val |-> v1]}',
    },
    call: 'Inv',
    mutants: [
      'Paxos!Inv:forAll(k.Acceptor)→exists',
      'Paxos!Inv:forAll(k.Acceptor,(a)=>at(s.maxBal,a)>=at(s.maxVBal,a))→dropped',
      'Paxos!Inv:s.maxBal in at(s.maxBal,a)→maxVBal',
      'Paxos!Inv:s.maxVBal in at(s.maxVBal,a)→maxBal',
    ],
  },
  {
    ...common,
    why: invariantReason,
    test: { file, title: 'Inv: maxVal is set, but maxVBal is -1' },
    state: { ...initial, maxVal: perAcceptor('v1', 'None', 'None') },
    call: 'Inv',
    mutants: [
      'Paxos!Inv:forAll(k.Acceptor)→exists#2',
      'Paxos!Inv:forAll(k.Acceptor,(a)=>at(s.maxVBal,…a),at(s.maxVal,a)]))→dropped',
    ],
  },
  {
    ...common,
    why: invariantReason,
    test: { file, title: 'Inv: a promise above maxBal' },
    state: {
      ...initial,
      msgs: '{[type |-> "1a", bal |-> 0], [type |-> "1b", acc |-> a1, bal |-> 1, mbal |-> -1, mval |-> None]}',
    },
    call: 'Inv',
    mutants: [
      "Paxos!Inv:forAll(s.msgs,(m)=>(!(m.type==='1b')…&&mm.val===m.val))))→dropped",
      "Paxos!Inv:!(m.type==='1b')||(at(s.maxBal,m.acc…s([m.mbal,m.mval])))→dropped",
      'Paxos!Inv:at(s.maxBal,m.acc)>=m.bal→dropped',
    ],
  },
  {
    ...common,
    why: invariantReason,
    test: { file, title: 'Inv: a reported vote that was not cast' },
    state: {
      ...initial,
      maxBal: perAcceptor(1, 1, 1),
      msgs: '{[type |-> "1b", acc |-> a1, bal |-> 1, mbal |-> 0, mval |-> v1]}',
    },
    call: 'Inv',
    mutants: [
      'Paxos!Inv:implies(m.mbal>=0,()=>at(above.votes…as([m.mbal,m.mval]))→dropped',
      'Paxos!Inv:m.mbal>=→>',
      'Paxos!Inv:m.mbal>=0→1',
      'Paxos!Inv:()=>at(above.votes,m.acc).has([m.mbal,m.mval])→dropped',
    ],
  },
  {
    ...common,
    why: invariantReason,
    test: { file, title: 'Inv: a proposal that no quorum shows to be safe' },
    state: { ...initial, msgs: '{[type |-> "1a", bal |-> 0], [type |-> "2a", bal |-> 1, val |-> v1]}' },
    call: 'Inv',
    mutants: [
      'Paxos!Inv:forAll(s.msgs)→the first only',
      "Paxos!Inv:!(m.type==='2a')||(exists(k.Quorum,(…l)||mm.val===m.val))→dropped",
      "Paxos!Inv:m.type==='2a'→'2b'",
      'Paxos!Inv:exists(k.Quorum,(Q)=>ShowsSafeAt(k,above,Q,m.bal,m.val))→dropped',
      'Paxos!Inv:(Q)=>ShowsSafeAt(k,above,Q,m.bal,m.val)→TRUE',
    ],
  },
  {
    ...common,
    why: invariantReason,
    test: { file, title: 'Inv: two proposals in one ballot' },
    state: {
      ...initial,
      maxBal: perAcceptor(0, 0, 0),
      msgs: '{[type |-> "1a", bal |-> 0], [type |-> "2a", bal |-> 0, val |-> v1], [type |-> "2a", bal |-> 0, val |-> v2]}',
    },
    call: 'Inv',
    mutants: [
      'Paxos!Inv:forAll(s.msgs)→exists#2',
      "Paxos!Inv:forAll(s.msgs,(mm)=>!(mm.type==='2a'…al)||mm.val===m.val)→dropped",
      'Paxos!Inv:forAll(s.msgs)→the first only#2',
      "Paxos!Inv:mm.type==='2a'→'2b'",
      'Paxos!Inv:mm in mm.val→m',
      'Paxos!Inv:m in m.val→mm',
    ],
  },
  {
    ...common,
    why: invariantReason,
    test: { file, title: 'Inv: a 2b message above maxVBal' },
    state: {
      ...initial,
      maxBal: perAcceptor(0, 0, 0),
      msgs: '{[type |-> "2a", bal |-> 0, val |-> v1], [type |-> "2b", acc |-> a1, bal |-> 0, val |-> v1]}',
    },
    call: 'Inv',
    mutants: [
      "Paxos!Inv:!(m.type==='2b')||(at(s.maxVBal,m.ac…al&&mm.val===m.val))→dropped",
      'Paxos!Inv:at(s.maxVBal,m.acc)>=m.bal→dropped',
      'Paxos!Inv:s.maxVBal in at(s.maxVBal,m.acc)→maxBal',
    ],
  },
  {
    ...common,
    why: invariantReason,
    test: { file, title: 'Inv: a vote for a value that was not proposed' },
    state: {
      ...initial,
      maxBal: perAcceptor(0, 1, 1),
      maxVBal: perAcceptor(0, -1, -1),
      maxVal: perAcceptor('v1', 'None', 'None'),
      msgs: '{[type |-> "2b", acc |-> a1, bal |-> 0, val |-> v1]}',
    },
    call: 'Inv',
    mutants: [
      "Paxos!Inv:exists(s.msgs,(mm)=>mm.type==='2a'&&…bal&&mm.val===m.val)→dropped",
      'Paxos!Inv:mm.type===→!==#2',
      "Paxos!Inv:mm.type==='2a'→dropped#2",
      "Paxos!Inv:mm.type==='2a'→'2b'#2",
    ],
  },
  {
    ...common,
    why: invariantReason,
    test: { file, title: 'Inv: a vote for a value that was proposed in another ballot' },
    state: {
      ...initial,
      maxBal: perAcceptor(0, 1, 1),
      maxVBal: perAcceptor(0, -1, -1),
      maxVal: perAcceptor('v1', 'None', 'None'),
      msgs: '{[type |-> "2a", bal |-> 1, val |-> v1], [type |-> "2b", acc |-> a1, bal |-> 0, val |-> v1]}',
    },
    call: 'Inv',
    mutants: [
      'Paxos!Inv:mm in mm.bal→m#2',
      'Paxos!Inv:mm.bal===m.bal→dropped#2',
      'Paxos!Inv:m in m.bal→mm#2',
    ],
  },
  {
    ...common,
    why: invariantReason,
    test: { file, title: 'Inv: a vote for a value other than the proposed one' },
    state: {
      ...initial,
      maxBal: perAcceptor(0, 1, 1),
      maxVBal: perAcceptor(0, -1, -1),
      maxVal: perAcceptor('v1', 'None', 'None'),
      msgs: '{[type |-> "2a", bal |-> 0, val |-> v2], [type |-> "2b", acc |-> a1, bal |-> 0, val |-> v1]}',
    },
    call: 'Inv',
    mutants: [
      'Paxos!Inv:mm in mm.val→m#2',
      'Paxos!Inv:mm.val===m.val→dropped#2',
      'Paxos!Inv:m in m.val→mm#2',
    ],
  },
  {
    ...common,
    why: invariantReason,
    test: { file: inductiveFile, title: 'LastVote: a promise that reports a vote in its own ballot' },
    state: { ...initial, msgs: '{[type |-> "1b", acc |-> a1, bal |-> 1, mbal |-> 1, mval |-> v1]}' },
    call: 'LastVote',
    mutants: [
      'Paxos!LastVote:return forAll(s.msgs,(m)=>!(m.type==…(k,above,m.acc,c))))→TRUE',
      'Paxos!LastVote:m.mbal<→<=',
      'Paxos!LastVote:m.mbal<m.bal→dropped',
    ],
  },
  {
    ...common,
    why: invariantReason,
    test: { file: inductiveFile, title: 'LastVote: an unreported vote in the lowest ballot' },
    state: {
      ...initial,
      msgs: '{[type |-> "1b", acc |-> a1, bal |-> 2, mbal |-> -1, mval |-> None], [type |-> "2b", acc |-> a1, bal |-> 0, val |-> v1]}',
    },
    call: 'LastVote',
    mutants: [
      'Paxos!LastVote:forAll(s.msgs)→the first only',
      'Paxos!LastVote:forAll(ballots(m.mbal+1,m.bal-1),(c)…At(k,above,m.acc,c))→dropped',
      'Paxos!LastVote:m.mbal+1→m.mbal+2',
      'Paxos!LastVote:m.mbal in m.mbal+1→bal',
      'Paxos!LastVote:(c)=>DidNotVoteAt(k,above,m.acc,c)→TRUE',
    ],
  },
  {
    ...common,
    why: invariantReason,
    test: { file: inductiveFile, title: 'LastVote: an unreported vote just below the promised ballot' },
    state: {
      ...initial,
      msgs: '{[type |-> "1b", acc |-> a1, bal |-> 2, mbal |-> -1, mval |-> None], [type |-> "2b", acc |-> a1, bal |-> 1, val |-> v1]}',
    },
    call: 'LastVote',
    mutants: [
      'Paxos!LastVote:forAll(ballots(m.mbal+1,m.bal-1))→the first only',
      'Paxos!LastVote:m.bal-1→m.bal-2',
    ],
  },
  {
    ...common,
    why: invariantReason,
    test: { file: inductiveFile, title: 'InductiveInv: only Inv is false' },
    state: { ...initial, msgs: '{[type |-> "1a", bal |-> 7]}' },
    call: 'InductiveInv',
    mutants: [
      'Paxos!InductiveInv:Inv(k,s)→dropped',
      'Paxos!InductiveInv:return Inv(k,s)&&LastVote(k,s)→TRUE',
    ],
  },
  {
    ...common,
    why: invariantReason,
    test: { file: inductiveFile, title: 'InductiveInv: only LastVote is false' },
    state: {
      ...initial,
      maxBal: '(a1 :> 1 @@ a2 :> 0 @@ a3 :> 0)',
      maxVBal: '(a1 :> 0 @@ a2 :> -1 @@ a3 :> -1)',
      maxVal: '(a1 :> v1 @@ a2 :> None @@ a3 :> None)',
      msgs: '{[type |-> "2a", bal |-> 0, val |-> v1], [type |-> "2b", acc |-> a1, bal |-> 0, val |-> v1], [type |-> "1b", acc |-> a1, bal |-> 1, mbal |-> -1, mval |-> None]}',
    },
    call: 'InductiveInv',
    mutants: ['Paxos!InductiveInv:LastVote(k,s)→dropped'],
  },
];
