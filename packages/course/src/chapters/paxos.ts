import { key, type TlaValue } from '@synod/tla';
import { durableAcceptor, volatileAcceptor } from '../code/acceptor-runs.js';
import { workingCluster } from '../code/cluster-runs.js';
import { exactLearner } from '../code/learner.js';
import type { Message } from '../code/plain.js';
import { toPlain } from '../code/plain.js';
import { withProgram } from '../code/program.js';
import { safeProposer } from '../code/proposer.js';
import { usefulRecorder } from '../code/recorder.js';
import { sameSuccessors } from '../code/transcription.js';
import { filesOf } from '../content.js';
import type { Exercise } from '../exercise.js';
import { enoughFairness, sameSteps, sameValue } from '../graders/definitions.js';
import { quiz } from '../graders/quiz.js';
import type { State } from '../model.js';
import { paxosValidator } from '../traces.js';
import { cfgFile, constants, paxos, paxosFiles, paxosWithThreeBallots } from './models.js';

const traceAdvice = {
  'a.ndjson': "Track each acceptor's maxBal, and compare it with the ballot of each vote.",
  'b.ndjson':
    "Compare each promise with its sender's earlier votes. A later line may look wrong only because of it.",
  'c.ndjson':
    'For each proposal, list the promises for its ballot. Which reported vote has the highest ballot?',
};

/** Names the two reports that matter, if a proposal has the value of a reported vote that is not the highest. */
function outvotedReport([ballot, value = '']: readonly TlaValue[], { msgs = [] }: State): string | undefined {
  const reports = (toPlain(msgs) as readonly Message[])
    .filter(({ bal, mbal = -1 }) => bal === ballot && mbal >= 0)
    .toSorted((a, b) => Number(b.mbal) - Number(a.mbal));
  const [highest] = reports;
  const taken = reports.find(({ mval }) => mval === key(value));
  if (taken === undefined || highest === undefined || taken === highest) return undefined;
  return [
    `Your Phase2a proposes ${taken.mval}, which is a reported vote, but not the highest. Among the promises for ballot ${taken.bal}:`,
    ...[taken, highest].map(({ acc, mbal, mval }) => `  ${acc} reports ${mval} in ballot ${mbal}`),
    `Ballot ${highest.mbal} may have chosen ${highest.mval}, so only that value is safe.`,
  ].join('\n');
}

export const paxosExercises: readonly Exercise[] = [
  {
    name: 'votes',
    title: 'Write the refinement mapping to Voting',
    file: 'MyVotes.tla',
    given: {},
    hints: [
      'votes is a function: [a \\in Acceptor |-> ...]. The variables maxVBal and maxVal hold only the last vote, so use msgs.',
      'Filter with {m \\in msgs : ...}, then map with {<<m.bal, m.val>> : m \\in ...}. Test m.type first: a 1a message has no field acc.',
    ],
    grader: sameValue(paxos, ['votes']),
  },
  {
    name: 'phase2a',
    title: 'Complete Phase2a',
    file: 'MyPaxos.tla',
    given: cfgFile('MyPaxos', paxos.constants),
    hints: [
      'Condition 1 starts with ~ \\E m \\in msgs : and tests m.type first. Conditions 2 and 3 are both inside one \\E Q \\in Quorum :',
      'Condition 2: \\A a \\in Q : \\E m \\in Promises(Q, b) : ...',
      'Condition 3 is a disjunction. Either Reports(Q, b) = {}, or it has an m with m.mval = v whose mbal is >= that of every other.',
    ],
    grader: sameSteps(
      paxosWithThreeBallots,
      'vars',
      [['Phase2a(b, v)', 'b \\in Ballot, v \\in Value']],
      outvotedReport,
    ),
  },
  {
    name: 'faulty-line',
    title: 'Find the faulty line in three traces',
    file: 'faulty-line.txt',
    given: filesOf(...Object.keys(traceAdvice).map((file) => `models/${file}`)),
    hints: [
      'Keep a table of maxBal and the last vote of each acceptor, and update it line by line.',
      'One trace has a broken promise, one a promise that hides a vote, and one a proposal of the wrong value.',
    ],
    grader: quiz(async ({ files }) => {
      const validate = await paxosValidator();
      return Promise.all(
        Object.entries(traceAdvice).map(async ([file, advice]) => {
          const { divergence } = await validate(file, files[file] ?? '');
          return { expected: [String(divergence?.first.line)], advice };
        }),
      );
    }),
  },
];

const types = filesOf('models/types.ts');

export const transcriptionExercises: readonly Exercise[] = [
  {
    name: 'transcribe-phase2b',
    title: 'Transcribe Phase2b',
    file: 'phase2b.ts',
    given: types,
    hints: [
      '\\E m \\in msgs is a for loop, and each guard inside it is "if (!(guard)) continue". Yield once for every message that passes.',
      '[maxBal EXCEPT ![a] = m.bal] is { ...s.maxBal, [a]: m.bal }, and Send(x) is msgs: [...s.msgs, x].',
    ],
    grader: withProgram(sameSuccessors([paxos, ['Phase2b']])),
  },
  {
    name: 'transcribe-phase2a',
    title: 'Transcribe Phase2a',
    file: 'phase2a.ts',
    given: types,
    hints: [
      'A set filter is filter, \\A is every, and an \\E in a guard is some. Each LET definition is a const.',
      'Loop over k.Quorum, and yield for each quorum that passes both guards. Yielding the same state twice does no harm.',
    ],
    grader: withProgram(sameSuccessors([paxosWithThreeBallots, ['Phase2a']])),
  },
  {
    name: 'find-mutants',
    title: 'Find three seeded bugs',
    file: 'paxos.ts',
    given: { ...types, ...filesOf('specs/Paxos.tla') },
    hints: [
      'The grader reports one difference at a time. Read the action that it names beside Paxos.tla, conjunct by conjunct.',
      'Phase1b, Phase2a and Phase2b have one bug each: a wrong field, a wrong quantifier and a missing update.',
    ],
    grader: withProgram(
      sameSuccessors([paxos, ['Phase1a', 'Phase1b', 'Phase2b']], [paxosWithThreeBallots, ['Phase2a']]),
    ),
  },
];

export const systemExercises: readonly Exercise[] = [
  {
    name: 'acceptor',
    title: 'Write an acceptor',
    file: 'acceptor.ts',
    given: types,
    hints: [
      'The message is the m of Phase1b or Phase2b, so no loop is left. Test the guard, and return the new state and the reply.',
      'A 1a needs bal > maxBal, but a 2a only bal >= maxBal. A vote updates all three fields.',
    ],
    grader: withProgram(volatileAcceptor),
  },
  {
    name: 'proposer',
    title: 'Write a proposer',
    file: 'proposer.ts',
    given: types,
    hints: [
      'Ignore a promise for another ballot, and every promise once you have proposed. Count acceptors, not messages.',
      'With promises from more than half of the acceptors, take the one with the highest mbal. If that is -1, use your own value.',
    ],
    grader: withProgram(safeProposer),
  },
  {
    name: 'restart',
    title: 'Survive a restart',
    file: 'durable-acceptor.ts',
    given: types,
    hints: [
      'Both a promise and a vote must be on disk before the reply is sent, so persist comes first in the list of effects.',
      'The simplest record is the whole new state. recover then returns the last record, or the initial state if there is none.',
    ],
    grader: withProgram(durableAcceptor),
  },
  {
    name: 'record-trace',
    title: 'Record a trace',
    file: 'record.ts',
    given: types,
    hints: [
      'Each type of message is sent by one action. The parameters have the names of Paxos.tla: b, a, b and v, a.',
      "Phase1b(a) does not say what the promise reported. Add state: { msgs: { '#contains': [message] } } to the event.",
    ],
    grader: withProgram(usefulRecorder),
  },
  {
    name: 'learner',
    title: 'Write a learner',
    file: 'learner.ts',
    given: types,
    since: '1.6.0',
    hints: [
      'Keep every vote, because a late one can still complete an old ballot.',
      'Count the different acceptors among the votes whose ballot is that of the message. Equal values are not enough.',
    ],
    grader: withProgram(exactLearner),
  },
  {
    name: 'cluster',
    title: 'Run your cluster',
    file: 'next-ballot.ts',
    given: types,
    uses: ['proposer.ts', 'durable-acceptor.ts', 'learner.ts'],
    since: '1.6.0',
    hints: [
      'Write one record for each ballot that you start. The records then say which ballot is next.',
      "Return two effects: a persist, and then a send of { type: '1a', bal }.",
    ],
    grader: withProgram(workingCluster),
  },
];

const oneBallot = constants({ ballots: 1, hasNone: true }).replace(
  'None = None',
  'None = None\n    Running = {a1, a2}',
);

export const proofExercises: readonly Exercise[] = [
  {
    name: 'inductive-invariant',
    title: 'Strengthen an invariant until it is inductive',
    file: 'OneBallot.tla',
    given: cfgFile('OneBallot', constants({}), 'Inv'),
    hints: [
      'Look at the state before the failing step, and say in words why no run reaches it. That sentence is your next conjunct.',
      'Three facts are needed. One links decided to votes, one limits the votes of an acceptor, and one links votes to voted.',
      'A decided value has the votes of a quorum. An acceptor has votes for at most one value. An acceptor with a vote is in voted.',
    ],
  },
  {
    name: 'fairness',
    title: 'Find the fairness that progress needs',
    file: 'Progress.tla',
    given: {
      ...paxosFiles,
      'Progress.cfg': `${oneBallot}\nSPECIFICATION FairPaxos\nPROPERTY Success\nCHECK_DEADLOCK FALSE\n`,
    },
    hints: [
      'Start with WF_vars(Phase1a(0)), and see where the run stops next.',
      'Each of the four phases needs a condition. For the acceptors, write \\A a \\in Running : WF_vars(...). For the proposal, put \\E v \\in Value inside WF_vars.',
    ],
    grader: enoughFairness(oneBallot, 'Running'),
  },
];
