// Runs the scenarios and the seeded bugs of one library.
import { mkdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { withTempDir } from '../measure/temp-dir.js';
import { buildHarness, buildSeeded, type Harness, type HarnessOutput, runHarness } from './harness.js';
import type { Bug, Library, Scenario } from './manifest.js';
import { type Validated, validateRun } from './validate-run.js';

export interface TrialOptions {
  /** The most seeds for each scenario and bug. */
  readonly seeds?: number | undefined;
  /** The first seed of the scenarios that must conform. Bugs always start at 1, where they are known to show. */
  readonly firstSeed?: number | undefined;
  /** The names of the bugs to seed. Default: all. */
  readonly bugs?: readonly string[] | undefined;
  /** A directory in which to keep the traces. */
  readonly keep?: string | undefined;
  readonly onProgress?: ((status: string) => void) | undefined;
}

export interface SeedResult extends HarnessOutput, Validated {
  readonly seed: number;
}

export interface ScenarioResult {
  readonly scenario: Scenario;
  readonly runs: readonly SeedResult[];
}

export interface BugResult {
  readonly bug: Bug;
  readonly runs: readonly SeedResult[];
}

export interface Trial {
  readonly library: Library;
  readonly scenarios: readonly ScenarioResult[];
  readonly bugs: readonly BugResult[];
}

export function runTrial(library: Library, options: TrialOptions = {}): Promise<Trial> {
  const { seeds: most = Infinity, firstSeed = 1, onProgress } = options;
  const seedsFrom = (first: number, count = library.seeds): number[] =>
    Array.from({ length: Math.min(count, most) }, (_, at) => first + at);

  return withTempDir(tmpdir(), async (dir, signal) => {
    const traces = join(options.keep ?? join(dir, 'traces'), library.id);
    onProgress?.('building');
    const original = await buildHarness(library, join(dir, 'harness'), signal);

    const scenarios: ScenarioResult[] = [];
    for (const scenario of library.scenarios) {
      onProgress?.(`scenario ${scenario.name}`);
      const seeds = seedsFrom(scenario.knownBug === undefined ? firstSeed : 1, scenario.seeds);
      scenarios.push({
        scenario,
        runs: await runSeeds(original, scenario.name, seeds, join(traces, scenario.name)),
      });
    }

    const bugs: BugResult[] = [];
    for (const bug of library.bugs.filter(({ name }) => options.bugs?.includes(name) ?? true)) {
      onProgress?.(`seeded bug ${bug.name}`);
      const harness =
        bug.edits.length === 0
          ? original
          : await buildSeeded(original, bug.edits, join(dir, 'bugs', bug.name));
      const seeds = seedsFrom(1, bug.seeds);
      bugs.push({ bug, runs: await runSeeds(harness, bug.scenario, seeds, join(traces, 'bugs', bug.name)) });
    }
    return { library, scenarios, bugs };
  });
}

async function runSeeds(
  harness: Harness,
  scenario: string,
  seeds: readonly number[],
  directory: string,
): Promise<SeedResult[]> {
  // Traces that were kept from an earlier trial must not be taken for this one's.
  await rm(directory, { recursive: true, force: true });
  await mkdir(directory, { recursive: true });
  const runs: SeedResult[] = [];
  for (const seed of seeds) {
    const trace = join(directory, `${seed}.ndjson`);
    const output = await runHarness(harness, scenario, seed, trace);
    const validated = await validateRun(trace).catch((cause: unknown) => {
      throw new Error(`${scenario}, seed ${seed}: ${String(cause)}\n${output.failure ?? ''}`, { cause });
    });
    runs.push({ seed, ...output, ...validated });
  }
  return runs;
}
