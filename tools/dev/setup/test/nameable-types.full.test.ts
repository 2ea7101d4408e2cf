// With `"declaration": true`, TypeScript writes the inferred types of a user's exports, and fails if no entry point
// that the program loads exports one of them. A linked workspace hides this, so the test installs the tarball.
//
// To fix a failure, export the type from that entry point. If only its own file uses it, make it a type alias that
// the file does not export, which TypeScript writes out.
import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { entryPoints } from '../packages.mjs';
import { type ResultType, resultTypes } from './result-types.js';
import { bin, root, run } from './run.js';
import { packRootPackage } from './tarballs.js';
import { projectWith } from './user-projects.js';

const dir = mkdtempSync(join(realpathSync(tmpdir()), 'synod-nameable-'));
const project = join(dir, 'project');
const slow = { timeout: 900_000 };
const compilers = { 5: join(project, 'node_modules/typescript/bin/tsc'), 7: bin('tsc') };
/** `pnpm trials` sets `SYNOD_INSTALL=all`, which also checks every entry point with the much slower TypeScript 5. */
const versions = process.env['SYNOD_INSTALL'] === 'all' ? ([5, 7] as const) : ([7] as const);
let results: ReadonlyMap<string, readonly ResultType[]>;

beforeAll(async () => {
  const install = ['install', '--no-audit', '--no-fund'];
  await projectWith(project, 'npm', [...install, await packRootPackage(dir), 'typescript@5']);
  for (const name of ['@types', 'fast-check', 'vitest'])
    symlinkSync(join(root, 'node_modules', name), join(project, 'node_modules', name), 'dir');
  results = resultTypes(project, 'synod');
}, slow.timeout);
afterAll(() => rmSync(dir, { recursive: true, force: true }));

function write(files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(project, name)), { recursive: true });
    writeFileSync(join(project, name), text);
  }
}

/** Compiles a program to declarations, and returns the errors. */
async function compile(program: string, version: keyof typeof compilers): Promise<readonly string[]> {
  write({ 'main.ts': program });
  const options = '--module nodenext --lib es2023 --strict --declaration --skipLibCheck --types node';
  const args = [...options.split(' '), '--outDir', 'out', 'main.ts'];
  const { status, output } = await run(compilers[version], args, project);
  return status === 0 ? [] : output.trim().split('\n');
}

/** The types that a program which imports only this entry point cannot name, each with the compiler's error. */
async function unnameable(
  entry: string,
  types: readonly ResultType[],
  version: keyof typeof compilers,
): Promise<readonly string[]> {
  const probed = types.filter(({ reference }) => reference !== undefined);
  // The values come from another file, because TypeScript would reuse a file name that the program itself imports.
  const values = probed.map(({ reference }, index) => `export declare const v${index}: ${reference};`);
  write({ 'values.d.ts': [...values, 'export {};'].join('\n') });
  const program = [
    ...probed.map((_, index) => `export const v${index} = values.v${index};`),
    // Without this, a reference that does not resolve would be `any`, and pass.
    ...probed.map((_, index) => `false satisfies 0 extends 1 & typeof v${index} ? true : false;`),
    `import * as values from './values.js';`,
    `import * as entry from '${entry}';`,
  ];
  const errors = (await compile(program.join('\n'), version)).map((error) => {
    const line = Number(/^main\.ts\((\d+)/.exec(error)?.[1]);
    const type = probed[(line - 1) % probed.length];
    return type === undefined
      ? error
      : `${type.name} in ${type.path}: ${/TS\d+.*?\.(?= |$)/.exec(error)?.[0]}`;
  });
  const hidden = types.filter(({ reference }) => reference === undefined);
  return [...errors, ...hidden.map(({ name, path }) => `${name} in ${path}: its file does not export it`)];
}

it.each([5, 7] as const)('a function can return `unchecked` under TypeScript %d', slow, async (version) => {
  const program = `
    import { validateTraces } from 'synod';
    export async function checkRuns(files: string[]) {
      const { verdict, unchecked } = await validateTraces(files);
      return { verdict, unchecked };
    }`;
  expect(await compile(program, version)).toEqual([]);
});

const publicEntries = entryPoints(root).filter(({ name }) => !name.endsWith('/internal'));

it.each(versions.flatMap((version) => publicEntries.map(({ name }) => [name, version] as const)))(
  'every type in the results of %s can be named under TypeScript %d',
  slow,
  async (entry, version) => {
    expect([...results.keys()]).toContain(entry);
    expect(await unnameable(entry, results.get(entry) ?? [], version)).toEqual([]);
  },
);

it('the check finds a forgotten type in each position, and no other', slow, async () => {
  const forgotten = 'Awaited Callback Constant Element Field Guarded Inlined Member Method'.split(' ');
  const exports = { '.': { types: './index.d.ts' }, './other': { types: './other.d.ts' } };
  write({
    'node_modules/sample/package.json': JSON.stringify({ name: 'sample', type: 'module', exports }),
    'node_modules/sample/index.d.ts': `
      export { call, constant, type Exported, Instance, isGuarded } from './inner.js';`,
    'node_modules/sample/other.d.ts': `export type { Elsewhere } from './inner.js';`,
    'node_modules/sample/inner.d.ts': `
      ${[...forgotten, 'Argument', 'Elsewhere']
        .map((name) => `export interface ${name} { id: '${name}' }`)
        .join('\n')}
      export type Kind = 'a' | 'b';
      interface Local { id: 'Local' }
      type Alias = { inlined: Inlined };
      type Recursive = { next?: Recursive };
      export interface Exported {
        elements: ReadonlyMap<string, readonly Element[]>;
        union: Member | string;
        kind?: Kind;
        alias: Alias;
        recursive: Recursive;
        local: Local;
        elsewhere: Elsewhere;
        method(parameter: Method): Promise<Awaited>;
      }
      export declare function call(options: { argument: Argument; on(value: Callback): void }): Exported;
      export declare function isGuarded(value: unknown): value is Guarded;
      export declare const constant: Constant;
      export declare class Instance { field: Field }
      export {};`,
  });
  const problems = await unnameable('sample', resultTypes(project, 'sample').get('sample') ?? [], 7);
  expect(problems.map((problem) => problem.split(' ')[0]).toSorted()).toEqual(
    [...forgotten, 'Elsewhere', 'Kind', 'Local', 'Recursive'].toSorted(),
  );
});
