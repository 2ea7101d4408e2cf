// A directory of `synod learn` in which every exercise is solved.
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import { packageDir } from '../packages.mjs';
import { runCommand, withScratch } from './clone.js';
import { synod } from './samples.js';
import { pack, unpack } from './stored-data.js';

export interface CourseSample {
  /** The packed files as Brotli-compressed JSON in Base64, because many exercises repeat the same modules. */
  readonly archive: string;
  /** The names of the exercises. */
  readonly passed: readonly string[];
}

export function writeCourseSample(root: string): Promise<CourseSample> {
  return withScratch(async ({ dir }) => {
    // Only a release's tests have its solutions.
    const { answers } = await import(
      pathToFileURL(join(root, packageDir(root, 'course'), 'test/answers.ts')).href
    );
    synod(root, 'learn', dir, '--write');
    const { stdout } = await runCommand(root, ['learn', dir, '--check', '--json']);
    const exercises: readonly { name: string; file: string }[] = JSON.parse(stdout).exercises;
    for (const { name, file } of exercises)
      writeFileSync(file, answers[name].right[0](readFileSync(file, 'utf8')));
    synod(root, 'learn', dir, '--check');
    // Only the learner reads these.
    for (const name of ['chapters', 'specs']) rmSync(join(dir, name), { recursive: true });
    const files = Object.entries(pack(dir)).filter(([name]) => !name.endsWith('.html'));
    const archive = brotliCompressSync(JSON.stringify(Object.fromEntries(files))).toString('base64');
    return { archive, passed: exercises.map(({ name }) => name) };
  });
}

export function unpackCourse({ archive }: CourseSample, dir: string): void {
  unpack(JSON.parse(brotliDecompressSync(Buffer.from(archive, 'base64')).toString()), dir);
}
