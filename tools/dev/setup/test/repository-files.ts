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

/** The tracked and new files whose path matches. Throws if there are none, because a rule would then pass without checking anything. */
export function repositoryFiles(pattern: RegExp): readonly string[] {
  const matching = files.filter((file) => pattern.test(file));
  if (matching.length === 0) throw new Error(`no file matches ${pattern}`);
  return matching;
}
