// Interleaves the lines of the nodes without a search. The state of ObservedPaxos depends only on which lines were taken.
// Another node can disable a line only by proposing or choosing a second value, and such a pair fails in either order.
// So taking any enabled line is never a mistake.

import { getOrCreate } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { type Cut, orderEvents, type Trace } from '@synod/trace-validation/internal';
import { isAcceptorLine, type Line } from './lines.js';
import type { LineMatcher, Violation } from './matcher.js';

/** Lines that happened in this order. */
export interface Lane {
  /** Undefined for the single lane of a total order. */
  readonly process: string | undefined;
  readonly lines: readonly Line[];
  /** How many lines of each lane precede one of these. Absent if the trace does not say. */
  readonly needs?: (position: number) => Cut;
}

export interface Merge {
  readonly lanes: readonly Lane[];
  readonly cut: Cut;
  readonly taken: readonly Line[];
  /** The next lines that the order allows and the module does not. Empty if all lines were taken. */
  readonly violations: readonly Violation[];
}

/** The order that the trace records: that of its lines, its vector clocks or its timestamps. */
export function recordedLanes(trace: Trace, lines: readonly Line[]): readonly Lane[] {
  if (trace.header.order === 'total') return [{ process: undefined, lines }];
  const { processes, logs, needs } = orderEvents(trace);
  const byEvent = new Map(lines.map((line) => [line.event, line]));
  return logs.map((log, lane) => ({
    process: processes[lane],
    lines: log.map((event) => byEvent.get(event) as Line),
    needs: (position) => needs(lane, position),
  }));
}

/**
 * Only the order of each node's lines within a log.
 *
 * @param logOf names the log of a line, which may consist of rotated files
 * @throws InputError if that leaves the lines of an acceptor unordered
 */
export function nodeLanes(lines: readonly Line[], logOf: (line: Line) => string): readonly Lane[] {
  const byNode = new Map<string, Map<string, Line[]>>();
  for (const line of lines) {
    const logs = getOrCreate(byNode, line.node, () => new Map<string, Line[]>());
    getOrCreate(logs, logOf(line), () => []).push(line);
  }
  return [...byNode]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([node, logs]) => {
      const [first, second] = [...logs.values()].flatMap((log) => log.find(isAcceptorLine) ?? []);
      if (first !== undefined && second !== undefined) {
        const message = `the acceptor ${node} also has lines in ${first.event.place.file}, and the order of the two files is unknown. Let a restarted node append to its file, without a second header.`;
        throw new InputError('together', message, second.event.place);
      }
      return [...logs.values()].map((log, i) => ({
        process: i === 0 ? node : `${node}#${i + 1}`,
        lines: log,
      }));
    });
}

/** @param excused a line that counts as taken without a step */
export function merge(lanes: readonly Lane[], matcher: LineMatcher, excused?: Line): Merge {
  const cut = lanes.map(() => 0);
  const taken: Line[] = [];
  const nextOf = (lane: number): Line | undefined => {
    const [{ lines, needs }, position] = [lanes[lane] as Lane, cut[lane] as number];
    if (position === lines.length) return undefined;
    const isWaiting = needs?.(position).some((count, other) => count > (cut[other] as number));
    return isWaiting === true ? undefined : lines[position];
  };
  // Every client may have a short lane of its own, which later rounds must not pay for.
  const unfinished = new Set(lanes.keys());
  for (let before = -1; before < taken.length; ) {
    before = taken.length;
    for (const lane of unfinished) {
      for (let line = nextOf(lane); line !== undefined; line = nextOf(lane)) {
        if (line !== excused && !matcher.take(line)) break;
        taken.push(line);
        cut[lane] = (cut[lane] as number) + 1;
      }
      if (cut[lane] === lanes[lane]?.lines.length) unfinished.delete(lane);
    }
  }
  const violations = lanes.flatMap((_, lane) => nextOf(lane) ?? []).map((line) => matcher.violationOf(line));
  if (violations.length === 0 && lanes.some(({ lines }, lane) => lines.length !== cut[lane]))
    throw new Error('expected the order of the lines to have no cycle');
  return { lanes, cut, taken, violations };
}

/** Whether the lanes put one line before another. */
export function precedes(lanes: readonly Lane[], earlier: Line, later: Line): boolean {
  const [from, to] = [earlier, later].map((line) => lanes.find(({ lines }) => lines.includes(line))) as [
    Lane,
    Lane,
  ];
  const position = to.lines.indexOf(later);
  const count = from === to ? position : (to.needs?.(position)[lanes.indexOf(from)] ?? 0);
  return from.lines.indexOf(earlier) < count;
}
