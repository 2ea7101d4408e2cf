import { existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import {
  exercises,
  type Files,
  type NumberedExercise,
  pathsIn,
  startingText,
  textOf,
  usedBy,
} from '@synod/course/internal';
import { InputError } from '@synod/tla';
import { readTextSync } from '@synod/tla/node/internal';

/** The learner's copy of the course. */
export class CourseDirectory {
  readonly #dir: string;

  constructor(dir: string) {
    this.#dir = dir;
  }

  answerPath(exercise: NumberedExercise): string {
    return this.#pathOf(exercise, exercise.file);
  }

  chapterPath({ page }: NumberedExercise): string {
    return join(this.#dir, 'chapters', page);
  }

  /** @throws InputError unless the course has been written here */
  assertExists(): void {
    if (!existsSync(join(this.#dir, 'exercises')))
      throw new InputError(
        'missing-file',
        `no course in ${this.#dir}; "synod learn ${this.#dir}" writes one`,
      );
  }

  /** Writes the files that are missing. */
  write(): void {
    if (statSync(this.#dir, { throwIfNoEntry: false })?.isDirectory() === false)
      throw new InputError('options', `${this.#dir} is not a directory`);
    this.#retireChapters();
    for (const path of pathsIn('chapters'))
      writeIfMissing(join(this.#dir, path), withLocalLinks(textOf(path)));
    for (const path of pathsIn('specs')) writeIfMissing(join(this.#dir, path), textOf(path));
    for (const exercise of exercises) this.restore(exercise);
  }

  restore(exercise: NumberedExercise): void {
    for (const [name, text] of Object.entries({ ...exercise.given, [exercise.file]: startingText(exercise) }))
      writeIfMissing(this.#pathOf(exercise, name), text);
  }

  /** The files of an exercise that can be read. */
  read(exercise: NumberedExercise): Files {
    const files: { [name: string]: string } = {};
    for (const file of [exercise.file, ...Object.keys(exercise.given)]) {
      try {
        files[file] = readTextSync(this.#pathOf(exercise, file));
      } catch (error) {
        if (error instanceof InputError) throw error;
        // Some editors remove a file while they save it. The grader reports an answer that stays missing.
      }
    }
    return files;
  }

  /** Its files, and the earlier answers that it uses. */
  submission(exercise: NumberedExercise): Files {
    const used = usedBy(exercise).map((other) => [other.file, this.read(other)[other.file] ?? ''] as const);
    return { ...this.read(exercise), ...Object.fromEntries(used) };
  }

  /** The exercises of the release that last wrote this directory. */
  written(): readonly NumberedExercise[] {
    const releases = new Set(
      exercises
        .filter((exercise) => existsSync(dirname(this.answerPath(exercise))))
        .map(({ since }) => since),
    );
    return exercises.filter(({ since }) => since === undefined || releases.has(since));
  }

  /** Reads one of the command's own files, which are in `.synod`. */
  readOwn(name: string): string | undefined {
    const path = join(this.#dir, '.synod', name);
    return existsSync(path) ? readFileSync(path, 'utf8') : undefined;
  }

  /** Writes one of the command's own files. Returns its absolute path, or undefined if the directory is read-only. */
  writeOwn(name: string, text: string): string | undefined {
    const path = resolve(this.#dir, '.synod', name);
    try {
      writeIfMissing(join(dirname(path), '.gitignore'), '*\n');
      writeFileSync(path, text);
      return path;
    } catch {
      return undefined;
    }
  }

  /** The chapters of an older release do not introduce the newer exercises. They are kept, as they may have notes. */
  #retireChapters(): void {
    const chapters = join(this.#dir, 'chapters');
    const isOlder = existsSync(join(this.#dir, 'exercises')) && this.written().length < exercises.length;
    if (isOlder && existsSync(chapters) && !existsSync(`${chapters}.old`))
      renameSync(chapters, `${chapters}.old`);
  }

  #pathOf({ number, name }: NumberedExercise, file: string): string {
    return join(this.#dir, 'exercises', `${number}-${name}`, file);
  }
}

function writeIfMissing(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  try {
    writeFileSync(path, text, { flag: 'wx' });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
  }
}

/** Points a chapter's links at the course's copy of the specifications, and names the other pages that it links to. */
function withLocalLinks(page: string): string {
  return page.replaceAll(/\[([^\][]+)\]\((\.\.\/[^)#]*)[^)]*\)/g, (_, text: string, target: string) => {
    const path = join('docs/learn', target).replaceAll('\\', '/');
    const copy = `specs/${path.split('/').at(-1)}`;
    return pathsIn('specs').includes(copy) ? `[${text}](../${copy})` : `${text} (Synod's \`${path}\`)`;
  });
}
