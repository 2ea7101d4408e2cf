// Finds the files that may be the logs of one run's processes.
import type { TraceHeader } from '@synod/state-space/internal';
import { hasClocks } from '../stamps.js';
import type { TraceEvent } from '../trace.js';
import { contradicts, joinKey } from './join.js';

/** Bounds the memory for a log that has a process per request. */
const maxProcesses = 1000;

/** Who wrote a file, and when. */
export class FileSpan {
  readonly file: string;
  readonly key: string;
  readonly writers: Set<string> = new Set();
  /** The processes that its clocks name. */
  readonly named: Set<string> = new Set();
  start: number = Infinity;
  end: number = -Infinity;
  eventCount: number = 0;
  readonly hasClocks: boolean;
  readonly header: Pick<TraceHeader, 'init' | 'loggedTimes'>;

  constructor(file: string, header: TraceHeader) {
    this.file = file;
    this.key = joinKey(header);
    this.hasClocks = hasClocks(header.order);
    this.header = header;
  }

  add(events: readonly TraceEvent[]): this {
    this.eventCount += events.length;
    this.start = Math.min(this.start, this.header.loggedTimes?.start ?? Infinity);
    this.end = Math.max(this.end, this.header.loggedTimes?.end ?? -Infinity);
    for (const { laneOf, process, clock, start, end = start } of events) {
      const writer = laneOf ?? process;
      if (writer !== undefined && this.writers.size < maxProcesses) this.writers.add(writer);
      if (this.named.size < maxProcesses) for (const name of clock?.keys() ?? []) this.named.add(name);
      // Clocks do not say when a process ran.
      this.start = Math.min(this.start, this.hasClocks ? -Infinity : (start ?? Infinity));
      this.end = Math.max(this.end, this.hasClocks ? Infinity : (end ?? -Infinity));
    }
    return this;
  }
}

/** Whether the order in this header lets the file be joined with others. */
export const isJoinable = ({ order, byTime }: TraceHeader): boolean => order !== 'total' || byTime === true;

type Span = Omit<FileSpan, 'add'>;

/** The groups of files that hold different processes, and overlap in time or share clocks. */
export function possibleRuns<S extends Span>(spans: readonly S[]): readonly (readonly S[])[] {
  return byKey(partsAmong(spans))
    .flatMap((group) => runsAmong(group, 1))
    .flatMap(byInitialState);
}

/** The files in none of the runs that could still be parts of one: they overlap another file, or lack its processes. */
export function unjoinedParts<S extends Span>(
  spans: readonly S[],
  joined: ReadonlySet<string>,
): readonly S[] {
  const overlaps = new Set(byKey(partsAmong(spans)).flatMap(overlapping).flat());
  return byKey(spans).flatMap((group) => {
    const { size } = new Set(group.flatMap(({ writers }) => [...writers]));
    return group.filter((span) => !joined.has(span.file) && (overlaps.has(span) || span.writers.size < size));
  });
}

function byKey<S extends Span>(spans: readonly S[]): readonly (readonly S[])[] {
  const timed = spans.filter(({ writers, start, end }) => writers.size > 0 && start <= end);
  return [...Map.groupBy(timed, ({ key }) => key).values()];
}

function partsAmong<S extends Span>(spans: readonly S[]): readonly S[] {
  const foreign = new Set(spans.flatMap(({ named, writers }) => [...named.difference(writers)]));
  // A process that hears of no other shares no clock, but that is what a split brain looks like.
  return spans.filter(
    (span) => !span.hasClocks || span.writers.size === 1 || !span.named.isDisjointFrom(foreign),
  );
}

/** Files whose initial states contradict each other are different runs. */
function byInitialState<S extends Span>(spans: readonly S[]): readonly (readonly S[])[] {
  const groups: S[][] = [];
  for (const span of spans) {
    const init = [...span.header.init];
    const fits = ({ header }: S): boolean =>
      !init.some(([name, own]) => contradicts(header.init.get(name), own));
    const group = groups.find((others) => others.every(fits));
    if (group === undefined) groups.push([span]);
    else group.push(span);
  }
  return groups.flatMap(overlapping);
}

const directories = ({ file }: Pick<FileSpan, 'file'>): readonly string[] => file.split(/[/\\]/).slice(0, -1);

/** Independent runs use the same process names again. Only their times and directories can tell them apart. */
function runsAmong<S extends Span>(spans: readonly S[], depth: number): readonly (readonly S[])[] {
  return overlapping(spans).flatMap((group) => {
    const byWriter = Map.groupBy(
      group.flatMap((span) => Array.from(span.writers, (writer) => ({ writer, span }))),
      ({ writer }) => writer,
    );
    // The files of a restarted process follow each other.
    if (byWriter.values().every((own) => overlapping(own.map(({ span }) => span)).length === 0))
      return [group];
    if (group.every((span) => directories(span).length < depth)) {
      // A file that merges the others, or copies one, is left out if each process then has exactly one file.
      const alike = Map.groupBy(group, (span) =>
        [...span.writers, span.start, span.end, span.eventCount].join(),
      );
      const copy = alike.values().find(({ length }) => length > 1)?.[1];
      const rest = group.filter((span) => span !== copy && span.writers.size < byWriter.size);
      const names = rest.flatMap(({ writers }) => [...writers]);
      if (rest.length === group.length - 1 && new Set(names).size === names.length) return overlapping(rest);
      // Whole runs in the same directory must not hide the files of single processes.
      const singles = group.filter(({ writers }) => writers.size === 1);
      return singles.length < group.length ? runsAmong(singles, depth) : [];
    }
    const byDirectory = Map.groupBy(group, (span) => directories(span).slice(0, depth).join('/'));
    return [...byDirectory.values()].flatMap((files) => runsAmong(files, depth + 1));
  });
}

/** The chains of two or more spans that overlap. Equal timestamps imply no order. */
function overlapping<S extends Span>(spans: readonly S[]): readonly (readonly S[])[] {
  const chains: S[][] = [];
  let end = -Infinity;
  for (const span of spans.toSorted((a, b) => a.start - b.start || 0)) {
    if (chains.length === 0 || span.start > end) chains.push([]);
    chains.at(-1)?.push(span);
    end = Math.max(end, span.end);
  }
  return chains.filter(({ length }) => length > 1);
}
