import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { packageDirs } from '../packages.mjs';

/** The quick and long test files of all packages, relative to `root`. */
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
