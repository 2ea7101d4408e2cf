import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { Lock } from '../../test/lock/lock-specification.js';
import './index.js';
import { finishAssertions, toTranscribe } from './to-transcribe.js';

const module = new URL('../../test/lock/Lock.tla', import.meta.url);
const lockWithoutGiveUp: typeof Lock = {
  ...Lock,
  *Next(k, s) {
    for (const step of Lock.Next(k, s)) if (step.action !== 'GiveUp') yield step;
  },
};

it('passes for a specification that is equivalent to its module', async () => {
  await expect(Lock).toTranscribe(module);
  // This path is relative to the test file, not to the working directory.
  await expect(Lock).toTranscribe('../../test/lock/Lock.tla');
  await expect(expect(Lock).not.toTranscribe(module)).rejects.toThrow(/Lock in TypeScript conforms to/);
});

it('fails with the first difference and a path to it', async () => {
  await expect(lockWithoutGiveUp).not.toTranscribe(module);
  await expect(expect(lockWithoutGiveUp).toTranscribe(module)).rejects.toThrow(
    /Lock\.tla: .*GiveUp\(alice\).*\n {2}after 1 steps?:\n {4}1\. Ask\(alice\)/,
  );
});

it.each<[string, unknown, unknown, RegExp]>([
  ['a missing module', Lock, 'nowhere/Lock.tla', /nowhere\/Lock\.tla/],
  [
    'an incomplete comparison',
    { ...Lock, operators: {} },
    module,
    /the comparison is incomplete:\n.*Exclusive/,
  ],
  ['a value that is not a specification', {}, module, /an object with Init and Next/],
  ['no module', Lock, undefined, /expects the path of a TLA\+ module/],
])('throws, with or without .not, for %s', async (_, specification, path, message) => {
  await expect(expect(specification).toTranscribe(path as string)).rejects.toThrow(message);
  await expect(expect(specification).not.toTranscribe(path as string)).rejects.toThrow(message);
});

it('fails the test even if it is not awaited', async () => {
  const task: { promises?: Promise<unknown>[] } = {};
  const context = { isNot: false, testPath: join(import.meta.dirname, 'x.test.ts'), task };
  const path = relative(process.cwd(), fileURLToPath(module));
  const result = toTranscribe(context, lockWithoutGiveUp, path);
  // vitest awaits these at the end of a test.
  await expect(Promise.all(task.promises ?? [])).rejects.toThrow(/GiveUp/);
  expect((await result).pass).toBe(false);
  expect(task.promises).toEqual([]);
});

it('fails the file if it is not awaited and vitest names no test', async () => {
  void toTranscribe({}, Lock, module);
  await finishAssertions();
  void toTranscribe({}, lockWithoutGiveUp, module);
  await expect(finishAssertions()).rejects.toThrow(/GiveUp/);
});

it('rejects an unknown option, with or without .not', async () => {
  const options = { exept: ['Exclusive'] } as never;
  await expect(expect(Lock).toTranscribe(module, options)).rejects.toMatchObject({ code: 'unknown-option' });
  await expect(expect(Lock).not.toTranscribe(module, options)).rejects.toThrow(/toTranscribe/);
});
