// These run in plain Node, because vitest replaces the module loader and stdout.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { temporaryDir, writeFiles } from '@synod/testing';
import { expect, it } from 'vitest';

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
