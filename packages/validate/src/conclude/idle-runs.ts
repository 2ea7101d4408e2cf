import type { Unchecked } from '@synod/checklist/internal';
import type { TraceReport } from '@synod/trace-validation/internal';
import type { Findings } from '../context.js';

/** Whether other shards have some of the command's runs. */
export const isPartial = ({ shard }: Findings): boolean =>
  shard !== undefined && shard.selected < shard.total;

const isEmptiness = ({ waiver }: Unchecked): boolean =>
  waiver === 'no-steps' || waiver === 'nothing-to-check';

const modelOf = ({ spec, cfg }: TraceReport): string => `${spec} ${cfg}`;

/**
 * Judges emptiness per command. A run that takes no step, or has no commit or decision, keeps its doubt only if every run of
 * its specification is like that. Otherwise that is a line about scope. A shard has only its own runs to go by.
 */
export function excuseIdleRuns(found: Findings): Findings {
  const active = found.executions.filter(
    ({ matched, unchecked = [] }) => matched > 0 && !unchecked.some(isEmptiness),
  );
  const exercised = new Set(active.map(modelOf));
  const excuse = (report: TraceReport): TraceReport => {
    if (!exercised.has(modelOf(report))) return report;
    const unchecked = (report.unchecked ?? []).map((check): Unchecked => {
      const { kind, name, reason } = check;
      return isEmptiness(check) ? { kind, name, status: 'waived', reason } : check;
    });
    return { ...report, unchecked };
  };
  return { ...found, executions: found.executions.map(excuse) };
}
