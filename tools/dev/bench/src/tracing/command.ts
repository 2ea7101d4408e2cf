import { execFile } from 'node:child_process';
import { readdirSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Command } from 'commander';
import { parseCount } from '../cluster/command.js';
import { type LoadStats, measureLoad } from '../cluster/measure-load.js';
import { synodTarget } from '../cluster/synod.js';
import { startCluster, stopCluster } from '../cluster/target.js';
import { summarize } from '../measure/summary.js';
import { withDurableTempDir, withTempDir } from '../measure/temp-dir.js';
import { currentMachine, machineText } from '../output/machine.js';
import { logProgress } from '../output/progress.js';

interface TracingOptions {
  readonly clients: readonly number[];
  readonly runs: number;
  readonly seconds: number;
  readonly warmUp: number;
  readonly folder: string;
}

/** The measurements of one run, with tracing off and on. */
interface Comparison {
  readonly off: LoadStats;
  readonly on: LoadStats;
  readonly events: number;
  readonly bytes: number;
  readonly validatorSeconds: number;
}

/** The highest acceptable increase in CPU time per put. */
const maxOverhead = 0.1;

const headings = [
  'Clients',
  'CPU per put, no trace',
  'With trace',
  'Overhead',
  'Puts/s, no trace',
  'With trace',
  'Events/s recorded',
  'Bytes per event',
  'Events/s validated',
];

/**
 * Creates the `bench tracing` command.
 *
 * @param root the repository root
 */
export function tracingCommand(root: string): Command {
  return new Command('tracing')
    .description(
      'Measure the cost of recording traces in a three-member store, and the speed of validating them.',
    )
    .option(
      '--clients <list>',
      'comma-separated client counts',
      (text) => text.split(',').map(parseCount),
      [1, 64],
    )
    .option('--runs <n>', 'number of runs of each measurement', parseCount, 3)
    .option('--seconds <n>', 'duration of each measurement, in seconds', parseCount, 20)
    .option('--warm-up <n>', 'warm-up before each measurement, in seconds', parseCount, 25)
    .option('--folder <folder>', 'directory on the disk to benchmark', tmpdir())
    .exitOverride()
    .action(async (options: TracingOptions) => {
      process.exitCode = await withDurableTempDir(options.folder, (dir) => benchTracing(root, dir, options));
    });
}

/** Returns the exit code: 1 if the overhead is too high. */
async function benchTracing(root: string, parent: string, options: TracingOptions): Promise<number> {
  const rows = [headings, headings.map(() => '---:')];
  let isOverheadAcceptable = true;
  for (const clients of options.clients) {
    const runs: Comparison[] = [];
    for (let run = 1; run <= options.runs; run += 1) {
      logProgress(`${clients} clients, run ${run}`);
      runs.push(
        await withTempDir(parent, (dir, signal) => compare(root, dir, { ...options, clients, signal })),
      );
    }
    const median = (value: (run: Comparison) => number): number => summarize(runs.map(value)).median;
    const rounded = (value: (run: Comparison) => number): string =>
      Math.round(median(value)).toLocaleString('en-US');
    const overhead = median(({ on, off }) => on.serverCpuUs / off.serverCpuUs - 1);
    isOverheadAcceptable &&= overhead < maxOverhead;
    rows.push([
      String(clients),
      `${rounded(({ off }) => off.serverCpuUs)} µs`,
      `${rounded(({ on }) => on.serverCpuUs)} µs`,
      `${(100 * overhead).toFixed(1)}%`,
      rounded(({ off }) => off.opsPerSecond),
      rounded(({ on }) => on.opsPerSecond),
      rounded(({ events }) => events / (options.seconds + options.warmUp)),
      rounded(({ bytes, events }) => bytes / events),
      rounded(({ events, validatorSeconds }) => events / validatorSeconds),
    ]);
  }
  console.log(
    [machineText(currentMachine()), '', ...rows.map((cells) => `| ${cells.join(' | ')} |`)].join('\n'),
  );
  return isOverheadAcceptable ? 0 : 1;
}

/** Measures one cluster with tracing and one without. They run concurrently, so background load affects them equally. */
async function compare(
  root: string,
  dir: string,
  load: Parameters<typeof measureLoad>[2],
): Promise<Comparison> {
  const traces = join(dir, 'traces');
  const measure = (trace?: string): Promise<LoadStats> =>
    withTempDir(dir, async (data) => {
      const target = synodTarget('service', undefined, false, trace);
      const cluster = await startCluster(target, data, load.signal);
      try {
        return await measureLoad(target, cluster, load);
      } finally {
        await stopCluster(cluster);
      }
    });
  const [off, on] = await Promise.all([measure(), measure(traces)]);
  const bytes = readdirSync(traces).reduce((sum, name) => sum + statSync(join(traces, name)).size, 0);
  // This fails unless the traces conform.
  const args = [join(root, 'tools/trace/dist/bundle/main.js'), 'validate', '--together', traces, '--json'];
  const { stdout } = await promisify(execFile)(process.execPath, args, { signal: load.signal });
  const { executions } = JSON.parse(stdout) as {
    readonly executions: readonly [Record<'events' | 'seconds', number>];
  };
  return { off, on, bytes, events: executions[0].events, validatorSeconds: executions[0].seconds };
}
