// Follows the README with the installed tarball, on Node for Windows under Wine. Exit code 77 if either is missing.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';

const root = resolve(import.meta.dirname, '../../..');
const { bin } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const nodeExe = resolve(process.env.SYNOD_WINDOWS_NODE || 'node.exe');
if (spawnSync('wine', ['--version']).error) skip('wine is not on PATH');
if (!existsSync(nodeExe)) skip('SYNOD_WINDOWS_NODE does not name a node.exe');

const scratch = mkdtempSync(join(tmpdir(), 'synod-wine-'));
const project = join(scratch, 'my project');
const env = {
  // npm exports its configuration to scripts, which would change the behaviour of a nested npm.
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('npm_'))),
  NO_COLOR: '1',
  WINEPREFIX: join(scratch, 'prefix'),
  WINEPATH: `Z:${dirname(nodeExe).replaceAll('/', '\\')}`,
  WINEDEBUG: '-all',
  // Otherwise Wine offers to download Mono and Gecko, and writes desktop menu entries.
  WINEDLLOVERRIDES: 'mscoree,mshtml,winemenubuilder.exe=',
};

try {
  install();
  followReadme();
  checkFileHandling();
} finally {
  // The prefix's server writes to it until it exits.
  spawnSync('wineserver', ['--wait'], { env, timeout: 30_000 });
  rmSync(scratch, { recursive: true, force: true });
}

function install() {
  const tarball = execFileSync(process.execPath, [join(import.meta.dirname, 'tarball.mjs')], {
    encoding: 'utf8',
  });
  mkdirSync(project);
  // Node refuses to start on Windows 7, which is the default of Wine 8.
  execFileSync('wine', ['winecfg', '-v', 'win10'], { env, stdio: 'ignore' });
  run('node -p process.platform', 0, /win32/);
  run('npm init --yes', 0, /package\.json/);
  // The host's npm has the registry's settings and cache.
  const options = ['--prefer-offline', '--no-audit', '--no-fund', '--loglevel=error'];
  execFileSync('npm', ['install', ...options, tarball.trim()], { cwd: project, env, stdio: 'inherit' });
}

function followReadme() {
  const [, ballot] = /^```js ballot\.mjs\n(.*?)^```/ms.exec(readFileSync(join(root, 'README.md'), 'utf8'));
  write('ballot.mjs', ballot);
  run('node ballot.mjs', 0, /chosen.*"red"/);

  const checkTrace = 'synod check synod/trace.ndjson --spec synod/Tickets.tla';
  run('synod init', 0, /Tickets\.tla/);
  run('synod check synod/Tickets.tla', 0, /no violation found/);
  run('node synod/run.mjs', 0);
  run(checkTrace, 0, /conforms/);
  edit('synod/tickets.mjs', /Delete the next line.*\n.*/, '');
  run('node synod/run.mjs', 0);
  run(checkTrace, 1, /does not allow Pay/);

  const grade = 'synod learn course --check --exercise 2.2';
  const answer = 'if (s.chosen.length === 0) for (const v of k.Value) yield { chosen: [v] };';
  run('synod learn course --write', 0);
  run(grade, 1);
  edit('course/exercises/2.2-consensus-generator/consensus.ts', '// Your code here.', answer);
  run(grade, 0);
}

function checkFileHandling() {
  write(
    'record.mjs',
    `import { openRecorder } from 'synod/recorder';
const { recorder } = openRecorder('n1.ndjson', { process: 'n1', header: { trace: 1, spec: 'Counter' }, sync: true });
recorder.record({ action: 'Increment' });
recorder.close();`,
  );
  run('node record.mjs', 0);
  run('node record.mjs', 0);
  run('type n1.ndjson', 0, /Increment.*Increment/s);
  run('synod validate synod/*.ndjson', 2, /did not expand .* name the directory/);
}

/** Runs a line in cmd, and asserts its exit code and output. */
function run(line, expectedStatus, expectedOutput = /^/) {
  // Node for Windows cannot use a pipe or a file that a Unix process opened, so cmd opens the log.
  const log = 'output.txt';
  write(log, '');
  const options = { cwd: project, env, stdio: 'ignore', timeout: 300_000 };
  // Wine 8's cmd leaves the .cmd files that npm generates before they start the program.
  const words = line.replace(/^synod/, `node ${join('node_modules/synod', bin.synod)}`).split(' ');
  const { status } = spawnSync('wine', ['cmd', '/c', ...words, '<NUL', `>${log}`, '2>&1'], options);
  const output = readFileSync(join(project, log), 'utf8');
  console.log(`> ${line}\n${output}`);
  assert.equal(status, expectedStatus);
  assert.match(output, expectedOutput);
}

function write(file, text) {
  writeFileSync(join(project, file), text);
}

function edit(file, from, to) {
  write(file, readFileSync(join(project, file), 'utf8').replace(from, to));
}

function skip(reason) {
  console.log(`skipped: ${reason}`);
  process.exit(77);
}
