// Finds the files that may be the logs of one run's processes.
import type { TraceHeader } from '@synod/state-space/internal';
import { hasClocks } from '../stamps.js';
import type { TraceEvent } from '../trace.js';
import { joinKey } from './join.js';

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
  readonly hasClocks: boolean;

  constructor(file: string, header: TraceHeader) {
    this.file = file;
    this.key = joinKey(header);
    this.hasClocks = hasClocks(header.order);
  }

  add(events: Iterable<TraceEvent>): this {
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
  const foreign = new Set(spans.flatMap(({ named, writers }) => [...named.difference(writers)]));
  // A process that hears of no other shares no clock, but that is what a split brain looks like.
  const isPart = ({ hasClocks: isClocked, writers, named }: S): boolean =>
    !isClocked || writers.size === 1 || !named.isDisjointFrom(foreign);
  const parts = spans.filter((span) => span.writers.size > 0 && span.start <= span.end && isPart(span));
  return [...Map.groupBy(parts, ({ key }) => key).values()].flatMap((group) => runsAmong(group, 1));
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
