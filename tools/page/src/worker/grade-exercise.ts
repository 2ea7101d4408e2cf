import { findExercise, type Grade, gradeWith } from '@synod/course/internal';

/** Grades an answer to an exercise of the course. */
export function gradeExercise(name: string, text: string): Promise<Grade> {
  const exercise = findExercise(name);
  if (exercise?.grader === undefined) throw new Error(`the exercise ${name} cannot be graded in a browser`);
  return gradeWith(exercise.grader, exercise, { [exercise.file]: text });
}
