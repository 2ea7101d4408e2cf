import type { DivergenceReport, EventReport, MismatchReport } from '@synod/conformance';
import { formals, type Problem } from '@synod/multipaxos';
import type { MatchResult } from './match.js';
import type { LoggedEvent } from './read.js';

/** The text of ReplicatedLog.tla, and its file name for display. */
export interface ModuleText {
  readonly file: string;
  readonly text: string;
}

/**
 * Reports a divergence in the format of the other engines, but without states, because the window never holds a complete one.
 *
 * @param before the number of events in the files that precede the given file
 */
export function divergenceReport(
  { matched, refused, lanes }: MatchResult,
  module: ModuleText,
  before: (file: string) => number,
): DivergenceReport {
  const report = (event: LoggedEvent): EventReport => eventReport(event, before(event.file));
  const next = refused.map(({ event, problem }): MismatchReport => {
    const guards = guardsOf(problem);
    return {
      event: report(event),
      kind: 'parameters',
      message: `${event.event.action} is not enabled with these parameters`,
      conjuncts: guards.map(({ guard, because }) => ({
        text: guard,
        note: because,
        file: module.file,
        line: lineOf(module.text, event.event.action, guard),
      })),
      possible: [],
    };
  });
  const [first] = next;
  if (first === undefined) throw new Error('expected a diverging run to have a rejected event');
  return {
    first: first.event,
    prefixes: [{ matched, cut: lanes.map(({ taken }) => taken), states: [], stateCount: 1, next }],
    prefixCount: 1,
    lanes: lanes.map(({ process, earlier, near, later }) => ({
      ...(process === '' ? {} : { process }),
      events: near.map(report),
      ...(earlier === 0 ? {} : { earlier }),
      ...(later === 0 ? {} : { later }),
    })),
  };
}

/** A violated invariant is reported like a false guard. */
export function guardsOf(problem: Problem): readonly { readonly guard: string; readonly because: string }[] {
  if (problem.type === 'refused') return problem.guards;
  return problem.type === 'violated' ? [{ guard: problem.invariant, because: problem.because }] : [];
}

/**
 * The line of the module that contains an action's guard or defines an invariant. A guard that belongs to no action is part of
 * `Next`.
 */
export function lineOf(text: string, action: string, guard: string): number {
  const lines = text.split('\n');
  const from = (start: string, part: string): number => {
    const first = lines.findIndex((line) => line.startsWith(start));
    const found = first < 0 ? -1 : lines.slice(first).findIndex((line) => line.includes(part));
    const end = first < 0 ? -1 : lines.slice(first).indexOf('');
    return found < 0 || (end >= 0 && found > end) ? 0 : first + found + 1;
  };
  return from(`${action}(`, guard) || from(`${guard} ==`, guard) || from('Next ==', guard) || 1;
}

function eventReport({ event, process, seq, file, line, index }: LoggedEvent, before: number): EventReport {
  const { action, params } = event;
  const values: Readonly<Record<string, string | number>> = params;
  return {
    index: before + index,
    text: `${action}(${formals[action].map((name) => values[name]).join(', ')})`,
    ...(process === '' ? {} : { process, seq }),
    file,
    line,
    action,
    params: values,
  };
}
