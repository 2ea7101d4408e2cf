// A command that takes traces of every kind cannot switch off the invariants for those that have no cfg file.
import type { TraceReport } from '@synod/trace-validation/internal';
import { tryStat } from '../find/walk-files.js';
import type { Settings } from '../options.js';

/** An export's directory records the cfg file, but a plain TLC dump does not. */
export function isGraphWithoutCfg({ graph, spec, cfg }: Settings): boolean {
  if (graph === undefined) return false;
  return spec === undefined || (cfg === undefined && tryStat(graph)?.isDirectory() !== true);
}

/** The window engine cannot be given a cfg file, so this is a warning: a denied waiver would have no remedy. */
export function withoutInvariants(report: TraceReport): TraceReport {
  const warning = 'invariants were not checked, because a trace of the replicated log has no cfg file';
  return { ...report, warnings: [...report.warnings, warning] };
}
