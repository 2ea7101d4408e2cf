import { availableParallelism } from 'node:os';
import { configDefaults, defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/**
 * Files named `*.long.test.ts` take long. `npm test` leaves them out (`quick`), and `.ci/run` runs them alone after it (`long`).
 * Without the variable all files are run that vitest is asked for.
 */
const tier = process.env['SYNOD_TESTS'] ?? 'all';
if (!['quick', 'long', 'all'].includes(tier)) {
  throw new Error(`SYNOD_TESTS is ${tier}: give quick, long or all.`);
}

/** These take longest. Vitest begins with the files that are long to read, so that some of these would come last. */
const dearest = /\/(?:install|installed|publish|example-pages|pages|check|models)\.long\.test\.ts$/;

const isDear = ({ moduleId }: TestSpecification): boolean => dearest.test(moduleId);

class DearestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    return [...sorted.filter(isDear), ...sorted.filter((file) => !isDear(file))];
  }
}

export default defineConfig({
  test: {
    reporters: ['default', './tools/dev/setup/closing-line.mjs'],
    include: [`{packages,tools}/{*,*/*}/{src,test}/**/${tier === 'long' ? '*.long.test.ts' : '*.test.ts'}`],
    exclude: tier === 'quick' ? [...configDefaults.exclude, '**/*.long.test.ts'] : configDefaults.exclude,
    setupFiles: ['./tools/dev/setup/seed.mjs'],
    globalSetup: tier === 'quick' ? [] : ['./tools/dev/setup/quick-java.mjs'],
    // Files share a process and what it has imported: to start one for each file, or for each package, took as long as many tests.
    // So a test compares what is open in its process, or what is in its environment, with what was there before.
    isolate: false,
    // Left to itself, vitest keeps one processor free, of two as of twenty. The long tests wait for disks and processes now and then.
    maxWorkers: availableParallelism() + (tier === 'quick' ? 0 : 1),
    sequence: { sequencer: DearestFirst },
    // Built packages need no transforming, and Node loads them faster by itself.
    server: { deps: { external: [/\/(?:packages|tools)\/(?:[^/]+\/){1,2}dist\//] } },
    // A test that hangs must end; how fast the machine is must decide nothing.
    testTimeout: 300_000,
    hookTimeout: 300_000,
  },
});
