import { thousands } from '@synod/tla';
import { summarize } from '../measure/summary.js';
import type { LoadStats } from './measure-load.js';
import type { TargetResults, Workload } from './measure-targets.js';

/** A row of the table, and whether it meets its goal. */
export interface ResultRow {
  readonly cells: readonly string[];
  readonly met: boolean | undefined;
}

/** Synod's performance goals, relative to etcd. */
export interface Goals {
  /**
   * From `clients` clients upwards, throughput must be at least `times` that of etcd, with no more CPU time per
   * operation.
   */
  readonly loads: Readonly<Record<'put' | 'get', readonly (readonly [clients: number, times: number])[]>>;
  /** The maximum write unavailability after the leader is killed, in seconds. */
  readonly outage: number;
  /** Whether Synod may use more CPU time than etcd. */
  readonly allowsMoreCpu?: boolean;
}

/** The column headings. Each argument names a system's throughput unit and its CPU time unit. */
export function loadHeadings(
  [own, ownEach]: readonly [string, string],
  [other, otherEach]: readonly [string, string],
): readonly string[] {
  const sides = [`synod, ${own}`, `etcd, ${other}`, 'times', 'wanted'];
  const costs = ['synod, ms (99 %)', 'etcd, ms (99 %)', `synod, µs ${ownEach}`, `etcd, µs ${otherEach}`];
  return ['clients', ...sides, ...costs, ''];
}

/** The row for one workload, with the medians of its runs. */
export function loadRow(
  { name, clients, operation = 'put' }: Workload,
  { loads, allowsMoreCpu = false }: Omit<Goals, 'outage'>,
  synod: TargetResults,
  etcd: TargetResults | undefined,
): ResultRow {
  const minRatio = loads[operation].find(([from]) => clients >= from)?.[1];
  const synodStats = medians(synod.loads.get(name) ?? []);
  const runs = etcd?.loads.get(name);
  const etcdStats = runs && medians(runs);
  const ratio = etcdStats && synodStats.commandsASecond / etcdStats.commandsASecond;
  const usesMoreCpu = !allowsMoreCpu && etcdStats !== undefined && synodStats.servers > etcdStats.servers;
  const met = ratio === undefined || minRatio === undefined ? undefined : ratio >= minRatio && !usesMoreCpu;
  const cells = [
    name,
    thousands(Math.round(synodStats.commandsASecond)),
    etcdStats === undefined ? '' : thousands(Math.round(etcdStats.commandsASecond)),
    ratio?.toFixed(2) ?? '',
    String(minRatio ?? ''),
    latency(synodStats),
    etcdStats === undefined ? '' : latency(etcdStats),
    cpuText(synodStats),
    etcdStats === undefined ? '' : cpuText(etcdStats),
    met === undefined ? '' : verdict(met),
  ];
  return { cells, met };
}

/** The row for the store accessed through the etcd v3 API. With 16 or more clients, it must match etcd's throughput. */
export function etcdApiRow(work: Workload, synod: TargetResults, etcd: TargetResults | undefined): ResultRow {
  const { cells, met } = loadRow(
    work,
    { loads: { put: [[16, 1]], get: [[16, 1]] }, allowsMoreCpu: true },
    synod,
    etcd,
  );
  return { cells: cells.with(0, `${work.name}, etcd's protocol`), met };
}

/** A sentence that reports a measurement, and whether it meets its goal. */
export interface Finding {
  readonly text: string;
  readonly met: boolean;
}

/** Reports the write unavailability after the leader is killed. */
export function outageText(
  synod: TargetResults,
  etcd: TargetResults | undefined,
  { outage: maxOutageSeconds }: Pick<Goals, 'outage'>,
  viaEtcdApi?: TargetResults,
): Finding {
  const synodOutage = summarize(synod.outages);
  const met = synodOutage.median < maxOutageSeconds;
  const etcdText = etcd === undefined ? '' : `; of etcd, ${seconds(summarize(etcd.outages))}`;
  const protocol =
    viaEtcdApi === undefined ? '' : `; through etcd's protocol, ${seconds(summarize(viaEtcdApi.outages))}`;
  return {
    met,
    text: `Without writes after the leader is killed: ${seconds(synodOutage)}${protocol}${etcdText}. Wanted: under ${maxOutageSeconds} s, ${verdict(met)}.`,
  };
}

function medians(runs: readonly LoadStats[]): LoadStats {
  const of = (field: keyof LoadStats): number => summarize(runs.map((run) => run[field])).median;
  return {
    commandsASecond: of('commandsASecond'),
    median: of('median'),
    late: of('late'),
    servers: of('servers'),
    clients: of('clients'),
  };
}

const latency = ({ median, late }: LoadStats): string => `${median.toFixed(1)} (${late.toFixed(1)})`;

/** The CPU time of the servers and of the load generator, which share the cores. */
const cpuText = ({ servers, clients }: LoadStats): string =>
  Number.isNaN(servers) ? '' : `${servers.toFixed(0)} + ${clients.toFixed(0)}`;

const seconds = ({ median, least, most }: ReturnType<typeof summarize>): string =>
  `${median.toFixed(2)} s (${least.toFixed(2)}–${most.toFixed(2)})`;

export const verdict = (met: boolean): string => (met ? 'met' : 'NOT MET');
