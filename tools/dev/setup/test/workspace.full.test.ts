// The standard commands of pnpm, Turborepo and vitest, with the repository's configuration and two tiny packages.
import { spawn } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { repositoryFiles } from './repository-files.js';
import { bin, root, run } from './run.js';

// The lockfile and turbo.json know these two.
const [library, user] = ['packages/shared/signals', 'tools/dev/bench'];
const source = `${library}/src/index.ts`;
const testFile = `${user}/test/answer.test.ts`;
const env = {
  PATH: [join(root, 'tools/dev/setup/node_modules/.bin'), process.env['PATH']].join(delimiter),
  TURBO_TELEMETRY_DISABLED: '1',
  NO_COLOR: '1',
};
const read = (file: string) => readFileSync(join(root, file), 'utf8');
let dir = '';

function write(file: string, content: string | object) {
  mkdirSync(dirname(join(dir, file)), { recursive: true });
  writeFileSync(join(dir, file), typeof content === 'string' ? content : JSON.stringify(content));
}

function link(target: string, path: string) {
  mkdirSync(dirname(join(dir, path)), { recursive: true });
  symlinkSync(target, join(dir, path));
}

const setAnswer = (value: string) => write(source, `export const answer: number = ${value};\n`);
const pnpm = (command: string, cwd = '.') => run('pnpm', command.split(' '), join(dir, cwd), env);

beforeEach(() => {
  dir = writeFiles({});
  for (const file of repositoryFiles(/^(?:tools\/dev\/setup\/(?:vitest\/)?)?[^/]+$/))
    cpSync(join(root, file), join(dir, file));
  for (const name of readdirSync(join(root, 'node_modules')))
    if (!/^\.(?!bin$|pnpm$)/.test(name)) link(join(root, 'node_modules', name), `node_modules/${name}`);
  for (const script of read('tools/dev/setup/bootstrap.mjs').match(/(?:packages|tools)\/\S+\.mjs/g) ?? [])
    write(script, '');
  write('tsconfig.json', { files: [], references: [{ path: library }, { path: user }] });
  write('tools/dev/setup/package.json', { name: '@synod/setup', type: 'module' });
  for (const path of [library, user]) {
    const { name, type, scripts } = JSON.parse(read(`${path}/package.json`));
    const dependencies = path === user ? { '@synod/signals': 'workspace:*' } : {};
    write(`${path}/package.json`, { name, type, scripts, dependencies, exports: './dist/index.js' });
    write(`${path}/tsconfig.json`, { ...JSON.parse(read(`${path}/tsconfig.json`)), references: [] });
    write(`${path}/src/index.ts`, 'export {};');
    write(`${path}/src/index.test.ts`, `import { it } from 'vitest'; it('runs', () => {});`);
  }
  link(join(dir, library), `${user}/node_modules/@synod/signals`);
  setAnswer('42');
  write(
    testFile,
    `import { answer } from '@synod/signals';
     import { expect, it } from 'vitest';
     it('answers', () => expect(answer).toBe(42));`,
  );
});

it('pnpm turbo run build runs an uncached task', async () => {
  const { status, output } = await pnpm('turbo run build --force --filter @synod/signals');
  expect(status, output).toBe(0);
  expect(readFileSync(join(dir, library, 'dist/index.js'), 'utf8')).toContain('answer = 42');
});

it.each([
  [`vitest run ${testFile}`, '.'],
  ['--filter @synod/bench test', '.'],
  ['vitest run --root ../../.. answer', user],
  ['turbo run test', '.'],
  [`vitest related --run ${source}`, '.'],
])('pnpm %s, in %s, builds once and sees an edit in another package', async (command, cwd) => {
  const before = await pnpm(command, cwd);
  expect(before.status, before.output).toBe(0);
  expect(before.output.match(/synod: building/g)).toHaveLength(1);
  setAnswer('43');
  expect(await pnpm(command, cwd)).toEqual({
    status: 1,
    output: expect.stringContaining('expected 43 to be 42'),
  });
});

it('a test on the source builds nothing, and fails if it reaches for the build', async () => {
  const runWith = (body: string) => {
    write(
      `${library}/src/index.test.ts`,
      `import { it } from 'vitest'; it('runs', async () => { ${body} });`,
    );
    return pnpm('--filter @synod/signals test');
  };
  expect(await runWith(`await import('./index.js')`)).toMatchObject({ status: 0 });
  expect(existsSync(join(dir, library, 'dist'))).toBe(false);
  write(`${library}/dist/index.js`, 'export const answer = 41;');
  expect((await runWith(`await import('../dist/index.js')`)).output).toContain('may be out of date');
  const caught = `try { process.getBuiltinModule('child_process').spawnSync('true'); } catch {}`;
  expect(await runWith(caught)).toEqual({
    status: 1,
    output: expect.stringContaining('cannot start a process'),
  });
});

it('an edit counts even if it is older than the build, as when it is saved during one', async () => {
  await run(process.execPath, ['tools/dev/setup/run.cjs', 'build'], dir);
  setAnswer('43');
  utimesSync(join(dir, source), 1000, 1000);
  expect((await pnpm('vitest run answer')).output).toContain('expected 43 to be 42');
});

it('the output of a killed build is replaced, even if its edit was undone', async () => {
  await run(process.execPath, ['tools/dev/setup/run.cjs', 'build'], dir);
  write(`${library}/dist/index.js`, 'export const answer = 43;');
  setAnswer('42');
  await run(process.execPath, ['tools/dev/setup/run.cjs', 'build'], dir);
  expect(readFileSync(join(dir, library, 'dist/index.js'), 'utf8')).toContain('answer = 42');
});

it('concurrent commands share one build, even after an earlier one was killed', async () => {
  const { output: deadProcess } = await run('sh', ['-c', 'printf $$']);
  write(`node_modules/.synod/build.lock/${deadProcess}`, '');
  const builds = await Promise.all(
    [1, 2, 3].map(() => run(process.execPath, ['tools/dev/setup/run.cjs', 'build'], dir)),
  );
  expect(builds.map(({ status }) => status)).toEqual([0, 0, 0]);
  expect(builds.filter(({ output }) => output.includes('synod: building'))).toHaveLength(1);
});

it('no test runs if the build fails', async () => {
  setAnswer('42 as unknown');
  const { status, output } = await pnpm('vitest run answer');
  expect(output).toMatch(/index\.ts.*TS2322.*The build failed/s);
  expect(status).toBe(1);
});

it('watch mode follows edits in another package, and survives a failed build', async () => {
  const child = spawn(bin('vitest'), ['--watch', 'answer'], { cwd: dir, env: { ...process.env, ...env } });
  onTestFinished(() => void child.kill());
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text));
  const expectRun = async (pattern: RegExp) => {
    await vi.waitFor(() => {
      expect(output).toMatch(pattern);
      expect(output).toContain('for file changes');
    }, 120_000);
    output = '';
  };
  await expectRun(/1 passed/);
  setAnswer('43');
  await expectRun(/expected 43 to be 42/);
  setAnswer('42 as unknown');
  await expectRun(/TS2322.*The build failed/s);
  setAnswer('42');
  await expectRun(/1 passed/);
});
