import { replicatedCounter } from '../code/counter.js';
import { withProgram } from '../code/program.js';
import { orderedReplica } from '../code/replica.js';
import { safeTakeOver } from '../code/take-over.js';
import { filesOf } from '../content.js';
import type { Exercise } from '../exercise.js';

const common = { given: filesOf('models/log-types.ts'), since: '1.6.0' };

export const logExercises: readonly Exercise[] = [
  {
    ...common,
    name: 'take-over',
    title: 'Take over a log',
    file: 'take-over.ts',
    hints: [
      'Put the votes of all promises into one list. The highest slot in it says how many entries you return.',
      'For each slot, apply the rule of your proposer to the votes for that slot alone. If there is none, use a no-op.',
    ],
    grader: withProgram(safeTakeOver),
  },
  {
    ...common,
    name: 'replica',
    title: 'Execute the log in order',
    file: 'replica.ts',
    hints: [
      'Add the entry to waiting. Then, as long as waiting has an entry for the slot next, execute it and increase next.',
      'One entry can close a gap and release several others, so that is a loop. A no-op or a repeated id increases next too.',
    ],
    grader: withProgram(orderedReplica),
  },
  {
    ...common,
    name: 'replicated-counter',
    title: 'Lead a replicated counter',
    file: 'leader.ts',
    uses: ['take-over.ts', 'replica.ts'],
    hints: [
      'There are four cases: a request or a promise, before or after the quorum. A promise after the quorum changes nothing.',
      'At the quorum, the next free slot is the number of entries that takeOver returns. The waiting requests go there.',
    ],
    grader: withProgram(replicatedCounter),
  },
];
