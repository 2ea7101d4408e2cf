import {
  exercises as allExercises,
  type ClusterMove,
  type ClusterRun,
  chapters,
  type Files,
  findExercise,
  type Grade,
  gradeWith,
  pathsIn,
  runCluster,
  startingText,
  textOf,
} from '@synod/course/internal';
import type { Course } from '../learn/types.js';

/** The course as plain data. The page asks the worker for it, so that its own script needs no copy of the checkers. */
export function describeCourse(): Course {
  return {
    pages: Object.fromEntries(
      pathsIn('chapters')
        .filter((path) => path.endsWith('.md'))
        .map((path) => [path.slice('chapters/'.length, -'.md'.length), textOf(path)]),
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

/** @param answers by the names of their exercises */
const answerFiles = (answers: Files): Files =>
  Object.fromEntries(
    allExercises.map((exercise) => [exercise.file, answers[exercise.name] ?? startingText(exercise)]),
  );

export const runOwnCluster = (answers: Files, run: number | readonly ClusterMove[]): Promise<ClusterRun> =>
  runCluster(answerFiles(answers), run);

/** Grades an answer to an exercise of the course. */
export async function gradeExercise(name: string, answers: Files): Promise<Grade> {
  const exercise = findExercise(name);
  if (exercise?.grader === undefined) throw new Error(`the exercise ${name} cannot be graded in a browser`);
  if (answers[name]?.trim() === '')
    return {
      verdict: 'failed',
      message: 'The answer is empty. "Start this exercise again" restores the text.',
    };
  return gradeWith(exercise.grader, exercise, answerFiles(answers));
}
