import { counted, thousands } from '@synod/tla/internal';
import type { InstanceKey, InstanceReport, InstancesReport, TraceReport } from '../report/report.js';
import { shorten } from './layout.js';

const maxKeyLength = 100;

/** Formats a key: `o-17`, or `acme, o-17` for a list. A part that could be misread is quoted. */
export function keyText(key: InstanceKey): string {
  return [key]
    .flat()
    .map((part) => shorten(/^[\w./:@#+=-]+$/.test(part) ? part : JSON.stringify(part), maxKeyLength))
    .join(', ');
}

/** Appends the key of the instance that a message is about. */
export function withInstance(message: string, key: InstanceKey): string {
  return `${message} (instance ${keyText(key)})`;
}

/** Formats the totals: `3 instances, 1 diverges`. */
export function instancesText({ total, diverging, inconclusive, unfinished = 0 }: InstancesReport): string {
  return [
    counted(total, 'instance'),
    diverging === 0 ? 'none diverges' : `${thousands(diverging)} ${diverging === 1 ? 'diverges' : 'diverge'}`,
    ...(inconclusive === 0 ? [] : [`${thousands(inconclusive)} inconclusive`]),
    ...(unfinished === 0 ? [] : [`${thousands(unfinished)} unfinished`]),
  ].join(', ');
}

/** The report of one listed instance, for the code that formats the report of a run. */
export type SingleInstanceReport = TraceReport & Partial<Pick<InstanceReport, 'key' | 'afterFinal'>>;

/** The listed instances of a partitioned log, each as the report of a run. Any other report is its own only run. */
export function listedRuns(report: TraceReport): readonly SingleInstanceReport[] {
  if (report.instances === undefined) return [report];
  const { files, spec, against, engine, order, seconds } = report;
  const common = { files, spec, against, engine, order, seconds, warnings: [] };
  return report.instances.reports.map((instance) => ({ ...common, ...instance }));
}
