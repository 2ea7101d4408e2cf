import type { Unchecked } from '@synod/checklist/internal';
import type { TraceReport } from '@synod/trace-validation/internal';
import type { Findings } from '../context.js';

/** A suite may have an idle run. It is vacuous only if no run of that specification takes a step. */
export function excuseIdleRuns(found: Findings): Findings {
  const { executions, shard } = found;
  const active = executions.filter((report) => report.matched > 0 && idleCheck(report) === undefined);
  const exercised = new Set(active.map(({ spec }) => spec));
  const excuse = (report: TraceReport): TraceReport => {
    const idle = idleCheck(report);
    if (idle === undefined) return report;
    const unchecked = (report.unchecked ?? []).filter((check) => check !== idle);
    if (exercised.has(report.spec)) return { ...report, unchecked };
    // A shard cannot know whether the runs of the others take steps.
    const isPartial = shard !== undefined && shard.selected < shard.total;
    return isPartial ? { ...report, unchecked, warnings: [...report.warnings, idle.reason] } : report;
  };
  return { ...found, executions: executions.map(excuse) };
}

function idleCheck({ unchecked }: TraceReport): Unchecked | undefined {
  return unchecked?.find(({ waiver }) => waiver === 'no-steps');
}
