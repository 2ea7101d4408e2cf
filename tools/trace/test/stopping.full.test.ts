import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished } from 'vitest';
import { createFixture } from './checker/validate/fixtures.js';
import { baseEnv, main, root } from './synod.js';

const { dir, write } = createFixture();

/** The arguments that follow a trace of one step, which causes a warning once it has been read. */
function following(guard = 'TRUE'): readonly string[] {
  const definitions = ['Init == x = 0', `Next == x' = 1 /\\ ${guard}`];
  write('M.tla', ['---- MODULE M ----', 'EXTENDS Integers', 'VARIABLE x', ...definitions, '====']);
  write('M.cfg', ['INIT Init NEXT Next']);
  const trace = write('run.ndjson', ['{"trace":1,"spec":"M"}', '{"state":{"x":1}}']);
  return ['validate', trace, '--spec', 'M.tla', '--follow'];
}

function start(args: readonly string[], more: NodeJS.ProcessEnv = {}) {
  const env = { ...process.env, ...baseEnv, ...more, INIT_CWD: dir };
  const child = spawn(process.execPath, args, { cwd: dir, env });
  onTestFinished(() => void child.kill('SIGHUP'));
  const ended = Promise.all([once(child, 'close'), text(child.stdout)]);
  return { child, ended: ended.then(([[status, signal], stdout]) => ({ end: signal ?? status, stdout })) };
}

/** Runs a command that gets the signal as soon as it listens, again once it has handled it, and as `more` sends it. */
function signalled(signal: string, args: readonly string[], more: string) {
  // With --json, the first listener of these commands only reports a signal that they do not handle.
  const earlierListeners = args.includes('--json') && args[0] !== 'simulate' ? 1 : 0;
  const preload = write('signals.cjs', [
    `if (require('node:worker_threads').isMainThread) {
      const send = () => process.kill(process.pid, '${signal}');
      const { emit } = process;
      let count = 0;
      process.emit = function (name, ...rest) {
        const result = emit.call(this, name, ...rest);
        const isListening = name === 'newListener' && rest[0] === '${signal}';
        if (isListening && process.listenerCount('${signal}') >= ${earlierListeners}) process.nextTick(send);
        if (name === '${signal}' && ++count === 1) { send(); ${more} }
        return result;
      };
    }`,
  ]);
  return start(['--require', join(dir, preload), main, ...args]).ended;
}

describe.each([
  ['SIGINT', ''],
  ['SIGTERM', "process.on('exit', send)"],
])('after a duplicated %s', (signal, more) => {
  it.each([
    ['validate --follow', following, 0],
    ['prove', () => ['prove'], 130],
    ['simulate', () => ['simulate', '--seeds', '1..1000000', '--workers', '1'], 2],
  ])('%s prints its result', async (_, args, exitCode) => {
    const { end, stdout } = await signalled(signal, [...args(), '--json'], more);
    expect(end).toBe(exitCode);
    expect(JSON.parse(stdout)).toMatchObject({ exitCode });
    expect(JSON.parse(stdout)).not.toHaveProperty('error');
  });
});

it('a later Ctrl-C ends an endless evaluation', async () => {
  const args = following('(\\A a, b, c \\in 1..100000 : a + b + c > x) = TRUE');
  expect(await signalled('SIGINT', args, 'setInterval(send, 100)')).toEqual({ end: 'SIGINT', stdout: '' });
});

it.each(['SIGINT', 'SIGTERM'] as const)("a clone's launcher forwards %s", async (signal) => {
  const preload = write('listening.cjs', [
    `if (require('node:worker_threads').isMainThread && process.argv[2] === 'validate')
      process.on('newListener', (name) => name === '${signal}' && setImmediate(console.error, 'listening'));`,
  ]);
  const { child, ended } = start([join(root, 'tools/dev/setup/run.cjs'), 'synod', ...following()], {
    NODE_OPTIONS: `--require ${JSON.stringify(join(dir, preload))}`,
  });
  child.stderr.on(
    'data',
    (data) => String(data).includes('listening') && !child.killed && child.kill(signal),
  );
  expect(await ended).toEqual({ end: 0, stdout: expect.stringContaining('conforms') });
});
