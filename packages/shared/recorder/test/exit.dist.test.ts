import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';

function run(ending: string, opening = 'open()') {
  const cwd = mkdtempSync(join(tmpdir(), 'recorder-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const program = `
    import { appendFileSync, mkdirSync } from 'node:fs';
    import { fileSink, openRecorder, recorder as create } from ${JSON.stringify(new URL('../dist/index.js', import.meta.url).href)};
    const options = { process: 'p', header: { trace: 1, spec: 'M' } };
    const open = (sync) => openRecorder('p.ndjson', { ...options, sync }).recorder;
    const recorder = ${opening};
    recorder.record({ action: 'First' });
    recorder.flush();
    recorder.record({ action: 'Last' });
    ${ending}`;
  const options = { cwd, encoding: 'utf8' } as const;
  const { status } = spawnSync(process.execPath, ['--input-type=module', '-e', program], options);
  const [, ...lines] = readFileSync(join(cwd, 'p.ndjson'), 'utf8').trimEnd().split('\n');
  return { status, actions: lines.map((line) => JSON.parse(line).action) };
}

describe.each([
  'open()',
  "create({ ...options, sink: fileSink('p.ndjson') })",
  "create({ ...options, sink: { write: (lines) => appendFileSync('p.ndjson', lines), close() {} } })",
])('with %s', (opening) => {
  test.each([
    ['', 0],
    ['process.exit(3);', 3],
    ['throw new Error();', 1],
    ["process.kill(process.pid, 'SIGKILL');", null],
  ])('a program that ends with "%s" loses no event', (ending, status) => {
    expect(run(ending, opening)).toEqual({ status, actions: ['First', 'Last'] });
  });
});

test.each([
  ['in an exit listener', "process.on('exit', () => recorder.record({ action: 'Late' }));"],
  ['after the file is opened again', "open().record({ action: 'Late' });"],
])('an event %s follows all earlier ones', (_, ending) => {
  expect(run(ending)).toEqual({ status: 0, actions: ['First', 'Last', 'Late'] });
});

test('every event throws once the file could not be written', () => {
  const ending = `
    const lost = create({ ...options, sink: fileSink('nowhere/q.ndjson') });
    for (const attempt of [1, 2])
      try {
        lost.record({ action: 'Lost' });
      } catch ({ code }) {
        recorder.record({ action: code });
      }`;
  expect(run(ending).actions).toEqual(['First', 'Last', 'write-failed', 'write-failed']);
});

test('a resumed file gets its events after a change of directory', () => {
  const ending = `
    const resumed = open();
    mkdirSync('data');
    process.chdir('data');
    resumed.record({ action: 'Late' });`;
  expect(run(ending)).toEqual({ status: 0, actions: ['First', 'Last', 'Late'] });
});

test.each([
  ['', 0, ['First', 'Last', 'Late']],
  ['open(true);', 1, ['First', 'Last']],
])('a synced recorder fails only if another has replaced its file: "%s"', (other, status, actions) => {
  expect(run(`${other} recorder.record({ action: 'Late' });`, 'open(true)')).toEqual({ status, actions });
});
