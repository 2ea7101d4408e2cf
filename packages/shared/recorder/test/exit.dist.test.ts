import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

function run(ending: string) {
  const cwd = mkdtempSync(join(tmpdir(), 'recorder-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const program = `
    import { rmSync, mkdirSync } from 'node:fs';
    import { openRecorder } from ${JSON.stringify(new URL('../dist/index.js', import.meta.url).href)};
    const open = (file) => openRecorder(file, { process: 'p', header: { trace: 1, spec: 'M' } }).recorder;
    const recorder = open('p.ndjson');
    recorder.record({ action: 'First' });
    recorder.flush();
    recorder.record({ action: 'Last' });
    ${ending}`;
  const options = { cwd, encoding: 'utf8' } as const;
  const { status, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', program], options);
  const [, ...lines] = readFileSync(join(cwd, 'p.ndjson'), 'utf8').trimEnd().split('\n');
  return { status, stderr, actions: lines.map((line) => JSON.parse(line).action) };
}

test.each([
  ['', 0],
  ['recorder.close();', 0],
  ['process.exit(3);', 3],
  ['throw new Error();', 1],
  ['await Promise.reject(new Error());', 1],
  ["open('q.ndjson').close();", 0],
  ["setImmediate(() => process.kill(process.pid, 'SIGKILL'));", null],
])('a program that ends with "%s" loses no event', (ending, status) => {
  expect(run(ending)).toMatchObject({ status, actions: ['First', 'Last'] });
});

test('a simulated crash still loses the events that were not flushed', () => {
  expect(run("open('./p.ndjson').record({ action: 'Restart' });").actions).toEqual(['First', 'Restart']);
});

test.each(['', 'process.exit(0);'])(
  'a trace that cannot be written fails the program, and the others are still flushed: %s',
  (exit) => {
    const ending = `
    recorder.close();
    mkdirSync('gone');
    open('gone/q.ndjson').record({ action: 'Lost' });
    rmSync('gone', { recursive: true });
    open('p.ndjson').record({ action: 'Restart' });
    ${exit}`;
    expect(run(ending)).toEqual({
      status: 1,
      stderr: expect.stringContaining('q.ndjson'),
      actions: ['First', 'Last', 'Restart'],
    });
  },
);
