import { type LogConstants, newWindow, type WindowLimits } from '@synod/multipaxos';
import { InputError, thousands } from '@synod/tla';
import { type LaneStop, Merge, type Refused } from './merge-logs.js';
import type { LogFile, LoggedEvent } from './read-log.js';

/** The result of judging a run. */
export interface JudgedLog {
  readonly events: number;
  readonly matched: number;
  /** If it doesn't conform: the events that could be next, and why they are not possible. */
  readonly refused: readonly Refused[];
  readonly lanes: readonly LaneStop[];
  /** The files that were not read to their end, because the run diverges long before. */
  readonly unread: readonly string[];
}

export interface JudgeOptions {
  readonly limits?: Partial<WindowLimits>;
  /** So many events may wait for others. */
  readonly mostWaiting?: number;
  readonly onProgress?: (events: number) => void;
}

interface Source {
  readonly log: LogFile;
  /** The weight of the last event that was read. */
  weight: number;
  readonly processes: Set<string>;
}

/**
 * Judges a run of the log, which is in one or several files. They are read side by side, so that no more of them is in
 * memory than a few thousand events.
 *
 * @throws InputError for what is wrong in the files
 */
export async function judgeLog(
  logs: readonly LogFile[],
  constants: LogConstants,
  { limits, mostWaiting = 1_000_000, onProgress }: JudgeOptions = {},
): Promise<JudgedLog> {
  const window = newWindow(constants, limits);
  let open = logs.map((log): Source => ({ log, weight: 0, processes: new Set() }));
  // Until all files have begun, nobody knows which processes there are.
  const isOpen = (process: string): boolean =>
    open.some(({ weight, processes }) => weight === 0 || processes.has(process));
  const merge = new Merge((event) => window.take(event), isOpen);
  const isFull = (): boolean => merge.waiting > mostWaiting && open.every(({ weight }) => weight > 0);
  while (open.length > 0 && !isFull()) {
    const source = open.reduce((one, other) => (other.weight < one.weight ? other : one));
    const events = await source.log.next();
    if (events === undefined) open = open.filter((one) => one !== source);
    else for (const event of events) addTo(merge, source, event);
    merge.take(open.length === 0 ? Infinity : Math.min(...open.map(({ weight }) => weight)));
    onProgress?.(merge.taken);
  }
  if (open.length === 0) merge.finish();
  const [awaited] = merge.awaited();
  if (open.length > 0 && awaited !== undefined) {
    const message = `more than ${thousands(mostWaiting)} events wait for the next one of ${awaited}: give each process a file of its own.`;
    throw new InputError('limit', message, { file: logs[0]?.file });
  }
  const refused = merge.waiting === 0 ? [] : merge.refused();
  return {
    events: merge.taken + merge.waiting,
    matched: merge.taken,
    refused,
    lanes: refused.length === 0 ? [] : merge.lanes(),
    unread: open.map(({ log }) => log.file),
  };
}

function addTo(merge: Merge, source: Source, event: LoggedEvent): void {
  merge.add(event);
  source.processes.add(event.process);
  source.weight = Math.max(source.weight, event.weight);
}
