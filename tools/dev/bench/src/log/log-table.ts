import { thousands } from '@synod/tla';
import { summary } from '../measure/measure-process.js';
import type { LoadFigures } from './measure-load.js';
import type { LogRuns, Work } from './run-log.js';

/** A line of the table, and whether our servers reach what is wanted of them. */
export interface LogRow {
  readonly cells: readonly string[];
  readonly met: boolean | undefined;
}

/** The goals of our servers beside etcd. */
export interface Goals {
  /** With so many clients or more, they should do so many times as much, in no more processor time. */
  readonly loads: Readonly<Record<'put' | 'get', readonly (readonly [clients: number, times: number])[]>>;
  /** The longest time without writes after the death of the leader, in seconds. */
  readonly outage: number;
  /** Whether they may need more processor time than etcd. */
  readonly mayCostMore?: boolean;
}

/** The heads of a table: what is counted a second, and what the processor time is for. */
export function loadHeads(
  [own, ownEach]: readonly [string, string],
  [other, otherEach]: readonly [string, string],
): readonly string[] {
  const sides = [`synod, ${own}`, `etcd, ${other}`, 'times', 'wanted'];
  const costs = ['synod, ms (99 %)', 'etcd, ms (99 %)', `synod, µs ${ownEach}`, `etcd, µs ${otherEach}`];
  return ['clients', ...sides, ...costs, ''];
}

/** A line of a table: medians of the runs of one load. */
export function loadRow(
  { name, clients, operation = 'put' }: Work,
  { loads, mayCostMore = false }: Omit<Goals, 'outage'>,
  synod: LogRuns,
  etcd: LogRuns | undefined,
): LogRow {
  const least = loads[operation].find(([from]) => clients >= from)?.[1];
  const own = middle(synod.loads.get(name) ?? []);
  const runs = etcd?.loads.get(name);
  const other = runs && middle(runs);
  const times = other && own.commandsASecond / other.commandsASecond;
  const isTooDear = !mayCostMore && other !== undefined && own.servers > other.servers;
  const met = times === undefined || least === undefined ? undefined : times >= least && !isTooDear;
  const cells = [
    name,
    thousands(Math.round(own.commandsASecond)),
    other === undefined ? '' : thousands(Math.round(other.commandsASecond)),
    times?.toFixed(2) ?? '',
    String(least ?? ''),
    latency(own),
    other === undefined ? '' : latency(other),
    processor(own),
    other === undefined ? '' : processor(other),
    met === undefined ? '' : verdict(met),
  ];
  return { cells, met };
}

/** The line for the store through etcd's protocol. With 16 clients and more it should do as much as etcd. */
export function protocolRow(work: Work, synod: LogRuns, etcd: LogRuns | undefined): LogRow {
  const { cells, met } = loadRow(
    work,
    { loads: { put: [[16, 1]], get: [[16, 1]] }, mayCostMore: true },
    synod,
    etcd,
  );
  return { cells: cells.with(0, `${work.name}, etcd's protocol`), met };
}

/** A sentence about something that was measured, and whether that is as it should be. */
export interface Finding {
  readonly text: string;
  readonly met: boolean;
}

/** The sentence about the time without writes. */
export function outageText(
  synod: LogRuns,
  etcd: LogRuns | undefined,
  { outage: longest }: Pick<Goals, 'outage'>,
  through?: LogRuns,
): Finding {
  const own = summary(synod.outages);
  const met = own.median < longest;
  const other = etcd === undefined ? '' : `; of etcd, ${seconds(summary(etcd.outages))}`;
  const protocol =
    through === undefined ? '' : `; through etcd's protocol, ${seconds(summary(through.outages))}`;
  return {
    met,
    text: `Without writes after the leader is killed: ${seconds(own)}${protocol}${other}. Wanted: under ${longest} s, ${verdict(met)}.`,
  };
}

function middle(runs: readonly LoadFigures[]): LoadFigures {
  const of = (figure: keyof LoadFigures): number => summary(runs.map((run) => run[figure])).median;
  return {
    commandsASecond: of('commandsASecond'),
    median: of('median'),
    late: of('late'),
    servers: of('servers'),
    clients: of('clients'),
  };
}

const latency = ({ median, late }: LoadFigures): string => `${median.toFixed(1)} (${late.toFixed(1)})`;

/** Of the servers, and of the clients beside them, which share the processors with them. */
const processor = ({ servers, clients }: LoadFigures): string =>
  Number.isNaN(servers) ? '' : `${servers.toFixed(0)} + ${clients.toFixed(0)}`;

const seconds = ({ median, least, most }: ReturnType<typeof summary>): string =>
  `${median.toFixed(2)} s (${least.toFixed(2)}–${most.toFixed(2)})`;

export const verdict = (met: boolean): string => (met ? 'met' : 'NOT MET');
