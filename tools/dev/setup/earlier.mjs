// `node tools/dev/setup/earlier.mjs [COMMIT]` builds an earlier commit and prints its directory, for the rolling upgrade
// in `selfcheck lifecycle --upgrade-from DIR`.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, rmSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The last commit before support for membership changes was added. */
const defaultCommit = 'fd42889e';

const git = (...args) => execFileSync('git', args, { stdio: ['ignore', 'ignore', 'inherit'] });

const root = resolve(dirname(fileURLToPath(import.meta.url)), '../../..');
const [commit = defaultCommit] = process.argv.slice(2);
const dir = join(root, 'node_modules/.cache/synod-earlier', commit);

if (!existsSync(join(dir, 'built'))) {
  rmSync(dir, { recursive: true, force: true });
  git('clone', '--quiet', '--shared', root, dir);
  git('-C', dir, 'checkout', '--quiet', commit);
  // `./synod` installs and builds first. Its output goes to stderr, because stdout is for the directory.
  const { status } = spawnSync(join(dir, 'synod'), ['--help'], { stdio: ['ignore', 2, 2] });
  if (status !== 0) process.exit(2);
  execFileSync('touch', [join(dir, 'built')]);
}
console.log(dir);
