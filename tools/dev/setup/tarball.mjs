// `node tools/dev/setup/tarball.mjs` prints the path of the tarball of the package `synod`, as `npm pack` makes it in the clone. That takes
// npm twenty seconds of processor time, and several tests and `.ci/under-node` install it: so it is kept until a file changes that
// it is made of.
import { execFile } from 'node:child_process';
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { tarballFingerprint } from './stamps.mjs';

const root = resolve(import.meta.dirname, '../../..');
const all = join(root, 'node_modules/.synod/tarballs');

mkdirSync(all, { recursive: true });
console.log(await tarball());

/** Packs the package, unless that has been done. Whoever asks while another process packs waits for it. */
async function tarball() {
  const own = tarballFingerprint(root);
  const lock = join(all, `${own}.lock`);
  for (;;) {
    const found = namesIn(join(all, own)).at(0);
    if (found !== undefined) return join(all, own, found);
    if (take(lock)) break;
    await sleep(200);
  }
  try {
    await pack(own);
  } finally {
    rmSync(lock, { force: true });
  }
  // If a file has changed meanwhile, there is none yet.
  return tarball();
}

function namesIn(folder) {
  try {
    return readdirSync(folder);
  } catch (error) {
    if (error.code !== 'ENOENT') throw error;
    return [];
  }
}

/** Whether the lock is this process's now. One whose owner has died is gone at the next attempt; two that find it so may both pack. */
function take(lock) {
  try {
    writeFileSync(lock, `${process.pid}`, { flag: 'wx' });
    return true;
  } catch (error) {
    if (error.code !== 'EEXIST') throw error;
  }
  try {
    process.kill(Number(readFileSync(lock, 'utf8')), 0);
  } catch (error) {
    if (error.code === 'ESRCH') rmSync(lock, { force: true });
  }
  return false;
}

async function pack(own) {
  const made = mkdtempSync(join(all, 'making-'));
  // What npm adds for its scripts would change what it does here.
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_/i.test(name)));
  try {
    await promisify(execFile)('npm', ['pack', '--silent', '--pack-destination', made], { cwd: root, env });
    if (tarballFingerprint(root) !== own) return;
    const old = namesIn(all).filter((name) => /^[0-9a-f]+$/.test(name) && name !== own);
    for (const name of old) rmSync(join(all, name), { recursive: true, force: true });
    renameSync(made, join(all, own));
  } catch (error) {
    // Somebody else has packed the same.
    if (!['ENOTEMPTY', 'EEXIST'].includes(error.code)) throw error;
  } finally {
    rmSync(made, { recursive: true, force: true });
  }
}
