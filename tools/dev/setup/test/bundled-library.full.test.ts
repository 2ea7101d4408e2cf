// The other tests run the library unbundled, so this one checks what bundling could change.
import { readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { suiteScope, temporaryDir } from '@synod/testing';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { entryPoints } from '../packages.mjs';
import { root } from './run.js';
import { packRootPackage } from './tarballs.js';
import { projectWith, runWithEmptyHome } from './user-projects.js';

const { buildSync } = createRequire(join(root, 'tools/trace/package.json'))('esbuild');
const slow = { timeout: 900_000 };
const scope = suiteScope();
let project = '';

beforeAll(async () => {
  const dir = realpathSync(temporaryDir(scope));
  const tarball = await packRootPackage(dir);
  project = await projectWith(join(dir, 'project'), 'npm', ['install', '--no-audit', '--no-fund', tarball]);
}, slow.timeout);

async function node(program: string, ...options: string[]) {
  writeFileSync(join(project, 'program.mjs'), program);
  const { status, output } = await runWithEmptyHome(process.execPath, [...options, 'program.mjs'], project);
  expect(status, output).toBe(0);
  return output;
}

function bundle(contents: string, platform: string, conditions?: readonly string[]): string {
  const options = { bundle: true, minify: true, format: 'esm', write: false, platform, logLevel: 'silent' };
  const { outputFiles, warnings } = buildSync({
    ...options,
    conditions,
    stdin: { contents, resolveDir: project },
  });
  expect(warnings).toEqual([]);
  return outputFiles[0].text;
}

const readme = readFileSync(join(root, 'README.md'), 'utf8');
const ballotExample = /```js ballot\.mjs\n(.*?)```/s.exec(readme)?.[1] ?? '';

it('entry points share the same values as in the workspace, and classes keep their names', slow, async () => {
  const entries = entryPoints(root).filter(({ name }) => !/internal|vitest|fast-check/.test(name));
  const listExports = (specifiers: readonly string[]) =>
    node(`
      const firstUses = new Map();
      for (const [index, specifier] of ${JSON.stringify(specifiers)}.entries())
        for (const [name, value] of Object.entries(await import(specifier))) {
          if (!firstUses.has(value)) firstUses.set(value, index + name);
          const isClass = typeof value === 'function' && String(value).startsWith('class');
          console.log(index, name, firstUses.get(value), isClass ? value.name : '');
        }`);
  const installed = await listExports(entries.map(({ name }) => name));
  expect(installed).toMatch(/ TlaSet \w+ TlaSet$/m);
  const unbundled = entries.map(({ dir, module }) => pathToFileURL(join(root, dir, module)).href);
  expect(installed).toBe(await listExports(unbundled));
});

it.each([
  ['synod', 250, /node_modules\/(?:zod|re2js)\//],
  ['synod/paxos', 70, /node_modules\/synod\/dist\/(?!consensus|voting|paxos|spec|text|tla|options)/],
])('%s loads fewer than %i files, and none that match %s', slow, async (entry, maxFiles, unneeded) => {
  const output = await node(`
    import { Session } from 'node:inspector';
    await import('${entry}');
    const session = new Session();
    session.connect();
    session.on('Debugger.scriptParsed', ({ params }) => console.log(params.url));
    session.post('Debugger.enable');`);
  const files = output.split('\n').filter((url) => url.includes('node_modules'));
  expect(files).toContainEqual(expect.stringContaining('/tla/dist/index.js'));
  expect(files.length).toBeLessThan(maxFiles);
  expect(files.filter((file) => unneeded.test(file))).toEqual([]);
});

it('the entry points that the manual lists build for a browser', slow, () => {
  const page = readFileSync(join(root, 'docs/reference/web-ui-details.md'), 'utf8');
  const entries = page.match(/^\| `synod\/[^|]*/gm)?.flatMap((cell) => cell.match(/synod\/[\w/]+/g) ?? []);
  expect(entries).toContain('synod/conformance/browser');
  for (const entry of entries ?? []) expect(bundle(`export * from '${entry}';`, 'browser')).not.toBe('');
});

it("a bundle of the README's ballot.mjs has only what it uses", slow, async () => {
  const code = bundle(ballotExample, 'browser');
  expect(code.length).toBeLessThan(40_000);
  expect(await node(code)).toContain('red');
});

it("a user's bundle for Node includes the libraries that load on first use", slow, async () => {
  const program = `
    import { readMapping } from 'synod/conformance';
    try {
      readMapping('{ "map": 1, "spec": 2, "lines": [] }', 'map.json');
    } catch (error) {
      console.log(error.message);
    }`;
  const expected = await node(program);
  expect(expected).toContain('must be a string');
  const dir = temporaryDir();
  writeFileSync(join(dir, 'bundle.mjs'), bundle(program, 'node', ['production']));
  expect(await runWithEmptyHome(process.execPath, [join(dir, 'bundle.mjs')], project)).toEqual({
    status: 0,
    output: expected,
  });
});

it(
  'a bundle without the specifications cannot decide a trace of Paxos, and does not throw',
  slow,
  async () => {
    const program = `import { validateTraces } from 'synod/validate';
    console.log((await validateTraces([${JSON.stringify(join(root, 'traces/executions/paxos.ndjson'))}])).verdict);`;
    expect(await node(program)).toBe('conforms\n');
    const dir = temporaryDir();
    const options = { bundle: true, format: 'esm', platform: 'node', outfile: join(dir, 'bundle.mjs') };
    buildSync({ ...options, stdin: { contents: program, resolveDir: project } });
    expect(await runWithEmptyHome(process.execPath, [options.outfile], dir)).toEqual({
      status: 0,
      output: 'could not tell\n',
    });
  },
);

it("assertSchedules names the user's line, and not one of its own", slow, async () => {
  const output = await node(`import { assertSchedules } from 'synod';
    const scenario = ({ spawn }) => spawn('reader', () => fs.readFile('package.json'));
    import fs from 'node:fs/promises';
    await assertSchedules(scenario).catch(({ message }) => console.log(message));`);
  expect(output).toContain(' at program.mjs:2');
});

it('a stack trace names the function that threw, and leads into a specification', slow, async () => {
  const output = await node(
    `import { Phase2b } from 'synod/paxos';
    import { set } from 'synod/tla';
    try {
      [...Phase2b({ msgs: set([{ type: '2a', bal: 0, val: 'x' }]), maxBal: { a: -1 }, maxVBal: {}, maxVal: {} }, 'b')];
    } catch (error) {
      console.log(error.stack);
    }`,
    '--enable-source-maps',
  );
  expect(output).toMatch(/at at \(.*synod\/dist\/tla\/dist\//);
  expect(output).toMatch(/synod\/packages\/paxos\/src\/\w+\.ts:\d+/);
});

it('a changed guard has its line in the TypeScript source', slow, async () => {
  const file = join(project, 'node_modules/synod/dist/paxos/dist/Phase2b.js');
  const code = readFileSync(file, 'utf8');
  writeFileSync(file, code.replace('m.bal >= at(', 'm.bal >  at('));
  onTestFinished(() => writeFileSync(file, code));
  const synod = join(project, 'node_modules/.bin/synod');
  const { output } = await runWithEmptyHome(synod, ['conform', 'MCPaxosOne'], project);
  expect(output).toMatch(/Phase2b is not the same formula.*\n.*packages\/paxos\/src\/Phase2b\.ts:12 /);
});
