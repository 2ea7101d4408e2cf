/**
 * Exempts TLA+ definitions from the rule that each must have exactly one counterpart: a TypeScript function of the same
 * name whose comments quote the definition verbatim.
 */
export type Exception = {
  /** Each has the form `Module!Name`. */
  readonly definitions: readonly string[];
  readonly reason: string;
} & (
  | {
      /** The definitions have no counterpart. */
      readonly type: 'none';
    }
  /** The definitions are copied unchanged from module `from`, and share the originals' counterparts. */
  | { readonly type: 'taken over'; readonly from: string }
  /** The counterparts have these names. At least one of them quotes the definition. */
  | { readonly type: 'names'; readonly names: readonly string[] }
);

/** The path of this file, for messages. */
export const exceptionsFile = 'packages/quotes/src/exceptions.ts';

/** The exceptions for this repository. An unnecessary exception is reported as a problem. */
export const exceptions: readonly Exception[] = [
  {
    type: 'none',
    definitions: [
      'Consensus!Spec',
      'Voting!Spec',
      'Paxos!Spec',
      'Log!Spec',
      'Log!SpecOne',
      'MultiPaxos!Spec',
      'MultiPaxosLeader!LeaderSpec',
      'ReplicatedLog!Spec',
    ],
    reason:
      'a temporal formula; its initial predicate and next-state action are transcribed, and compared with TLC',
  },
  {
    type: 'none',
    definitions: ['Consensus!Invariance', 'Voting!Invariance', 'Paxos!Invariance', 'MultiPaxos!Invariance'],
    reason: 'a temporal theorem; TLC checks Inv, and `synod conform` evaluates it in every state',
  },
  {
    type: 'none',
    definitions: ['Paxos!Induction', 'MultiPaxos!Induction'],
    reason:
      "a temporal theorem; `synod conform` compares the value of InductiveInv with TLC's in every state",
  },
  {
    type: 'none',
    definitions: [
      'Voting!Implementation',
      'Paxos!Implementation',
      'MultiPaxos!Refinement',
      'MultiPaxos!Implementation',
    ],
    reason:
      'a temporal theorem; TLC checks it, and `synod conform` maps every transition to the abstract specification',
  },
  {
    type: 'none',
    definitions: ['Consensus!LiveSpec', 'Paxos!LiveSpec', 'MultiPaxos!LiveSpec'],
    reason:
      'a temporal formula; its conjuncts are the assumptions of the liveness checks in `packages/checker/liveness`',
  },
  {
    type: 'none',
    definitions: [
      'Consensus!Success',
      'Paxos!Success',
      'MultiPaxos!Success',
      'Consensus!Liveness',
      'Paxos!Liveness',
      'MultiPaxos!Liveness',
    ],
    reason: 'a temporal property; both `synod live` and TLC check it on the state graph',
  },
  {
    type: 'none',
    definitions: [
      'MultiPaxos!VotingStep',
      'MultiPaxos!VotingInEachSlot',
      'ReplicatedLog!VotingStep',
      'ReplicatedLog!VotingInEachSlot',
    ],
    reason:
      'an action property; TLC checks it, and `synod conform` maps every transition to Voting through `V`, for each slot',
  },
  {
    type: 'none',
    definitions: ['Paxos!vars', 'MultiPaxos!vars', 'ReplicatedLog!vars'],
    reason:
      'only temporal formulas use the tuple of variables; the `State` type has a field for each variable',
  },
  {
    type: 'names',
    definitions: ['Paxos!Message', 'MultiPaxos!Message', 'ReplicatedLog!Message'],
    names: ['Message', 'isMessage'],
    reason: 'a set of records is transcribed as a type and a membership predicate',
  },
  {
    type: 'names',
    definitions: ['MultiPaxos!Vote'],
    names: ['Vote', 'isVote'],
    reason: 'a set of records is transcribed as a type and a membership predicate',
  },
  {
    type: 'names',
    definitions: ['ReplicatedLog!Prefix'],
    names: ['isPrefix'],
    reason: 'the set is large, and is only used in membership tests',
  },
  {
    type: 'taken over',
    definitions: ['Paxos!Value', 'Paxos!Acceptor', 'Paxos!Quorum', 'Paxos!Ballot'],
    from: 'Voting',
    reason: 'Paxos has the same constants as Voting, plus None',
  },
  {
    type: 'taken over',
    definitions: ['Paxos!QuorumAssumption', 'Paxos!BallotAssumption'],
    from: 'Voting',
    reason: "`assumeVoting` checks the constants of Paxos against Voting's assumptions",
  },
  {
    type: 'taken over',
    definitions: [
      'MultiPaxos!QuorumAssumption',
      'MultiPaxos!BallotAssumption',
      'ReplicatedLog!QuorumAssumption',
      'ReplicatedLog!BallotAssumption',
    ],
    from: 'Voting',
    reason: "`assumeSlots` checks the constants of the log modules against Voting's assumptions",
  },
  {
    type: 'taken over',
    definitions: [
      'ReplicatedLog!Command',
      'ReplicatedLog!Acceptor',
      'ReplicatedLog!Quorum',
      'ReplicatedLog!Ballot',
      'ReplicatedLog!Slot',
      'ReplicatedLog!None',
    ],
    from: 'MultiPaxos',
    reason: 'ReplicatedLog has the same constants as MultiPaxos, plus Noop',
  },
  {
    type: 'taken over',
    definitions: [
      'ReplicatedLog!SlotAssumption',
      'ReplicatedLog!NoVote',
      'ReplicatedLog!Vote',
      'ReplicatedLog!Send',
      'ReplicatedLog!Promises',
      'ReplicatedLog!Answered',
      'ReplicatedLog!Reported',
      'ReplicatedLog!Named',
      'ReplicatedLog!VotesIn',
      'ReplicatedLog!V',
      'ReplicatedLog!Chosen',
      'ReplicatedLog!Ready',
      'ReplicatedLog!log',
      'ReplicatedLog!LastSlot',
      'ReplicatedLog!L',
      'ReplicatedLog!Agreement',
      'ReplicatedLog!OneCommandPerBallot',
      'ReplicatedLog!NamedSafe',
    ],
    from: 'MultiPaxos',
    reason: 'the module repeats the definition to be self-contained, and the TypeScript code imports it',
  },
];
