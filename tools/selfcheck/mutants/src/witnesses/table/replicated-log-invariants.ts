import type { StateWitness } from '../witness.js';
import { logWitnesses } from './log-defaults.js';
import { invariantReason } from './reasons.js';

const impliedReason =
  'The conjunct is implied by the others: compacted slots are executed, and executed slots are chosen.';

/**
 * Witnesses for mutants of ReplicatedLog's invariants: states in which the mutant and the original evaluate differently.
 * `beneath` names a base mutant that is first applied to both.
 */
export const replicatedLogInvariants: readonly StateWitness[] = [
  ...logWitnesses(invariantReason, [
    {
      title: 'an executed command that is not chosen',
      module: 'ReplicatedLog',
      call: 'ExecutedChosen',
      state: { done: '(a1 :> <<>> @@ a2 :> <<v1>>)' },
      mutants: [
        'ReplicatedLog!ExecutedChosen:(s)=>Chosen(k,state,s).has(at(at(state.done,a),s))→TRUE',
        'ReplicatedLog!ExecutedChosen:forAll(k.Acceptor)→exists',
        'ReplicatedLog!ExecutedChosen:range(1,at(state.done,a).length)→2',
        'ReplicatedLog!ExecutedChosen:range(1,at(state.done,a).length)→without its first',
        'ReplicatedLog!ExecutedChosen:range(1,at(state.done,a).length)→without its last',
        'ReplicatedLog!ExecutedChosen:return forAll(k.Acceptor,(a)=>forAll…(state.done,a),s))))→TRUE',
      ],
    },
    {
      title: 'two executed commands, the second not chosen',
      module: 'ReplicatedLog',
      call: 'ExecutedChosen',
      state: {
        done: '(a1 :> <<>> @@ a2 :> <<v1, v1>>)',
        msgs: '{[type |-> "2b", acc |-> a1, bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2b", acc |-> a2, bal |-> 0, slot |-> 1, val |-> v1]}',
      },
      mutants: ['ReplicatedLog!ExecutedChosen:forAll(range(1,at(state.done,a).length))→the first only'],
    },
    {
      title: 'a compacted slot with no chosen command',
      module: 'ReplicatedLog',
      call: 'ForgottenChosen',
      state: { base: '(a1 :> 0 @@ a2 :> 1)' },
      mutants: [
        'ReplicatedLog!ForgottenChosen:forAll(k.Acceptor)→exists',
        'ReplicatedLog!ForgottenChosen:range(1,at(state.base,a))→2',
        'ReplicatedLog!ForgottenChosen:range(1,at(state.base,a))→without its first',
        'ReplicatedLog!ForgottenChosen:range(1,at(state.base,a))→without its last',
        'ReplicatedLog!ForgottenChosen:return forAll(k.Acceptor,(a)=>forAll…,state,s).size!==0))→TRUE',
      ],
    },
    {
      title: 'two compacted slots, the second with no chosen command',
      module: 'ReplicatedLog',
      call: 'ForgottenChosen',
      state: {
        base: '(a1 :> 0 @@ a2 :> 2)',
        msgs: '{[type |-> "2b", acc |-> a1, bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2b", acc |-> a2, bal |-> 0, slot |-> 1, val |-> v1]}',
      },
      mutants: ['ReplicatedLog!ForgottenChosen:forAll(range(1,at(state.base,a)))→the first only'],
    },
    {
      title: 'a compacted slot that is not executed',
      module: 'ReplicatedLog',
      call: 'ForgottenExecuted',
      state: { base: '(a1 :> 0 @@ a2 :> 1)' },
      mutants: [
        'ReplicatedLog!ForgottenExecuted:forAll(k.Acceptor)→exists',
        'ReplicatedLog!ForgottenExecuted:return forAll(k.Acceptor,(a)=>at(sta…tate.done,a).length)→TRUE',
      ],
    },
    {
      title: 'Inv: two commands chosen for a slot',
      module: 'ReplicatedLog',
      call: 'Inv',
      state: {
        accepted:
          '(a1 :> <<[bal |-> 1, val |-> v2], [bal |-> -1, val |-> None]>> @@ a2 :> <<[bal |-> 1, val |-> v2], [bal |-> -1, val |-> None]>>)',
        msgs: '{[type |-> "2b", acc |-> a1, bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2b", acc |-> a2, bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2b", acc |-> a1, bal |-> 1, slot |-> 1, val |-> v2], [type |-> "2b", acc |-> a2, bal |-> 1, slot |-> 1, val |-> v2]}',
      },
      mutants: ['ReplicatedLog!Inv:Agreement(k,state)→dropped'],
    },
    {
      title: 'Inv: an executed command that is not chosen',
      module: 'ReplicatedLog',
      call: 'Inv',
      state: { done: '(a1 :> <<>> @@ a2 :> <<v1>>)' },
      mutants: ['ReplicatedLog!Inv:ExecutedChosen(k,state)→dropped'],
    },
    {
      title: 'Inv: a compacted slot that is not executed',
      module: 'ReplicatedLog',
      call: 'Inv',
      state: {
        accepted:
          '(a1 :> <<[bal |-> 0, val |-> v1], [bal |-> -1, val |-> None]>> @@ a2 :> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>>)',
        base: '(a1 :> 0 @@ a2 :> 1)',
        msgs: '{[type |-> "2b", acc |-> a1, bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2b", acc |-> a2, bal |-> 0, slot |-> 1, val |-> v1]}',
      },
      mutants: ['ReplicatedLog!Inv:ForgottenExecuted(k,state)→dropped'],
    },
    {
      title: 'Inv: an unsafe proposal',
      module: 'ReplicatedLog',
      call: 'Inv',
      state: {
        accepted:
          '(a1 :> <<[bal |-> 0, val |-> v1], [bal |-> -1, val |-> None]>> @@ a2 :> <<[bal |-> 0, val |-> v1], [bal |-> -1, val |-> None]>>)',
        msgs: '{[type |-> "2b", acc |-> a1, bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2b", acc |-> a2, bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2a", bal |-> 1, slot |-> 1, val |-> v2]}',
      },
      mutants: ['ReplicatedLog!Inv:NamedSafe(k,state)→dropped'],
    },
    {
      title: 'Inv: two proposals for a slot in one ballot',
      module: 'ReplicatedLog',
      call: 'Inv',
      state: {
        msgs: '{[type |-> "2a", bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2a", bal |-> 0, slot |-> 1, val |-> v2]}',
      },
      mutants: ['ReplicatedLog!Inv:OneCommandPerBallot(k,state)→dropped'],
    },
    {
      title: 'Inv: a promise for a ballot outside Ballot',
      module: 'ReplicatedLog',
      call: 'Inv',
      state: { maxBal: '(a1 :> -1 @@ a2 :> 7)' },
      mutants: [
        'ReplicatedLog!Inv:TypeOK(k,state)→dropped',
        'ReplicatedLog!Inv:return TypeOK(k,state)&&Agreement(k,…&&VotesKept(k,state)→TRUE',
      ],
    },
    {
      title: 'Inv: a vote that is missing from accepted',
      module: 'ReplicatedLog',
      call: 'Inv',
      state: { msgs: '{[type |-> "2b", acc |-> a2, bal |-> 0, slot |-> 1, val |-> v1]}' },
      mutants: ['ReplicatedLog!Inv:VotesKept(k,state)→dropped'],
    },
    {
      title: 'a vote that is missing from accepted',
      module: 'ReplicatedLog',
      call: 'VotesKept',
      state: { msgs: '{[type |-> "2b", acc |-> a2, bal |-> 0, slot |-> 1, val |-> v1]}' },
      mutants: [
        'ReplicatedLog!VotesKept:()=>W.size===0?equal(r,NoVote(k)):W.…(W,(w)=>w[0]<=r.bal)→dropped',
        'ReplicatedLog!VotesKept:forAll(k.Acceptor)→exists',
        'ReplicatedLog!VotesKept:forAll(k.Slot)→exists',
        'ReplicatedLog!VotesKept:return forAll(k.Acceptor,(a)=>forAll…)=>w[0]<=r.bal));}))→TRUE',
        'ReplicatedLog!VotesKept:return implies(s>at(state.base,a),()…W,(w)=>w[0]<=r.bal))→TRUE',
      ],
    },
    {
      title: 'a stored vote for the wrong command',
      module: 'ReplicatedLog',
      call: 'VotesKept',
      state: {
        accepted:
          '(a1 :> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>> @@ a2 :> <<[bal |-> 0, val |-> v2], [bal |-> -1, val |-> None]>>)',
        msgs: '{[type |-> "2b", acc |-> a2, bal |-> 0, slot |-> 1, val |-> v1]}',
      },
      mutants: ['ReplicatedLog!VotesKept:W.has([r.bal,r.val])→dropped'],
    },
    {
      title: 'a stored vote that is not the last one',
      module: 'ReplicatedLog',
      call: 'VotesKept',
      state: {
        accepted:
          '(a1 :> <<[bal |-> -1, val |-> None], [bal |-> -1, val |-> None]>> @@ a2 :> <<[bal |-> 0, val |-> v1], [bal |-> -1, val |-> None]>>)',
        msgs: '{[type |-> "2b", acc |-> a2, bal |-> 0, slot |-> 1, val |-> v1], [type |-> "2b", acc |-> a2, bal |-> 1, slot |-> 1, val |-> v2]}',
      },
      mutants: [
        'ReplicatedLog!VotesKept:forAll(W)→exists',
        'ReplicatedLog!VotesKept:forAll(W)→the first only',
        'ReplicatedLog!VotesKept:forAll(W,(w)=>w[0]<=r.bal)→dropped',
      ],
    },
  ]),
  ...logWitnesses(impliedReason, [
    {
      module: 'ReplicatedLog',
      call: 'Inv',
      state: { base: '(a1 :> 0 @@ a2 :> 1)' },
      beneath: 'ReplicatedLog!Inv:ForgottenExecuted(k,state)→dropped',
      mutants: ['ReplicatedLog!Inv:ForgottenChosen(k,state)→dropped'],
    },
  ]),
];
