import { consensusExercises, failureExercises } from './chapters/consensus.js';
import { logExercises } from './chapters/log.js';
import { paxosExercises, proofExercises, systemExercises, transcriptionExercises } from './chapters/paxos.js';
import { tlaExercises } from './chapters/tla.js';
import { refinementExercises, votingExercises } from './chapters/voting.js';
import type { Exercise } from './exercise.js';
import { blamingEarlier } from './graders/earlier-answers.js';

/** An exercise with its place in the course. */
export interface NumberedExercise extends Exercise {
  /** For example, `4.2`. */
  readonly number: string;
  /** The file name of its chapter. */
  readonly page: string;
}

export interface Chapter {
  /** Its file name in docs/learn. */
  readonly page: string;
  readonly exercises: readonly NumberedExercise[];
}

export const chapters: readonly Chapter[] = Object.entries({
  '1-tla.md': tlaExercises,
  '2-consensus.md': consensusExercises,
  '3-simple-algorithms.md': failureExercises,
  '4-voting.md': votingExercises,
  '5-refinement.md': refinementExercises,
  '6-paxos.md': paxosExercises,
  '7-code.md': transcriptionExercises,
  '8-system.md': systemExercises,
  '9-proofs.md': proofExercises,
  '10-log.md': logExercises,
}).map(([page, list], chapter) => ({
  page,
  exercises: list.map((exercise, index) => ({
    ...exercise,
    page,
    number: `${chapter + 1}.${index + 1}`,
    ...(exercise.uses &&
      exercise.grader && { grader: blamingEarlier(exercise.grader, () => usedBy(exercise)) }),
  })),
}));

export const exercises: readonly NumberedExercise[] = chapters.flatMap((chapter) => chapter.exercises);

/** The earlier exercises whose answers run with this one. */
export const usedBy = ({ uses = [] }: Exercise): readonly NumberedExercise[] =>
  exercises.filter(({ file }) => uses.includes(file));

/** Finds an exercise by its name, its number, or both, as in the name of its directory. */
export function findExercise(id: string): NumberedExercise | undefined {
  return exercises.find(({ name, number }) => [name, number, `${number}-${name}`].includes(id));
}
