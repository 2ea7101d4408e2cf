import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { areaOf, isLongTest } from '../vitest/areas.js';
import { exclusions } from './exclusions.js';

/**
 * Returns whether a change to a path can affect a stage. It can, unless the stage excludes the path. The stage's tests
 * override its exclusions, so that a new test which reads a page or starts a store needs no change to them.
 *
 * @param testFiles all test files; like the path, they are relative to `root`
 */
export function affectsStage(
  root: string,
  testFiles: readonly string[],
  stage: string,
): (path: string) => boolean {
  const runsInStage = (file: string): boolean => isLongTest(file) && stage === `long:${areaOf(file)}`;
  const { files, code } = readTests(root, testFiles.filter(runsInStage));
  const excluded = (exclusions[stage] ?? [])
    .filter(({ unlessUsed }) => unlessUsed === undefined || !unlessUsed.test(code))
    .flatMap(({ paths }) => paths);
  return (path) =>
    !excluded.some((pattern) => pattern.test(path)) || files.has(path) || code.includes(posix.basename(path));
}

/** The files that tests and their helpers import by path, and the code of the tests and helpers without comments. */
function readTests(
  root: string,
  tests: readonly string[],
): { readonly files: ReadonlySet<string>; readonly code: string } {
  const files = new Set(tests);
  let code = '';
  // Iterating a set also visits the elements added meanwhile.
  for (const file of files) {
    if (!/\.test\.ts$|\/test\/.*\.(?:ts|mjs)$/.test(file) || !existsSync(join(root, file))) continue;
    const text = readFileSync(join(root, file), 'utf8');
    code += text.replaceAll(/^ *(?:\/\/|\/\*\*|\* ).*/gm, '');
    for (const [, path = ''] of text.matchAll(/(?:from |import\(?\s*)'(\.[^']*)'/g))
      files.add(posix.join(posix.dirname(file), path.replace(/\.js$/, '.ts')));
  }
  return { files, code };
}
