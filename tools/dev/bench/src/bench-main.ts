#!/usr/bin/env node
import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { formatError, InputError } from '@synod/tla';
import { findTlc } from '@synod/tlc';
import { Command, CommanderError, InvalidArgumentError, Option } from 'commander';
import { corpusCommand } from './corpus/command.js';
import { proofsCommand } from './corpus/proofs.js';
import { threadsCommand } from './corpus/threads-command.js';
import { logCommand } from './log/command.js';
import { withTempDir } from './measure/temp-dir.js';
import { currentMachine, type Machine, machineText } from './output/machine.js';
import { groupMarkers, replaceTable } from './output/performance-page.js';
import { logProgress } from './output/progress.js';
import { resultMarkdown, resultTable } from './output/tables.js';
import { createBenchmarks } from './rows/definitions.js';
import {
  type BenchmarkResult,
  type Group,
  groups,
  runInterleaved,
  summarizeBenchmark,
  type VariantResult,
} from './rows/row.js';
import { servicesCommand } from './services/command.js';
import { simulateCommand } from './simulation/command.js';
import { tracingCommand } from './tracing/command.js';

interface Options {
  readonly only: readonly Group[];
  readonly rows?: RegExp;
  readonly scale: number;
  readonly release?: string;
  readonly public?: string;
  readonly runs: number;
  readonly large: boolean;
  readonly json?: string;
  readonly write: boolean;
}

const root = resolve(fileURLToPath(new URL('../../../..', import.meta.url)));

function parseRunCount(text: string): number {
  if (!/^[1-9]\d{0,2}$/.test(text)) throw new InvalidArgumentError('Expected an integer from 1 to 999.');
  return Number(text);
}

function parseScale(text: string): number {
  const scale = Number(text);
  if (!Number.isFinite(scale) || scale <= 0) throw new InvalidArgumentError('Expected a positive number.');
  return scale;
}

function parseGroups(text: string): readonly Group[] {
  const names = text.split(',');
  const unknown = names.find((name) => !(groups as readonly string[]).includes(name));
  if (unknown !== undefined) throw new InvalidArgumentError(`Expected any of: ${groups.join(', ')}.`);
  return names as Group[];
}

const program = new Command('bench')
  .enablePositionalOptions()
  .description(
    'Benchmark Synod against TLC, measuring wall-clock time, including startup, in interleaved runs.',
  )
  .addOption(
    new Option('--only <groups>', `comma-separated groups: ${groups.join(', ')}`)
      .argParser(parseGroups)
      .default(groups, 'all'),
  )
  .option(
    '--rows <pattern>',
    'run only the rows whose id matches a regular expression',
    (text) => new RegExp(text),
  )
  .option('--scale <factor>', 'multiply the length of the long traces of validate and raft', parseScale, 1)
  .option('--release <clone>', 'a built clone of the last release (default: build one)', (dir) =>
    resolve(dir),
  )
  .option('--public <dir>', 'the clones that hold the specifications of public', (dir) => resolve(dir))
  .addOption(new Option('--runs <n>', 'number of runs of each variant').argParser(parseRunCount).default(3))
  .option('--no-large', 'skip the 4-ballot model, which takes TLC minutes')
  .option('--json <file>', 'also write the results as JSON')
  .option('--write', 'update the results in tools/dev/bench/results.md', false)
  .exitOverride()
  .action(async (options: Options) => {
    process.exitCode = await bench(options);
  })
  .addCommand(corpusCommand(root))
  .addCommand(threadsCommand(root))
  .addCommand(proofsCommand(root))
  .addCommand(simulateCommand(root))
  .addCommand(logCommand(root))
  .addCommand(servicesCommand(root))
  .addCommand(tracingCommand(root));

try {
  await program.parseAsync();
} catch (error) {
  if (error instanceof CommanderError) process.exitCode = error.exitCode === 0 ? 0 : 2;
  else {
    console.error(`bench: ${error instanceof InputError ? formatError(error) : (error as Error).message}`);
    process.exitCode = 2;
  }
}

/** Returns the exit code: 1 if a benchmark misses its performance goal. */
async function bench(options: Options): Promise<number> {
  const { only, rows, scale, runs, large, json, write } = options;
  const dirs = { releaseDir: options.release, publicDir: options.public };
  const tlc = await findTlc({ log: logProgress });
  const machine = currentMachine();
  const results = await withTempDir(tmpdir(), async (scratch, signal) => {
    const measured: BenchmarkResult[] = [];
    const all = await createBenchmarks(only, { root, scratch, tlc, scale, ...dirs }, large);
    const selected = all.filter(({ id }) => rows?.test(id) ?? true);
    if (selected.length === 0)
      throw new Error(`--rows matches none of: ${all.map(({ id }) => id).join(', ')}`);
    for (const benchmark of selected) {
      const onRun = (variant: string, run: number): void =>
        logProgress(`${benchmark.task}: ${variant}, run ${run}`);
      const { runs: subjectRuns, baselineRuns } = await runInterleaved(benchmark, runs, onRun, signal);
      measured.push(summarizeBenchmark(benchmark, subjectRuns, baselineRuns, measured));
      // Written after each row, so that a later failure loses nothing.
      if (json !== undefined) await writeFile(json, resultJson(machine, measured));
    }
    return measured;
  });
  console.log(`${machineText(machine)}\n\n${resultTable(results)}`);
  if (write) {
    // The page has no table of growth.
    const measuredGroups = new Set(results.map(({ benchmark }) => benchmark.group));
    for (const group of [...measuredGroups].filter((name) => name !== 'growth')) {
      const table = resultMarkdown(results.filter(({ benchmark }) => benchmark.group === group));
      await replaceTable(
        join(root, 'tools/dev/bench/results.md'),
        `${machineText(machine)}\n\n${table}`,
        groupMarkers(group),
      );
    }
  }
  return results.some(({ met }) => met === false) ? 1 : 0;
}

/** Formats the results as JSON: times in seconds, memory in bytes, and the goals. */
function resultJson(machine: Machine, results: readonly BenchmarkResult[]): string {
  const rows = results.map(({ benchmark, subject, baseline, ratio, met }) => ({
    id: benchmark.id,
    group: benchmark.group,
    task: benchmark.task,
    work: benchmark.work,
    amount: benchmark.amount,
    subject: variantJson(subject),
    baseline: baseline && variantJson(baseline),
    ratio,
    goal: benchmark.goal,
    met,
  }));
  return `${JSON.stringify({ format: 'synod-bench', version: 2, machine, rows }, undefined, 2)}\n`;
}

function variantJson({ name, seconds, cpuSeconds, peakBytes }: VariantResult): object {
  return { name, seconds, cpuSeconds, peakBytes };
}
