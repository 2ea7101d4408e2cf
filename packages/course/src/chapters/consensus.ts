import { withProgram } from '../code/program.js';
import { sameSuccessors } from '../code/transcription.js';
import { filesOf } from '../content.js';
import type { Exercise } from '../exercise.js';
import { sameSteps } from '../graders/definitions.js';
import { blocked, runReaches, twoValuesIn } from '../graders/run.js';
import { cfgFile, consensus } from './models.js';

export const consensusExercises: readonly Exercise[] = [
  {
    name: 'consensus-next',
    title: 'Specify consensus',
    file: 'MyConsensus.tla',
    given: cfgFile('MyConsensus', consensus.constants),
    hints: [
      'Next needs a guard that is true only while nothing is chosen, and a next value for chosen.',
      '\\E v \\in Value : ... allows one step for each value. chosen is a set, so its next value is {v}, not v.',
    ],
    grader: sameSteps(consensus, 'chosen', [['Next']]),
  },
  {
    name: 'consensus-generator',
    title: 'Write consensus as a generator',
    file: 'consensus.ts',
    given: {},
    hints: [
      'A guard is an early return, \\E is a for loop, and the primed variables are the state that you yield.',
      'Yield a new object for each value: yield { chosen: [v] }. Do not change s.',
    ],
    grader: withProgram(sameSuccessors([consensus, ['Next']])),
  },
];

const studyModel = (module: string): Exercise['given'] => ({
  ...filesOf('specs/Study.tla', `specs/${module}.tla`),
  ...cfgFile(
    module,
    'CONSTANTS\n    Value = {red, blue}\n    Node = {n1, n2, n3}\n    Faults = 1\n    Favourite = {red, n1}\n    None = None',
    'Agreement',
  ),
});

export const failureExercises: readonly Exercise[] = [
  {
    name: 'break-failover',
    title: 'Break leader failover',
    file: 'failover.txt',
    given: studyModel('Failover'),
    hints: [
      'TimeOut does not require that the leader has crashed, and the old leader does not step down.',
      'Let n1 store red. Let n2 take over before it hears of red, and store blue. Then query each value.',
    ],
    grader: runReaches('Failover', twoValuesIn('Answers', 'answered')),
  },
  {
    name: 'block-majority',
    title: 'Block majority voting with one crash',
    file: 'majority.txt',
    given: studyModel('Majority'),
    hints: [
      'A vote never changes, and a value needs two votes on nodes that are up.',
      'Split the votes of two nodes, so that the third must break the tie.',
    ],
    grader: runReaches('Majority', blocked),
  },
  {
    name: 'break-revote',
    title: 'Break revoting',
    file: 'revote.txt',
    given: studyModel('Revote'),
    hints: [
      'A node that times out does not know whether a client has already seen its vote.',
      'Give red two votes and query it. Then move votes until blue has two, and query again.',
    ],
    grader: runReaches('Revote', twoValuesIn('Answers', 'answered')),
  },
];
