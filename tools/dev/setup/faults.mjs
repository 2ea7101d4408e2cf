// `node tools/dev/setup/faults.mjs [text]`: makes each mistake of faults.json, or those whose file has this text in its name, in a
// copy of the clone, and runs the quick tests that are to notice it. Exit code 0: each is noticed. 1: one is not, and is named.
// 2: it could not be told.
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { packageFolders } from './packages.mjs';

const root = resolve(import.meta.dirname, '../../..');
const all = JSON.parse(readFileSync(join(import.meta.dirname, 'faults.json'), 'utf8'));
const faults = all.filter(({ file }) => file.includes(process.argv[2] ?? ''));

process.exitCode = main();

function main() {
  if (faults.length === 0) return fail(`no fault is in a file with ${process.argv[2]} in its name`);
  const folder = mkdtempSync(join(tmpdir(), 'synod-faults-'));
  try {
    copyClone(folder);
    // Tests that fail anyway notice nothing.
    const failing = run(folder, [...new Set(faults.map(({ test }) => test))]);
    if (failing !== 0) return fail('the tests fail, or did not run, without any fault: run npm test first');
    const results = faults.map((fault) => {
      const verdict = verdictOf(folder, fault);
      console.log(`${verdict.padEnd(14)} ${fault.file}: ${fault.breaks}`);
      return { verdict };
    });
    const count = (wanted) => results.filter(({ verdict }) => verdict === wanted).length;
    console.log(`${count('noticed')} of ${results.length} faults are noticed`);
    if (count('SURVIVES') > 0) return 1;
    return count('noticed') === results.length ? 0 : 2;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/**
 * The result of trying a fault. The test named for it runs first, and then all quick tests of its package.
 */
function verdictOf(folder, { file, before, after, test }) {
  const path = join(folder, file);
  const text = readFileSync(path, 'utf8');
  if (text.split(before).length !== 2) return 'has changed';
  writeFileSync(
    path,
    text.replace(before, () => after),
  );
  const own = file.split('/').slice(0, 2).join('/');
  // Tests beside the source load it as it is, and those in `test` the package as it is built.
  const build = () =>
    test.startsWith(`${own}/test/`) &&
    spawnSync(join(root, 'node_modules/.bin/tsc'), ['-b', join(folder, own)], { cwd: folder });
  build();
  try {
    for (const tests of [test, `${own}/`]) {
      const failing = run(folder, [tests]);
      if (failing === undefined) return 'did not run';
      if (failing > 0) return 'noticed';
    }
    return 'SURVIVES';
  } finally {
    writeFileSync(path, text);
    build();
  }
}

/** How many tests fail of those that `npm test` has in these files; undefined if they did not run. */
function run(folder, tests) {
  const report = join(folder, 'report.json');
  rmSync(report, { force: true });
  const vitest = join(folder, 'node_modules/vitest/vitest.mjs');
  const { stdout, stderr } = spawnSync(
    process.execPath,
    [vitest, 'run', '--reporter=json', `--outputFile=${report}`, ...tests],
    { cwd: folder, encoding: 'utf8', env: { ...process.env, SYNOD_TESTS: 'quick' }, maxBuffer: 1 << 28 },
  );
  try {
    const { numFailedTests, numTotalTests } = JSON.parse(readFileSync(report, 'utf8'));
    if (numTotalTests > 0) return numFailedTests;
  } catch {
    // Said below.
  }
  console.error(stdout + stderr);
  return undefined;
}

/** Copies the clone: tests may write into its folders. Only what is installed is shared. */
function copyClone(folder) {
  const installed = ['.', ...packageFolders(root)].map((own) => join(own, 'node_modules'));
  const left = new Set([...installed, '.git'].map((name) => join(root, name)));
  cpSync(root, folder, { recursive: true, filter: (from) => !left.has(from) });
  for (const name of installed) {
    if (existsSync(join(root, name))) symlinkSync(join(root, name), join(folder, name));
  }
}

function fail(message) {
  console.error(`synod: ${message}`);
  return 2;
}
