import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { findExercise } from '@synod/course/internal';
import { afterEach, assert, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { answers } from '../../../../packages/course/test/answers.js';
import { expectOneLine, main, synod } from '../synod.js';

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'synod-learn-'));
});
afterEach(() => rmSync(dir, { recursive: true, force: true, maxRetries: 5 }));

const steps = 'exercises/1.1-enabled-steps/enabled-steps.txt';
const counter = 'exercises/1.2-counter/Counter.tla';
const generator = 'exercises/2.2-consensus-generator/consensus.ts';
const rightSteps =
  'A: Request(t1), Request(t2)\nB: Request(t2), Acquire(t1)\nC: Acquire(t1), Acquire(t2)\nD: Release(t2)\n';

const read = (file: string): string => readFileSync(join(dir, file), 'utf8');
const write = (file: string, text: string | Uint8Array): void => writeFileSync(join(dir, file), text);
const learn = (...args: readonly string[]) => synod(['learn', dir, ...args]);

it('writes the course with working links, keeps answers, and restores deleted files', async () => {
  expect((await learn('--write')).stdout).toMatch(/Next: 1\.1 [^]*1-tla\.md[^]*enabled-steps\.txt/);
  for (const page of readdirSync(join(dir, 'chapters')).filter((name) => name.endsWith('.md')))
    for (const [, target = ''] of read(`chapters/${page}`).matchAll(/\]\(([^)#]+\.(?:md|tla|svg))[^)]*\)/g))
      expect(existsSync(join(dir, 'chapters', target)), `${page}: ${target}`).toBe(true);
  write(steps, Buffer.from(`\ufeff${rightSteps.replaceAll('\n', '\r\n')}`, 'utf16le'));
  rmSync(join(dir, counter));
  expect((await learn('--write')).stdout).toContain('Next: 1.2 ');
  expect(read(counter)).toContain('Enter(g) == FALSE');
  expect((await learn('--hint')).stdout).toContain('Hints for 1.2');
});

it('--check gives an exit code and JSON, and links a failure to its counterexample', async () => {
  await learn('--write');
  write(steps, rightSteps);
  write(counter, read(counter).replace('Reset == FALSE', 'Reset == FALSE /\\ FALSE'));
  expect((await learn('--check', '--exercise', '1.1')).status).toBe(0);
  const { status, stdout } = await learn('--check', '--json');
  const { exercises, ...totals } = JSON.parse(stdout);
  expect([status, totals]).toMatchObject([
    1,
    { exitCode: 1, verdict: 'diverges', passed: 1, total: exercises.length },
  ]);
  expect(exercises.slice(0, 3)).toMatchObject([
    { number: '1.1', verdict: 'passed' },
    { name: 'counter', verdict: 'failed', started: true },
    { verdict: 'failed', started: false },
  ]);
  expect(dirname(exercises[1].counterexample)).toBe(join(dir, '.synod'));
  expect(readFileSync(exercises[1].counterexample, 'utf8')).toContain(
    '"violation":{"headline":"Your answer does not',
  );
});

it("--check withdraws an earlier release's pass, and ignores its wording of the task", async () => {
  await learn('--write');
  const text = read(generator).replace('// Write the action', '// Complete the action');
  write(generator, text);
  mkdirSync(join(dir, '.synod'), { recursive: true });
  write(
    '.synod/passed',
    createHash('sha256')
      .update(JSON.stringify({ 'consensus.ts': text }))
      .digest('hex'),
  );
  const { stdout } = await learn('--check', '--exercise', '2.2', '--json');
  expect(JSON.parse(stdout).exercises).toMatchObject([{ verdict: 'failed', started: false }]);
  expect(read('.synod/passed')).toBe('');
});

it('--check grades a directory of 1.5.0 without the later exercises, unless it has one of them', async () => {
  await learn('--write');
  const added = readdirSync(join(dir, 'exercises')).filter((name) => /^(?:8\.[56]|10\.)/.test(name));
  const remove = (name = '') => rmSync(join(dir, 'exercises', name), { recursive: true });
  for (const name of added.slice(1)) remove(name);
  expect(JSON.parse((await learn('--check', '--json')).stdout)).toMatchObject({ total: 33 });
  remove(added[0]);
  const { stdout, stderr } = await learn('--check', '--json');
  expect(JSON.parse(stdout)).toMatchObject({ total: 28 });
  expect(stderr).toContain('5 newer exercises are not in this directory');
  write('chapters/8-system.md', 'my notes');
  await learn('--write');
  expect(read('chapters.old/8-system.md')).toBe('my notes');
  expect(read('chapters/8-system.md')).toContain('8.6');
});

it('runs the cluster with the earlier answers, and grades it again when one changes', async () => {
  await learn('--write');
  const solve = (name: string) => {
    const exercise = findExercise(name);
    assert(exercise);
    const file = `exercises/${exercise.number}-${name}/${exercise.file}`;
    write(file, answers[name]?.right[0]?.(read(file)) ?? '');
    return file;
  };
  const [learner = ''] = ['learner', 'proposer', 'restart', 'cluster'].map(solve);
  expect((await learn('--check', '--exercise', '8.6')).stdout).toMatch(/^passed[^]*cluster\.html/);
  write(learner, read(learner).replace('2 * voters.size', '9 * voters.size'));
  const { stdout } = await learn('--check', '--exercise', '8.6');
  expect(stdout).toContain('ChosenByQuorum');
  expect(read('.synod/cluster.html')).toContain('9 * voters.size');
});

it('an endless loop is inconclusive', async () => {
  await learn('--write');
  write(generator, 'for (;;);');
  expect(await learn('--check', '--exercise', '2.2', '--timeout', '0.5')).toMatchObject({
    status: 2,
    stdout: expect.stringContaining('endless loop'),
  });
});

it('rejects a directory without a course, an unknown exercise and contradictory options', async () => {
  expectOneLine(await learn('--check'), /no course in/);
  expectOneLine(await learn('--check', '--exercise', 'countr'), /no exercise named countr.*counter/);
  expectOneLine(await learn('--json'), /--json requires --check/);
});

it('grades on save, and survives a loop, an exit and a syntax error', { timeout: 300_000 }, async () => {
  const child = spawn(process.execPath, [main, 'learn', dir, '--timeout', '250']);
  onTestFinished(() => void child.kill());
  const exited = new Promise((resolve) => child.on('exit', resolve));
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += String(chunk)));
  const shows = async (text: string): Promise<void> => {
    await vi.waitFor(() => expect(output).toContain(text), { timeout: 120_000 });
    output = output.slice(output.indexOf(text) + text.length);
  };
  await shows('Next: 1.1');
  child.stdin.write('h\n');
  await shows('Hint 1 of 2 for 1.1');
  write(generator, 'for (;;);');
  await shows('Grading 2.2');
  write(generator, 'process.exit(0);');
  await shows('ended without a result');
  write(generator, '\nexport function* Next( {;');
  await shows('consensus.ts:2');
  write(steps, rightSteps);
  await shows('1 of 33 passed. Next: 1.2');
  child.stdin.write('s\n');
  await shows('Next: 1.3');
  child.stdin.write('q\n');
  expect(await exited).toBe(0);
});
