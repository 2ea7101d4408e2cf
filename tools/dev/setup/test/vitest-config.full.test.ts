// @module-tag linux
import { cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { bin, type RunResult, root, run } from './run.js';

/** Returns a function that runs the repository's vitest configuration on these files of one package, with one worker. */
function project(files: Readonly<Record<string, string>>): (...args: string[]) => Promise<RunResult> {
  const dir = mkdtempSync(join(realpathSync(tmpdir()), 'synod-vitest-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(dir, path)), { recursive: true });
    writeFileSync(join(dir, path), text);
  };
  for (const path of ['vitest.config.ts', 'tools/dev/setup/vitest', 'tools/dev/setup/packages.mjs']) {
    cpSync(join(root, path), join(dir, path), { recursive: true });
  }
  for (const path of ['.', 'packages/sample']) write(`${path}/package.json`, '{ "type": "module" }');
  write('tools/dev/setup/vitest/quick-java.mjs', 'export default () => {};');
  write('tools/dev/setup/run.cjs', '');
  mkdirSync(join(dir, 'node_modules'));
  for (const name of ['vitest', 'fast-check']) {
    symlinkSync(join(root, 'node_modules', name), join(dir, 'node_modules', name));
  }
  for (const [path, text] of Object.entries(files)) {
    write(`packages/sample/test/${path}`, `import { expect, it, vi } from 'vitest';\n${text}`);
  }
  return (...args) => run(bin('vitest'), ['run', '--maxWorkers=1', ...args], dir);
}

/** Vitest runs the largest file first. */
const padded = (text: string, size: number): string => text.padEnd(size);

it('what one file leaves behind does not reach the next', async () => {
  const leak = `
    import { spawn } from 'node:child_process';
    import { once } from 'node:events';
    import { connect, createServer } from 'node:net';
    const left = (globalThis[Symbol.for('left')] ??= []);
    const child = spawn('sleep', ['60']);
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    const socket = connect(server.address().port, '127.0.0.1');
    await once(server, 'connection');
    left.push({ child, server, socket, timer: setInterval(() => left.ticks++, 1), cwd: process.cwd() });
    process.env.ADDED = 'leak';
    delete process.env.NO_COLOR;
    vi.stubEnv('STUBBED', 'leak');
    vi.stubGlobal('stubbed', 'leak');
    globalThis.added = 'leak';
    globalThis.fetch = 'leak';
    vi.spyOn(Math, 'random').mockReturnValue(7);
    process.chdir('/');
    vi.useFakeTimers({ now: 0 });`;
  const expectClean = (leaks: number): string => `
    import { setTimeout as sleep } from 'node:timers/promises';
    import { answer } from './answer.js';
    it('starts clean', async () => {
      const left = globalThis[Symbol.for('left')];
      expect(left, 'the leaking files ran first, in this process').toHaveLength(${leaks});
      const { child, server, socket, cwd } = left.at(-1);
      expect([child.killed, server.listening, socket.destroyed, process.cwd()]).toEqual([true, false, true, cwd]);
      expect([process.env.ADDED, process.env.STUBBED, process.env.NO_COLOR]).toEqual([undefined, undefined, '1']);
      expect([typeof stubbed, typeof added, typeof fetch]).toEqual(['undefined', 'undefined', 'function']);
      expect([Math.random() < 1, Date.now() > 0, vi.isFakeTimers(), answer]).toEqual([true, true, false, 42]);
      left.ticks = 0;
      await sleep(10);
      expect(left.ticks).toBe(0);
    });`;
  vi.stubEnv('SYNOD_CI_MISSING', undefined);
  const { output } = await project({
    'source.ts': 'export const value = 42;',
    'answer.ts': `import { value } from './source.js'; export const answer = value;`,
    'helper.ts': `vi.doMock('./source.js', () => ({ value: 0 }));`,
    'mocks.isolated.test.ts': padded(
      `import './helper.js'; it('mocks', async () => expect((await import('./answer.js')).answer).toBe(0));`,
      9000,
    ),
    'a.test.ts': padded(`${leak}\nit('leaks', () => {});`, 8000),
    'b.test.ts': padded(expectClean(1), 7000),
    'c.test.ts': padded(`${leak}\nit.skip('leaks without running a hook', () => {});`, 6000),
    'd.test.ts': padded(expectClean(2), 5000),
  })();
  expect(output).toMatch(
    /^Slowest files, by CPU time:\n(?: +\d+\.\d s {2}packages\/sample\/test\/[\w.]+\.test\.ts\n){5}/m,
  );
  expect(output).toMatch(/^4 passed, 0 failed, 1 skipped$/m);
});

it.runIf(process.platform === 'linux')(
  'a file is charged the CPU time of the processes that it starts',
  async () => {
    const spin = 'while (process.cpuUsage().user < 1.5e6);';
    const { output } = await project({
      'parent.test.ts': `import { execFileSync } from 'node:child_process';
      it('waits', () => void execFileSync(process.execPath, ['-e', '${spin}']));`,
      'idle.test.ts': `it('does nothing', () => {});`,
    })();
    expect(output).toMatch(/ [1-9]\d*\.\d s {2}\S+parent\.test\.ts\n +\S+ s {2}\S+idle/);
  },
);

it('in CI, a skip fails the run unless it is optional or its prerequisite is missing', async () => {
  const vitest = project({
    'optional.long.test.ts': `it.skip('may be skipped', { tags: 'optional' }, () => {});`,
    // Vitest would apply the tag to this file too, if it were written in one piece.
    'go-recipes.long.test.ts': `// ${['@module-tag', 'go'].join(' ')}
      it('passes', () => {}); it('needs Go', ({ skip }) => skip());`,
  });
  const runWithMissing = (missing: string | undefined): Promise<RunResult> => {
    vi.stubEnv('SYNOD_CI_MISSING', missing);
    return vitest('--mode', 'long');
  };
  for (const missing of ['', 'tlc,']) {
    const { status, output } = await runWithMissing(missing);
    expect(output).toMatch(/^Unexpected skips .*\n {2}\S+go-recipes\.long\.test\.ts > needs Go\n\n/m);
    expect(output).toMatch(/^1 passed, 1 failed, 1 skipped$/m);
    expect(status).toBe(1);
  }
  for (const missing of ['tlc,go,', undefined]) expect((await runWithMissing(missing)).status).toBe(0);
});

it('a mode with areas runs their long tests, and no others', async () => {
  const { output } = await project({
    'unassigned.long.test.ts': `it('runs', () => {});`,
    'quick.test.ts': `it('is quick', () => expect.unreachable());`,
    'readme.long.test.ts': `it('is in the area docs', () => expect.unreachable());`,
    'example.isolated.long.test.ts': `it('is isolated too', () => expect.unreachable());`,
  })('--mode', 'long:prover,other');
  expect(output).toMatch(/^1 passed, 0 failed$/m);
});

it.each([
  [[], ['a', 'b.isolated']],
  [
    ['--mode', 'gate'],
    ['c.long', 'd.isolated.long'],
  ],
  [
    ['--mode', 'long:other'],
    ['c.long', 'd.isolated.long', 'e.full'],
  ],
  [['--mode', 'trial'], ['f.trial']],
  [['e.full.test.ts'], ['e.full']],
  [['--exclude', '**/a.*'], ['b.isolated']],
])('vitest %j runs the files %j', async (args, expected) => {
  const names = ['a', 'b.isolated', 'c.long', 'd.isolated.long', 'e.full', 'f.trial'];
  const files = names.map((name) => [`${name}.test.ts`, `it('runs', () => {});`]);
  const { output } = await project(Object.fromEntries(files))(...args);
  expect(output.match(/(?<= s {2}\S+\/)[\w.]+(?=\.test\.ts$)/gm)?.toSorted()).toEqual(expected);
});
