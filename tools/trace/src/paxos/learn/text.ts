import { pathToFileURL } from 'node:url';
import { escapeInvisible } from '@synod/conformance/text/internal';
import type { NumberedExercise } from '@synod/course/internal';
import type { CourseDirectory } from './directory.js';
import type { Result } from './grading.js';

const indent = (text: string): string =>
  text
    .split('\n')
    .map((line) => `  ${escapeInvisible(line)}`)
    .join('\n');

/** An exercise's row in a list. */
export function statusLine(
  { number, title }: NumberedExercise,
  { verdict, isStarted }: Pick<Result, 'verdict' | 'isStarted'>,
): string {
  return `${(isStarted ? verdict : 'not started').padEnd(13)}${number}  ${title}`;
}

export function resultText(
  { exercise, verdict, message, line, page }: Result,
  course: CourseDirectory,
): string {
  const place = `${course.answerPath(exercise)}${line === undefined ? '' : `:${line}`}`;
  return [
    statusLine(exercise, { verdict, isStarted: true }),
    ...(verdict === 'passed' ? [] : [`  ${place}`]),
    indent(message),
    ...(page === undefined ? [] : [`  Step through it: ${pathToFileURL(page).href}`]),
  ].join('\n');
}

export function taskText(exercise: NumberedExercise, course: CourseDirectory): string {
  return [
    `Next: ${exercise.number}  ${exercise.title}`,
    `  Read  ${course.chapterPath(exercise)}`,
    `  Edit  ${course.answerPath(exercise)}  (the task is at the top)`,
  ].join('\n');
}
