import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';

const entry = new URL('../../dist/terminal/stop-request.js', import.meta.url).href;

/** Runs statements in a process with a fake timer. An unhandled signal ends it before `process.kill` returns. */
function run(statements: string) {
  const program = `
    import { writeSync } from 'node:fs';
    import { setImmediate } from 'node:timers/promises';
    import { onStopRequest } from '${entry}';
    let endWindow;
    globalThis.setTimeout = (callback) => ((endWindow = callback), { unref() {} });
    const remove = onStopRequest(() => writeSync(1, 'stop'));
    async function send(signal) {
      process.kill(process.pid, signal);
      do await setImmediate().then(setImmediate); while (endWindow === undefined);
    }
    ${statements}`;
  const { stdout, signal, status } = spawnSync(process.execPath, ['--input-type=module', '-e', program]);
  return [String(stdout), signal ?? status];
}

it.each(['SIGINT', 'SIGTERM'])('ignores the duplicates of %s, even after the work has ended', (signal) => {
  const duplicates = "await send('SIGINT'); await send('SIGTERM');";
  expect(run(`await send('${signal}'); ${duplicates} remove(); ${duplicates}`)).toEqual(['stop', 0]);
});

it.each([
  ['SIGINT', 'SIGINT', 'SIGINT'],
  ['SIGTERM', 'SIGINT', 'SIGINT'],
  ['SIGTERM', 'SIGTERM', 0],
])('after %s and a later %s, the process ends with %s', (first, second, end) => {
  expect(run(`await send('${first}'); endWindow(); await send('${second}');`)).toEqual(['stop', end]);
});

it.each(['SIGINT', 'SIGTERM'])('restores the usual effect of %s if there was no request', (signal) => {
  expect(run(`remove(); await send('${signal}');`)).toEqual(['', signal]);
});
