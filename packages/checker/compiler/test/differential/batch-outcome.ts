import { key, type TlaValue } from '@synod/tla';
import type { Specification } from './generate/specification.js';

/** A line that a specification in a batch prints: an initial state (I), a step (T), a state (S) or a property check (P). */
export interface Line {
  readonly kind: 'I' | 'T' | 'S' | 'P';
  readonly values: readonly TlaValue[];
}

interface StateGraphPart {
  readonly distinctStates: readonly string[];
  readonly levels: ReadonlyMap<string, number>;
}

/**
 * The outcome that TLC would have reported for a specification by itself, reconstructed from its output in a batch: the
 * first violated invariant or property, or the first deadlock.
 */
export function endingOf(
  { checksDeadlock }: Pick<Specification, 'checksDeadlock'>,
  lines: readonly Line[],
  { distinctStates, levels }: StateGraphPart,
): string {
  const text = (line: Line): string => key(line.values[0] as TlaValue);
  const violation = firstViolation(lines);
  // A violation in an initial state has no source state.
  const source = violation?.source === undefined ? undefined : text(violation.source);
  const violationIndex =
    violation === undefined ? Infinity : source === undefined ? -1 : distinctStates.indexOf(source);
  if (checksDeadlock) {
    const withSuccessors = new Set(lines.flatMap((line) => (line.kind === 'T' ? [text(line)] : [])));
    const deadlockIndex = distinctStates.findIndex((state) => !withSuccessors.has(state));
    if (deadlockIndex >= 0 && deadlockIndex < violationIndex)
      return `deadlock, ${levels.get(distinctStates[deadlockIndex] as string)} states`;
  }
  if (violation === undefined) return 'complete';
  return `${violation.description}, ${source === undefined ? 1 : (levels.get(source) ?? Number.NaN) + 1} states`;
}

/** The first violation and, unless it is in an initial state, the line of the step that leads to it. */
function firstViolation(
  lines: readonly Line[],
): { readonly description: string; readonly source: Line | undefined } | undefined {
  for (const [index, { kind, values }] of lines.entries()) {
    const initial = kind === 'S' && lines[index - 1]?.kind === 'I' ? lines[index - 1] : undefined;
    if (kind === 'S') {
      const name = values[1] === false ? 'InvA' : values[2] === false ? 'InvB' : undefined;
      const source = initial === undefined ? lines[index + 1] : undefined;
      if (name !== undefined) return { description: `invariant ${name}`, source };
    }
    if (initial?.values[1] === false) return { description: 'property', source: undefined };
    if (kind === 'P' && values[2] === false) return { description: 'property', source: lines[index] };
  }
  return undefined;
}
