import type { TraceHeader } from '@synod/state-space/internal';
import { cycleError } from '../order.js';
import type { Cut } from '../search/search.js';
import { clockSum, ownTime } from '../stamps.js';
import type { EventList, TraceEvent } from '../trace.js';

/** The events of each process in the order of `seq`. The processes are sorted by name. */
export type Logs = ReadonlyMap<string, EventList>;

/** A process, or null for the pass that interleaves them all, in which critical sections can overlap. */
export type Observer = string | null;

/** An order in legs, each up to an event of one process. The remaining events follow them. */
export type Detour = readonly { readonly process: string; readonly seq: number }[];

export type Route = Observer | Detour;

export const observerOf = (route: Route): Observer => (typeof route === 'string' ? route : null);

export function* eventsOf(logs: Logs, route: Route): Generator<TraceEvent, undefined> {
  if (route === null || typeof route === 'string') return yield* passOf(logs, route);
  const cut = new Map<string, number>();
  for (const { process, seq } of route)
    for (const event of legOf(logs, process, cut)) {
      yield event;
      if (event.process === process && event.seq === seq) break;
    }
  const taken = Array.from(logs.keys(), (process) => cut.get(process) ?? 0);
  yield* passOf(logs, null, taken);
}

/**
 * The events of a process, each after the rest of its causal past. Unlike a pass, it looks at no unrelated process, and
 * assumes that the clocks have no cycle.
 *
 * @param cut the number of events that each process has taken. It includes each event that is yielded
 */
export function* legOf(logs: Logs, process: string, cut: Map<string, number>): Generator<TraceEvent> {
  const nextOf = (name: string): TraceEvent | undefined => {
    const log = logs.get(name) ?? [];
    const index = cut.get(name) ?? 0;
    return index < log.length ? log.at(index) : undefined;
  };
  const nextTimes = new Map<string, number>();
  const timeOf = (name: string): number => {
    const next = nextOf(name);
    return next === undefined ? Infinity : ownTime(next);
  };
  const causeOf = ({ process: own, clock }: TraceEvent): TraceEvent | undefined => {
    for (const [name, count] of clock ?? [])
      if (name !== own && nextTimes.getOrInsertComputed(name, timeOf) <= count) return nextOf(name);
    return undefined;
  };
  const firsts = cut.size === 0 ? Array.from(logs.keys(), nextOf) : [];
  const origin = firsts.find((event) => event !== undefined && ownTime(event) === 0);
  for (let event = origin ?? nextOf(process); event !== undefined; event = nextOf(process)) {
    for (let cause = causeOf(event); cause !== undefined; cause = causeOf(event)) event = cause;
    cut.set(event.process ?? '', (event.seq ?? 0) + 1);
    nextTimes.delete(event.process ?? '');
    yield event;
  }
}

interface Cursor {
  readonly process: string;
  readonly log: EventList;
  index: number;
  event: TraceEvent | undefined;
  /** The event's own clock entry, and its rank among concurrent events. Both are infinite at the end of the log. */
  time: number;
  rank: number;
  /** The latest time of this process that the observer's next event has heard of. */
  heard: number;
  /** The cursors that its last clock named, by position. The next clock usually names the same. */
  readonly named: (Cursor | undefined)[];
}

/**
 * The pass of a process: the total order that puts each of its events directly after its causal past. Other concurrent
 * events go by the sums of their clocks and then by process, so the order of lines and files does not matter.
 * Without an observer, all events go by those sums or, in a single file, by their lines.
 *
 * @param from the events to leave out
 * @throws InputError if the clocks have a cycle
 */
export function* passOf(logs: Logs, observer: Observer, from: Cut = []): Generator<TraceEvent, undefined> {
  const places = observer === null ? Array.from(logs.values(), (log) => log.at(0)?.place) : [];
  const isOneFile = new Set(places.map((place) => place?.file)).size === 1;
  const rankOf = isOneFile ? ({ place }: TraceEvent): number => place.line ?? 0 : clockSum;
  const open = (process: string, log: EventList, index = 0): Cursor =>
    load({ process, log, index, event: undefined, time: 0, rank: 0, heard: 0, named: [] }, rankOf);
  const cursors = Array.from(logs, ([process, log], lane) => open(process, log, from[lane]));
  const byName = new Map(cursors.map((cursor) => [cursor.process, cursor]));
  const own = observer === null ? open('', []) : (byName.get(observer) as Cursor);
  // A missing entry counts as 0, so an event at that time precedes all others.
  const [origin, rival] = cursors.filter(({ time }) => time === 0);
  const earlier = origin && (rival ?? blockerOf(origin, byName));
  if (origin?.event && earlier?.event) throw cycleError(origin.event, earlier.event);
  for (let next = own; ; load(next, rankOf)) {
    if (next === own)
      for (const cursor of cursors)
        cursor.heard = own.event === undefined ? Infinity : (own.event.clock?.get(cursor.process) ?? 0);
    next = own;
    for (const cursor of cursors)
      if (cursor !== own && cursor.time <= cursor.heard && (next === own || cursor.rank < next.rank))
        next = cursor;
    next = unblocked(next, byName);
    if (next.event === undefined) return;
    yield next.event;
    next.index += 1;
  }
}

function load(cursor: Cursor, rankOf: (event: TraceEvent) => number): Cursor {
  const event = cursor.index < cursor.log.length ? cursor.log.at(cursor.index) : undefined;
  cursor.event = event;
  cursor.time = event === undefined ? Infinity : ownTime(event);
  cursor.rank = event === undefined ? Infinity : Math.sign(cursor.time) * (1 + rankOf(event));
  return cursor;
}

/** A clock need not repeat the entries of the clocks that it counts, so the lowest rank may still have to wait. */
function unblocked(start: Cursor, byName: ReadonlyMap<string, Cursor>): Cursor {
  for (let cursor = start, hops = 0; ; hops++) {
    const blocker = blockerOf(cursor, byName);
    if (blocker === undefined) return cursor;
    if (hops > byName.size) throw cycleError(cursor.event as TraceEvent, blocker.event as TraceEvent);
    cursor = blocker;
  }
}

function blockerOf(cursor: Cursor, byName: ReadonlyMap<string, Cursor>): Cursor | undefined {
  const { event, named } = cursor;
  if (event?.clock === undefined) return undefined;
  let position = 0;
  for (const [process, count] of event.clock) {
    if (named[position]?.process !== process) named[position] = byName.get(process);
    const other = named[position++];
    if (other !== undefined && other !== cursor && other.time <= count) return other;
  }
  return undefined;
}

/** The next events of a pass. */
export function take(pass: Iterator<TraceEvent, undefined>, count: number): TraceEvent[] {
  const events: TraceEvent[] = [];
  while (events.length < count) {
    const { value } = pass.next();
    if (value === undefined) break;
    events.push(value);
  }
  return events;
}

/** The header under which a pass is validated. */
export function passHeader(header: TraceHeader, observer: Observer, gap: TraceHeader['gap']): TraceHeader {
  return { ...header, order: 'total', observer, gap: header.gap ?? gap };
}
