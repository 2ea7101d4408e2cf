// Vercel, Netlify and the standalone output of Next.js deploy only the files that @vercel/nft finds.
import { realpathSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suiteScope, temporaryDir } from '@synod/testing';
import { beforeAll, expect, it } from 'vitest';
import { entryPoints } from '../packages.mjs';
import { root } from './run.js';
import { packRootPackage } from './tarballs.js';
import { projectWith, runWithEmptyHome } from './user-projects.js';

const slow = { timeout: 900_000 };
const scope = suiteScope();
let project = '';

beforeAll(async () => {
  const dir = realpathSync(temporaryDir(scope));
  const packages = [await packRootPackage(dir), '@vercel/nft@1'];
  project = await projectWith(join(dir, 'project'), 'npm', [
    'install',
    '--no-audit',
    '--no-fund',
    ...packages,
  ]);
}, slow.timeout);

/** Runs a program in its project, and then as deployed, where it must do the same. */
async function runDeployed(program: string): Promise<string> {
  writeFileSync(join(project, 'service.mjs'), program);
  const expected = await runWithEmptyHome(process.execPath, ['service.mjs'], project);
  expect(expected.status, expected.output).toBe(0);
  const traced = await runWithEmptyHome(
    join(project, 'node_modules/.bin/nft'),
    ['build', 'service.mjs'],
    project,
  );
  expect(traced.status, traced.output).toBe(0);
  // Inside the project, Node would find a missing package in the parent directory.
  const deployment = join(project, '../deployment');
  rmSync(deployment, { recursive: true, force: true });
  renameSync(join(project, 'dist'), deployment);
  expect(await runWithEmptyHome(process.execPath, ['service.mjs'], deployment)).toEqual(expected);
  return expected.output;
}

it.each(['synod', 'synod/validate', 'synod/recorder'])('%s loads on its own', slow, async (entry) => {
  expect(await runDeployed(`import '${entry}'; console.log('loaded');`)).toBe('loaded\n');
});

it('every entry point loads', slow, async () => {
  const entries = entryPoints(root).filter(({ name }) => !/internal|vitest|fast-check/.test(name));
  expect(await runDeployed(entries.map(({ name }) => `import '${name}';`).join('\n'))).toBe('');
});

// Reading a mapping needs zod, and matching a long line needs re2js.
it('the libraries that load on first use are there', slow, async () => {
  const output = await runDeployed(`
    import { readMappedLog, readMapping } from 'synod/conformance';
    const lines = [{ when: { '$.text': { match: '^a+$' } }, action: 'Long' }];
    const mapping = readMapping(JSON.stringify({ map: 1, spec: 'M', lines }), 'map.json');
    const chunks = [JSON.stringify({ text: 'a'.repeat(20_000) }) + '\\n'];
    const { events } = await readMappedLog(mapping, { file: 'log', chunks });
    console.log(events[0].action);`);
  expect(output).toBe('Long\n');
});
