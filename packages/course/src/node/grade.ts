import { oneBallotVoting } from '../chapters/models.js';
import type { Exercise, Files, Grade } from '../exercise.js';
import { gradeWith } from '../grade.js';
import { inductive } from '../graders/definitions.js';
import { andProved } from './proof.js';

/** Grades any exercise. This runs the learner's code, which may never return, so call it in a worker. */
export function gradeExercise(exercise: Exercise, files: Files): Promise<Grade> {
  return gradeWith(exercise.grader ?? andProved(inductive(oneBallotVoting)), exercise, files);
}
