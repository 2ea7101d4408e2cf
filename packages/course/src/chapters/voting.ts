import { key, parseValue } from '@synod/tla';
import { filesOf, textOf } from '../content.js';
import type { Exercise, Files } from '../exercise.js';
import { sameValue } from '../graders/definitions.js';
import { quiz } from '../graders/quiz.js';
import { runReaches, twoValuesIn } from '../graders/run.js';
import { lastOf, Stepper } from '../stepper.js';
import { cfgFile, consensusFiles, constants, voting, votingFiles } from './models.js';

const openVoting = (): Promise<Stepper> =>
  Stepper.open({ root: 'Voting', files: votingFiles, cfg: `${voting.constants}\nINIT Init\nNEXT Next` });

/** For each diagram of safe-values.txt: each acceptor's votes and maxBal, the ballot in question, and advice. */
const diagrams = [
  [['{}', '{}', '{}'], [1, 1, -1], 1, 'Find a quorum whose members can no longer vote in ballot 0.'],
  [['{}', '{}', '{}'], [1, 0, -1], 1, 'a2 and a3 are a quorum. What could they still do in ballot 0?'],
  [
    ['{<<0, v1>>}', '{}', '{}'],
    [1, 1, -1],
    1,
    'a3 can still vote in ballot 0. Which value could that get chosen?',
  ],
  [['{<<0, v1>>}', '{}', '{}'], [1, 1, 1], 1, 'Can any value still get a second vote in ballot 0?'],
  [
    ['{<<0, v1>>}', '{<<1, v2>>}', '{}'],
    [2, 2, 1],
    2,
    'Check ballots 0 and 1 separately. A safe value passes both.',
  ],
] as const;

const byAcceptor = (values: readonly (string | number)[]): string =>
  `(${values.map((value, index) => `a${index + 1} :> ${value}`).join(' @@ ')})`;

const diagramStates = diagrams.map(([votes, maxBal, ballot, advice]) => ({
  state: { votes: byAcceptor(votes), maxBal: byAcceptor(maxBal) },
  ballot,
  advice,
}));

/** Voting, with one guard of VoteFor turned into a comment. */
function votingWithout(...guard: readonly string[]): Files {
  const lines = guard.map((line) => `   ${line}\n`).join('');
  const module = textOf('specs/Voting.tla');
  if (!module.includes(lines)) throw new Error(`VoteFor has no guard ${lines}`);
  const comment = guard.map((line) => `   \\* REMOVED: ${line}\n`).join('');
  return {
    ...consensusFiles,
    'Voting.tla': module.replace(lines, () => comment),
    ...cfgFile('Voting', voting.constants),
  };
}

const twoChosen = twoValuesIn('chosen', 'chosen');

export const votingExercises: readonly Exercise[] = [
  {
    name: 'safe-values',
    title: 'Mark the safe values',
    file: 'safe-values.txt',
    given: {},
    diagrams: diagramStates,
    hints: [
      'v is safe at b if each lower ballot has a quorum in which every member has voted for v, or can no longer vote.',
      'An acceptor that may still vote shows nothing. If two acceptors can no longer vote in a ballot, it rules out no value.',
    ],
    grader: quiz(async () => {
      const { evaluator } = await openVoting();
      return diagramStates.map(({ state: { votes, maxBal }, ballot, advice }) => {
        const state = { votes: parseValue(votes), maxBal: parseValue(maxBal) };
        const isSafe = (value: string): boolean =>
          evaluator.evaluate('SafeAt', state, [ballot, parseValue(value)]) === true;
        return { expected: ['v1', 'v2'].filter(isSafe), advice };
      });
    }),
  },
  {
    name: 'shows-safe-at',
    title: 'Write ShowsSafeAt',
    file: 'MyShowsSafeAt.tla',
    given: {},
    hints: [
      'There are two conjuncts: \\A a \\in Q : ... for the promises, and \\E c \\in -1..(b-1) : ... for the votes.',
      'Under \\E c there are two more. "Unless c is -1" is an implication: (c # -1) => \\E a \\in Q : ...',
      'The ballots strictly between c and b are (c+1)..(b-1). Quantify over them and over Q, and use DidNotVoteAt.',
    ],
    grader: sameValue(voting, ['ShowsSafeAt(Q, b, v)', 'Q \\in Quorum, b \\in Ballot, v \\in Value']),
  },
  {
    name: 'unsafe-vote',
    title: 'Vote for a value that is not safe',
    file: 'unsafe-vote.txt',
    given: votingWithout('/\\ \\E Q \\in Quorum : ShowsSafeAt(Q, b, v)'),
    hints: [
      'Without this guard, a ballot ignores all lower ballots.',
      'Choose v1 in ballot 0, and then v2 in ballot 1. Four votes are enough.',
    ],
    grader: runReaches('Voting', twoChosen),
  },
  {
    name: 'broken-promise',
    title: 'Break a promise',
    file: 'broken-promise.txt',
    given: votingWithout('/\\ maxBal[a] <= b'),
    hints: [
      'Ballot 1 relies on promises that nothing more happens in ballot 0. So use the ballots in the opposite order.',
      'Raise maxBal to 1 for a1 and a2, and let them choose v2 in ballot 1. Every value is safe at ballot 0.',
    ],
    grader: runReaches('Voting', twoChosen),
  },
  {
    name: 'split-ballot',
    title: 'Put two values in one ballot',
    file: 'split-ballot.txt',
    given: votingWithout(
      '/\\ \\A c \\in Acceptor \\ {a} :',
      '      \\A vt \\in votes[c] : (vt[1] = b) => (vt[2] = v)',
    ),
    hints: [
      'Each acceptor still votes once per ballot, so ballot 0 cannot choose two values. But it can mislead ballot 1.',
      'In ballot 0, let a1 and a2 choose v1, and let a3 vote for v2. A quorum that contains a3 then shows v2 safe at ballot 1.',
      'A vote in ballot b needs a quorum with maxBal >= b, also for b = 0. So each ballot starts with two IncreaseMaxBal steps.',
    ],
    grader: runReaches('Voting', twoChosen),
  },
];

/** The run of step-or-stutter.txt, after the promises for ballot 0. */
const labelledRun = [
  ['VoteFor(a1, 0, v1)', 'Is one vote a quorum?'],
  ['IncreaseMaxBal(a2, 1)', 'Does chosen depend on maxBal?'],
  ['IncreaseMaxBal(a1, 1)', 'Does chosen depend on maxBal?'],
  ['VoteFor(a2, 1, v1)', 'v1 has two votes now. Are they in the same ballot?'],
  ['VoteFor(a3, 0, v1)', 'Count the votes in ballot 0. Does it matter that a1 has moved on?'],
  ['VoteFor(a1, 1, v1)', 'Ballot 1 has a quorum now. Compare chosen before and after.'],
] as const;

export const refinementExercises: readonly Exercise[] = [
  {
    name: 'step-or-stutter',
    title: 'Label each step as a step or a stutter',
    file: 'step-or-stutter.txt',
    given: {},
    hints: [
      'Draw the ballot diagram, and compute chosen after each step.',
      'chosen changes at most once in any run.',
    ],
    grader: quiz(async () => {
      const stepper = await openVoting();
      const [run = []] = stepper.follow([
        'IncreaseMaxBal(a1, 0)',
        'IncreaseMaxBal(a2, 0)',
        ...labelledRun.map(([label]) => label),
      ]);
      const chosenAfter = (steps: number): string =>
        key(stepper.evaluator.evaluate('chosen', stepper.state(lastOf(run.slice(0, steps + 1)))));
      return labelledRun.map(([, advice], index) => ({
        expected: [chosenAfter(index + 2) === chosenAfter(index + 3) ? 'stutter' : 'step'],
        advice: `Answer step or stutter. ${advice}`,
      }));
    }),
  },
  {
    name: 'chosen',
    title: 'Write the refinement mapping to Consensus',
    file: 'MyChosen.tla',
    given: {},
    hints: [
      'chosen is a subset of Value, so it has the form {v \\in Value : ...}.',
      'There is a ballot, and there is a quorum, such that every member voted for v in that ballot: \\E, \\E, \\A, in this order.',
    ],
    grader: sameValue({ ...voting, constants: constants({ ballots: 2 }) }, ['chosen']),
  },
  {
    name: 'forgotten-vote',
    title: 'Show why an acceptor cannot forget its votes',
    file: 'forgotten-vote.txt',
    given: {
      ...votingFiles,
      ...filesOf('models/Forgetful.tla'),
      'Forgetful.cfg': `${voting.constants}\nINIT Init\nNEXT ForgetfulNext\nPROPERTY ImplementsConsensus\nCHECK_DEADLOCK FALSE\n`,
    },
    hints: [
      'First choose v1 in ballot 0. Then find a quorum that appears never to have voted.',
      'If a1 and a2 chose v1 and a1 forgets, then a1 and a3 can promise ballot 1 and show every value safe.',
    ],
    grader: runReaches('Forgetful', twoChosen),
  },
];
