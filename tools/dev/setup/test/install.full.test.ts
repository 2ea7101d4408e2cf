// Installs the tarball with npm, and uses every part of it.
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
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { synod as synodInProcess } from '../../../trace/test/synod.js';
import { bin, type RunResult, root, run } from './run.js';
import { packRootPackage } from './tarballs.js';
import { countConforming, projectWith, runWithEmptyHome } from './user-projects.js';

const dir = mkdtempSync(join(realpathSync(tmpdir()), 'synod-install-'));
const slow = { timeout: 900_000 };
/** `pnpm trials` sets `SYNOD_INSTALL=all`, which also tests `nodenext` module resolution. */
const isFullRun = process.env['SYNOD_INSTALL'] === 'all';
const { version, exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
  version: string;
  exports: Record<string, unknown>;
};
let tarball = '';

beforeAll(async () => {
  tarball = await packRootPackage(dir);
}, slow.timeout);
afterAll(() => rmSync(dir, { recursive: true, force: true }));

/** The small models whose TLC state graph is committed. Other tests check the larger ones in the repository. */
const models = (
  JSON.parse(readFileSync(join(root, 'specs/models.json'), 'utf8')) as {
    models: readonly { name: string; committed: boolean; byName?: boolean; distinct: number }[];
  }
).models.flatMap(({ name, committed, byName = false, distinct }) =>
  committed && !byName && distinct <= 400 ? [name] : [],
);

const filesIn = (dir: string): readonly string[] =>
  readdirSync(dir, { recursive: true, encoding: 'utf8' }).toSorted();

describe('from the tarball, with npm,', () => {
  let project = '';
  const synod = (...args: string[]): Promise<RunResult> =>
    runWithEmptyHome(join(project, 'node_modules/.bin/synod'), args, project);

  beforeAll(async () => {
    const peers = ['vitest@5', 'fast-check@5'];
    project = await projectWith(join(dir, 'npm'), 'npm', [
      'install',
      '--no-audit',
      '--no-fund',
      tarball,
      ...peers,
    ]);
    for (const name of ['typescript', '@types/node']) {
      const target = join(project, 'node_modules', name);
      mkdirSync(dirname(target), { recursive: true });
      symlinkSync(join(root, 'node_modules', name), target, 'dir');
    }
  }, slow.timeout);

  it(
    'synod check finds that the models conform, and all specifications and traces are installed',
    slow,
    async () => {
      const { status, output } = await runWithEmptyHome(
        join(project, 'node_modules/.bin/synod'),
        ['conform', ...models],
        project,
      );
      expect(countConforming(output), output).toBe(models.length);
      expect(status).toBe(0);
      for (const dir of ['specs', 'traces']) {
        expect(filesIn(join(project, 'node_modules/synod', dir))).toEqual(filesIn(join(root, dir)));
      }
    },
  );

  it('synod prove explains how to install the solver, and works once it is installed', slow, async () => {
    const args = ['prove', 'node_modules/synod/specs/Consensus.tla'];
    const missing = await synod(...args);
    expect(missing.output).toMatch(/^synod: [^\n]*npm install [^\n]*z3-solver@[^\n]*\n$/);
    expect(missing.status).toBe(2);
    symlinkSync(join(root, 'node_modules/z3-solver'), join(project, 'node_modules/z3-solver'), 'dir');
    const { status, output } = await synod(...args);
    expect(status, output).toBe(0);
  });

  it('prints its version, and has the changelog of that version and the API reference', slow, async () => {
    const read = (file: string): string => readFileSync(join(project, 'node_modules/synod', file), 'utf8');
    expect(await synod('--version')).toEqual({ status: 0, output: `${version}\n` });
    expect(read('CHANGELOG.md')).toContain(`\n## ${version}\n`);
    expect(read('dist/api-docs/README.md')).toContain('](explorer.md)');
  });

  const traces = 'node_modules/synod/traces/executions';
  it.each([
    [`validate ${traces}/paxos.ndjson`, 0, / conforms$/m],
    [
      `validate ${traces}/paxos-forgotten-promise.ndjson`,
      1,
      /m\.bal >= maxBal\[a\] {2}at node_modules\/synod\/specs\/Paxos\.tla:\d+/,
    ],
    ['explore MCPaxosOne', 0, /25 distinct, 82 generated/],
    ['generate --model MCPaxosOne --cover steps', 0, /81 of 81 transitions/],
    ['drive --model MCPaxosOne --roles --cover steps', 0, /covering 81 of 81 transitions/],
    [`coverage ${traces}/paxos.ndjson --model MCPaxosTiny`, 0, /^actions +4 +4 +100\.0/m],
    ['simulate --seeds 1..3', 0, /^conforms/m],
    ['cluster --rounds 1 --seed 1', 0, /^ +traces +1 of 1 instance conforms/m],
    ['cluster --log --commands 200 --seed 1', 0, /^ +traces +[\d,]+ events conform/m],
    ['story highest-ballot', 0, /^ +- p1 receives a client request for A/m],
  ])('synod %s', slow, async (command, exitCode, expectedText) => {
    const { status, output } = await synod(...command.split(' '));
    expect(output).toMatch(expectedText);
    expect(status, output).toBe(exitCode);
  });

  it('synod serve runs a store, and the commands that it prints work', slow, async () => {
    const lines = [
      'PATH="$PWD/node_modules/.bin:$PATH"',
      'synod serve --dev > printed & until grep -qs Ctrl-C printed; do sleep 0.1; done',
      'eval "$(grep "synod kv" printed)"',
      'kill $!; wait',
    ];
    expect(await runWithEmptyHome('bash', ['-c', lines.join('\n')], project)).toEqual({
      status: 0,
      output: 'hello\n',
    });
  });

  it('the help mentions only files that are installed', slow, async () => {
    // Run the CLI in this process, because there are too many commands to spawn a process for each.
    const main = join(project, 'node_modules/synod/dist/trace/dist/bundle/main.js');
    const help = async (...args: string[]): Promise<string> =>
      (await synodInProcess([...args, '--help'], { main, cwd: project })).stdout;
    const output = await help();
    const commands = Array.from(output.matchAll(/^ {2}([a-z]+)(?: |$)/gm), ([, name = '']) => name);
    expect(commands).toContain('check');
    const helpTexts = await Promise.all(commands.map((name) => help(name)));
    const text = [output, ...helpTexts].join('\n');
    const named = Array.from(
      text.matchAll(/\b(?:docs|specs|traces|examples|packages|tools)\/[\w./-]*\w/g),
      String,
    );
    expect(named).toContain('docs/README.md');
    const missing = named.filter((name) => !existsSync(join(project, 'node_modules/synod', name)));
    expect(missing).toEqual([]);
  });

  it('the installed pages have no broken links', () => {
    const installed = join(project, 'node_modules/synod');
    const pages = readdirSync(installed, { recursive: true, encoding: 'utf8' }).filter((name) =>
      name.endsWith('.md'),
    );
    expect(pages).toContain(join('docs/reference/trace-format.md'));
    const broken = pages.flatMap((page) =>
      Array.from(
        readFileSync(join(installed, page), 'utf8')
          .replaceAll(/`[^`\n]*`/g, '')
          .matchAll(/\]\((?![a-z]+:|#)([^)\s#]+)/g),
      )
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
  it.each(resolutions.filter(([name]) => isFullRun || name !== 'nodenext'))(
    'every entry point has types under %s',
    slow,
    async (moduleResolution, module) => {
      const entries = Object.keys(exports).filter((name) => name !== './package.json');
      const lines = entries.map((name, index) => `import * as e${index} from 'synod${name.slice(1)}';`);
      const used = entries.map((_, index) => `e${index}`);
      writeFileSync(
        join(project, 'every.ts'),
        `${lines.join('\n')}\nexport const every: readonly object[] = [${used.join(', ')}];\n`,
      );
      copyConsumer(project);
      const options = [
        '--module',
        module,
        '--moduleResolution',
        moduleResolution,
        '--target',
        'es2025',
        '--strict',
      ];
      const files = ['every.ts', 'main.ts', 'conforms.test.ts'];
      const { status, output } = await runWithEmptyHome(
        bin('tsc'),
        [...options, '--types', 'node', '--skipLibCheck', '--noEmit', ...files],
        project,
      );
      expect(status, output).toBe(0);
    },
  );

  it("the platform-independent entry points compile without Node's types", slow, async () => {
    copyConsumer(project);
    const configs = ['tsconfig.json', 'tsconfig.portable.json'];
    for (const file of configs)
      copyFileSync(join(root, 'tools/dev/setup/consumer', file), join(project, file));
    const { status, output } = await runWithEmptyHome(
      bin('tsc'),
      ['-p', 'tsconfig.portable.json', '--noEmit'],
      project,
    );
    for (const file of configs) rmSync(join(project, file));
    expect(status, output).toBe(0);
  });

  it('every entry point can be imported, and the vitest matchers work', slow, async () => {
    copyConsumer(project);
    const imports = Object.keys(exports)
      .filter((name) => !/vitest|fast-check|package\.json/.test(name))
      .map((name) => `await import('synod${name.slice(1)}');`);
    const imported = await runWithEmptyHome(
      process.execPath,
      ['--input-type=module', '-e', imports.join('\n')],
      project,
    );
    expect(imported).toEqual({ status: 0, output: '' });
    const vitest = [join(project, 'node_modules/vitest/vitest.mjs'), 'run', 'conforms.test.ts'];
    const tested = await runWithEmptyHome(process.execPath, vitest, project);
    expect(tested.output).toMatch(/Tests\s+2 passed/);
  });

  it('the matchers work, and one that is not awaited still fails its test', slow, async () => {
    for (const file of ['Lock.tla', 'Lock.cfg', 'lock-specification.ts']) {
      const text = readFileSync(join(root, 'packages/checker/conformance/test/lock', file), 'utf8');
      writeFileSync(join(project, file), text.replaceAll("'@synod/", "'synod/"));
    }
    const tests = `
      import 'synod/conformance/vitest';
      import { expect, it } from 'vitest';
      import { Lock } from './lock-specification.js';
      const stuck = { ...Lock, *Next() {} };
      it('awaited', async () => {
        await expect(Lock).toTranscribe('Lock.tla');
        await expect(expect(stuck).toTranscribe('Lock.tla')).rejects.toThrow(/differs/);
      });
      it('forgotten', () => void expect(stuck).toTranscribe('Lock.tla'));`;
    writeFileSync(join(project, 'lock.test.ts'), tests);
    const concurrent = `${tests.slice(0, tests.indexOf("it('awaited'"))}
      it.concurrent('first', () => {});
      it.concurrent('late', async () => {
        await new Promise((resolve) => setTimeout(resolve));
        void expect(stuck).toTranscribe('Lock.tla');
      });`;
    writeFileSync(join(project, 'concurrent-lock.test.ts'), concurrent);
    const { output } = await runWithEmptyHome(
      process.execPath,
      ['node_modules/vitest/vitest.mjs', 'run', '--testTimeout=0', 'lock.test.ts'],
      project,
    );
    expect(output).toMatch(/FAIL +lock.test.ts > forgotten\n.*differs from Lock.tla/);
    expect(output).toMatch(/Test Files +2 failed/);
    expect(output).not.toMatch(/FAIL .*> awaited/);
  });
});

describe('from the tarball, beside older versions of the optional peer dependencies,', () => {
  let project = '';
  const node = (...args: string[]): Promise<RunResult> => runWithEmptyHome(process.execPath, args, project);

  beforeAll(async () => {
    const peers = ['vitest@4', 'fast-check@4', 'z3-solver@4'];
    project = await projectWith(join(dir, 'older'), 'npm', [
      'install',
      '--no-audit',
      '--no-fund',
      '--legacy-peer-deps',
      ...peers,
      tarball,
    ]);
  }, slow.timeout);

  it('synod prove names the version of Z3 that it needs', slow, async () => {
    const { status, output } = await node(
      'node_modules/.bin/synod',
      'prove',
      'node_modules/synod/specs/Consensus.tla',
    );
    expect(output).toMatch(/^synod: the prover needs z3-solver 5 or later, but found 4\.[^\n]*\n$/);
    expect(status).toBe(2);
  });

  it.each(['fast-check', 'vitest'])(
    'the entry point for %s names the version that it needs',
    slow,
    async (peer) => {
      const { status, output } = await node(
        '--input-type=module',
        '-e',
        `import 'synod/conformance/${peer}'`,
      );
      expect(output).toContain(`needs ${peer} 5 or later, but found 4.`);
      expect(status).toBe(1);
    },
  );
});

it('npm pack omits old tarballs and Python caches', slow, async () => {
  const clone = join(dir, 'clone');
  const files = [
    'deploy/synod.service',
    'deploy/synod-0.0.0.tgz',
    'deploy/tls/ca.key',
    'examples/__pycache__/wire.pyc',
  ];
  for (const file of files) {
    mkdirSync(dirname(join(clone, file)), { recursive: true });
    writeFileSync(join(clone, file), '');
  }
  copyFileSync(join(root, 'package.json'), join(clone, 'package.json'));
  const { output } = await run('npm', ['pack', '--dry-run', '--json', '--ignore-scripts'], clone);
  const paths = Array.from(output.matchAll(/"path": "(.*)"/g), ([, path]) => path);
  expect(paths).toEqual(['deploy/synod.service', 'package.json']);
});

/** Copies the consumer programs, rewritten to import `synod`. */
function copyConsumer(project: string): void {
  for (const file of ['main.ts', 'portable.ts', 'conforms.test.ts']) {
    const text = readFileSync(join(root, 'tools/dev/setup/consumer', file), 'utf8');
    writeFileSync(join(project, file), text.replaceAll("'@synod/", "'synod/"));
  }
}
