import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { expect, it, onTestFinished } from 'vitest';
import { baseEnv, main, withFolder } from '../synod.js';

const steps = (next: string): string =>
  `---- MODULE Steps ----\nEXTENDS Naturals, TLC\nVARIABLE x\nNext == ${next}\n====\n`;
const endless = steps(String.raw`(x = 0 => PrintT("searching")) /\ x' = x + 1`);

it.each([
  ['SIGINT', 130],
  ['SIGKILL', null],
] as const)('checks after each save, and leaves no process after %s', (signal, exitCode) =>
  withFolder(async (cwd) => {
    const save = (name: string, text: string): void => {
      writeFileSync(join(cwd, 'draft'), text);
      renameSync(join(cwd, 'draft'), join(cwd, name));
    };
    save('M.tla', '---- MODULE M ----\nEXTENDS Steps\nInit == x = 0\n====\n');
    save('M.cfg', 'INIT Init NEXT Next');
    const child = spawn(process.execPath, [main, 'explore', 'M.tla', '--watch', '--workers', '1'], {
      cwd,
      env: { ...process.env, ...baseEnv },
    });
    onTestFinished(() => void child.kill('SIGKILL'));
    const output = new PassThrough({ encoding: 'utf8' });
    for (const stream of [child.stdout, child.stderr]) stream.pipe(output, { end: false });
    const chunks = output[Symbol.asyncIterator]();
    const printed = async (expected: string): Promise<void> => {
      let text = '';
      while (!text.includes(expected)) text += (await chunks.next()).value;
    };

    await printed('cannot find module Steps');
    save('Steps.tla', steps('('));
    await printed('expected an expression');
    save('Steps.tla', endless);
    await printed('searching');
    save('Steps.tla', steps(String.raw`x < 2 /\ x' = x + 1`));
    await printed('violated deadlock');
    rmSync(join(cwd, 'M.cfg'));
    await printed('cannot read the cfg file');
    writeFileSync(join(cwd, 'M.cfg'), 'INIT Init NEXT Next CHECK_DEADLOCK FALSE');
    await printed('no violation found');
    save('Steps.tla', endless);
    await printed('searching');
    child.kill(signal);
    // Every search inherits the pipes, so they close only when none is left.
    expect((await once(child, 'close'))[0]).toBe(exitCode);
  }),
);
