import { thousands } from '@synod/tla/internal';
import { summarize } from '../measure/summary.js';
import { type Cells, markdownTable, type ResultRow, verdict } from '../output/tables.js';
import type { LoadStats } from './measure-load.js';
import type { TargetResults, Workload } from './measure-targets.js';

/** Synod's performance goals, relative to etcd. */
export interface Goals {
  /**
   * With at least `clients` clients, Synod must reach `minRatio` times etcd's throughput, and use no more CPU time per
   * operation than etcd.
   */
  readonly loads: Readonly<Record<'put' | 'get', readonly (readonly [clients: number, minRatio: number])[]>>;
  /** The maximum write unavailability after the leader is killed. */
  readonly maxOutageSeconds: number;
  /** Whether Synod may use more CPU time than etcd. */
  readonly allowsMoreCpu?: boolean;
}

/** The columns that follow the workload's name. */
export const loadHeadings: Cells = [
  'Synod (ops/s)',
  'etcd (ops/s)',
  'Ratio',
  'Synod latency (ms)',
  'etcd latency (ms)',
  'Synod CPU (µs)',
  'etcd CPU (µs)',
];

/** The row for one workload, with the medians of its runs. */
export function loadRow(
  { name, clients, operation = 'put' }: Workload,
  { loads, allowsMoreCpu = false }: Omit<Goals, 'maxOutageSeconds'>,
  synod: TargetResults,
  etcd: TargetResults | undefined,
): ResultRow {
  const minRatio = loads[operation].find(([from]) => clients >= from)?.[1];
  const synodStats = medians(synod.loads.get(name) ?? []);
  const runs = etcd?.loads.get(name);
  const etcdStats = runs && medians(runs);
  const ratio = etcdStats && synodStats.opsPerSecond / etcdStats.opsPerSecond;
  const usesMoreCpu =
    !allowsMoreCpu && etcdStats !== undefined && synodStats.serverCpuUs > etcdStats.serverCpuUs;
  const met = ratio === undefined || minRatio === undefined ? undefined : ratio >= minRatio && !usesMoreCpu;
  const cells = [
    name,
    thousands(Math.round(synodStats.opsPerSecond)),
    etcdStats === undefined ? '' : thousands(Math.round(etcdStats.opsPerSecond)),
    ratio?.toFixed(2) ?? '',
    latency(synodStats),
    etcdStats === undefined ? '' : latency(etcdStats),
    cpuText(synodStats),
    etcdStats === undefined ? '' : cpuText(etcdStats),
  ];
  return { cells, goal: minRatio === undefined ? '' : `ratio ≥ ${minRatio}`, met };
}

/** The row for a workload that uses Synod's etcd v3 API. With 16 or more clients, Synod must match etcd's throughput. */
export function etcdApiRow(
  workload: Workload,
  synod: TargetResults,
  etcd: TargetResults | undefined,
): ResultRow {
  const row = loadRow(
    workload,
    { loads: { put: [[16, 1]], get: [[16, 1]] }, allowsMoreCpu: true },
    synod,
    etcd,
  );
  return { ...row, cells: row.cells.with(0, `${workload.name}, etcd v3 API`) };
}

/** A measurement's text for the terminal report, and whether the measurement meets its goal. */
export interface GoalResult {
  readonly text: string;
  readonly met: boolean;
}

/** Reports the write unavailability after the leader is killed. */
export function outageResult(
  synod: TargetResults,
  etcd: TargetResults | undefined,
  { maxOutageSeconds }: Pick<Goals, 'maxOutageSeconds'>,
  viaEtcdApi?: TargetResults,
): GoalResult {
  const met = summarize(synod.outageSeconds).median < maxOutageSeconds;
  return {
    met,
    text: `${outageSentence(synod, etcd, viaEtcdApi)} Goal: under ${maxOutageSeconds} s, ${verdict(met)}.`,
  };
}

/** The failover times in one sentence, without the goal. */
export function outageSentence(
  synod: TargetResults,
  etcd: TargetResults | undefined,
  viaEtcdApi?: TargetResults,
): string {
  const apiText = viaEtcdApi === undefined ? '' : `, ${failoverTime(viaEtcdApi)} through its etcd v3 API`;
  const etcdText = etcd === undefined ? '' : `, and ${failoverTime(etcd)} for etcd`;
  return `Failover time: ${failoverTime(synod)} for Synod${apiText}${etcdText}.`;
}

/** A Markdown table of the failover times, followed by the rows for other events. */
export function eventTable(results: readonly TargetResults[], otherEvents: readonly Cells[]): string {
  const labels = [
    ['synod', 'Failover time, native client'],
    ['synod-etcd', 'Failover time, etcd v3 API'],
    ['etcd', 'Failover time of etcd'],
  ] as const;
  const failoverRows = labels.flatMap(([target, label]) =>
    results
      .filter(({ name }) => name === target)
      .map((result) => ['Leader killed', label, failoverTime(result)]),
  );
  return markdownTable(['Event', 'Measurement', 'Median (range)'], [...failoverRows, ...otherEvents]);
}

function medians(runs: readonly LoadStats[]): LoadStats {
  const medianOf = (field: keyof LoadStats): number => summarize(runs.map((run) => run[field])).median;
  return {
    opsPerSecond: medianOf('opsPerSecond'),
    p50Ms: medianOf('p50Ms'),
    p99Ms: medianOf('p99Ms'),
    serverCpuUs: medianOf('serverCpuUs'),
    clientCpuUs: medianOf('clientCpuUs'),
  };
}

const latency = ({ p50Ms, p99Ms }: LoadStats): string => `${p50Ms.toFixed(1)} (${p99Ms.toFixed(1)})`;

/** The CPU time of the servers and of the load generator, which share the cores. */
const cpuText = ({ serverCpuUs, clientCpuUs }: LoadStats): string =>
  Number.isNaN(serverCpuUs) ? '' : `${serverCpuUs.toFixed(0)} + ${clientCpuUs.toFixed(0)}`;

function failoverTime({ outageSeconds }: TargetResults): string {
  const { median, min, max } = summarize(outageSeconds);
  return `${median.toFixed(2)} s (${min.toFixed(2)}–${max.toFixed(2)})`;
}
