import type { TraceHeader } from '@synod/state-space/internal';
import { InputError, type Place } from '@synod/tla';
import { assertClockIsLogged } from '../order.js';
import { ownTime } from '../stamps.js';
import { arrayArchive, type EventArchive } from '../stream/history.js';
import { blockEvents } from '../stream/sizes.js';
import type { EventList, TraceEvent } from '../trace.js';
import type { Logs, Observer } from './passes.js';

interface ProcessLog {
  readonly events: EventArchive;
  /** By `seq`, the events that were read before an earlier one. */
  readonly waiting: Map<number, TraceEvent>;
  /** By `seq`, the number of events that were added before each. */
  readonly arrivals: number[];
}

/** Keeps the events of a run by process. A pass cannot drop them, because its process may hear of any at the very end. */
export class ProcessLogs {
  length = 0;
  /** The first event with `midRun`. */
  gap: Place | undefined;
  readonly #logs = new Map<string, ProcessLog>();
  /** For each process, the first event that has the highest clock entry for it. */
  readonly #bestInformed = new Map<string, { readonly count: number; readonly event: TraceEvent }>();
  readonly #fileRanks: Map<string | undefined, number>;
  /** The file and line of each event, as one number. */
  readonly #places: number[] = [];
  readonly #createArchive: () => EventArchive;

  constructor(files: readonly string[], createArchive: () => EventArchive = arrayArchive) {
    this.#fileRanks = new Map(files.map((file, rank) => [file, rank]));
    this.#createArchive = createArchive;
  }

  get processes(): readonly string[] {
    return [...this.#logs.keys()].toSorted();
  }

  get observers(): readonly Observer[] {
    return this.#logs.size > 1 ? [null, ...this.processes] : this.processes;
  }

  add(events: readonly TraceEvent[]): this {
    const create = (): ProcessLog => ({ events: this.#createArchive(), waiting: new Map(), arrivals: [] });
    const grown = new Set<ProcessLog>();
    for (const event of events) {
      const { process = '', seq = 0, clock = [], place } = event;
      const log = this.#logs.getOrInsertComputed(process, create);
      log.waiting.set(seq, event);
      log.arrivals[seq] = this.length++;
      grown.add(log);
      const fileRank = this.#fileRanks.getOrInsertComputed(place.file, () => this.#fileRanks.size);
      this.#places.push(fileRank * 2 ** 32 + (place.line ?? 0));
      if (event.midRun) this.gap ??= place;
      for (const [name, count] of clock)
        if (count > (this.#bestInformed.get(name)?.count ?? 0))
          this.#bestInformed.set(name, { count, event });
    }
    for (const { events: archive, waiting } of grown) {
      const ready: TraceEvent[] = [];
      for (let seq = archive.length; waiting.has(seq); waiting.delete(seq++))
        ready.push(waiting.get(seq) as TraceEvent);
      archive.add(ready);
    }
    return this;
  }

  /** The logs for one pass. */
  open(): Logs {
    return new Map(
      this.processes.map((name) => [name, buffered((this.#logs.get(name) as ProcessLog).events)]),
    );
  }

  /** @throws InputError if the passes would leave out an event, or a clock counts one that the run lacks */
  assertComplete(header: TraceHeader): void {
    const logs = [...this.open()];
    if (this.length === 0) throw new InputError('no-events', 'the run has no events.', header.place);
    if (logs.reduce((sum, [, { length }]) => sum + length, 0) !== this.length)
      throw new InputError(
        'trace-seq',
        'seq: events are numbered from 0, without gaps or duplicates.',
        header.place,
      );
    const latest = new Map(logs.map(([name, log]) => [name, ownTime(log.at(log.length - 1) as TraceEvent)]));
    for (const [name, { logged }] of header.loggedClocks ?? [])
      if (logged > (latest.get(name) ?? 0)) latest.set(name, logged);
    for (const { event } of this.#bestInformed.values()) assertClockIsLogged(event, latest);
  }

  /** Returns the index of each event in line order, file by file. */
  lineOrder(): (event: Partial<Pick<TraceEvent, 'process' | 'seq'>>) => number {
    const places = this.#places;
    const sorted = [...places.keys()].toSorted((a, b) => (places[a] as number) - (places[b] as number));
    const indexes = new Int32Array(sorted.length);
    for (const [index, arrival] of sorted.entries()) indexes[arrival] = index;
    return ({ process = '', seq = 0 }) => indexes[this.#logs.get(process)?.arrivals[seq] as number] as number;
  }
}

/** An archive keeps only a few blocks decoded, and the passes may be far apart. */
function buffered(log: EventList): EventList {
  if (Array.isArray(log)) return log;
  let start = 0;
  let events: (TraceEvent | undefined)[] = [];
  const at = (index: number): TraceEvent | undefined => {
    if (index < start || index >= start + events.length) {
      start = index - (index % blockEvents);
      events = [];
      for (let i = start; i < Math.min(start + blockEvents, log.length); i++) events.push(log.at(i));
    }
    return events[index - start];
  };
  return { length: log.length, at };
}
