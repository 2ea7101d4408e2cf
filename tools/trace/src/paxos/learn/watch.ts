import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { exercises, findExercise, type NumberedExercise } from '@synod/course/internal';
import type { CourseDirectory } from './directory.js';
import { digestOf, type Grading } from './grading.js';
import { resultText, statusLine, taskText } from './text.js';

/** Polling sees every way in which editors save, on every file system, and the files are small. */
const pollMs = 250;

const prompt =
  'Save the file to grade it. Or type a key and Enter: h hint, s skip, l list, q quit, or a number such as 4.2.';

/** Grades each exercise when its files change, until the learner quits. */
export async function watchCourse(
  course: CourseDirectory,
  grading: Grading,
  first: NumberedExercise | undefined,
): Promise<void> {
  const session = new Session(course, grading);
  const commands: string[] = [];
  const input = createInterface({ input: process.stdin, terminal: false });
  let hasQuit = false;
  input.on('line', (line) => {
    const command = line.trim().toLowerCase();
    commands.push(command);
    // Do not wait for an answer that loops.
    if (command === 'q' && commands.length === 1) session.interrupt();
  });
  try {
    session.moveTo(first ?? (await grading.firstUnfinished()));
    while (!hasQuit) {
      const command = commands.shift();
      if (command === 'q') hasQuit = true;
      else if (command !== undefined) await session.obey(command);
      else if (!(await session.gradeNextChange())) await sleep(pollMs);
    }
  } finally {
    input.close();
    process.stdin.destroy();
  }
}

class Session {
  readonly #course: CourseDirectory;
  readonly #grading: Grading;
  /** The digest of each exercise's files when they were last graded. */
  readonly #seen: Map<NumberedExercise, string>;
  readonly #hintsShown = new Map<NumberedExercise, number>();
  #current: NumberedExercise | undefined;
  #isInterrupted = false;

  constructor(course: CourseDirectory, grading: Grading) {
    this.#course = course;
    this.#grading = grading;
    this.#seen = new Map(exercises.map((exercise) => [exercise, this.#digest(exercise)]));
  }

  /** Abandons the grading that is in progress, if any. */
  interrupt(): void {
    this.#isInterrupted = true;
    void this.#grading.close();
  }

  moveTo(exercise: NumberedExercise | undefined): void {
    this.#current = exercise;
    if (exercise === undefined) {
      console.log(`All ${exercises.length} exercises have passed. Type q and Enter to quit.`);
      return;
    }
    const passed = exercises.filter((other) => this.#grading.hasPassed(other)).length;
    console.log(`${passed} of ${exercises.length} passed. ${taskText(exercise, this.#course)}\n${prompt}`);
    // Show where unfinished work stands.
    if (this.#grading.isStarted(exercise) && !this.#grading.hasPassed(exercise)) this.#seen.delete(exercise);
  }

  async obey(command: string): Promise<void> {
    const chosen = findExercise(command);
    if (chosen !== undefined) this.moveTo(chosen);
    else if (command === 's') await this.#advance();
    else if (command === 'h') this.#showHint();
    else if (command === 'l')
      for (const exercise of exercises) {
        const verdict = this.#grading.hasPassed(exercise) ? 'passed' : 'failed';
        const line = statusLine(exercise, { verdict, isStarted: this.#grading.isStarted(exercise) });
        console.log(line.replace(/^failed /, 'started'));
      }
    else if (command === '' && this.#current !== undefined) this.#seen.delete(this.#current);
    else console.log(prompt);
  }

  /** Grades one exercise whose files have changed. Returns whether there was one. */
  async gradeNextChange(): Promise<boolean> {
    const exercise = exercises.find((candidate) => this.#digest(candidate) !== this.#seen.get(candidate));
    if (exercise === undefined) return false;
    // An editor may still be writing, or may have moved the old file away.
    const before = this.#digest(exercise);
    await sleep(pollMs / 2);
    if (this.#isInterrupted || this.#digest(exercise) !== before) return true;
    this.#course.restore(exercise);
    const digest = this.#digest(exercise);
    this.#seen.set(exercise, digest);
    console.log(`\nGrading ${exercise.number} …`);
    // A newer answer replaces one that is still being graded, such as one that loops.
    const timer = setInterval(
      () => void (this.#digest(exercise) === digest || this.#grading.close()),
      pollMs,
    );
    const result = await this.#grading.grade(exercise).finally(() => clearInterval(timer));
    if (this.#isStale(exercise, digest)) {
      this.#seen.delete(exercise);
      return true;
    }
    console.log(`${resultText(result, this.#course)}\n`);
    this.#current = exercise;
    if (result.verdict === 'passed') await this.#advance();
    else console.log(prompt);
    return true;
  }

  /** Moves to the next unfinished exercise, and returns to skipped ones at the end. */
  async #advance(): Promise<void> {
    const next = this.#current === undefined ? 0 : exercises.indexOf(this.#current) + 1;
    this.moveTo(await this.#grading.firstUnfinished([...exercises.slice(next), ...exercises.slice(0, next)]));
  }

  #showHint(): void {
    const exercise = this.#current;
    if (exercise === undefined) return;
    const index = (this.#hintsShown.get(exercise) ?? 0) % exercise.hints.length;
    this.#hintsShown.set(exercise, index + 1);
    console.log(
      `Hint ${index + 1} of ${exercise.hints.length} for ${exercise.number}: ${exercise.hints[index]}`,
    );
  }

  #isStale(exercise: NumberedExercise, digest: string): boolean {
    return this.#isInterrupted || this.#digest(exercise) !== digest;
  }

  #digest(exercise: NumberedExercise): string {
    return digestOf(this.#course.read(exercise));
  }
}
