import { availableParallelism } from 'node:os';
import { relative, sep } from 'node:path';
import { configDefaults, defineConfig, type Plugin } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { affectedTests } from './tools/dev/setup/vitest/affected.js';
import { areaOf, areasOfMode } from './tools/dev/setup/vitest/areas.js';
import { loadFromBuild, loadFromSource } from './tools/dev/setup/vitest/source-or-build.js';
import { findTestFiles, namedTiers, type Tier, tierOf } from './tools/dev/setup/vitest/test-files.js';

const root = import.meta.dirname.replaceAll(sep, '/');
const support = (...names: string[]): string[] => names.map((name) => `./tools/dev/setup/vitest/${name}`);

// npm and pnpm export their configuration to scripts, which would change the behaviour of npm and pnpm processes spawned by tests.
for (const name of Object.keys(process.env)) if (/^npm_/i.test(name)) delete process.env[name];

/** `--mode long:checker,prover` is `long`, for two areas. Without a mode, a long file runs only if it or a directory of it is named. */
const tiersOfMode: Readonly<Record<string, readonly Tier[]>> = {
  quick: ['quick'],
  gate: ['long'],
  long: ['long', 'full'],
  trial: ['trial'],
  all: ['quick', 'long', 'full', 'trial'],
};

const testDirs = '{packages,tools}/{*,*/*}/{src,test}/**';
const isolated = `${testDirs}/*.isolated?(.*).test.ts`;
/** The files without a suffix in these packages. Transformed modules are slower, so measure before you add one. */
const onSource = [
  'packages/{consensus,voting,paxos,multipaxos,shared/*}',
  'packages/checker/{tla,spec,compiler,liveness,linearizable}',
  'packages/cluster/{roles,replica,simulator}',
].map((dir) => `${dir}/{src,test}/**/+([^.]).test.ts`);

/** Vitest's module graph ends at `dist`, so these files select every test that `selectFiles` has not excluded. */
const buildInputs = [
  '{packages,tools}/{*,*/*}/{src,library,exercises,models}/**/!(*.test.ts)',
  '{packages,tools}/{*,*/*}/*.{mjs,cjs,json}',
  '{specs,traces,docs/learn}/**',
].map((glob) => `${root.replaceAll(/[()[\]{}*?!+@]/g, '\\$&')}/${glob}`);

const sourceFile = /\/src\/.*(?<!\.test)\.ts$/;

const selectFiles = (isInMode: (file: string) => boolean): Plugin => ({
  name: 'synod:select-files',
  configureVitest({ vitest: { config }, project }) {
    // Vitest's own graph finds the tests that import a helper.
    const onlySources = config.related?.every((path) => sourceFile.test(path.slice(root.length)));
    const affected = onlySources ? affectedTests(root, config.related ?? []) : undefined;
    const others = findTestFiles(root).filter(
      (file) => !isInMode(file) || affected?.includes(file) === false,
    );
    // Vitest does not pass `--exclude` on to projects.
    project.config.exclude = [...project.config.exclude, ...config.exclude, ...others];
  },
});

/** A worker is reused only while the next file is not isolated. The slow files come next, so that none starts last. */
const rank = ({ moduleId, project }: TestSpecification): number =>
  project.config.isolate ? 0 : tierOf(moduleId) === 'full' ? 1 : 2;

class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b));
  }
}

/** With V8's defaults, tests spend a third of their CPU time optimising code that is about to finish. */
const execArgv = ['--invocation-count-for-turbofan=20000', '--max-inlined-bytecode-size-cumulative=300'];

const setupFiles = support('cpu-time.ts', 'seed.mjs', 'restore-process.ts');
const prerequisites = ['tlc', 'chromium', 'firefox', 'go', 'python', 'systemd', 'unshare', 'linux'];
const common = {
  execArgv,
  // Starting a process takes longer than most files' tests.
  isolate: false,
  restoreMocks: true,
  unstubEnvs: true,
  unstubGlobals: true,
  tags: [...prerequisites, 'optional'].map((name) => ({ name })),
  // The timeouts are long because they only catch hangs; results must not depend on machine speed.
  testTimeout: 300_000,
  hookTimeout: 300_000,
  expect: { poll: { timeout: 120_000 } },
};
/** Built packages need no transform, and Node loads them faster by itself. */
const external = [/\/(?:packages|tools)\/(?:[^/]+\/){1,2}dist\//];
/** `vi.mock` affects only the modules that vitest loads itself. */
const withMockedImports = [/\/tools\/trace\/dist\/(?:checker\/history\/|cluster\/serve\/server\.js)/];
const onBuild = (inline: RegExp[] = []) => ({
  // Vitest runs a project's global setup only if one of its files is selected.
  globalSetup: support('fresh-build.ts'),
  setupFiles: [...setupFiles, ...support('require-build.ts')],
  server: { deps: { external, inline } },
});
const projects = [
  { name: 'source', include: onSource, setupFiles: [...setupFiles, ...support('forbid-processes.ts')] },
  { name: 'isolated', include: [isolated], isolate: true, ...onBuild(withMockedImports) },
  { name: 'shared', include: [`${testDirs}/*.test.ts`], exclude: [...onSource, isolated], ...onBuild() },
];

export default defineConfig(({ mode }) => {
  const tiers = tiersOfMode[mode.replace(/^long:.*/, 'long')] ?? ['quick', ...namedTiers(root, process.argv)];
  const areas = areasOfMode(mode);
  const isInMode = (file: string): boolean => tiers.includes(tierOf(file)) && areas.includes(areaOf(file));
  const runsLongTests = tiers.some((tier) => tier !== 'quick');
  const isOutput = (path: string): boolean =>
    /(?:^|[/\\])(?:dist|\.turbo)(?:[/\\]|$)/.test(relative(root, path));
  return {
    root,
    server: { watch: { ignored: [isOutput] } },
    test: {
      reporters: ['default', ...support('summary-reporter.ts')],
      globalSetup: runsLongTests ? support('quick-java.mjs') : [],
      // Long tests also use the single package `synod`.
      provide: { buildTasks: runsLongTests ? ['build', 'assemble'] : ['build'] },
      forceRerunTriggers: [...configDefaults.forceRerunTriggers, ...buildInputs],
      watchTriggerPatterns: [{ pattern: sourceFile, testsToRun: (path) => affectedTests(root, [path]) }],
      // By default vitest leaves one core idle, even on a two-core machine. Long tests often wait for disks and processes.
      maxWorkers: availableParallelism() + (runsLongTests ? 1 : 0),
      sequence: { sequencer: SlowestFirst, setupFiles: 'list' },
      projects: projects.map((test) => ({
        plugins: [test.name === 'source' ? loadFromSource(root) : loadFromBuild(root), selectFiles(isInMode)],
        test: { ...common, ...test, env: mode === 'gate' ? { SYNOD_RUNS: '0.25' } : {} },
      })),
    },
  };
});
