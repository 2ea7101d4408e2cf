import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { initCommand } from './handler.js';
import { tickets } from './tickets.js';

const { workflow } = tickets;

/** Removes the line that the example tells the user to delete. */
const withBug = (program: string): string => program.replace(/(\/\/ Delete the next line.*\n).*\n/, '$1');

let repository = '';
let printed = '';

beforeEach(() => {
  repository = mkdtempSync(join(tmpdir(), 'synod-init-'));
  mkdirSync(join(repository, '.git'));
  printed = '';
  vi.spyOn(console, 'log').mockImplementation((text: string) => {
    printed += `${text}\n`;
  });
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(repository, { recursive: true });
});

const read = (file: string): string => readFileSync(join(repository, file), 'utf8');
const files = (): readonly string[] =>
  readdirSync(repository, { recursive: true, encoding: 'utf8' }).toSorted();

function writeFile(file: string, text: string): void {
  mkdirSync(dirname(join(repository, file)), { recursive: true });
  writeFileSync(join(repository, file), text);
}

// tools/trace/test/docs/installed.full.test.ts validates both traces with the installed package.
it('writes a program and its trace, and the suggested bug shows up in the trace', async () => {
  expect(initCommand('synod', repository)).toBe(0);
  const trace = read('synod/trace.ndjson');
  await import(join(repository, 'synod/run.mjs'));
  expect(read('synod/trace.ndjson')).toBe(trace);

  writeFile('broken/tickets.mjs', withBug(read('synod/tickets.mjs')));
  writeFile('broken/run.mjs', read('synod/run.mjs'));
  await import(join(repository, 'broken/run.mjs'));
  const actions = Array.from(
    read('broken/trace.ndjson').matchAll(/"action":"(\w+)","params":\{"b":"(\w+)"/g),
  );
  expect(actions.map(([, action, buyer]) => `${action} ${buyer}`)).toEqual([
    'Hold alice',
    'Hold bob',
    'Pay alice',
    'Pay bob',
  ]);
});

it.each(['synod/tickets.mjs', '.github/workflows/synod.yml'])('writes nothing if %s exists', (file) => {
  writeFile(file, 'mine');
  const before = files();
  expect(() => initCommand('synod', repository)).toThrow(`${file} already exists`);
  expect(files()).toEqual(before);
  expect(read(file)).toBe('mine');
  expect(initCommand('other', repository)).toBe(0);
});

it('leaves nothing behind when a file cannot be written', () => {
  writeFile('.github/workflows', 'a file in place of a directory');
  const before = files();
  expect(() => initCommand('synod', repository)).toThrow('no files were written');
  expect(files()).toEqual(before);
});

it.each([
  ['no package.json', undefined, ''],
  ['a version, which a public registry would resolve', '^1.2.0', ''],
  ['an alias of the same name', 'npm:synod@1', ''],
  ['a git URL', 'git+https://git.example/synod.git#v1', 'git+https://git.example/synod.git#v1'],
  ['a tarball in the repository', 'file:vendor/synod.tgz', './packages/app/vendor/synod.tgz'],
  ['a path outside the repository', 'file:../../../synod.tgz', ''],
  ['an absolute path, as pnpm writes it', 'file:/home/ann/synod.tgz', ''],
])('sets the package spec from which the workflow installs synod: %s', (_, version, source) => {
  const app = 'packages/app';
  mkdirSync(join(repository, app), { recursive: true });
  if (version !== undefined)
    writeFile(`${app}/package.json`, `\uFEFF${JSON.stringify({ devDependencies: { synod: version } })}`);
  expect(initCommand('synod', join(repository, app))).toBe(0);
  const text = read('.github/workflows/synod.yml');
  expect(text).toContain(`SYNOD: ${JSON.stringify(source)} # <-`);
  expect(text).toContain('node packages/app/synod/run.mjs');
  expect(printed.includes('Before you push')).toBe(source === '');
  expect(existsSync(join(repository, app, 'synod/run.mjs'))).toBe(true);
});

it.each([
  ['git+https://git.example/synod.git#v1', undefined, true],
  ['github:owner/synod', 'fund=false', true],
  ['owner/synod', undefined, true],
  ['owner/synod', 'fund=false\nallow-git=root', false],
  ['https://git.example/synod-1.2.0.tgz', undefined, false],
  ['file:vendor/synod.tgz', undefined, false],
  ['^1.2.0', undefined, false],
])(
  'prints the allow-git hint for npm 12 only if needed: dependency %s, .npmrc %j, hint printed: %s',
  (version, npmrc, printsHint) => {
    writeFile('app/package.json', JSON.stringify({ dependencies: { synod: version } }));
    if (npmrc !== undefined) writeFile('.npmrc', npmrc);
    expect(initCommand('synod', join(repository, 'app'))).toBe(0);
    expect(printed.includes('echo allow-git=root >>.npmrc')).toBe(printsHint);
  },
);

it.each(['.', '..', 'two words', '../elsewhere', "it's"])('rejects the directory %j', (dir) => {
  expect(() => initCommand(dir, repository)).toThrow('expected a directory inside this repository');
  expect(files()).toEqual(['.git']);
});

it('writes the same workflow as examples/ci (update it with vitest -u)', async () => {
  const example = join(import.meta.dirname, '../../../../../examples/ci/conformance.yml');
  await expect(workflow({ name: 'synod', dir: 'synod', source: '' })).toMatchFileSnapshot(example);
});
