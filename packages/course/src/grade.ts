import { parseModule } from '@synod/compiler';
import { EvaluationError, InputError } from '@synod/tla';
import { withExcerpt } from '@synod/tla/internal';
import { assertOnlyAnswerChanged } from './answer-regions.js';
import { textOf } from './content.js';
import { type Exercise, type Files, type Grade, type Grader, Rejection } from './exercise.js';

/** The file that the learner starts from. */
export const startingText = ({ file }: Exercise): string => textOf(`exercises/${file}`);

const normalize = (text: string): string => text.replace(/^\ufeff/, '').replaceAll(/\r\n?/g, '\n');

/** Whether two texts differ at most in their line endings and byte order marks. */
export const isSameText = (a: string, b: string): boolean =>
  normalize(a).trimEnd() === normalize(b).trimEnd();

/**
 * Grades an exercise. It cannot interrupt an endless evaluation, so call it in a worker.
 *
 * @param files the learner's file, and the learner's copies of the given files, if there are any
 */
export async function gradeWith(grader: Grader, exercise: Exercise, files: Files): Promise<Grade> {
  const { file, given } = exercise;
  try {
    for (const [name, text] of Object.entries(given))
      if (!isSameText(files[name] ?? text, text))
        throw new Rejection(
          `${name} is given, and has changed. Delete it, and "synod learn" restores it. Edit only ${file}.`,
        );
    if (files[file] === undefined) throw new Rejection(`${file} is missing. "synod learn" restores it.`);
    const text = normalize(files[file]);
    if (text.trim() === '') throw new Rejection(`${file} is empty. Delete it to start again.`);
    if (file.endsWith('.tla')) assertOnlyAnswerChanged(text, startingText(exercise));
    return { verdict: 'passed', message: await grader({ file, text, files: { ...given, [file]: text } }) };
  } catch (error) {
    if (error instanceof Rejection) return withWarnings(error.grade, file, files[file] ?? '');
    if (error instanceof InputError || error instanceof EvaluationError)
      return { verdict: 'failed', ...describeError(error, file) };
    if (error instanceof RangeError)
      return { verdict: 'failed', message: `${error.message}. Does a definition recurse forever?` };
    throw error;
  }
}

/** Adds the parser's warnings, because a misaligned bullet fails an answer that looks right. */
async function withWarnings(grade: Grade, file: string, text: string): Promise<Grade> {
  const module = await parseModule(text, file).catch(() => undefined);
  return { ...grade, message: [grade.message, ...(module?.warnings ?? [])].join('\n') };
}

/** Describes an error in TLA+, with its line if it is in the learner's file. */
export function describeError(
  error: InputError | EvaluationError,
  file: string,
): Pick<Grade, 'message' | 'line'> {
  const kind = error instanceof InputError ? 'The module is not valid' : 'The module cannot be evaluated';
  return {
    message: withExcerpt(`${kind}: ${error.message}`, error.place.file === file ? error.place : {}),
    line: error.place.file === file ? error.place.line : undefined,
  };
}
