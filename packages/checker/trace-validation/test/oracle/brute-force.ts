import type { EventLine, TraceLines } from './lines.js';
import { byProcessAndSeq, predecessors } from './predecessors.js';
import { initialStates, type OracleSpace, stepper } from './steps.js';

/** The oracle's verdict on a trace. */
export interface OracleVerdict {
  readonly conforms: boolean;
  /** The maximum number of events that some behaviour matches. */
  readonly matched: number;
  /** For a diverging trace, the maximal reachable cuts, largest first. A cut is a downward-closed set of events. */
  readonly maximal: readonly OracleCut[];
  /** For a diverging trace, the index of the first unmatched event, in line order. */
  readonly first: number | undefined;
  /** The number of (cut, state) pairs reached. */
  readonly visited: number;
}

export interface OracleCut {
  /** The indices (in line order) of the events in the cut, ascending. */
  readonly events: readonly number[];
  /** The possible states after the cut, before any hidden step, ascending. */
  readonly states: readonly number[];
}

/** A set of events, with one character per event: `x` if it is included and `.` if not. */
type Cut = string;

/**
 * Validates a trace by brute force: from every (cut, state) pair, it tries every event whose predecessors are in the
 * cut. It is deliberately small and slow, and written from the trace format alone, so that the engines can be tested
 * against it.
 *
 * @param files the traces that form one execution
 */
export function bruteForce(files: readonly TraceLines[], space: OracleSpace): OracleVerdict {
  const events = files.flatMap((file) => file.events);
  const before = predecessors(files, events);
  const { withHidden, after } = stepper(files, events, space);
  const reached = new Map<Cut, ReadonlySet<number>>();
  let level = new Map<Cut, Set<number>>([['.'.repeat(events.length), initialStates(files, space)]]);
  while (level.size > 0) {
    const nextLevel = new Map<Cut, Set<number>>();
    for (const [cut, states] of level) {
      reached.set(cut, states);
      const current = withHidden(states);
      for (const next of nextEvents(cut, before)) {
        const successors = after(current, next);
        if (successors.size === 0) continue;
        const larger = cut.slice(0, next) + 'x' + cut.slice(next + 1);
        const known = nextLevel.get(larger) ?? new Set<number>();
        nextLevel.set(larger, known);
        for (const state of successors) known.add(state);
      }
    }
    level = nextLevel;
  }
  return toVerdict(reached, events, before);
}

function toVerdict(
  reached: ReadonlyMap<Cut, ReadonlySet<number>>,
  events: readonly EventLine[],
  before: readonly (readonly number[])[],
): OracleVerdict {
  const cuts = [...reached.keys()];
  const matched = Math.max(...cuts.map(size));
  const visited = [...reached.values()].reduce((sum, states) => sum + states.size, 0);
  if (matched === events.length) {
    return { conforms: true, matched, maximal: [], first: undefined, visited };
  }
  const largest = cuts.filter((cut) => size(cut) === matched);
  const unmatched = largest.flatMap((cut) => nextEvents(cut, before));
  const maximal = cuts
    .filter((cut) => !cuts.some((b) => b !== cut && includes(b, cut)))
    .map((cut) => ({
      events: events.map((_, index) => index).filter((index) => cut[index] === 'x'),
      states: [...(reached.get(cut) as ReadonlySet<number>)].toSorted((a, b) => a - b),
    }))
    .toSorted((a, b) => b.events.length - a.events.length);
  const first = unmatched.toSorted((a, b) => byProcessAndSeq(a, b, events))[0];
  return { conforms: false, matched, maximal, first, visited };
}

function size(cut: Cut): number {
  return cut.replaceAll('.', '').length;
}

function includes(large: Cut, small: Cut): boolean {
  return Array.from(small).every((mark, index) => mark === '.' || large[index] === 'x');
}

/** The events outside a cut whose predecessors are all in it. */
function nextEvents(cut: Cut, before: readonly (readonly number[])[]): readonly number[] {
  return before.flatMap((needed, event) =>
    cut[event] === '.' && needed.every((earlier) => cut[earlier] === 'x') ? [event] : [],
  );
}
