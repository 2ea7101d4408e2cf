// A command that takes traces of every kind cannot switch off the invariants for those that have no cfg file.
import type { TraceReport } from '@synod/trace-validation/internal';
import { tryStat } from '../find/walk-files.js';
import type { Settings } from '../options.js';

/** An export's directory records the cfg file, but a plain TLC dump does not. */
export function isGraphWithoutCfg({ graph, spec, cfg }: Settings): boolean {
  if (graph === undefined) return false;
  return spec === undefined || (cfg === undefined && tryStat(graph)?.isDirectory() !== true);
}

/** The search lists this by itself, and the window engine does not. */
export function withoutInvariants(report: TraceReport): TraceReport {
  const check = {
    kind: 'cfg',
    name: 'the invariants and properties',
    status: 'waived',
    waiver: 'no-module',
    reason: 'they require the TLA+ module and its cfg file (--spec, --cfg)',
  } as const;
  return { ...report, unchecked: [...(report.unchecked ?? []), check] };
}
