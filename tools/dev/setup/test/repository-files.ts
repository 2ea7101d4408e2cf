import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './run.js';

const files = execFileSync('git', ['ls-files', '--cached', '--others', '--exclude-standard'], {
  cwd: root,
  encoding: 'utf8',
})
  .split('\n')
  .filter((file) => file !== '' && existsSync(join(root, file)));

/**
 * The tracked and untracked (but not ignored) files whose path matches. Throws if there are none, so that no test
 * passes vacuously.
 */
export function repositoryFiles(pattern: RegExp): readonly string[] {
  const matching = files.filter((file) => pattern.test(file));
  if (matching.length === 0) throw new Error(`no file matches ${pattern}`);
  return matching;
}
