import { consensus, oneBallotVoting, paxos, paxosWithThreeBallots } from '../chapters/models.js';
import type { Exercise, Files, Grade, Grader } from '../exercise.js';
import { gradeWith } from '../grade.js';
import { inductive } from '../graders/definitions.js';
import { durableAcceptor, volatileAcceptor } from './acceptor-runs.js';
import { withProgram } from './program.js';
import { andProved } from './proof.js';
import { safeProposer } from './proposer.js';
import { usefulRecorder } from './recorder.js';
import { sameSuccessors } from './transcription.js';

/** The graders that run the learner's TypeScript or the prover, by the name of their exercise. */
const graders: { readonly [exercise: string]: Grader } = {
  'consensus-generator': withProgram(sameSuccessors([consensus, ['Next']])),
  'transcribe-phase2b': withProgram(sameSuccessors([paxos, ['Phase2b']])),
  'transcribe-phase2a': withProgram(sameSuccessors([paxosWithThreeBallots, ['Phase2a']])),
  'find-mutants': withProgram(
    sameSuccessors([paxos, ['Phase1a', 'Phase1b', 'Phase2b']], [paxosWithThreeBallots, ['Phase2a']]),
  ),
  acceptor: withProgram(volatileAcceptor),
  proposer: withProgram(safeProposer),
  restart: withProgram(durableAcceptor),
  'record-trace': withProgram(usefulRecorder),
  'inductive-invariant': andProved(inductive(oneBallotVoting)),
};

/** Grades any exercise. This runs the learner's code, which may never return, so call it in a worker. */
export function gradeExercise(exercise: Exercise, files: Files): Promise<Grade> {
  const grader = exercise.grader ?? graders[exercise.name];
  if (grader === undefined) throw new Error(`the exercise ${exercise.name} has no grader`);
  return gradeWith(grader, exercise, files);
}
