// What reports say about the rules. The TLA+ modules decide whether one holds, except for `stepBelowVote`.

interface RuleDescription {
  readonly requirement: string;
  /** The logging mistakes that make a correct program violate it. */
  readonly loggingHint: string;
  /** `other nodes`: further lines of other nodes could satisfy it. `own lines`: it depends on one acceptor's order. */
  readonly dependsOn: 'other nodes' | 'own lines' | 'configurations' | 'nothing';
  /** Whether it only protects agreement, so that a trace may waive it. */
  readonly isWaivable: boolean;
}

export type RuleName =
  | 'Agreement'
  | 'GroupsAgree'
  | 'ChosenByQuorum'
  | 'WasRequested'
  | 'FirstBallotIsLowest'
  | 'OneValuePerBallot'
  | 'KeepsEarlierValue'
  | 'WasProposed'
  | 'KeepsPromise'
  | 'PromisesIncrease'
  | 'ReportsHighestVote'
  | 'PromisedByQuorum'
  | 'AdoptsHighestVote'
  | 'VotesIncrease'
  | 'ConfigurationAgreement'
  | 'OneConfigurationPerBallot'
  | 'NoOutdatedQuorum'
  | 'KeepsAcceptors';

const misordered =
  'a candidate logs its own promise before that binds its acceptor (log it when phase 1 completes); lines are written when replies are sent, and not in the order of the state changes; the parts of a ballot are not in the order in which the program compares them; independent groups are logged without "group"';

const configurationRule = (requirement: string): RuleDescription => ({
  requirement,
  loggingHint:
    'Configure has the slot of the command, not the first slot that it governs; it is logged before the change is decided, or after a proposal that uses it; each configuration numbers its slots anew (log "group")',
  dependsOn: 'configurations',
  isWaivable: false,
});

export const rules: Readonly<Record<RuleName, RuleDescription>> = {
  Agreement: {
    requirement: 'at most one value is chosen (Paxos Made Simple, section 2.1)',
    loggingHint: 'several slots or runs are logged as one; equal values are serialized differently',
    dependsOn: 'nothing',
    isWaivable: false,
  },
  GroupsAgree: {
    requirement: 'groups that continue one log decide the same value in a slot',
    loggingHint:
      'the groups are shards, or each numbers its slots anew (remove "OneLog"); a value that is discarded after a stop sign is logged as Decide',
    dependsOn: 'nothing',
    isWaivable: false,
  },
  ChosenByQuorum: {
    requirement:
      'a node decides a value only after a quorum has voted for it in one ballot (Paxos Made Simple, section 2.3)',
    loggingHint:
      "a leader's own vote is not logged; Accept is logged after the reply is sent; the value or slot is logged in another form than in Accept",
    dependsOn: 'other nodes',
    isWaivable: false,
  },
  WasRequested: {
    requirement: 'only a value that a client has requested is proposed or decided (validity)',
    loggingHint:
      'Request is logged after the call; a filler value is missing from the constant NoOp; the program wraps or batches requests (log the result as a Request too)',
    dependsOn: 'other nodes',
    isWaivable: false,
  },
  FirstBallotIsLowest: {
    requirement: 'only the lowest of all ballots may skip phase 1',
    loggingHint: 'the constant FirstBallot is wrong; the initial "no ballot" is logged as a promise',
    dependsOn: 'nothing',
    isWaivable: true,
  },
  OneValuePerBallot: {
    requirement: 'at most one value is proposed in a ballot (Paxos Made Simple, section 2.2)',
    loggingHint:
      "the ballot lacks the proposer's id; the slot is missing; equal values are serialized differently",
    dependsOn: 'nothing',
    isWaivable: true,
  },
  KeepsEarlierValue: {
    requirement: 'no other value has been or can still be chosen in a lower ballot (Paxos Made Simple, P2b)',
    loggingHint:
      "the client's value is logged instead of the one that is sent; a vote is logged before it is durable; the value includes its ballot",
    dependsOn: 'other nodes',
    isWaivable: true,
  },
  WasProposed: {
    requirement: 'an acceptor votes only for the value that was proposed in that ballot',
    loggingHint:
      "Propose is logged after sending, or after the leader's own vote; a proposer's file is missing; a value copied during catch-up is logged as Accept (log Decide)",
    dependsOn: 'other nodes',
    isWaivable: true,
  },
  KeepsPromise: {
    requirement: 'an acceptor does not vote in a ballot below its promise (Paxos Made Simple, P1a)',
    loggingHint: `a rejection, or a value copied during catch-up, is logged as Accept; ${misordered}`,
    dependsOn: 'own lines',
    isWaivable: true,
  },
  PromisesIncrease: {
    requirement:
      "an acceptor's promise never decreases, even across a restart (Paxos Made Simple, section 2.2)",
    loggingHint: `a rejection is logged as a promise; a promise is logged before it is durable; ${misordered}`,
    dependsOn: 'own lines',
    isWaivable: true,
  },
  ReportsHighestVote: {
    requirement: "a promise reports the acceptor's highest vote (Paxos Made Simple, section 2.2)",
    loggingHint:
      'a PromiseAll covers only some slots (log "from" or "to"); a placeholder for no vote, such as ballot 0, is logged as a vote; Accept is missing, or is logged before it is durable; the value is logged in another form than in Accept',
    dependsOn: 'own lines',
    isWaivable: false,
  },
  PromisedByQuorum: {
    requirement: 'a proposer waits until a quorum has promised its ballot (Paxos Made Simple, section 2.2)',
    loggingHint:
      "a proposer's own promise is not logged; a promise is logged after the reply is sent; a promise for all slots is logged as Promise (log PromiseAll)",
    dependsOn: 'other nodes',
    isWaivable: true,
  },
  AdoptsHighestVote: {
    requirement: 'a proposer adopts the highest vote in its quorum of promises (Paxos Made Simple, P2c)',
    loggingHint:
      "the client's value is logged instead of the one that is sent; a vote is logged before it is durable",
    dependsOn: 'other nodes',
    isWaivable: true,
  },
  VotesIncrease: {
    requirement:
      'a vote is a promise: an acceptor neither promises nor votes below its own vote, unless its reports show that it remembers the vote',
    loggingHint: `a rejection is logged as a promise; a vote is logged before it is durable; ${misordered}`,
    dependsOn: 'own lines',
    isWaivable: true,
  },
  ConfigurationAgreement: configurationRule('all nodes use the same acceptors for a slot'),
  OneConfigurationPerBallot: configurationRule('a ballot has one set of acceptors in each slot'),
  NoOutdatedQuorum: configurationRule('only the acceptors of a slot choose its value'),
  KeepsAcceptors: configurationRule('the acceptors of a slot do not change once its value is chosen'),
};

/** The rules whose outcome depends on which acceptors a slot or a proposer has. */
export const quorumRules: ReadonlySet<RuleName> = new Set([
  'Agreement',
  'ChosenByQuorum',
  'PromisedByQuorum',
  'KeepsEarlierValue',
  'OneConfigurationPerBallot',
  'NoOutdatedQuorum',
  'KeepsAcceptors',
]);
