// A test file is named NAME[.dist|.isolated][.long|.full|.trial].test.ts. ../README.md explains the suffixes.
import { existsSync, readdirSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { packageDirs } from '../packages.mjs';

export type Tier = 'quick' | 'long' | 'full' | 'trial';

export const tierOf = (file: string): Tier =>
  (['long', 'full', 'trial'] as const).find((tier) => file.includes(`.${tier}.test`)) ?? 'quick';

/** The test files of all packages and tiers, relative to `root`. */
export function findTestFiles(root: string): readonly string[] {
  return packageDirs(root)
    .flatMap((dir) => [`${dir}/src`, `${dir}/test`])
    .filter((dir) => existsSync(join(root, dir)))
    .flatMap((dir) =>
      readdirSync(join(root, dir), { recursive: true, encoding: 'utf8' })
        .filter((file) => file.endsWith('.test.ts'))
        .map((file) => `${dir}/${file.replaceAll('\\', '/')}`),
    );
}

/** The tiers of the files that a command line names, and of all files in the directories that it names. */
export function namedTiers(root: string, args: readonly string[]): readonly Tier[] {
  const dirs = args
    .flatMap((arg) => [resolve(root, arg), resolve(arg)])
    .map((path) => `${relative(root, path).replaceAll('\\', '/')}/`);
  const inDirs = findTestFiles(root).filter((file) => dirs.some((dir) => file.startsWith(dir)));
  return [...args, ...inDirs].map(tierOf);
}
