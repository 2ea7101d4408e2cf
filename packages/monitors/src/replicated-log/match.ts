import { type LogConstants, newWindow, type WindowLimits } from '@synod/multipaxos';
import { InputError } from '@synod/tla';
import { thousands } from '@synod/tla/internal';
import { type DisabledEvent, EventMerger, type ProcessExcerpt } from './merge.js';
import type { RecordedEvent, TraceFile } from './read.js';

/** The result of matching a run against the specification. */
export interface MatchResult {
  readonly events: number;
  readonly matched: number;
  /** If the run diverges: the candidates for the next event, and why each is disabled. */
  readonly disabled: readonly DisabledEvent[];
  /** If the run diverges: each process's events around that point. */
  readonly lanes: readonly ProcessExcerpt[];
  /** The files that were not read completely, because the run diverged long before their end. */
  readonly unread: readonly string[];
}

export interface MatchOptions {
  readonly limits?: Partial<WindowLimits>;
  /** The maximum number of buffered events. */
  readonly maxPending?: number;
  /** Stops reading at the first disabled event. Only for a total order, in which no later event can enable it. */
  readonly stopsAtDisabled?: boolean;
  readonly onProgress?: (events: number) => void;
}

interface Source {
  readonly trace: TraceFile;
  /** The highest sum of an event's vector clock entries so far, which measures how far the file has been read. */
  clockSum: number;
  readonly processes: Set<string>;
}

/**
 * Matches a run, recorded in one or more files, against the specification. The files are read in lockstep, so only a few thousand
 * events are in memory at a time.
 *
 * @throws InputError if a file is invalid
 */
export async function matchRun(
  traces: readonly TraceFile[],
  constants: LogConstants,
  { limits, maxPending = 1_000_000, stopsAtDisabled = false, onProgress }: MatchOptions = {},
): Promise<MatchResult> {
  const validator = newWindow(constants, limits);
  let open = traces.map((trace): Source => ({ trace, clockSum: 0, processes: new Set() }));
  // A single file may introduce a process in any chunk, and a pipe's chunks can be as small as a line.
  const mayAddProcess = (): boolean => traces.length === 1 && merger.pendingCount <= maxPending;
  // The set of processes is unknown until every file has yielded an event.
  const mayHaveMoreEvents = (process: string): boolean =>
    open.some(({ clockSum, processes }) => clockSum === 0 || processes.has(process) || mayAddProcess());
  const merger = new EventMerger((event) => validator.take(event), mayHaveMoreEvents);
  const isFull = (): boolean =>
    merger.pendingCount > maxPending && open.every(({ clockSum }) => clockSum > 0);
  while (open.length > 0 && !isFull()) {
    const source = open.reduce((one, other) => (other.clockSum < one.clockSum ? other : one));
    const events = await source.trace.next();
    if (events === undefined) open = open.filter((one) => one !== source);
    else for (const event of events) addEvent(merger, source, event);
    merger.applyEnabled(open.length === 0 ? Infinity : Math.min(...open.map(({ clockSum }) => clockSum)));
    onProgress?.(merger.appliedCount);
    if (stopsAtDisabled && merger.pendingCount > 0) open = [];
  }
  if (open.length === 0) merger.finish();
  const [awaited] = merger.awaitedProcesses();
  if (open.length > 0 && awaited !== undefined) {
    const message = `more than ${thousands(maxPending)} events are waiting for the next event of ${awaited}: write each process's trace to a separate file.`;
    throw new InputError('limit', message, { file: traces[0]?.file });
  }
  const disabled = merger.pendingCount === 0 ? [] : merger.disabledEvents();
  return {
    events: merger.appliedCount + merger.pendingCount,
    matched: merger.appliedCount,
    disabled,
    lanes: disabled.length === 0 ? [] : merger.lanes(),
    unread: open.map(({ trace }) => trace.file),
  };
}

function addEvent(merger: EventMerger, source: Source, event: RecordedEvent): void {
  merger.add(event);
  source.processes.add(event.process);
  source.clockSum = Math.max(source.clockSum, event.clockSum);
}
