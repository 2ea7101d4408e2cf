import { createHash } from 'node:crypto';
import { Worker } from 'node:worker_threads';
import {
  exercises,
  type Files,
  type Grade,
  isSameText,
  type NumberedExercise,
  startingText,
  usedBy,
} from '@synod/course/internal';
import { pageText } from '@synod/page';
import type { ReportContent } from '@synod/page/internal';
import type { CourseDirectory } from './directory.js';
import type { GradingRequest } from './worker.js';

export interface Result extends Grade {
  readonly exercise: NumberedExercise;
  /** Whether the learner's file differs from the starting file. */
  readonly isStarted: boolean;
  /** The path of a web page with the counterexample, or with the learner's cluster. */
  readonly page?: string | undefined;
}

const heapLimitMb = 1024;

/** The release that wrote a TypeScript file may have worded its opening comment differently. */
const withoutTask = (text: string): string => text.replace(/^(?:\/\/.*\r?\n)+/, '');

export const digestOf = (files: Files): string =>
  createHash('sha256').update(JSON.stringify(files)).digest('hex');

/** What the web UI can show of a grade: a counterexample, or a run of the learner's cluster. */
function pageContent(exercise: NumberedExercise, files: Files, grade: Grade): ReportContent | undefined {
  const { counterexample, message, seed = 1 } = grade;
  if (exercise.name !== 'cluster')
    return counterexample && { specification: { ...counterexample, says: message } };
  const answers = [exercise, ...usedBy(exercise)].map(({ name, file }) => [name, files[file] ?? ''] as const);
  return { answers: Object.fromEntries(answers), place: `cluster/own/${seed}` };
}

/** Grades the exercises of a directory, one at a time, and remembers which answers passed. */
export class Grading {
  readonly #course: CourseDirectory;
  readonly #timeoutSeconds: number;
  /** The digests of the answers that have passed. */
  readonly #passed: Set<string>;
  #worker: Worker | undefined;

  constructor(course: CourseDirectory, timeoutSeconds: number) {
    this.#course = course;
    this.#timeoutSeconds = timeoutSeconds;
    this.#passed = new Set(course.readOwn('passed')?.split('\n'));
  }

  /** Whether the exercise's current files passed earlier. */
  hasPassed(exercise: NumberedExercise): boolean {
    return this.#passed.has(digestOf(this.#course.submission(exercise)));
  }

  isStarted(exercise: NumberedExercise, files: Files = this.#course.read(exercise)): boolean {
    return !isSameText(withoutTask(files[exercise.file] ?? ''), withoutTask(startingText(exercise)));
  }

  /** The first of these exercises that does not pass. Only changed answers are graded. */
  async firstUnfinished(
    candidates: readonly NumberedExercise[] = exercises,
  ): Promise<NumberedExercise | undefined> {
    for (const exercise of candidates)
      if (
        !this.hasPassed(exercise) &&
        (await this.grade(exercise, { skipUnstarted: true })).verdict !== 'passed'
      )
        return exercise;
    return undefined;
  }

  async grade(
    exercise: NumberedExercise,
    { skipUnstarted = false }: { readonly skipUnstarted?: boolean } = {},
  ): Promise<Result> {
    const files = this.#course.submission(exercise);
    const isStarted = this.isStarted(exercise, files);
    if (!isStarted && skipUnstarted)
      return { exercise, isStarted, verdict: 'failed', message: 'Not started.' };
    const grade = await this.#inWorker({ name: exercise.name, files });
    if (grade.verdict === 'passed')
      this.#course.writeOwn('passed', [...this.#passed.add(digestOf(files))].join('\n'));
    // An earlier release's grader may have passed this answer.
    else if (grade.verdict === 'failed' && this.#passed.delete(digestOf(files)))
      this.#course.writeOwn('passed', [...this.#passed].join('\n'));
    const content = pageContent(exercise, files, grade);
    const page = content && this.#course.writeOwn(`${exercise.name}.html`, pageText(content));
    return { ...grade, exercise, isStarted, page };
  }

  /** Stops the worker. A pending grade is then inconclusive, and the next one starts a new worker. */
  async close(): Promise<void> {
    const worker = this.#worker;
    this.#worker = undefined;
    await worker?.terminate();
  }

  async #inWorker(request: GradingRequest): Promise<Grade> {
    const worker = (this.#worker ??= this.#start());
    const grade = await new Promise<Grade>((resolve) => {
      const settle = (result: Grade): void => {
        clearTimeout(timer);
        worker.off('message', settle).off('error', onError).off('exit', onExit);
        resolve(result);
      };
      const giveUp = (message: string): void => settle({ verdict: 'inconclusive', message });
      const onError = (error: unknown): void => giveUp(`Grading crashed: ${String(error)}`);
      const onExit = (): void => giveUp('Grading ended without a result. Does the answer call process.exit?');
      const timer = setTimeout(
        giveUp,
        Math.min(this.#timeoutSeconds * 1000, 2 ** 31 - 1),
        `Grading was stopped after ${this.#timeoutSeconds} s. Look for an endless loop or a very large set. On a slow machine, raise --timeout.`,
      );
      worker.on('message', settle).on('error', onError).on('exit', onExit).postMessage(request);
    });
    if (grade.verdict === 'inconclusive' && worker === this.#worker) await this.close();
    return grade;
  }

  #start(): Worker {
    const worker = new Worker(new URL('./worker.js', import.meta.url), {
      resourceLimits: { maxOldGenerationSizeMb: heapLimitMb },
      // An answer's output must not mix with the JSON result.
      stdout: true,
      stderr: true,
    });
    worker.stdout.resume();
    worker.stderr.resume();
    // A timer of an answer can throw after its grade is known.
    const forget = (): void => {
      if (this.#worker === worker) this.#worker = undefined;
    };
    return worker.on('error', forget).on('exit', forget);
  }
}
