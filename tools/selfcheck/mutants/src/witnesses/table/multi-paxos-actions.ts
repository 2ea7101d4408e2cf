import type { StateWitness } from '../witness.js';
import { logWitnesses } from './log-defaults.js';
import { assumptionReason, twoBallotsReason } from './reasons.js';

const specOneReason =
  'No model uses SpecOne as its specification. It is only checked as a refinement in the models of ReplicatedLog.';

const smallModelReason = 'The models of this module have only one quorum, or only two slots.';

/**
 * Witnesses (inputs that distinguish a mutant from the original) for mutants of the actions and assumptions of Log,
 * MultiPaxos and MultiPaxosLeader.
 */
export const multiPaxosActions: readonly StateWitness[] = [
  ...logWitnesses(specOneReason, [
    {
      title: 'NextOne: appends exactly one command',
      module: 'Log',
      exported: 'LogByOne',
      call: 'NextOne',
      state: { log: '<<v1>>' },
      mutants: [
        'Log!NextOne:for(k.Command)→the first only',
        'Log!NextOne:log:[...s.log,c]→s.log',
        'Log!NextOne:s.log.length<→>',
        'Log!NextOne:{log:[...s.log,c]}→left out',
      ],
    },
    {
      title: 'NextOne: a full log',
      module: 'Log',
      exported: 'LogByOne',
      call: 'NextOne',
      state: { log: '<<v1, v1>>' },
      mutants: ['Log!NextOne:if(!(s.log.length<k.MaxLen))→dropped', 'Log!NextOne:s.log.length<→<='],
    },
  ]),
  ...logWitnesses(twoBallotsReason, [
    {
      title: 'the command of the highest vote is allowed',
      module: 'MultiPaxos',
      call: 'Allows(2, {a1, a2}, 1, v2)',
      state: {
        msgs: '{[type |-> "1b", acc |-> a1, bal |-> 2, votes |-> <<[bal |-> 0, val |-> v1], [bal |-> -1, val |-> None]>>, base |-> 0], [type |-> "1b", acc |-> a2, bal |-> 2, votes |-> <<[bal |-> 1, val |-> v2], [bal |-> -1, val |-> None]>>, base |-> 0]}',
      },
      mutants: [
        'MultiPaxos!Allows:exists(R)→forAll',
        'MultiPaxos!Allows:exists(R)→the first only',
        'MultiPaxos!Allows:r.bal>=→<=',
      ],
    },
    {
      title: 'the command of a lower vote is not allowed',
      module: 'MultiPaxos',
      call: 'Allows(2, {a1, a2}, 1, v1)',
      state: {
        msgs: '{[type |-> "1b", acc |-> a1, bal |-> 2, votes |-> <<[bal |-> 0, val |-> v1], [bal |-> -1, val |-> None]>>, base |-> 0], [type |-> "1b", acc |-> a2, bal |-> 2, votes |-> <<[bal |-> 1, val |-> v2], [bal |-> -1, val |-> None]>>, base |-> 0]}',
      },
      mutants: [
        'MultiPaxos!Allows:forAll(R)→exists',
        'MultiPaxos!Allows:forAll(R)→the first only',
        'MultiPaxos!Allows:forAll(R,(q)=>r.bal>=q.bal)→dropped',
      ],
    },
  ]),
  ...logWitnesses(assumptionReason, [
    {
      title: 'None is a command',
      module: 'MultiPaxos',
      call: 'constants',
      constants: { None: 'v1' },
      mutants: [
        'MultiPaxos!NoneAssumption:return!k.Command.has(k.None)→TRUE',
        "MultiPaxos!constants:assume('MultiPaxos','NoneAssumption'…rename one of them')→left out",
      ],
    },
    {
      title: 'Slot without slot 1',
      module: 'MultiPaxos',
      call: 'constants',
      constants: { Slot: '{2}' },
      mutants: [
        'MultiPaxos!SlotAssumption:(t)=>k.Slot.has(t)→TRUE',
        'MultiPaxos!SlotAssumption:forAll(k.Slot,(s)=>forAll(range(1,s),(t)=>k.Slot.has(t)))→dropped',
        'MultiPaxos!SlotAssumption:forAll(range(1,s))→exists',
        'MultiPaxos!SlotAssumption:range(1,s)→2',
        'MultiPaxos!SlotAssumption:range(1,s)→without its first',
        'MultiPaxos!SlotAssumption:return forAll(k.Slot,(s)=>s>0)&&forA…(t)=>k.Slot.has(t)))→TRUE',
        "MultiPaxos!assumeSlots:assume(module,'SlotAssumption',SlotA…ome n,without gaps')→left out",
      ],
    },
    {
      title: 'slot 0',
      module: 'MultiPaxos',
      call: 'constants',
      constants: { Slot: '{0, 1}' },
      mutants: [
        'MultiPaxos!SlotAssumption:forAll(k.Slot)→exists',
        'MultiPaxos!SlotAssumption:forAll(k.Slot,(s)=>s>0)→dropped',
        'MultiPaxos!SlotAssumption:s>→>=',
      ],
    },
    {
      title: 'a gap in Slot',
      module: 'MultiPaxos',
      call: 'constants',
      constants: { Slot: '{1, 3}' },
      mutants: [
        'MultiPaxos!SlotAssumption:forAll(k.Slot)→exists#2',
        'MultiPaxos!SlotAssumption:forAll(range(1,s))→the first only',
      ],
    },
    {
      title: 'two disjoint quorums',
      module: 'MultiPaxos',
      call: 'constants',
      constants: { Quorum: '{{a1}, {a2}}' },
      mutants: [
        'MultiPaxos!assumeSlots:assumeVoting(module,ofVoting(k))→left out',
        "MultiPaxos!constants:assumeSlots('MultiPaxos',k)→left out",
      ],
    },
    {
      title: 'Noop is not a command',
      module: 'MultiPaxosLeader',
      call: 'constants',
      constants: { Noop: 'idle' },
      mutants: [
        'MultiPaxosLeader!NoopAssumption:return k.Command.has(k.Noop)→TRUE',
        "MultiPaxosLeader!constants:assume(module,'NoopAssumption',NoopA…mmand;add it there')→left out",
      ],
    },
    {
      title: 'None is a command',
      module: 'MultiPaxosLeader',
      call: 'constants',
      constants: { None: 'v1' },
      mutants: [
        "MultiPaxosLeader!constants:assume(module,'NoneAssumption',NoneA…rename one of them')→left out",
      ],
    },
    {
      title: 'two disjoint quorums',
      module: 'MultiPaxosLeader',
      call: 'constants',
      constants: { Quorum: '{{a1}, {a2}}' },
      mutants: ['MultiPaxosLeader!constants:assumeSlots(module,k)→left out'],
    },
    {
      module: 'MultiPaxos',
      call: 'constants',
      constants: { Slot: '{1}' },
      beneath: 'MultiPaxos!SlotAssumption:forAll(range(1,s))→exists',
      mutants: ['MultiPaxos!SlotAssumption:range(1,s)→without its last'],
    },
  ]),
  ...logWitnesses(smallModelReason, [
    {
      title: 'Propose: the second of two earlier slots has no proposal',
      module: 'MultiPaxosLeader',
      call: 'Phase2a(1, 3, v1)',
      file: 'MultiPaxosLeader/propose',
      constants: {
        Command: '{v1, noop}',
        Acceptor: '{a1, a2, a3}',
        Quorum: '{{a1, a2}, {a2, a3}}',
        Ballot: '{0, 1}',
        Slot: '{1, 2, 3}',
      },
      state: {
        maxBal: '(a1 :> 1 @@ a2 :> 1 @@ a3 :> 1)',
        accepted:
          '(a1 :> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>> @@ a2 :> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>> @@ a3 :> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>)',
        msgs: '{[type |-> "1b", acc |-> a1, bal |-> 1, votes |-> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>], [type |-> "1b", acc |-> a2, bal |-> 1, votes |-> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>], [type |-> "2a", bal |-> 1, slot |-> 1, val |-> v1]}',
      },
      mutants: ['MultiPaxosLeader!InOrder:forAll(range(1,s-1))→the first only'],
    },
    {
      title: 'Propose: one quorum reports another command, and the other reports no gap',
      module: 'MultiPaxosLeader',
      call: 'Phase2a(1, 1, noop)',
      file: 'MultiPaxosLeader/propose',
      constants: {
        Command: '{v1, noop}',
        Acceptor: '{a1, a2, a3}',
        Quorum: '{{a1, a2}, {a2, a3}}',
        Ballot: '{0, 1}',
        Slot: '{1, 2, 3}',
      },
      state: {
        maxBal: '(a1 :> 1 @@ a2 :> 1 @@ a3 :> 1)',
        accepted:
          '(a1 :> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>> @@ a2 :> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>> @@ a3 :> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>)',
        msgs: '{[type |-> "1b", acc |-> a1, bal |-> 1, votes |-> <<[bal |-> 0, val |-> v1], [bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>], [type |-> "1b", acc |-> a2, bal |-> 1, votes |-> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>], [type |-> "1b", acc |-> a3, bal |-> 1, votes |-> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>]}',
      },
      mutants: ['MultiPaxosLeader!Propose:Allows(k,state,b,Q,s,v)→dropped'],
    },
    {
      title: 'Propose: the only quorum that reports no gap includes an acceptor that has not promised',
      module: 'MultiPaxosLeader',
      call: 'Phase2a(1, 1, v1)',
      file: 'MultiPaxosLeader/propose',
      constants: {
        Command: '{v1, noop}',
        Acceptor: '{a1, a2, a3}',
        Quorum: '{{a1, a2}, {a2, a3}}',
        Ballot: '{0, 1}',
        Slot: '{1, 2, 3}',
      },
      state: {
        maxBal: '(a1 :> 1 @@ a2 :> 1 @@ a3 :> 1)',
        accepted:
          '(a1 :> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>> @@ a2 :> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>> @@ a3 :> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>)',
        msgs: '{[type |-> "1b", acc |-> a1, bal |-> 1, votes |-> <<[bal |-> -1, val |-> None], [bal |-> 0, val |-> v1], [bal |-> -1, val |-> None]>>], [type |-> "1b", acc |-> a2, bal |-> 1, votes |-> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>]}',
      },
      mutants: ['MultiPaxosLeader!Propose:Answered(k,state,b,Q)→dropped'],
    },
    {
      title: 'Propose: only one of two quorums has promised',
      module: 'MultiPaxosLeader',
      call: 'Phase2a(1, 1, v1)',
      file: 'MultiPaxosLeader/propose',
      constants: {
        Command: '{v1, noop}',
        Acceptor: '{a1, a2, a3}',
        Quorum: '{{a1, a2}, {a2, a3}}',
        Ballot: '{0, 1}',
        Slot: '{1, 2, 3}',
      },
      state: {
        maxBal: '(a1 :> 1 @@ a2 :> 1 @@ a3 :> 1)',
        accepted:
          '(a1 :> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>> @@ a2 :> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>> @@ a3 :> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>)',
        msgs: '{[type |-> "1b", acc |-> a1, bal |-> 1, votes |-> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>], [type |-> "1b", acc |-> a2, bal |-> 1, votes |-> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>]}',
      },
      mutants: ['MultiPaxosLeader!Propose:exists(k.Quorum)→forAll'],
    },
  ]),
];
