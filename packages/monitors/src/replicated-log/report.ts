import { formals, type Problem } from '@synod/multipaxos';
import type { DivergenceReport, EventReport, MismatchReport } from '@synod/trace-validation/internal';
import { singlePrefixDivergence } from '../divergence.js';
import type { MatchResult } from './match.js';
import type { RecordedEvent } from './read.js';

/** The text of ReplicatedLog.tla, and its file name for display. */
export interface ModuleText {
  readonly file: string;
  readonly text: string;
}

/** @param eventOffset the number of events in the files that precede the given file */
export function divergenceReport(
  { matched, disabled, lanes }: MatchResult,
  module: ModuleText,
  eventOffset: (file: string) => number,
): DivergenceReport {
  const report = (event: RecordedEvent): EventReport => eventReport(event, eventOffset(event.file));
  const next = disabled.map(({ event, problem }): MismatchReport => {
    const guards = guardsOf(problem);
    return {
      event: report(event),
      kind: 'parameters',
      message: `${event.event.action} is not enabled with these parameters`,
      conjuncts: guards.map(({ guard, because }) => ({
        text: guard,
        note: because,
        file: module.file,
        line: guardLine(module.text, event.event.action, guard),
      })),
      possible: [],
    };
  });
  const excerpts = lanes.map(({ process, appliedCount, earlier, context, later }) => ({
    process: process === '' ? undefined : process,
    matched: appliedCount,
    events: context.map(report),
    earlier,
    later,
  }));
  return singlePrefixDivergence(matched, next, excerpts);
}

/** The false guards that explain a problem. A violated invariant is reported as a false guard. */
export function guardsOf(problem: Problem): readonly { readonly guard: string; readonly because: string }[] {
  if (problem.type === 'refused') return problem.guards;
  return problem.type === 'violated' ? [{ guard: problem.invariant, because: problem.because }] : [];
}

/**
 * The number of the line in the module text that contains an action's guard or defines an invariant. A guard that belongs
 * to no action is looked up in `Next`.
 */
export function guardLine(text: string, action: string, guard: string): number {
  const lines = text.split('\n');
  const findLine = (start: string, part: string): number => {
    const first = lines.findIndex((line) => line.startsWith(start));
    const offset = first < 0 ? -1 : lines.slice(first).findIndex((line) => line.includes(part));
    const end = first < 0 ? -1 : lines.slice(first).indexOf('');
    return offset < 0 || (end >= 0 && offset > end) ? 0 : first + offset + 1;
  };
  return findLine(`${action}(`, guard) || findLine(`${guard} ==`, guard) || findLine('Next ==', guard) || 1;
}

function eventReport(
  { event, process, seq, file, line, index }: RecordedEvent,
  eventOffset: number,
): EventReport {
  const { action, params } = event;
  const values: Readonly<Record<string, string | number>> = params;
  return {
    index: eventOffset + index,
    text: `${action}(${formals[action].map((name) => values[name]).join(', ')})`,
    ...(process === '' ? {} : { process, seq }),
    file,
    line,
    action,
    params: values,
  };
}
