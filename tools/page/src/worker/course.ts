import {
  chapters,
  findExercise,
  type Grade,
  gradeWith,
  pathsIn,
  startingText,
  textOf,
} from '@synod/course/internal';
import type { Course } from '../learn/types.js';

/** The course as plain data. The page asks the worker for it, so that its own script needs no copy of the checkers. */
export function describeCourse(): Course {
  return {
    pages: Object.fromEntries(
      pathsIn('chapters').map((path) => [path.slice('chapters/'.length, -'.md'.length), textOf(path)]),
    ),
    exercises: chapters.flatMap(({ page, exercises }) =>
      exercises.map((exercise) => {
        const { grader, ...fields } = exercise;
        return {
          ...fields,
          page: page.slice(0, -'.md'.length),
          start: startingText(exercise),
          needsNode: grader === undefined,
        };
      }),
    ),
  };
}

/** Grades an answer to an exercise of the course. */
export function gradeExercise(name: string, text: string): Promise<Grade> {
  const exercise = findExercise(name);
  if (exercise?.grader === undefined) throw new Error(`the exercise ${name} cannot be graded in a browser`);
  return gradeWith(exercise.grader, exercise, { [exercise.file]: text });
}
