import type { EventLine, TraceLines } from './lines.js';

/** Orders events by process and then by `seq`. A total order has at most one next event, so it needs no tie-break. */
export function byProcessAndSeq(a: number, b: number, events: readonly EventLine[]): number {
  const [left, right] = [events[a] as EventLine, events[b] as EventLine];
  const [leftName, rightName] = [left.process ?? '', right.process ?? ''];
  if (leftName !== rightName) return leftName < rightName ? -1 : 1;
  return (left.seq ?? a) - (right.seq ?? b);
}

/** The direct predecessors of each event. */
export function predecessors(
  files: readonly TraceLines[],
  events: readonly EventLine[],
): readonly (readonly number[])[] {
  const order = files[0]?.header.order ?? 'total';
  return events.map((event, index) =>
    events.flatMap((earlier, earlierIndex) => {
      if (earlierIndex === index) return [];
      if (order === 'total') return earlierIndex < index ? [earlierIndex] : [];
      return (order === 'clock' ? isBeforeByClock : isBeforeByTime)(earlier, event) ? [earlierIndex] : [];
    }),
  );
}

function isBeforeByClock(e: EventLine, f: EventLine): boolean {
  const process = e.process as string;
  return isBeforeInLog(e, f) || (f.clock?.[process] ?? 0) >= (e.clock?.[process] ?? 0);
}

function isBeforeByTime(e: EventLine, f: EventLine): boolean {
  return isBeforeInLog(e, f) || (e.end as number) < (f.start as number);
}

function isBeforeInLog(e: EventLine, f: EventLine): boolean {
  return e.process === f.process && (e.seq as number) < (f.seq as number);
}
