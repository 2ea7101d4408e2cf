import { type Check, Checklist, type Conclusion } from '@synod/checklist/internal';
import { didYouMean } from '@synod/conformance/internal';
import { exercises, findExercise, type NumberedExercise } from '@synod/course/internal';
import { InputError } from '@synod/tla';
import { conclusionJson } from '../../terminal/conclusion.js';
import { CourseDirectory } from './directory.js';
import { Grading, type Result } from './grading.js';
import { resultText, statusLine, taskText } from './text.js';
import { watchCourse } from './watch.js';

/** Options of `synod learn`. */
export interface LearnOptions {
  readonly write?: boolean;
  readonly check?: boolean;
  readonly exercise?: string;
  readonly hint?: boolean;
  readonly json?: boolean;
  readonly timeout?: number;
}

const defaultTimeoutSeconds = 60;

const checkOf = ({ name }: NumberedExercise): Check => ({ kind: 'comparison', name });

/** @throws InputError if the options contradict each other, or name no exercise */
function selectedExercise({
  write,
  check,
  hint,
  json,
  exercise: id,
}: LearnOptions): NumberedExercise | undefined {
  if ([write, check, hint].filter(Boolean).length > 1)
    throw new InputError('options', 'use only one of --write, --check and --hint');
  if (json === true && check !== true) throw new InputError('options', '--json requires --check');
  if (id === undefined) return undefined;
  const exercise = findExercise(id);
  if (exercise !== undefined) return exercise;
  throw new InputError(
    'options',
    `no exercise named ${id}${didYouMean(
      id,
      exercises.map(({ name }) => name),
    )}`,
  );
}

/** `synod learn` without `--check`: writes the course, and watches it. */
export async function learnCommand(dir: string, options: LearnOptions): Promise<0> {
  const selected = selectedExercise(options);
  const course = new CourseDirectory(dir);
  if (options.hint !== true) course.write();
  else if (selected === undefined) course.assertExists();
  const grading = new Grading(course, options.timeout ?? defaultTimeoutSeconds);
  try {
    if (options.write !== true && options.hint !== true) {
      await watchCourse(course, grading, selected);
      return 0;
    }
    const next = selected ?? (await grading.firstUnfinished());
    if (next === undefined) console.log(`All ${exercises.length} exercises have passed.`);
    else if (options.hint === true)
      console.log(
        [
          `Hints for ${next.number}, ${next.title}:`,
          ...next.hints.map((hint, index) => `${index + 1}. ${hint}`),
        ].join('\n'),
      );
    else console.log(taskText(next, course));
    return 0;
  } finally {
    await grading.close();
  }
}

/** `synod learn --check`: grades every answer afresh. The learner's record of passed exercises is not trusted. */
export async function checkCommand(dir: string, options: LearnOptions): Promise<Conclusion> {
  const selected = selectedExercise(options);
  const course = new CourseDirectory(dir);
  course.assertExists();
  const wanted = selected === undefined ? course.written() : [selected];
  if (selected === undefined && wanted.length < exercises.length)
    console.error(
      `${exercises.length - wanted.length} newer exercises are not in this directory, and are not graded. "synod learn ${dir} --write" adds them.`,
    );
  const checklist = new Checklist(wanted.map(checkOf));
  const grading = new Grading(course, options.timeout ?? defaultTimeoutSeconds);
  const results: Result[] = [];
  try {
    for (const exercise of wanted) {
      const result = await grading.grade(exercise, { skipUnstarted: selected === undefined });
      if (result.verdict === 'passed') checklist.pass(checkOf(exercise), { unit: 'exercises', count: 1 });
      else if (result.verdict === 'inconclusive') checklist.leaveUndecided(checkOf(exercise), result.message);
      else checklist.fail(checkOf(exercise));
      results.push(result);
      if (options.json === true) continue;
      const isBrief = selected === undefined && (result.verdict === 'passed' || !result.isStarted);
      console.log(isBrief ? statusLine(exercise, result) : `${resultText(result, course)}\n`);
    }
  } finally {
    await grading.close();
  }
  const conclusion = checklist.conclude();
  const [passed, total] = [conclusion.passed.length, wanted.length];
  if (options.json === true)
    console.log(
      conclusionJson(conclusion, {
        passed,
        total,
        exercises: results.map((result) => toJson(result, course)),
      }),
    );
  else console.log(`${passed} of ${total} passed.`);
  return conclusion;
}

function toJson(
  { exercise, verdict, isStarted, message, line, page }: Result,
  course: CourseDirectory,
): object {
  const { number, name, title } = exercise;
  return {
    number,
    name,
    title,
    file: course.answerPath(exercise),
    verdict,
    started: isStarted,
    message,
    line,
    counterexample: verdict === 'passed' ? undefined : page,
  };
}
