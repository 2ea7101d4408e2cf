import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';

const entry = new URL('../dist/index.js', import.meta.url).href;

it.each(['SIGINT', 'SIGTERM', 'SIGHUP'])(
  '%s terminates the process after the task has cleaned up',
  (name) => {
    const program = `
    import { once } from 'node:events';
    import { writeSync } from 'node:fs';
    import { untilInterrupted } from '${entry}';
    await untilInterrupted(async (signal) => {
      const keepAlive = setInterval(() => {}, 1000);
      process.kill(process.pid, '${name}');
      await once(signal, 'abort');
      clearInterval(keepAlive);
      writeSync(1, 'cleaned up');
    });`;
    const { stdout, signal } = spawnSync(process.execPath, ['--input-type=module', '-e', program], {
      encoding: 'utf8',
    });
    expect({ stdout, signal }).toEqual({ stdout: 'cleaned up', signal: name });
  },
);
