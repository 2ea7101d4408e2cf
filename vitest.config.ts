import { availableParallelism } from 'node:os';
import { configDefaults, defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** The slowest test files. Vitest runs the largest files first, so by default some of these would start last. */
const slowest = /\/(?:install|installed|publish|example-pages|pages|check|models)\.long\.test\.ts$/;

const isSlow = ({ moduleId }: TestSpecification): boolean => slowest.test(moduleId);

class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    return [...sorted.filter(isSlow), ...sorted.filter((file) => !isSlow(file))];
  }
}

// npm and pnpm export their configuration to scripts, which would change the behaviour of npm and pnpm processes spawned by tests.
for (const name of Object.keys(process.env)) if (/^npm_/i.test(name)) delete process.env[name];

// A `*.long.test.ts` file runs if it is named on the command line, with `--mode all`, or with `--mode long`, which skips the quick tests.
export default defineConfig(({ mode }) => {
  const runsLongTests =
    mode === 'all' || mode === 'long' || process.argv.some((argument) => argument.includes('.long.test'));
  return {
    test: {
      reporters: ['default', './tools/dev/setup/summary-reporter.mjs'],
      include: [`{packages,tools}/{*,*/*}/{src,test}/**/${mode === 'long' ? '*.long.test.ts' : '*.test.ts'}`],
      exclude: [...configDefaults.exclude, ...(runsLongTests ? [] : ['**/*.long.test.ts'])],
      setupFiles: ['./tools/dev/setup/seed.mjs'],
      globalSetup: runsLongTests ? ['./tools/dev/setup/quick-java.mjs'] : [],
      // Starting a process per file takes as long as running many of the tests. Files therefore share a process, so a test must not assume
      // a clean one: it must compare open handles and environment variables with those at its start, and restore what it changes.
      isolate: false,
      // By default vitest leaves one core idle, even on a two-core machine. Long tests often wait for disks and processes.
      maxWorkers: availableParallelism() + (runsLongTests ? 1 : 0),
      sequence: { sequencer: SlowestFirst },
      // Built packages need no transform, and Node loads them faster by itself.
      server: { deps: { external: [/\/(?:packages|tools)\/(?:[^/]+\/){1,2}dist\//] } },
      // The timeouts are long because they only catch hangs; results must not depend on machine speed.
      testTimeout: 300_000,
      hookTimeout: 300_000,
    },
  };
});
