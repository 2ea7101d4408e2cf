// node tools/dev/setup/earlier.mjs [COMMIT]: builds the program of an earlier commit, and prints the folder that has it. Members of a
// store are upgraded from it in `synod cluster --life --earlier FOLDER`.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, rmSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The last commit whose members could not change. */
const standard = 'fd42889e';

const git = (...args) => execFileSync('git', args, { stdio: ['ignore', 'ignore', 'inherit'] });

const root = resolve(dirname(fileURLToPath(import.meta.url)), '../../..');
const [commit = standard] = process.argv.slice(2);
const folder = join(root, 'node_modules/.cache/synod-earlier', commit);

if (!existsSync(join(folder, 'built'))) {
  rmSync(folder, { recursive: true, force: true });
  git('clone', '--quiet', '--shared', root, folder);
  git('-C', folder, 'checkout', '--quiet', commit);
  // The command line of a clone installs and builds first what is missing. What it says is for people who wait.
  const { status } = spawnSync(join(folder, 'synod'), ['--help'], { stdio: ['ignore', 2, 2] });
  if (status !== 0) process.exit(2);
  execFileSync('touch', [join(folder, 'built')]);
}
console.log(folder);
