// The package `synod`, as people get it: installed in an empty folder, with an empty home, from a tarball or a git URL.
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { synod as synodHere } from '../../../trace/test/synod.js';
import { bin, type Ran, root, run } from './run.js';
import { packWhole } from './tarballs.js';

const folder = mkdtempSync(join(realpathSync(tmpdir()), 'synod-install-'));
const home = join(folder, 'home');
const patient = { timeout: 900_000 };
/** `npm run trials` sets `SYNOD_INSTALL=all`: it installs with yarn too, and compiles with one more way of finding modules. */
const all = process.env['SYNOD_INSTALL'] === 'all';
const { packageManager, exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
  packageManager: string;
  exports: Record<string, unknown>;
};
let tarball = '';
/** Node 24: version 5 of vitest and of fast-check need 22 or newer. */
let newerNode = '';

beforeAll(async () => {
  mkdirSync(home);
  tarball = await packWhole(folder);
  const { status, output } = await run('npm', fetched('node@24', '-p', 'process.execPath'));
  if (status !== 0) throw new Error(output);
  newerNode = output.trim();
}, patient.timeout);
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Runs a program as somebody with an empty home. */
const runAtHome = (program: string, args: readonly string[], cwd: string): Promise<Ran> =>
  run(program, args, cwd, { HOME: home });

/**
 * An empty project in which a command has installed the package. A registry may fail, or leave a request without an answer: so a
 * second failure counts.
 */
async function projectWith(name: string, program: string, args: readonly string[]): Promise<string> {
  const project = join(folder, name);
  for (let attempt = 1; ; attempt += 1) {
    rmSync(project, { recursive: true, force: true });
    mkdirSync(project);
    writeFileSync(join(project, 'package.json'), '{ "private": true, "type": "module" }\n');
    const { status, output } = await runAtHome(program, args, project);
    if (status === 0) return project;
    if (attempt === 2) throw new Error(output);
    console.warn(`${program} ${args.join(' ')} failed, and is tried again:\n${output}`);
  }
}

const fetched = (program: string, ...args: string[]): string[] => [
  'exec',
  '--yes',
  `--package=${program}`,
  '--',
  program.replace(/@.*/, ''),
  ...args,
];

const conforming = (output: string): number => output.match(/^MC.* conforms$/gm)?.length ?? 0;

/** The bounded models whose export is committed. The larger ones are left out: other tests check them in the clone. */
const models = (
  JSON.parse(readFileSync(join(root, 'specs/models.json'), 'utf8')) as {
    models: readonly { name: string; committed: boolean; byName?: boolean; distinct: number }[];
  }
).models.flatMap(({ name, committed, byName = false, distinct }) =>
  committed && !byName && distinct <= 400 ? [name] : [],
);

const filesIn = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).toSorted();

describe('from the tarball, with npm,', () => {
  let project = '';
  const synod = (...args: string[]): Promise<Ran> =>
    runAtHome(join(project, 'node_modules/.bin/synod'), args, project);

  beforeAll(async () => {
    // installed.long.test.ts has npm install the package beside version 4 of these.
    const beside = ['vitest@5', 'fast-check@5'];
    project = await projectWith('npm', 'npm', ['install', '--no-audit', '--no-fund', tarball, ...beside]);
    for (const name of ['typescript', '@types/node']) {
      const place = join(project, 'node_modules', name);
      mkdirSync(dirname(place), { recursive: true });
      symlinkSync(join(root, 'node_modules', name), place, 'dir');
    }
  }, patient.timeout);

  it('synod check finds that models conform, and has the files of all', patient, async () => {
    const { status, output } = await runAtHome('npx', ['--no-install', 'synod', 'check', ...models], project);
    expect(conforming(output), output).toBe(models.length);
    expect(status).toBe(0);
    for (const folder of ['specs', 'traces']) {
      expect(filesIn(join(project, 'node_modules/synod', folder))).toEqual(filesIn(join(root, folder)));
    }
  });

  const traces = 'node_modules/synod/traces/executions';
  it.each([
    [`validate ${traces}/paxos.ndjson`, 0, / conforms$/m],
    [
      `validate ${traces}/paxos-forgotten-promise.ndjson`,
      1,
      /m\.bal >= maxBal\[a\] {2}at node_modules\/synod\/specs\/Paxos\.tla:\d+/,
    ],
    ['explore MCPaxosOne', 0, /25, 82 generated/],
    ['generate --model MCPaxosOne --cover steps', 0, /81 of 81 steps/],
    ['drive --model MCPaxosOne --roles --cover steps', 0, /81 of the 81 steps/],
    [`coverage ${traces}/paxos.ndjson --model MCPaxosTiny`, 0, /^actions +4 +4 +100\.0/m],
    ['simulate --seeds 1..3', 0, /^conforms/m],
    ['cluster --rounds 1 --seed 1', 0, /^ +traces +1 of 1 instances conform/m],
    ['story highest-ballot', 0, /^ +- p1 is asked for A by a client/m],
    ['mutants --list --only Phase2b', 0, /packages\/paxos\/src\/Phase2b\.ts:\d+/],
    [
      'mutants --only Consensus!Inv',
      0,
      /^its witness, and no model +4\nMCConsensus, operator +3\n7 mutants, 0 of/m,
    ],
    ['mutants --only Consensus!Inv:s.chosen.size<=1→2 --json', 0, /"state": \{\s+"chosen": "\{v1, v2\}"/],
    [
      'mutants --only Paxos!Phase2b:m.bal>=→>',
      0,
      /decided by: m\.bal >= maxBal\[a\] \(packages\/paxos\/src\/Phase2b\.ts/,
    ],
    ['mutants --only Log!Init', 0, /^ +MCLog: initial Init/m],
    ['mutants --protocol --only store/two-revisions', 0, /a transaction made 2 revisions/],
  ])('synod %s', patient, async (command, exitCode, wanted) => {
    const { status, output } = await synod(...command.split(' '));
    expect(output).toMatch(wanted);
    expect(status, output).toBe(exitCode);
  });

  it('synod serve runs a store, and the commands that it prints use it', patient, async () => {
    const lines = [
      'PATH="$PWD/node_modules/.bin:$PATH"',
      'synod serve --dev > printed & until grep -qs Ctrl-C printed; do sleep 0.1; done',
      'eval "$(grep "synod kv" printed)"',
      'kill $!; wait',
    ];
    expect(await runAtHome('bash', ['-c', lines.join('\n')], project)).toEqual({
      status: 0,
      output: 'hello\n',
    });
  });

  it('its help names no file that is not there', patient, async () => {
    // In this process: there are many commands.
    const main = join(project, 'node_modules/synod/dist/trace/dist/bundle/main.js');
    const help = async (...args: string[]): Promise<string> =>
      (await synodHere([...args, '--help'], { main, cwd: project })).stdout;
    const output = await help();
    const commands = Array.from(output.matchAll(/^ {2}([a-z]+)(?: |$)/gm), ([, name = '']) => name);
    expect(commands).toContain('check');
    const helps = await Promise.all(commands.map((name) => help(name)));
    const text = [output, ...helps].join('\n');
    const named = Array.from(
      text.matchAll(/\b(?:docs|specs|traces|examples|packages|tools)\/[\w./-]*\w/g),
      String,
    );
    expect(named).toContain('docs/README.md');
    const missing = named.filter((name) => !existsSync(join(project, 'node_modules/synod', name)));
    expect(missing).toEqual([]);
  });

  it('the links of its pages lead to what is installed', () => {
    const installed = join(project, 'node_modules/synod');
    const pages = readdirSync(installed, { recursive: true, encoding: 'utf8' }).filter((name) =>
      name.endsWith('.md'),
    );
    expect(pages).toContain(join('docs', 'trace-format.md'));
    const broken = pages.flatMap((page) =>
      Array.from(readFileSync(join(installed, page), 'utf8').matchAll(/\]\((?![a-z]+:|#)([^)\s#]+)/g))
        .filter(([, link = '']) => !existsSync(join(installed, dirname(page), link)))
        .map(([, link]) => `${page}: ${link}`),
    );
    expect(broken).toEqual([]);
  });

  const resolutions: [string, string][] = [
    ['node16', 'node16'],
    ['nodenext', 'nodenext'],
    ['bundler', 'esnext'],
  ];
  it.each(resolutions.filter(([name]) => all || name !== 'nodenext'))(
    'every entry point has its types under %s',
    patient,
    async (moduleResolution, module) => {
      const entries = Object.keys(exports).filter((name) => name !== './package.json');
      const lines = entries.map((name, index) => `import * as e${index} from 'synod${name.slice(1)}';`);
      const used = entries.map((_, index) => `e${index}`);
      writeFileSync(
        join(project, 'every.ts'),
        `${lines.join('\n')}\nexport const every: readonly object[] = [${used.join(', ')}];\n`,
      );
      consumer(project);
      const options = [
        '--module',
        module,
        '--moduleResolution',
        moduleResolution,
        '--target',
        'es2023',
        '--strict',
      ];
      const files = ['every.ts', 'main.ts', 'conforms.test.ts'];
      const { status, output } = await runAtHome(
        bin('tsc'),
        [...options, '--types', 'node', '--skipLibCheck', '--noEmit', ...files],
        project,
      );
      expect(status, output).toBe(0);
    },
  );

  it(
    'every entry point can be imported, and its tests hold executions against a model',
    patient,
    async () => {
      consumer(project);
      const imports = Object.keys(exports)
        .filter((name) => !/vitest|fast-check|package\.json/.test(name))
        .map((name) => `await import('synod${name.slice(1)}');`);
      const imported = await runAtHome(
        process.execPath,
        ['--input-type=module', '-e', imports.join('\n')],
        project,
      );
      expect(imported).toEqual({ status: 0, output: '' });
      const vitest = [join(project, 'node_modules/vitest/vitest.mjs'), 'run', 'conforms.test.ts'];
      const tested = await runAtHome(newerNode, vitest, project);
      expect(tested.output).toMatch(/Tests\s+2 passed/);
    },
  );
});

it('npm pack leaves out what earlier packing and running has left in the folders', patient, async () => {
  const clone = join(folder, 'clone');
  const files = ['deploy/synod.service', 'deploy/synod-0.0.0.tgz', 'examples/__pycache__/wire.pyc'];
  for (const file of files) {
    mkdirSync(dirname(join(clone, file)), { recursive: true });
    writeFileSync(join(clone, file), '');
  }
  copyFileSync(join(root, 'package.json'), join(clone, 'package.json'));
  const { output } = await run('npm', ['pack', '--dry-run', '--json', '--ignore-scripts'], clone);
  const paths = Array.from(output.matchAll(/"path": "(.*)"/g), ([, path]) => path);
  expect(paths).toEqual(['deploy/synod.service', 'package.json']);
});

/** The program and the test that use each package, written for `synod`. */
function consumer(project: string): void {
  for (const file of ['main.ts', 'anywhere.ts', 'conforms.test.ts']) {
    const text = readFileSync(join(root, 'tools/dev/setup/consumer', file), 'utf8');
    writeFileSync(join(project, file), text.replaceAll("'@synod/", "'synod/"));
  }
}

const others: [string, string, () => string[]][] = [
  ['the tarball, with pnpm,', 'pnpm', () => fetched(packageManager, 'add', tarball)],
  ['the tarball, with yarn,', 'yarn', () => fetched('yarn', 'add', tarball)],
  [
    'a git URL, with npm,',
    'git',
    () => ['install', '--no-audit', '--no-fund', `git+${pathToFileURL(root).href}`],
  ],
];

describe.each(others.filter(([, name]) => all || name !== 'yarn'))('from %s', (_, name, args) => {
  // They are the same files: with npm, all models are checked.
  it('synod check finds that models conform', patient, async () => {
    const project = await projectWith(name, 'npm', args());
    const synod = join(project, 'node_modules/.bin/synod');
    const { status, output } = await runAtHome(synod, ['check', 'MCPaxosOne', 'MCMultiPaxosOne'], project);
    expect(conforming(output), output).toBe(2);
    expect(status).toBe(0);
    const size = await run('du', ['-sm', join(project, 'node_modules')]);
    expect(Number.parseInt(size.output, 10)).toBeLessThan(60);
    expect(existsSync(join(project, 'node_modules/@synod'))).toBe(false);
  });
});
