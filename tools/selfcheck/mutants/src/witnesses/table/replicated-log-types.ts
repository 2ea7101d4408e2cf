import type { StateWitness } from '../witness.js';
import { logWitnesses } from './log-defaults.js';
import { typeInvariantReason } from './reasons.js';

/** Witnesses: ill-typed states that kill the listed mutants of ReplicatedLog's type invariant. */
export const replicatedLogTypes: readonly StateWitness[] = [
  ...logWitnesses(typeInvariantReason, [
    {
      title: 'an executed command outside Command',
      module: 'ReplicatedLog',
      call: 'TypeOK',
      state: { done: '(a1 :> <<>> @@ a2 :> <<v1, v9>>)' },
      mutants: [
        'ReplicatedLog!TypeOK:(list)=>isPrefix(k,list)→TRUE',
        'ReplicatedLog!TypeOK:isFunctionOn(state.done)→of anything',
        'ReplicatedLog!TypeOK:isFunctionOn(state.done,k.Acceptor,(list)=>isPrefix(k,list))→dropped',
        'ReplicatedLog!isPrefix:(v)=>k.Command.has(v)→TRUE',
        'ReplicatedLog!isPrefix:forAll(list)→the first only',
        'ReplicatedLog!isPrefix:forAll(list,(v)=>k.Command.has(v))→dropped',
        'ReplicatedLog!isPrefix:return forAll(list,(v)=>k.Command.ha…ot.has(list.length))→TRUE',
      ],
    },
    {
      title: 'one valid and one invalid message',
      module: 'ReplicatedLog',
      call: 'TypeOK',
      state: { msgs: '{[type |-> "1a", bal |-> 0], [type |-> "1a", bal |-> 7]}' },
      mutants: [
        'ReplicatedLog!TypeOK:(m)=>isMessage(k,m)→TRUE',
        'ReplicatedLog!TypeOK:forAll(state.msgs)→the first only',
        'ReplicatedLog!TypeOK:forAll(state.msgs,(m)=>isMessage(k,m))→dropped',
        "ReplicatedLog!isMessage:case '1a' return isPaxosMessage(k,m)→TRUE",
      ],
    },
    {
      title: 'a last vote in a ballot outside Ballot',
      module: 'ReplicatedLog',
      call: 'TypeOK',
      state: {
        accepted:
          '(a1 :> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>> @@ a2 :> <<[bal |-> 7, val |-> v1], [bal |-> -1, val |-> None]>>)',
      },
      mutants: [
        'ReplicatedLog!TypeOK:(vote)=>isVote(k,vote)→TRUE',
        'ReplicatedLog!TypeOK:isFunctionOn(f)→of anything',
        'ReplicatedLog!TypeOK:isFunctionOn(state.accepted)→of anything',
        'ReplicatedLog!TypeOK:isFunctionOn(state.accepted,k.Accept…e)=>isVote(k,vote)))→dropped',
      ],
    },
    {
      title: 'a compaction point (base) outside Slot',
      module: 'ReplicatedLog',
      call: 'TypeOK',
      state: { base: '(a1 :> 0 @@ a2 :> 7)' },
      mutants: [
        'ReplicatedLog!TypeOK:isFunctionOn(state.base)→of anything',
        'ReplicatedLog!TypeOK:isFunctionOn(state.base,k.Acceptor,(…===0||k.Slot.has(s))→dropped',
      ],
    },
    {
      title: 'a promise for a ballot outside Ballot',
      module: 'ReplicatedLog',
      call: 'TypeOK',
      state: { maxBal: '(a1 :> -1 @@ a2 :> 7)' },
      mutants: [
        'ReplicatedLog!TypeOK:isFunctionOn(state.maxBal)→of anything',
        'ReplicatedLog!TypeOK:isFunctionOn(state.maxBal,k.Acceptor…llot.has(b)||b===-1)→dropped',
        'ReplicatedLog!TypeOK:return isFunctionOn(state.maxBal,k.A…(m)=>isMessage(k,m))→TRUE',
      ],
    },
    {
      title: 'a 1b message from a non-acceptor',
      module: 'ReplicatedLog',
      call: 'TypeOK',
      state: {
        msgs: '{[type |-> "1b", acc |-> a9, bal |-> 1, votes |-> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>, base |-> 0]}',
      },
      mutants: [
        "ReplicatedLog!isMessage:case '1b' return isPaxosMessage(k,m)…|k.Slot.has(m.base))→TRUE",
        'ReplicatedLog!isMessage:isPaxosMessage(k,m)→dropped',
      ],
    },
    {
      title: 'a 2a message with a ballot outside Ballot',
      module: 'ReplicatedLog',
      call: 'TypeOK',
      state: { msgs: '{[type |-> "2a", bal |-> 7, slot |-> 1, val |-> v1]}' },
      mutants: ["ReplicatedLog!isMessage:case '2a' return isPaxosMessage(k,m)→TRUE"],
    },
    {
      title: 'a 2b message from a non-acceptor',
      module: 'ReplicatedLog',
      call: 'TypeOK',
      state: { msgs: '{[type |-> "2b", acc |-> a9, bal |-> 0, slot |-> 1, val |-> v1]}' },
      mutants: ["ReplicatedLog!isMessage:case '2b' return isPaxosMessage(k,m)→TRUE"],
    },
    {
      title: 'a snapshot with a command outside Command',
      module: 'ReplicatedLog',
      call: 'TypeOK',
      state: { msgs: '{[type |-> "snapshot", log |-> <<v9>>]}' },
      mutants: ["ReplicatedLog!isMessage:case 'snapshot' return isPrefix(k,m.log)→TRUE"],
    },
    {
      title: 'a 1b message with a base outside Slot',
      module: 'ReplicatedLog',
      call: 'TypeOK',
      state: {
        msgs: '{[type |-> "1b", acc |-> a1, bal |-> 1, votes |-> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>, base |-> 7]}',
      },
      mutants: ['ReplicatedLog!isMessage:m.base===0||k.Slot.has(m.base)→dropped'],
    },
    {
      title: 'a message of an unknown type',
      module: 'ReplicatedLog',
      call: 'TypeOK',
      state: { msgs: '{[type |-> "3a", bal |-> 0]}' },
      mutants: ['ReplicatedLog!isMessage:return false→TRUE'],
    },
    {
      title: 'more commands executed than there are slots',
      module: 'ReplicatedLog',
      call: 'TypeOK',
      state: { done: '(a1 :> <<>> @@ a2 :> <<v1, v1, v1>>)' },
      mutants: ['ReplicatedLog!isPrefix:list.length===0||k.Slot.has(list.length)→dropped'],
    },
  ]),
];
