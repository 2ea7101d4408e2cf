import type { StateWitness } from '../witness.js';
import { logWitnesses } from './log-defaults.js';
import { typeInvariantReason } from './reasons.js';

/**
 * Witnesses for the type invariants of Log, MultiPaxos and MultiPaxosLeader. Each is an ill-typed state that kills the
 * listed mutants.
 */
export const multiPaxosTypes: readonly StateWitness[] = [
  ...logWitnesses(typeInvariantReason, [
    {
      title: 'TypeOK: a command outside Command',
      module: 'Log',
      call: 'TypeOK',
      state: { log: '<<v9>>' },
      mutants: [
        'Log!TypeOK:(list)=>equal(s.log,list)→TRUE',
        'Log!TypeOK:return exists(range(0,k.MaxLen),(n)=…>equal(s.log,list)))→TRUE',
      ],
    },
    {
      title: 'one valid and one invalid message',
      module: 'MultiPaxos',
      call: 'TypeOK',
      state: { msgs: '{[type |-> "1a", bal |-> 0], [type |-> "1a", bal |-> 7]}' },
      mutants: [
        'MultiPaxos!TypeOK:(m)=>isMessage(k,m)→TRUE',
        'MultiPaxos!TypeOK:forAll(state.msgs)→the first only',
        'MultiPaxos!TypeOK:forAll(state.msgs,(m)=>isMessage(k,m))→dropped',
        "MultiPaxos!isMessage:case '1a' return k.Ballot.has(m.bal)→TRUE",
      ],
    },
    {
      title: 'a last vote in a ballot outside Ballot',
      module: 'MultiPaxos',
      call: 'TypeOK',
      state: {
        accepted:
          '(a1 :> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>> @@ a2 :> <<[bal |-> 7, val |-> v1], [bal |-> -1, val |-> None]>>)',
      },
      mutants: [
        'MultiPaxos!TypeOK:(vote)=>isVote(k,vote)→TRUE',
        'MultiPaxos!TypeOK:isFunctionOn(f)→of anything',
        'MultiPaxos!TypeOK:isFunctionOn(state.accepted)→of anything',
        'MultiPaxos!TypeOK:isFunctionOn(state.accepted,k.Accept…e)=>isVote(k,vote)))→dropped',
        'MultiPaxos!isVote:k.Ballot.has(vote.bal)→dropped',
        'MultiPaxos!isVote:return k.Ballot.has(vote.bal)&&k.Com…1&&vote.val===k.None→TRUE',
      ],
    },
    {
      title: 'a promise for a ballot outside Ballot',
      module: 'MultiPaxos',
      call: 'TypeOK',
      state: { maxBal: '(a1 :> -1 @@ a2 :> 7)' },
      mutants: [
        'MultiPaxos!TypeOK:isFunctionOn(state.maxBal)→of anything',
        'MultiPaxos!TypeOK:isFunctionOn(state.maxBal,k.Acceptor…llot.has(b)||b===-1)→dropped',
        'MultiPaxos!TypeOK:return isFunctionOn(state.maxBal,k.A…(m)=>isMessage(k,m))→TRUE',
      ],
    },
    {
      title: 'a 1b message with an invalid vote',
      module: 'MultiPaxos',
      call: 'TypeOK',
      state: {
        msgs: '{[type |-> "1b", acc |-> a1, bal |-> 1, votes |-> <<[bal |-> 7, val |-> v1], [bal |-> -1, val |-> None]>>, base |-> 0]}',
      },
      mutants: [
        'MultiPaxos!isMessage:(vote)=>isVote(k,vote)→TRUE',
        'MultiPaxos!isMessage:isFunctionOn(m.votes)→of anything',
        'MultiPaxos!isMessage:isFunctionOn(m.votes,k.Slot,(vote)=>isVote(k,vote))→dropped',
      ],
    },
    {
      title: 'a 1b message from a non-acceptor',
      module: 'MultiPaxos',
      call: 'TypeOK',
      state: {
        msgs: '{[type |-> "1b", acc |-> a9, bal |-> 1, votes |-> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>, base |-> 0]}',
      },
      mutants: [
        "MultiPaxos!isMessage:case '1b' return k.Acceptor.has(m.ac…te)=>isVote(k,vote))→TRUE",
        'MultiPaxos!isMessage:k.Acceptor.has(m.acc)→dropped',
      ],
    },
    {
      title: 'a 2a message with a ballot outside Ballot',
      module: 'MultiPaxos',
      call: 'TypeOK',
      state: { msgs: '{[type |-> "2a", bal |-> 7, slot |-> 1, val |-> v1]}' },
      mutants: [
        "MultiPaxos!isMessage:case '2a' return k.Ballot.has(m.bal)…k.Command.has(m.val)→TRUE",
        'MultiPaxos!isMessage:k.Ballot.has(m.bal)→dropped#2',
      ],
    },
    {
      title: 'a 2b message from a non-acceptor',
      module: 'MultiPaxos',
      call: 'TypeOK',
      state: { msgs: '{[type |-> "2b", acc |-> a9, bal |-> 0, slot |-> 1, val |-> v1]}' },
      mutants: [
        "MultiPaxos!isMessage:case '2b' return k.Acceptor.has(m.ac…k.Command.has(m.val)→TRUE",
        'MultiPaxos!isMessage:k.Acceptor.has(m.acc)→dropped#2',
      ],
    },
    {
      title: 'a 1b message with a ballot outside Ballot',
      module: 'MultiPaxos',
      call: 'TypeOK',
      state: {
        msgs: '{[type |-> "1b", acc |-> a1, bal |-> 7, votes |-> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>, base |-> 0]}',
      },
      mutants: ['MultiPaxos!isMessage:k.Ballot.has(m.bal)→dropped'],
    },
    {
      title: 'a 2b message with a ballot outside Ballot',
      module: 'MultiPaxos',
      call: 'TypeOK',
      state: { msgs: '{[type |-> "2b", acc |-> a1, bal |-> 7, slot |-> 1, val |-> v1]}' },
      mutants: ['MultiPaxos!isMessage:k.Ballot.has(m.bal)→dropped#3'],
    },
    {
      title: 'a 2a message for a command outside Command',
      module: 'MultiPaxos',
      call: 'TypeOK',
      state: { msgs: '{[type |-> "2a", bal |-> 0, slot |-> 1, val |-> v9]}' },
      mutants: ['MultiPaxos!isMessage:k.Command.has(m.val)→dropped'],
    },
    {
      title: 'a 2b message for a command outside Command',
      module: 'MultiPaxos',
      call: 'TypeOK',
      state: { msgs: '{[type |-> "2b", acc |-> a1, bal |-> 0, slot |-> 1, val |-> v9]}' },
      mutants: ['MultiPaxos!isMessage:k.Command.has(m.val)→dropped#2'],
    },
    {
      title: 'a 2a message for a slot outside Slot',
      module: 'MultiPaxos',
      call: 'TypeOK',
      state: { msgs: '{[type |-> "2a", bal |-> 0, slot |-> 7, val |-> v1]}' },
      mutants: ['MultiPaxos!isMessage:k.Slot.has(m.slot)→dropped'],
    },
    {
      title: 'a 2b message for a slot outside Slot',
      module: 'MultiPaxos',
      call: 'TypeOK',
      state: { msgs: '{[type |-> "2b", acc |-> a1, bal |-> 0, slot |-> 7, val |-> v1]}' },
      mutants: ['MultiPaxos!isMessage:k.Slot.has(m.slot)→dropped#2'],
    },
    {
      title: 'a message of an unknown type',
      module: 'MultiPaxos',
      call: 'TypeOK',
      state: { msgs: '{[type |-> "3a", bal |-> 0]}' },
      mutants: ['MultiPaxos!isMessage:return false→TRUE'],
    },
    {
      title: 'a last vote for a command outside Command',
      module: 'MultiPaxos',
      call: 'TypeOK',
      state: {
        accepted:
          '(a1 :> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>> @@ a2 :> <<[bal |-> 0, val |-> v9], [bal |-> -1, val |-> None]>>)',
      },
      mutants: ['MultiPaxos!isVote:k.Command.has(vote.val)→dropped'],
    },
    {
      title: 'a last vote for None in a ballot',
      module: 'MultiPaxos',
      call: 'TypeOK',
      state: {
        accepted:
          '(a1 :> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>> @@ a2 :> <<[bal |-> 0, val |-> None], [bal |-> -1, val |-> None]>>)',
      },
      mutants: ['MultiPaxos!isVote:vote.bal===-1→dropped'],
    },
    {
      title: 'a last vote for a command in ballot -1',
      module: 'MultiPaxos',
      call: 'TypeOK',
      state: {
        accepted:
          '(a1 :> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>> @@ a2 :> <<[bal |-> -1, val |-> v1], [bal |-> -1, val |-> None]>>)',
      },
      mutants: ['MultiPaxos!isVote:vote.val===k.None→dropped'],
    },
  ]),
];
