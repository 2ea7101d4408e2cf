// Runs the scenarios and the seeded bugs of one library.
import { existsSync } from 'node:fs';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { withTempDir } from '../measure/temp-dir.js';
import { compareStates } from './final-states.js';
import { buildHarness, buildSeeded, type Harness, type HarnessOutput, runHarness } from './harness.js';
import { type Bug, type Edit, type Library, labelOf, type Scenario } from './manifest.js';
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
  /** Validates the runs that `keep` already has, instead of repeating them. */
  readonly reuse?: boolean | undefined;
  readonly onProgress?: ((status: string) => void) | undefined;
}

export interface SeedResult extends HarnessOutput, Validated {
  readonly seed: number;
  /** How the replicas' final states are wrong. A harness that has crashed leaves none. */
  readonly wrongState: string | undefined;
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

/** The runs of one scenario with one build. */
interface Series {
  readonly harness: () => Promise<Harness>;
  readonly scenario: string;
  readonly seeds: readonly number[];
  readonly directory: string;
}

export function runTrial(library: Library, options: TrialOptions = {}): Promise<Trial> {
  const { seeds: most = Infinity, firstSeed = 1, reuse = false, onProgress } = options;
  const seedsFrom = (first: number, count = library.seeds): number[] =>
    Array.from({ length: Math.min(count, most) }, (_, at) => first + at);

  return withTempDir(tmpdir(), async (dir, signal) => {
    const traces = join(options.keep ?? join(dir, 'traces'), library.id);
    const original = buildOnce(() => buildHarness(library, join(dir, 'harness'), signal));
    const edited = (edits: readonly Edit[], name: string): Series['harness'] =>
      edits.length === 0
        ? original
        : buildOnce(async () => buildSeeded(await original(), edits, join(dir, name)));
    const patched = edited(library.patch, 'patched');

    const scenarios: ScenarioResult[] = [];
    for (const scenario of library.scenarios) {
      onProgress?.(`scenario ${labelOf(scenario)}`);
      const runs = await runSeries(library, reuse, {
        harness: scenario.patched ? patched : original,
        scenario: scenario.name,
        seeds: seedsFrom(scenario.knownBug === undefined ? firstSeed : 1, scenario.seeds),
        directory: join(traces, labelOf(scenario)),
      });
      scenarios.push({ scenario, runs });
    }

    const bugs: BugResult[] = [];
    for (const bug of library.bugs.filter(({ name }) => options.bugs?.includes(name) ?? true)) {
      onProgress?.(`seeded bug ${bug.name}`);
      const runs = await runSeries(library, reuse, {
        harness: edited(bug.edits, join('bugs', bug.name)),
        scenario: bug.scenario,
        seeds: seedsFrom(1, bug.seeds),
        directory: join(traces, 'bugs', bug.name),
      });
      bugs.push({ bug, runs });
    }
    return { library, scenarios, bugs };
  });
}

/** Builds on first use, because reused runs need no harness. */
function buildOnce(build: Series['harness']): Series['harness'] {
  let built: Promise<Harness> | undefined;
  return () => (built ??= build());
}

async function runSeries(library: Library, reuse: boolean, series: Series): Promise<SeedResult[]> {
  const { scenario, seeds, directory } = series;
  // Traces that were kept from an earlier trial must not be taken for this one's.
  if (!reuse) await rm(directory, { recursive: true, force: true });
  await mkdir(directory, { recursive: true });
  const runs: SeedResult[] = [];
  for (const seed of seeds) {
    const trace = join(directory, `${seed}.ndjson`);
    const output = await record(series, seed, trace);
    try {
      const wrongState =
        output.failure === undefined
          ? compareStates(await readFile(`${trace}.states`, 'utf8'), library.exactlyOnce)
          : undefined;
      runs.push({ seed, ...output, wrongState, ...(await validateRun(trace)) });
    } catch (cause) {
      throw new Error(`${scenario}, seed ${seed}: ${String(cause)}\n${output.failure ?? ''}`, { cause });
    }
  }
  return runs;
}

/** Runs the harness, unless this run is already recorded. */
async function record({ harness, scenario }: Series, seed: number, trace: string): Promise<HarnessOutput> {
  const file = `${trace}.output`;
  if (existsSync(file)) return JSON.parse(await readFile(file, 'utf8')) as HarnessOutput;
  const output = await runHarness(await harness(), scenario, seed, trace);
  await writeFile(file, JSON.stringify(output));
  return output;
}
