/** Exempts definitions from the rule that each has one function of the same name that quotes it exactly. */
export type Exception = {
  /** Each has the form `Module!Name`. */
  readonly definitions: readonly string[];
  readonly reason: string;
} & (
  | { readonly type: 'none' }
  /** The definitions are identical to those of the same names in module `from`, and share their counterparts. */
  | { readonly type: 'taken over'; readonly from: string }
  /** The counterparts have these names. At least one of them quotes the definition. */
  | { readonly type: 'names'; readonly names: readonly string[] }
);

/** The path of this file, for messages. */
export const exceptionsFile = 'tools/selfcheck/specrefs/src/exceptions.ts';

/** The exceptions for this repository. One that is no longer needed is reported as a problem. */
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
      'a temporal formula: `explore` follows Init and Next, whose steps are compared with those that TLC found',
  },
  {
    type: 'none',
    definitions: ['Consensus!Invariance', 'Voting!Invariance', 'Paxos!Invariance'],
    reason: 'a theorem on behaviours: TLC checks Inv, and `synod check` evaluates it in every state',
  },
  {
    type: 'none',
    definitions: ['Voting!Implementation', 'Paxos!Implementation'],
    reason:
      'a theorem on behaviours: TLC checks it, and `synod check` maps every step to the specification above',
  },
  {
    type: 'none',
    definitions: ['Consensus!LiveSpec', 'Paxos!LiveSpec', 'MultiPaxos!LiveSpec'],
    reason: 'a temporal formula: its conjuncts are the premises of the claims in `packages/checker/liveness`',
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
    reason: 'said of whole behaviours: `synod live` checks it on the explored graph, and TLC checks it too',
  },
  {
    type: 'none',
    definitions: [
      'MultiPaxos!VotingStep',
      'MultiPaxos!VotingInEachSlot',
      'ReplicatedLog!VotingStep',
      'ReplicatedLog!VotingInEachSlot',
    ],
    reason: 'said of steps: TLC checks it, and `synod check` maps every step to Voting by `V`, in each slot',
  },
  {
    type: 'none',
    definitions: ['Paxos!vars', 'MultiPaxos!vars', 'ReplicatedLog!vars'],
    reason:
      'only temporal formulas have use for the tuple of the variables: the type `State` has them by name',
  },
  {
    type: 'names',
    definitions: ['Paxos!Message', 'MultiPaxos!Message', 'ReplicatedLog!Message'],
    names: ['Message', 'isMessage'],
    reason: 'a set of records is a type, and a function that tells whether a value belongs to it',
  },
  {
    type: 'names',
    definitions: ['MultiPaxos!Vote'],
    names: ['Vote', 'isVote'],
    reason: 'a set of records is a type, and a function that tells whether a value belongs to it',
  },
  {
    type: 'names',
    definitions: ['ReplicatedLog!Prefix'],
    names: ['isPrefix'],
    reason: 'the set is large, and asked only whether a value belongs to it',
  },
  {
    type: 'taken over',
    definitions: ['Paxos!Value', 'Paxos!Acceptor', 'Paxos!Quorum', 'Paxos!Ballot'],
    from: 'Voting',
    reason: 'the constants of Paxos are those of Voting, and None',
  },
  {
    type: 'taken over',
    definitions: ['Paxos!QuorumAssumption', 'Paxos!BallotAssumption'],
    from: 'Voting',
    reason: '`assumeVoting` holds the constants of Paxos to what Voting assumes',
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
    reason: '`assumeSlots` holds the constants of a log to what Voting assumes',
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
    reason: 'the constants of ReplicatedLog are those of MultiPaxos, and Noop',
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
    reason: 'the module is whole so that it can be read alone, and its code imports what is the same',
  },
];
