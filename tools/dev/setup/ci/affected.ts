import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { areaOf, isLongTest } from '../vitest/areas.js';
import { type Exclusion, exclusions, testExclusions } from './exclusions.js';

/** Whether a change to a path can affect a stage or a test. All paths are relative to the root. */
type IsAffectedBy = (path: string) => boolean;

const isExcluded = (path: string, list: readonly Exclusion[]): boolean =>
  list.some(({ paths }) => paths.some((pattern) => pattern.test(path)));

/** A stage is affected by every path that it does not exclude, and by whatever affects one of its tests. */
export function affectsStage(root: string, testFiles: readonly string[], stage: string): IsAffectedBy {
  const tests = testFiles
    .filter((file) => isLongTest(file) && stage === `long:${areaOf(file)}`)
    .map((file) => affectsTest(root, file));
  return (path) =>
    !isExcluded(path, exclusions[stage] ?? []) || tests.some((isAffectedBy) => isAffectedBy(path));
}

/**
 * A long test has the exclusions of its stage, but what it uses overrides them, so that a new test which reads a page or
 * starts a store needs no change to them.
 */
export function affectsTest(root: string, test: string): IsAffectedBy {
  const { files, code } = readTest(root, test);
  const own = testExclusions.flatMap(([pattern, list]) => (pattern.test(test) ? list : []));
  const excluded = [...(exclusions[`long:${areaOf(test)}`] ?? []), ...own].filter(
    ({ unlessUsed }) => unlessUsed?.test(code) !== true,
  );
  return (path) => !isExcluded(path, excluded) || files.has(path) || code.includes(posix.basename(path));
}

/**
 * The files that a test and its helpers import by path, and their code without comments. It includes the names of those
 * files' packages, and the code blocks of the pages that it names, which the test may run.
 */
function readTest(
  root: string,
  test: string,
): { readonly files: ReadonlySet<string>; readonly code: string } {
  const files = new Set([test]);
  let code = '';
  // Iterating a set also visits the elements added meanwhile.
  for (const file of files) {
    if (!/\.test\.ts$|\/test\/.*\.(?:ts|mjs)$/.test(file) || !existsSync(join(root, file))) continue;
    const text = readFileSync(join(root, file), 'utf8');
    code += text.replaceAll(/^ *(?:\/\/|\/\*\*|\* ).*/gm, '');
    for (const [, path = ''] of text.matchAll(/(?:from |import\(?\s*)'(\.[^']*)'/g))
      files.add(posix.join(posix.dirname(file), path.replace(/\.js$/, '.ts')));
  }
  for (const file of files) code += `\n@synod/${posix.basename(file.replace(/\/(?:src|test|dist)\/.*/, ''))}`;
  for (const page of new Set(code.match(/\b(?:docs|examples)\/[\w/-]+\.md|(?<=')README\.md/g)))
    if (existsSync(join(root, page)))
      code +=
        readFileSync(join(root, page), 'utf8')
          .match(/^```.*?^```/gms)
          ?.join('\n') ?? '';
  return { files, code };
}
