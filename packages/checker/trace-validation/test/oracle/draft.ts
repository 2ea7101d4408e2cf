import { type Random, random as seeded } from '../../../tla/fuzz/random.js';
import type { EventLine, HeaderLine, Payload, TraceLines } from './lines.js';
import { shuffled } from './random.js';

/**
 * A trace before serialization. Its events are in a linear extension of the intended order, so a mutated draft can
 * still be serialized without gaps in `seq` or contradictory clocks.
 */
export interface Draft {
  readonly header: Omit<HeaderLine, 'order'>;
  readonly order: 'total' | 'clock' | 'interval';
  readonly events: readonly DraftEvent[];
  /** In a total order, whether events name their process. */
  readonly namesProcesses: boolean;
  /**
   * Whether vector clocks are merged transitively. If not, each direct dependency contributes only the entry for its
   * own process.
   */
  readonly mergesClocks: boolean;
  /** The number of events that share a timestamp. */
  readonly eventsPerTimestamp: number;
  /** The line order of a partially ordered trace. */
  readonly lines: 'chronological' | 'grouped by process' | { readonly shuffledBy: number };
  /** The mutations applied, for failure messages. */
  readonly mutations: readonly string[];
}

/** An event and its ordering data. */
export interface DraftEvent {
  /** Unique within the draft. */
  readonly id: number;
  readonly payload: Payload;
  readonly process: string;
  /** The IDs of the earlier events that this event depends on. */
  readonly dependsOn: readonly number[];
  /** How much the event increments its process's vector clock entry. */
  readonly tick: number;
  /** How far the event's interval extends before and after its actual time, in half time units. */
  readonly slack: readonly [number, number];
}

/** Serializes a draft. */
export function linesOfDraft(draft: Draft): TraceLines {
  const { header, order, events } = draft;
  const seqs = new Map<string, number>();
  const clocks = new Map<number, ReadonlyMap<string, number>>();
  const latest = new Map<string, ReadonlyMap<string, number>>();
  const lines = events.map((event, index): EventLine => {
    const { payload, process } = event;
    const seq = seqs.get(process) ?? 0;
    seqs.set(process, seq + 1);
    if (order === 'total') return draft.namesProcesses ? { process, seq, ...payload } : payload;
    if (order === 'interval') {
      const time = Math.floor(index / draft.eventsPerTimestamp) * 10;
      const [early, late] = event.slack;
      return { process, seq, start: time - early / 2, end: time + late / 2, ...payload };
    }
    const clock = clockOf(event, draft, clocks, latest);
    clocks.set(event.id, clock);
    latest.set(process, clock);
    return { process, seq, clock: Object.fromEntries(clock), ...payload };
  });
  if (order === 'total') return { header, events: lines };
  return { header: { ...header, order }, events: inLineOrder(draft, lines) };
}

function clockOf(
  { id, process, dependsOn, tick }: DraftEvent,
  { events, mergesClocks }: Draft,
  clocks: ReadonlyMap<number, ReadonlyMap<string, number>>,
  latest: ReadonlyMap<string, ReadonlyMap<string, number>>,
): ReadonlyMap<string, number> {
  const clock = new Map<string, number>();
  const mergeEntry = (name: string, entry: number): void => {
    clock.set(name, Math.max(entry, clock.get(name) ?? 0));
  };
  const previous = latest.get(process);
  for (const [name, entry] of previous ?? []) if (mergesClocks || name === process) mergeEntry(name, entry);
  for (const other of events) {
    if (other.id === id) break;
    if (!dependsOn.includes(other.id)) continue;
    for (const [name, entry] of clocks.get(other.id) ?? []) {
      if (mergesClocks || name === other.process) mergeEntry(name, entry);
    }
  }
  return clock.set(process, (previous?.get(process) ?? 0) + tick);
}

function inLineOrder({ lines: layout }: Draft, lines: readonly EventLine[]): readonly EventLine[] {
  if (layout === 'chronological') return lines;
  if (layout === 'grouped by process') {
    const names = [...new Set(lines.map(({ process }) => process))];
    return names.flatMap((name) => lines.filter(({ process }) => process === name));
  }
  return shuffled(seeded(layout.shuffledBy, 0), lines);
}

/** Splits a trace into one file per process, each with the same header. */
export function split({ header, events }: TraceLines): readonly TraceLines[] {
  const names = [...new Set(events.map(({ process }) => process))];
  return names.map((name) => ({ header, events: events.filter(({ process }) => process === name) }));
}

/** Draws a seed for another random number generator. */
export function seedFrom(random: Random): number {
  return random.below(2 ** 31);
}
