// Interleaves the lines of the nodes without a search. The state of ObservedPaxos depends only on which lines were taken.
// Another node can disable a line only with a second value or configuration, and such a pair fails in either order.
// So taking any enabled line is never a mistake. `untriedOrder` has the exceptions.

import { InputError } from '@synod/tla';
import { type CausalReport, type Cut, orderEvents, type Trace } from '@synod/trace-validation/internal';
import type { Line } from './lines.js';
import type { LineMatcher, Violation } from './matcher.js';
import type { RunLines } from './run-lines.js';

/** Lines that happened in this order. */
export interface Lane {
  /** Undefined for the single lane of a total order. */
  readonly process: string | undefined;
  readonly length: number;
  /** The index of the line at a position, given that of the line before it. */
  readonly indexAt: (position: number, previous: number) => number;
  /** How many lines of each lane precede one of these. Absent if the trace does not say. */
  readonly needs?: (position: number) => Cut;
}

export interface Merge {
  readonly lanes: readonly Lane[];
  readonly cut: Cut;
  readonly matched: number;
  /** When the line with an index was taken, counting from 1; 0 if it was not. */
  readonly stepOf: (index: number) => number;
  /** The lines that were taken, in that order. */
  readonly taken: () => Iterable<Line>;
  /** The next lines that the order allows and the module does not. Empty if all lines were taken. */
  readonly violations: readonly Violation[];
  /** Present if the order is the pass of a process. */
  readonly causal?: CausalReport;
}

/** The order that the trace records: that of its lines, its vector clocks or its timestamps. */
export function recordedLanes(trace: Trace, { length }: RunLines): readonly Lane[] {
  if (trace.header.order === 'total')
    return [{ process: undefined, length, indexAt: (position) => position }];
  const { processes, logs, needs } = orderEvents(trace);
  const indexes = new Map(trace.events.map((event, index) => [event, index]));
  return logs.map((log, lane) => ({
    process: processes[lane],
    length: log.length,
    indexAt: (position) => indexes.get(log[position] as Trace['events'][number]) as number,
    needs: (position) => needs(lane, position),
  }));
}

/**
 * Only the order of each node's lines within a log.
 *
 * @throws InputError if that leaves the lines of an acceptor unordered
 */
export function nodeLanes({ byNode, successors }: RunLines): readonly Lane[] {
  return [...byNode]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([node, logs]) => {
      const [first, second] = [...logs.values()].flatMap((log) => log.firstAsAcceptor ?? []);
      if (first !== undefined && second !== undefined) {
        const message = `the acceptor ${node} also has lines in ${first.place.file}, and the order of the two files is unknown. Let a restarted node append to its file, without a second header.`;
        throw new InputError('together', message, second.place);
      }
      return [...logs.values()].map(
        (log, i): Lane => ({
          process: i === 0 ? node : `${node}#${i + 1}`,
          length: log.length,
          indexAt: (position, previous) => (position === 0 ? log.first : successors.get(previous)),
        }),
      );
    });
}

/** The indexes of a lane's lines, between two positions. */
export function indexesOf({ length, indexAt }: Lane, from = 0, to: number = length): readonly number[] {
  const indexes: number[] = [];
  let index = 0;
  for (let position = 0; position < Math.min(to, length); position++) {
    index = indexAt(position, index);
    if (position >= from) indexes.push(index);
  }
  return indexes;
}

/** @param excused a line that counts as taken without a step */
export function merge(
  lines: RunLines,
  lanes: readonly Lane[],
  matcher: Pick<LineMatcher, 'take' | 'violationOf'>,
  excused?: Line,
): Merge {
  const cut = lanes.map(() => 0);
  const latest = lanes.map(() => 0);
  const steps = lines.createArray();
  const order = lines.createArray();
  let matched = 0;
  const nextOf = (lane: number): Line | undefined => {
    const { length, indexAt, needs } = lanes[lane] as Lane;
    const position = cut[lane] as number;
    if (position === length) return undefined;
    const isWaiting = needs?.(position).some((count, other) => count > (cut[other] as number));
    return isWaiting === true ? undefined : lines.at(indexAt(position, latest[lane] as number));
  };
  // Every client may have a short lane of its own, which later rounds must not pay for.
  const unfinished = new Set(lanes.keys());
  for (let before = -1; before < matched;) {
    before = matched;
    for (const lane of unfinished) {
      for (let line = nextOf(lane); line !== undefined; line = nextOf(lane)) {
        if (line.index !== excused?.index && !matcher.take(line)) break;
        order.set(matched, line.index);
        matched += 1;
        steps.set(line.index, matched);
        latest[lane] = line.index;
        cut[lane] = (cut[lane] as number) + 1;
      }
      if (cut[lane] === lanes[lane]?.length) unfinished.delete(lane);
    }
  }
  const violations = lanes.flatMap((_, lane) => nextOf(lane) ?? []).map((line) => matcher.violationOf(line));
  if (violations.length === 0 && matched !== lines.length)
    throw new Error('expected the order of the lines to have no cycle');
  function* taken(): Generator<Line> {
    for (let step = 0; step < matched; step++) yield lines.at(order.get(step));
  }
  return { lanes, cut, matched, stepOf: (index) => steps.get(index), taken, violations };
}

/** Whether the lanes put one line of an acceptor before another. Only clocks and intervals can split its lines. */
export function precedes(lanes: readonly Lane[], earlier: Line, later: Line): boolean {
  if (lanes[0]?.needs === undefined) return true;
  const [from, to] = [earlier, later].map(({ index }) =>
    lanes.find((lane) => indexesOf(lane).includes(index)),
  ) as [Lane, Lane];
  const position = indexesOf(to).indexOf(later.index);
  const count = from === to ? position : (to.needs?.(position)[lanes.indexOf(from)] ?? 0);
  return indexesOf(from).indexOf(earlier.index) < count;
}
