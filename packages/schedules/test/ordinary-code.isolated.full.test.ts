// These run in plain Node, because vitest replaces the module loader and stdout.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { temporaryDir, writeFiles } from '@synod/testing';
import { expect, it, onTestFinished, vi } from 'vitest';

const root = resolve(import.meta.dirname, '../../..');
const manifest = (dir: string) => JSON.parse(readFileSync(join(dir, 'package.json'), 'utf8'));

function runIn(project: string, ...args: string[]): string {
  mkdirSync(join(project, 'node_modules'), { recursive: true });
  symlinkSync(root, join(project, 'node_modules/synod'));
  for (const name of ['@electric-sql', 'fastify', 'pino'])
    symlinkSync(join(import.meta.dirname, '../node_modules', name), join(project, 'node_modules', name));
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: project, encoding: 'utf8' });
  expect(status, stdout + stderr).toBe(0);
  return stdout;
}

it('examples/async-service finds the lost update, and passes the fix', () => {
  const project = temporaryDir();
  const filter = (file: string): boolean => !file.endsWith('node_modules');
  cpSync(join(root, 'examples/async-service'), project, { recursive: true, filter });
  const { synod: _, ...pinned } = manifest(project).devDependencies;
  expect(manifest(join(import.meta.dirname, '..')).devDependencies).toMatchObject(pinned);
  expect(runIn(project, '--test', '--test-reporter=tap', 'service.test.mjs')).toContain('# pass 2');
});

it('an ordinary line neither fails a correct job nor hides a wrong one', () => {
  const project = writeFiles({
    'fees.mjs': 'export const fee = 1;',
    'check.mjs': `
      import { randomUUID } from 'node:crypto';
      import { promisify } from 'node:util';
      import pino from 'pino';
      import { assertSchedules } from 'synod/schedules';

      const logger = pino();
      const sleep = promisify(setTimeout);
      const lines = [
        () => logger.info('working'),
        (pause) => pause('insert ' + randomUUID()),
        () => import('./fees.mjs').then(() => sleep(5)),
        () => sleep(5),
        () => crypto.subtle.digest('SHA-256', new Uint8Array(1)),
      ];
      for (const line of lines) {
        for (const last of ['Finish', 'Start']) {
          const result = await assertSchedules('Limiter', async ({ pause, log }) => {
            log('Submit', { job: 'a' });
            log('Start', { job: 'a' });
            await line(pause);
            log(last, { job: 'a' });
          }).catch((error) => error);
          console.log('result', result.code ?? 'passes');
        }
      }`,
  });
  const output = runIn(project, 'check.mjs');
  expect(output).toContain('"msg":"working"');
  expect(output.match(/(?<=^result ).*/gm)?.join(' ')).toBe(Array(5).fill('passes diverges').join(' '));
});

it('lists a caught assert(value, error) of another package', () => {
  const project = writeFiles({
    'node_modules/mocks/index.js': `
      const assert = require('node:assert');
      exports.charge = (count) => assert(count === 1, new Error('charged twice'));`,
    'check.mjs': `
      import { charge } from 'mocks';
      import { assertSchedules } from 'synod/schedules';

      for (const count of [1, 2]) {
        const { unchecked } = await assertSchedules(({ spawn, pause }) =>
          Promise.all(['a', 'b'].map((name) => spawn(name, () => pause('io').then(() => charge(count)).catch(String)))));
        console.log('listed', count, unchecked.map(({ waiver }) => waiver).join());
      }`,
  });
  expect(runIn(project, 'check.mjs').match(/^listed.*/gm)).toEqual([
    'listed 1 ',
    'listed 2 caught-assertion',
  ]);
});

it("keeps V8's block coverage when it needs the debugger", () => {
  const project = writeFiles({
    'check.mjs': `
      import assert from 'node:assert';
      import { assertSchedules } from 'synod/schedules';

      function sign(n) { return n < 0 ? -1 : 1; }
      await assertSchedules(() => assert(sign(1) === 1, new Error('negative')));`,
  });
  const directory = temporaryDir();
  vi.stubEnv('NODE_V8_COVERAGE', directory);
  onTestFinished(() => void vi.unstubAllEnvs());
  runIn(project, 'check.mjs');
  const { result } = JSON.parse(readFileSync(join(directory, readdirSync(directory)[0]), 'utf8'));
  const { functions } = result.find(({ url }: { url: string }) => url.endsWith('/check.mjs'));
  expect(functions[1]).toMatchObject({ functionName: 'sign', ranges: [{}, { count: 0 }] });
});

const flag = process.allowedNodeEnvironmentFlags.has('--permission')
  ? '--permission'
  : '--experimental-permission';

it('watches the writes of a large program that have run, or says that it cannot', () => {
  const files = {
    'node_modules/db/index.js': 'exports.select = () => ({ then: (done) => setImmediate(done) });',
    'check.mjs': `
      import { select } from 'db';
      import { assertSchedules } from 'synod/schedules';

      let n = 0;
      function count() { ${'n++; '.repeat(7000)} }
      function query() {
        if (process.title === 'writing') n++;
        if (process.title === 'counting') count();
        return select();
      }
      const { unchecked } = await assertSchedules(({ spawn, perform, pause }) =>
        Promise.all(['a', 'b'].map((name) => spawn(name, () => perform('get', query).finally(() => pause('reply'))))));
      console.log(unchecked.map(({ waiver }) => waiver).join());`,
  };
  const modes = [[], [flag, '--allow-fs-read=*'], ['--title=counting'], ['--title=writing']];
  const outputs = modes.map((flags) => runIn(writeFiles(files), ...flags, 'check.mjs').trim());
  const unused = process.versions.node.startsWith('20.') ? 'not-interleaved' : '';
  expect(outputs).toEqual([unused, ...Array(3).fill('not-interleaved')]);
});

it('says so if the permission model denies the debugger', () => {
  const outputs = ["new Error('never')", "'never'"].map((message) => {
    const project = writeFiles({
      'check.mjs': `
        import assert from 'node:assert';
        import { assertSchedules } from 'synod/schedules';

        const values = [1, 2];
        const { unchecked } = await assertSchedules(({ choose }) => assert(choose(values), ${message}));
        console.log(unchecked.map(({ waiver }) => waiver).join());`,
    });
    return runIn(project, flag, '--allow-fs-read=*', 'check.mjs').trim();
  });
  expect(outputs).toEqual(['caught-assertion', '']);
});
