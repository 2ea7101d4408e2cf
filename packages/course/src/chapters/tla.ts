import { filesOf } from '../content.js';
import type { Exercise } from '../exercise.js';
import { catchesBugs, sameSteps } from '../graders/definitions.js';
import { quiz } from '../graders/quiz.js';
import { lastOf, Stepper } from '../stepper.js';
import { cfgFile } from './models.js';

const threads = 'CONSTANTS Thread = {t1, t2, t3}';
const lock = filesOf('models/Lock.tla');
const counters = 'CONSTANTS Gate = {north, south}\n          Limit = 2';

const lockRuns = [
  [[], 'Initially every thread is idle. Which action has a guard that an idle thread satisfies?'],
  [['Request(t1)'], 'Check all three actions for both threads. t1 is waiting, and t2 is idle.'],
  [['Request(t1)', 'Request(t2)'], 'The lock is free. Does any guard say that the first to ask goes first?'],
  [['Request(t1)', 'Request(t2)', 'Acquire(t2)'], 'Acquire has two guards, and both must be true.'],
] as const;

export const tlaExercises: readonly Exercise[] = [
  {
    name: 'enabled-steps',
    title: 'Predict the enabled steps',
    file: 'enabled-steps.txt',
    given: { ...lock, ...cfgFile('Lock', 'CONSTANTS Thread = {t1, t2}') },
    hints: [
      'Write down pc and locked after each step. A step is enabled if its conjuncts without a prime are true.',
      'Next has six candidates: Request, Acquire and Release, each for t1 and t2. The answer to A is: Request(t1), Request(t2)',
    ],
    grader: quiz(async ({ files }) => {
      const stepper = await Stepper.open({ root: 'Lock', files, cfg: files['Lock.cfg'] ?? '' });
      return lockRuns.map(([labels, advice]) => ({
        expected: stepper
          .follow(labels)
          .flatMap((run) => stepper.stepsFrom(lastOf(run)).map(({ label }) => label)),
        advice,
      }));
    }),
  },
  {
    name: 'counter',
    title: 'Finish a counter',
    file: 'Counter.tla',
    given: cfgFile('Counter', counters),
    hints: [
      'An action has guards, which have no prime, and gives every variable its next value. Close shows the form.',
      '[count EXCEPT ![g] = 7] is count with a new value at g. Enter leaves open as it is, and must say so: UNCHANGED open.',
      'Reset sets every gate at once. Init has the expression for a function that is 0 everywhere. "Not" is written ~.',
    ],
    grader: sameSteps(
      {
        module: 'FinishedCounter',
        files: filesOf('models/FinishedCounter.tla'),
        constants: counters,
        variants: [{ constants: 'CONSTANTS Gate = {north, south, east} Limit = 3' }],
      },
      '<<count, open>>',
      [['Enter(g)', 'g \\in Gate'], ['Reset']],
    ),
  },
  {
    name: 'lock-invariant',
    title: 'Write an invariant that catches a lock bug',
    file: 'LockInvariant.tla',
    given: lock,
    hints: [
      'Join two conjuncts with /\\. The first is about every pair of threads, so it starts with \\A s, t \\in Thread :',
      '\\A s, t also covers the case s = t. "If both hold the lock, they are the same thread" is an implication, =>.',
      'The second conjunct is an equivalence: locked <=> \\E t \\in Thread : ...',
    ],
    grader: catchesBugs(
      { module: 'FaultyLocks', files: filesOf('models/FaultyLocks.tla'), constants: threads },
      'Safe',
      {
        NextWithoutTest: 'Acquire does not test locked, so that two threads can hold the lock',
        NextWithoutUnlock: 'Release leaves locked TRUE, although no thread holds the lock',
        NextWithoutLock: 'a single thread can hold the lock while locked is FALSE',
      },
    ),
  },
];
