// These run in plain Node, because the test runner may use the inspector itself.
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryDir, writeFiles } from '@synod/testing';
import { expect, it } from 'vitest';

const files = {
  'shop.mjs': `
    export const shop = (save, state = { sold: 0 }) => ({
      state,
      async sell() {
        await save();
        for (let i = 0; i < 30; i++) state.sold += 1;
      },
      reset() { state.sold = 0; },
    });`,
  'check.mjs': `
    import assert from 'node:assert';
    import { stat } from 'node:fs/promises';
    import { assertSchedules } from '${new URL('../dist/index.js', import.meta.url).href}';
    import { shop } from './shop.mjs';

    const { mode, unchecked } = await assertSchedules(async ({ spawn, perform, pause }) => {
      const { sell, state } = shop(() => perform('save', () => stat('.')).finally(() => pause('reply')));
      await Promise.all([spawn('a', sell), spawn('b', sell)]);
      assert(state.sold === 60, new Error('a sale was lost'));
    }, { maxOverlaps: 0 });
    console.log(mode, unchecked.length);`,
  'plain.mjs': `
    import { shop } from './shop.mjs';
    await shop(() => undefined).sell();`,
  'attach.mjs': `
    import { once } from 'node:events';
    import { Session } from 'node:inspector';
    import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';

    if (isMainThread) {
      const pauses = new Int32Array(new SharedArrayBuffer(4));
      const tool = new Worker(new URL(import.meta.url), { workerData: { pauses, domain: process.argv[2] } });
      await once(tool, 'message');
      await import('./check.mjs');
      console.log(pauses[0], 'pauses');
      tool.postMessage('detach');
    } else {
      const session = new Session();
      session.connectToMainThread();
      session.on('Debugger.paused', () => {
        workerData.pauses[0] += 1;
        session.post('Debugger.resume');
      });
      session.post(workerData.domain + '.enable', () => parentPort.postMessage('attached'));
      parentPort.once('message', () => session.disconnect());
    }`,
};

function node(args: string[], env = {}): string {
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: writeFiles(files),
    env: { ...process.env, ...env },
    encoding: 'utf8',
    // A paused process would never end.
    timeout: 120_000,
    killSignal: 'SIGKILL',
  });
  expect(status, stderr).toBe(0);
  return stdout;
}

it.each(['Debugger', 'Profiler'])('never pauses with a %s attached', (domain) => {
  expect(node(['attach.mjs', domain])).toBe('exhaustive 0\n0 pauses\n');
});

function coverageOf(script: string): string {
  const directory = temporaryDir();
  node([script], { NODE_V8_COVERAGE: directory });
  const { result } = JSON.parse(readFileSync(join(directory, readdirSync(directory)[0]), 'utf8'));
  const { functions } = result.find(({ url }: { url: string }) => url.endsWith('/shop.mjs'));
  return JSON.stringify(functions, (key, value) => (key === 'count' ? value > 0 : value));
}

it('covers the same blocks as a plain call', () => {
  expect(coverageOf('check.mjs')).toBe(coverageOf('plain.mjs'));
});

it('lists nothing under the permission model, which denies the inspector', () => {
  const isStable = process.allowedNodeEnvironmentFlags.has('--permission');
  const flag = isStable ? '--permission' : '--experimental-permission';
  expect(node([flag, '--allow-fs-read=*', 'check.mjs'])).toBe('exhaustive 0\n');
});
