import { tmpdir } from 'node:os';
import { Command, InvalidArgumentError } from 'commander';
import { withDurableTempDir } from '../measure/temp-dir.js';
import { type Markers } from '../output/performance-page.js';
import { logProgress } from '../output/progress.js';
import type { Cells } from '../output/tables.js';
import { findEtcd } from './etcd.js';
import { measureTargets, type Workload } from './measure-targets.js';
import { writeReport } from './report.js';
import {
  etcdApiRow,
  eventTable,
  type GoalResult,
  type Goals,
  loadRow,
  outageResult,
  outageSentence,
} from './table.js';
import type { BenchmarkTarget } from './target.js';

/** The options of the commands that compare Synod's servers with etcd. */
export interface ServerOptions {
  readonly clients: readonly number[];
  readonly runs: number;
  readonly seconds: number;
  readonly warmUp: number;
  readonly folder: string;
  readonly etcd: boolean;
  readonly json?: string;
  readonly write: boolean;
}

const parsePositive = (text: string): number => {
  const value = Number(text);
  if (!(value > 0 && value < 10_000))
    throw new InvalidArgumentError('Expected a number above 0 and below 10000.');
  return value;
};

export const parseCount = (text: string): number => {
  if (!/^[1-9]\d{0,3}$/.test(text)) throw new InvalidArgumentError('Expected an integer from 1 to 9999.');
  return Number(text);
};

const parseCounts = (text: string): readonly number[] => text.split(',').map(parseCount);

/** Creates a command that compares three Synod members with three etcd servers. */
export function serverCommand(name: string, description: string, warmUp: number): Command {
  return new Command(name)
    .description(`${description} against a three-member etcd cluster, in alternating runs.`)
    .option('--clients <list>', 'comma-separated client counts', parseCounts, [1, 16, 64, 256])
    .option('--runs <n>', 'number of runs of each measurement', parseCount, 3)
    .option('--seconds <n>', 'duration of each measurement, in seconds', parsePositive, 4)
    .option('--warm-up <n>', 'warm-up before each measurement, in seconds', parsePositive, warmUp)
    .option('--folder <folder>', 'directory on the disk to benchmark', tmpdir())
    .option('--etcd', 'compare with etcd, if Go can build it', true)
    .option('--no-etcd', 'measure only Synod')
    .option('--json <file>', 'also write the results of every run as JSON')
    .option('--write', 'update the results in tools/dev/bench/results.md', false)
    .exitOverride();
}

/** The definition of a result table. */
interface ServerTable {
  readonly headings: readonly string[];
  readonly goals: Goals;
  readonly markers: Markers;
  readonly workloads: readonly Workload[];
}

/** The results of the measurements that have no etcd counterpart. */
interface Extras {
  readonly goalResults: readonly GoalResult[];
  /** Rows for the table of operational events, such as a leader crash, in tools/dev/bench/results.md. */
  readonly events: readonly Cells[];
  /** The Markdown tables that follow that table of events. */
  readonly tables: readonly string[];
  /** Extra fields for the JSON output. */
  readonly extraJson: object;
}

/** Synod's benchmark targets, and any Synod-only measurements to run after the workloads. */
interface SynodSetup {
  readonly synod: BenchmarkTarget;
  readonly certificates?: string | undefined;
  /** Creates a target in which etcd clients access Synod's servers. */
  readonly viaEtcdApi?: (etcd: BenchmarkTarget) => BenchmarkTarget;
  readonly measureExtras?: () => Promise<Extras>;
}

/**
 * Runs all workloads and reports the results.
 *
 * @returns the exit code: 1 if a performance goal is missed
 */
export async function benchServers(
  root: string,
  { etcd: withEtcd, folder: parent, json, write, clients: _, ...plan }: ServerOptions,
  { headings, goals, markers, workloads }: ServerTable,
  start: (dir: string, signal: AbortSignal) => SynodSetup | Promise<SynodSetup>,
): Promise<number> {
  const [results, extras] = await withDurableTempDir(parent, async (dir, signal) => {
    const { synod: synodTarget, certificates, viaEtcdApi, measureExtras } = await start(dir, signal);
    const etcd = withEtcd ? findEtcd(logProgress, certificates) : [];
    const targets = [synodTarget, ...etcd, ...etcd.flatMap((target) => viaEtcdApi?.(target) ?? [])];
    const runs = await measureTargets(targets, { ...plan, workloads, dir, signal }, logProgress);
    return [runs, await measureExtras?.()] as const;
  });
  const synodResult = results.find(({ name }) => name === 'synod') as (typeof results)[number];
  const etcdResult = results.find(({ name }) => name === 'etcd');
  const rows = workloads.map((workload) => loadRow(workload, goals, synodResult, etcdResult));
  const etcdApiResult = results.find(({ name }) => name === 'synod-etcd');
  if (etcdApiResult !== undefined)
    rows.push(...workloads.map((workload) => etcdApiRow(workload, etcdApiResult, etcdResult)));
  const goalResults = [
    outageResult(synodResult, etcdResult, goals, etcdApiResult),
    ...(extras?.goalResults ?? []),
  ];
  const text = goalResults.map((result) => result.text).join('\n\n');
  const markdown =
    extras === undefined
      ? outageSentence(synodResult, etcdResult, etcdApiResult)
      : [eventTable(results, extras.events), ...extras.tables].join('\n\n');
  await writeReport(
    { headings, rows, text, markdown, results, extraJson: extras?.extraJson ?? {} },
    { json, write, root, markers },
  );
  return [...goalResults, ...rows].every(({ met }) => met !== false) ? 0 : 1;
}
