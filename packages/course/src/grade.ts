import { parseModule } from '@synod/compiler';
import { EvaluationError, InputError } from '@synod/tla';
import { withExcerpt } from '@synod/tla/internal';
import { errorAdvice, quoteAdvice } from './advice.js';
import { answerCode, assertOnlyAnswerChanged } from './answer-regions.js';
import { textOf } from './content.js';
import { type Exercise, type Files, type Grade, type Grader, Rejection } from './exercise.js';
import { answerLines } from './graders/text-lines.js';

/** The file that the learner starts from. */
export const startingText = ({ file }: Exercise): string => textOf(`exercises/${file}`);

const normalize = (text: string): string => text.replaceAll(/\r\n?/g, '\n');

/** Whether two texts differ at most in their line endings. */
export const isSameText = (a: string, b: string): boolean =>
  normalize(a).trimEnd() === normalize(b).trimEnd();

/**
 * Grades an exercise. It cannot interrupt an endless evaluation, so call it in a worker.
 *
 * @param files the learner's file, the earlier answers that it uses, and any copies of the given files
 */
export async function gradeWith(grader: Grader, exercise: Exercise, files: Files): Promise<Grade> {
  const { file, given, uses = [] } = exercise;
  let answer = '';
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
    answer = ownCode(file, text);
    const used = Object.fromEntries(uses.map((name) => [name, normalize(files[name] ?? '')]));
    return {
      verdict: 'passed',
      message: await grader({ file, text, files: { ...given, ...used, [file]: text } }),
    };
  } catch (error) {
    const quotes = quoteAdvice(file, answer);
    if (error instanceof Rejection)
      return withWarnings(advised(quotes, error.grade), file, files[file] ?? '');
    if (error instanceof InputError || error instanceof EvaluationError)
      return advised<Grade>(quotes, { verdict: 'failed', ...describeError(error, file, answer) });
    if (error instanceof RangeError)
      return { verdict: 'failed', message: `${error.message}. Does a definition recurse forever?` };
    throw error;
  }
}

/** The part of an answer that is written in TLA+ or names its values. */
function ownCode(file: string, text: string): string {
  if (file.endsWith('.tla')) return answerCode(text);
  return file.endsWith('.txt')
    ? answerLines(text)
        .map((line) => line.text)
        .join('\n')
    : '';
}

const advised = <Result extends Pick<Grade, 'message'>>(
  advice: string | undefined,
  result: Result,
): Result => (advice === undefined ? result : { ...result, message: `${advice}\n${result.message}` });

/** Adds the parser's warnings, because a misaligned bullet fails an answer that looks right. */
async function withWarnings(grade: Grade, file: string, text: string): Promise<Grade> {
  const module = await parseModule(text, file).catch(() => undefined);
  return { ...grade, message: [grade.message, ...(module?.warnings ?? [])].join('\n') };
}

/** Describes an error in TLA+, with its line if it is in the learner's file. */
export function describeError(
  error: InputError | EvaluationError,
  file: string,
  answer: string = '',
): Pick<Grade, 'message' | 'line'> {
  const kind = error instanceof InputError ? 'The module is not valid' : 'The module cannot be evaluated';
  return advised(error.place.file === file ? errorAdvice(error, answer) : undefined, {
    message: withExcerpt(`${kind}: ${error.message}`, error.place.file === file ? error.place : {}),
    line: error.place.file === file ? error.place.line : undefined,
  });
}
