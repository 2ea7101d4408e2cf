// `node tools/dev/setup/tarball.mjs` prints the path of the tarball that `npm pack` makes. Packing takes twenty seconds
// of CPU time and several tests install the tarball, so it is cached until one of its inputs changes.
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { withLock } from './lock.mjs';
import { tarballFingerprint } from './stamps.mjs';

const root = resolve(import.meta.dirname, '../../..');
const cache = join(root, 'node_modules/.synod/tarballs');

console.log(await withLock(root, 'pack', tarball));

async function tarball() {
  const fingerprint = tarballFingerprint(root);
  const dir = join(cache, fingerprint);
  if (existsSync(dir)) return join(dir, readdirSync(dir)[0]);
  const staged = join(cache, 'packing');
  rmSync(cache, { recursive: true, force: true });
  mkdirSync(staged, { recursive: true });
  // npm exports its configuration to scripts, which would change the behaviour of a nested npm.
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_/i.test(name)));
  await promisify(execFile)('npm', ['pack', '--silent', '--pack-destination', staged], { cwd: root, env });
  // If a file changed meanwhile, this packs again.
  if (tarballFingerprint(root) === fingerprint) renameSync(staged, dir);
  return tarball();
}
