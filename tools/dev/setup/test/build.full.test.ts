import { spawnSync } from 'node:child_process';
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { packageDirs } from '../packages.mjs';
import { removeStaleOutputs } from '../stale-outputs.mjs';
import { beginBuild, isBuilt, isInstalled } from '../stamps.mjs';
import { repositoryFiles } from './repository-files.js';
import { bin, root } from './run.js';

const manifestOf = (dir: string) => JSON.parse(readFileSync(join(root, dir, 'package.json'), 'utf8'));

it("the bootstrap runs the same scripts as the packages' build tasks", () => {
  const scripts = packageDirs(root).flatMap((dir) =>
    Array.from(
      String(manifestOf(dir).scripts?.build).matchAll(/\bnode (\S+)/g),
      ([, script]) => `${dir}/${script}`,
    ),
  );
  const bootstrap = readFileSync(join(root, 'tools/dev/setup/bootstrap.mjs'), 'utf8');
  expect(scripts).not.toEqual([]);
  expect(scripts.filter((script) => !bootstrap.includes(`'${script}'`))).toEqual([]);
});

it('the root tsconfig.json, which the bootstrap compiles, lists every package with a build task', () => {
  const { references } = JSON.parse(readFileSync(join(root, 'tsconfig.json'), 'utf8'));
  const built = packageDirs(root).filter((dir) => manifestOf(dir).scripts.build !== undefined);
  expect(references.map(({ path }: { path: string }) => path).toSorted()).toEqual(built);
});

it('Turborepo uses the pinned pnpm when npm starts it', () => {
  expect(`pnpm@${manifestOf('tools/dev/setup').devDependencies.pnpm}`).toBe(manifestOf('.').packageManager);
});

describe('in a copy of the repository', () => {
  let copy = '';

  beforeAll(() => {
    copy = mkdtempSync(join(tmpdir(), 'synod-turbo-'));
    for (const file of repositoryFiles(
      /^(?!traces\/tlc\/|docs\/(?!learn\/)|examples\/|.*\/(?:test|fixtures)\/)/,
    ))
      cpSync(join(root, file), join(copy, file));
  });
  afterAll(() => rmSync(copy, { recursive: true, force: true }));

  function taskHashes(): Map<string, string> {
    const env = { ...process.env, TURBO_TELEMETRY_DISABLED: '1' };
    const options = { cwd: copy, env, encoding: 'utf8', maxBuffer: 1 << 28 } as const;
    const { status, stdout, stderr } = spawnSync(bin('turbo'), ['run', 'build', '--dry=json'], options);
    expect(status, stderr).toBe(0);
    const { tasks } = JSON.parse(stdout) as { tasks: { package: string; hash: string }[] };
    return new Map(tasks.map((task) => [task.package.replace('@synod/', ''), task.hash]));
  }

  it.each([
    ['specs/Paxos.tla', 'commands course mutants page setup trace trials'],
    ['specs/study/study.json', 'commands course mutants page setup trace trials'],
    ['packages/course/exercises/consensus.ts', 'commands course mutants page setup trace trials'],
    ['docs/learn/README.md', 'commands course mutants page setup trace trials'],
    ['traces/executions/paxos-forgotten-promise.ndjson', 'commands mutants page setup trace trials'],
    ['tools/page/conjunct-descriptions.json', 'commands mutants page setup trace trials'],
    ['packages/paxos/src/Phase2b.ts', /\bpage paxos\b.* trace\b/],
    ['packages/checker/compiler/library/Bags.tla', /\bcompiler\b.* page\b.* trace\b/],
    ['tsconfig.base.json', /\boptions\b.* tla\b/],
    ['packages/paxos/README.md', ''],
    ['packages/checker/tla/src/new.test.ts', ''],
  ])('editing %s invalidates the build of: %s', (file, expected) => {
    const before = taskHashes();
    beginBuild(copy, 'workspace')();
    appendFileSync(join(copy, file), '\n');
    const changed = [...taskHashes()].filter(([name, hash]) => before.get(name) !== hash);
    const names = changed
      .map(([name]) => name)
      .toSorted()
      .join(' ');
    expect(names).toMatch(typeof expected === 'string' ? new RegExp(`^${expected}$`) : expected);
    expect(isBuilt(copy, 'cli')).toBe(expected === '');
  });

  it("an unknown file invalidates the stamp in a package, but not in the root, where a user's output goes", () => {
    beginBuild(copy, 'workspace')();
    writeFileSync(join(copy, 'run.ndjson'), '');
    expect(isBuilt(copy, 'cli')).toBe(true);
    writeFileSync(join(copy, 'packages/paxos/table.csv'), '');
    expect(isBuilt(copy, 'cli')).toBe(false);
  });

  it('stale outputs are removed, and so is build info that would hide a change', () => {
    const dist = join(copy, 'packages/shared/signals/dist');
    const buildInfo = join(dist, '.tsbuildinfo');
    mkdirSync(dist);
    for (const file of ['index.js', 'index.d.ts', 'old.js', 'old.d.ts', 'bundle.js', '.tsbuildinfo'])
      writeFileSync(join(dist, file), '');
    removeStaleOutputs(copy);
    expect(readdirSync(dist).toSorted()).toEqual(['.tsbuildinfo', 'bundle.js', 'index.d.ts', 'index.js']);

    rmSync(join(dist, 'index.js'));
    removeStaleOutputs(copy);
    expect(existsSync(buildInfo), 'after an output was deleted').toBe(false);
  });

  it('the bootstrap accepts an installation made by pnpm, until the lockfile changes', () => {
    expect(isInstalled(copy, 'cli')).toBe(false);
    cpSync(join(root, 'node_modules/.pnpm/lock.yaml'), join(copy, 'node_modules/.pnpm/lock.yaml'));
    expect(isInstalled(copy, 'workspace'), 'without the links to the tools').toBe(false);
    for (const tool of ['typescript', 'turbo']) mkdirSync(join(copy, 'node_modules', tool));
    expect(isInstalled(copy, 'workspace')).toBe(true);
    appendFileSync(join(copy, 'pnpm-lock.yaml'), '\n');
    expect(isInstalled(copy, 'cli')).toBe(false);
  });
});
