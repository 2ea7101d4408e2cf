import { filesOf } from '../content.js';
import type { Files } from '../exercise.js';
import type { Reference } from '../graders/definitions.js';

export const consensusFiles: Files = filesOf('specs/Consensus.tla');
export const votingFiles: Files = filesOf('specs/Consensus.tla', 'specs/Voting.tla');
export const paxosFiles: Files = { ...votingFiles, ...filesOf('specs/Paxos.tla') };

/** The CONSTANTS of a model with two values and three acceptors, any two of which are a quorum. */
export function constants({
  ballots,
  hasNone,
}: {
  readonly ballots?: number;
  readonly hasNone?: true;
}): string {
  return [
    'CONSTANTS',
    'Value = {v1, v2}',
    'Acceptor = {a1, a2, a3}',
    'Quorum = {{a1, a2}, {a1, a3}, {a2, a3}}',
    ...(ballots === undefined
      ? []
      : [`Ballot = {${Array.from({ length: ballots }, (_, b) => b).join(', ')}}`]),
    ...(hasNone ? ['None = None'] : []),
  ].join('\n    ');
}

/** A cfg file with which the learner can run `synod explore` or `synod page` on a module. */
export function cfgFile(module: string, constantsSection: string, invariant?: string): Files {
  const checks = invariant === undefined ? '' : `INVARIANT ${invariant}\n`;
  return { [`${module}.cfg`]: `${constantsSection}\nINIT Init\nNEXT Next\n${checks}CHECK_DEADLOCK FALSE\n` };
}

/** Quorums of different sizes, which no count of acceptors describes. */
const unevenQuorums = `CONSTANTS
    Value = {v1, v2}
    Acceptor = {a1, a2, a3, a4}
    Quorum = {{a1, a2}, {a2, a3, a4}}`;

/** With one acceptor, a model can afford more values, and ballots in any order. */
const oneAcceptor = (ballots: string): string => `CONSTANTS
    Value = {v1, v2, v3}
    Acceptor = {a1}
    Quorum = {{a1}}
    Ballot = ${ballots}`;

/** Far too large to explore, so HighBallots.tla selects the runs. */
const highBallots = `CONSTANTS
    Value = {v1, v2}
    Acceptor = {a1, a2, a3, a4, a5}
    Quorum = {{a1, a2, a3}, {a1, a2, a5}, {a1, a3, a5}, {a2, a3, a4}, {a3, a4, a5}}
    Ballot = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12}`;

const highBallotFiles = filesOf('models/HighBallots.tla');
const inSelectedRuns = (call: string): string =>
  `LET GradingRuns == INSTANCE HighBallots IN GradingRuns!${call}`;
const withBallotZero = (section: string): string => `${section}\n    Ballot = {0}`;
const withNone = (section: string): string => `${section}\n    None = None`;

export const oneBallotVoting: Reference = {
  module: 'OneBallot',
  files: {},
  constants: constants({}),
  variants: [{ constants: unevenQuorums }],
};

export const consensus: Reference = {
  module: 'Consensus',
  files: consensusFiles,
  constants: 'CONSTANTS Value = {v1, v2, v3}',
  variants: [{ constants: 'CONSTANTS Value = {red, blue}' }],
};

export const voting: Reference = {
  module: 'Voting',
  files: { ...votingFiles, ...highBallotFiles },
  constants: constants({ ballots: 3 }),
  variants: [
    { constants: withBallotZero(unevenQuorums) },
    { constants: oneAcceptor('{0, 1, 2, 3}') },
    { constants: highBallots, constraint: inSelectedRuns('InVotingRun(votes, maxBal)') },
  ],
};

export const paxos: Reference = {
  module: 'Paxos',
  files: { ...paxosFiles, ...highBallotFiles },
  constants: constants({ ballots: 2, hasNone: true }),
  variants: [
    { constants: withNone(withBallotZero(unevenQuorums)) },
    { constants: withNone(oneAcceptor('{0, 1, 2}')) },
    { constants: withNone(highBallots), constraint: inSelectedRuns('InPaxosRun(msgs)') },
  ],
};

/**
 * Only a third ballot can receive promises that report different votes. To keep that model small, all ballots start
 * before the first promise, only one quorum takes part in ballot 0, ballot 2 gets promises only once both lower
 * ballots have a vote, and a run ends with the proposal of ballot 2.
 */
export const paxosWithThreeBallots: Reference = {
  ...paxos,
  constants: constants({ ballots: 3, hasNone: true }),
  constraint: String.raw`\A m \in msgs :
     /\ m.type = "1b" => /\ \A b \in Ballot : [type |-> "1a", bal |-> b] \in msgs
                         /\ m.bal = 0 => m.acc \in (CHOOSE Q \in Quorum : TRUE)
                         /\ m.bal = 2 => \A b \in 0..1 : \E n \in msgs : n.type = "2b" /\ n.bal = b
     /\ m.type = "2a" => m.bal < 2
     /\ m.type = "2b" /\ m.bal = 0 => m.acc \in (CHOOSE Q \in Quorum : TRUE)`,
};
