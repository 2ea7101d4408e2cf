import { cpSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { root, run } from './run.js';
import { packRootPackage } from './tarballs.js';

describe('examples/reducers, with Synod installed from the tarball,', () => {
  const project = mkdtempSync(join(realpathSync(tmpdir()), 'synod-reducers-'));
  const read = (file: string): string => readFileSync(join(project, file), 'utf8');

  beforeAll(async () => {
    const filter = (file: string): boolean => !/(?:node_modules|package-lock\.json)$/.test(file);
    cpSync(join(root, 'examples/reducers'), project, { recursive: true, filter });
    const options = ['--no-audit', '--no-fund', '--prefer-offline', '--ignore-scripts', '--save-dev'];
    const { status, output } = await run(
      'npm',
      ['install', ...options, await packRootPackage(project)],
      project,
    );
    if (status !== 0) throw new Error(output);
  }, 600_000);
  afterAll(() => rmSync(project, { recursive: true, force: true }));

  it('compiles', async () => {
    expect(await run(join(project, 'node_modules/.bin/tsc'), [], project)).toEqual({ status: 0, output: '' });
  });

  it.each([
    ['test', /Tests +4 passed/],
    ['test:node', /pass 4/],
    ['test:jest', /Tests: +5 passed/],
  ])('passes npm run %s', async (script, summary) => {
    const { status, output } = await run('npm', ['run', script], project);
    expect(output).toMatch(summary);
    expect(status).toBe(0);
  });

  it("finds the README's bug in hidden state, even in Jest's sandbox", async () => {
    const file = 'payments/payments.ts';
    const original = read(file);
    onTestFinished(() => writeFileSync(join(project, file), original));
    writeFileSync(join(project, file), original.replace('-hold.amount', '-1'));
    const { status, output } = await run(
      'npm',
      ['run', 'test:jest', '--', 'jest.test', '-t', 'payments'],
      project,
    );
    expect(output).toMatch(/Authorize[^]*(?:Capture|Void)[^]*Authorize[^]*Tests: +1 failed/);
    expect(status).toBe(1);
  });

  it('loads in a CommonJS project that does not configure Jest', async () => {
    const dir = join(project, 'commonjs');
    mkdirSync(dir);
    writeFileSync(join(dir, 'package.json'), '{}');
    writeFileSync(
      join(dir, 'load.test.js'),
      `test('loads', async () => expect(typeof (await import('synod/conformance')).assertConforms).toBe('function'));`,
    );
    const env = { NODE_OPTIONS: '--experimental-vm-modules' };
    const { output } = await run(join(project, 'node_modules/.bin/jest'), [], dir, env);
    expect(output).toMatch(/Tests: +1 passed, 1 total/);
  });

  it.each(['payments', 'cart', 'review', 'lock'])('has at most ten lines of glue for %s', (example) => {
    expect(read(`${example}/check.ts`).match(/^(?!import ).+/gm)?.length).toBeLessThanOrEqual(10);
  });

  it('has the Jest setup that its README shows', () => {
    const { scripts } = JSON.parse(read('package.json')) as { scripts: Record<string, string> };
    for (const text of [scripts['test:jest'], read('jest.config.mjs'), read('test/jest-commonjs.test.cjs')])
      expect(read('README.md')).toContain(text);
  });
});
