// `node tools/dev/setup/tarball.mjs` prints the path of the tarball that `npm pack` makes. Packing takes twenty seconds
// of CPU time and several tests install the tarball, so it is cached until one of its inputs changes.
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
const cache = join(root, 'node_modules/.synod/tarballs');

mkdirSync(cache, { recursive: true });
console.log(await tarball());

/** Packs the package unless it is cached. A caller waits while another process is packing. */
async function tarball() {
  const fingerprint = tarballFingerprint(root);
  const lock = join(cache, `${fingerprint}.lock`);
  for (;;) {
    const cached = namesIn(join(cache, fingerprint)).at(0);
    if (cached !== undefined) return join(cache, fingerprint, cached);
    if (tryLock(lock)) break;
    await sleep(200);
  }
  try {
    await pack(fingerprint);
  } finally {
    rmSync(lock, { force: true });
  }
  // If a file changed meanwhile, this packs again.
  return tarball();
}

function namesIn(dir) {
  try {
    return readdirSync(dir);
  } catch (error) {
    if (error.code !== 'ENOENT') throw error;
    return [];
  }
}

/**
 * Tries to acquire the lock. If its owner has died, the lock is removed for the next attempt. If two processes remove
 * it at the same time, both may run `npm pack`.
 */
function tryLock(lock) {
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

async function pack(fingerprint) {
  const staged = mkdtempSync(join(cache, 'packing-'));
  // npm exports its configuration to scripts, which would change the behaviour of a nested npm.
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_/i.test(name)));
  try {
    await promisify(execFile)('npm', ['pack', '--silent', '--pack-destination', staged], { cwd: root, env });
    if (tarballFingerprint(root) !== fingerprint) return;
    const old = namesIn(cache).filter((name) => /^[0-9a-f]+$/.test(name) && name !== fingerprint);
    for (const name of old) rmSync(join(cache, name), { recursive: true, force: true });
    renameSync(staged, join(cache, fingerprint));
  } catch (error) {
    // Another process has packed the same inputs.
    if (!['ENOTEMPTY', 'EEXIST'].includes(error.code)) throw error;
  } finally {
    rmSync(staged, { recursive: true, force: true });
  }
}
