import { namesOf } from '@synod/options';
import { withoutDroppedNote } from '@synod/options/internal';
import { formatLocation, RecorderError, rejectUnknownOptions } from './errors.js';
import type { RecordedHeader, ResumePoint, WrittenEvent } from './recorder.js';
import { isVectorClock, type VectorClock } from './vector-clock.js';

/** The result of reading an existing trace. */
export interface ResumedTrace extends ResumePoint {
  /** The process that wrote the trace, or undefined if it has no events. */
  readonly process: string | undefined;
  /** The number of bytes in complete lines, which are kept when the trace is resumed. */
  readonly kept: number;
  /** The number of bytes in a last line that was torn by a crash. No other process has observed that line's event. */
  readonly cut: number;
}

export interface ResumeOptions {
  /** The file name, for error messages. */
  readonly file?: string;
  /** The process that must have written the trace (default: the first event's process). */
  readonly process?: string;
}

const optionNames = namesOf<ResumeOptions>()('file process');

/** Reads a trace incrementally, with at most one line in memory. */
export interface TraceResumer {
  /** @throws RecorderError with the line number, if the trace is corrupt or belongs to another process */
  push(bytes: Uint8Array): void;
  /** Returns the result. Call this after the last chunk. */
  end(): ResumedTrace;
}

/**
 * Finds the point at which a restarted process resumes its trace.
 *
 * @throws RecorderError with the line number, if a complete line is corrupt or the trace belongs to another process
 */
export function resumeTrace(
  bytes: Uint8Array,
  options: ResumeOptions = {},
): ResumedTrace & { readonly events: readonly WrittenEvent[] } {
  const events: WrittenEvent[] = [];
  const resumer = traceResumer((event) => void events.push(event), options);
  resumer.push(bytes);
  return { ...resumer.end(), events };
}

/**
 * A streaming version of {@link resumeTrace}, for traces that do not fit in memory.
 *
 * @param onEvent called with each event, in order
 */
export function traceResumer(
  onEvent: (event: WrittenEvent) => void,
  options: ResumeOptions = {},
): TraceResumer {
  const { file, process: expected } = options;
  rejectUnknownOptions(options, optionNames, 'resumeTrace');
  let header: RecordedHeader | undefined;
  let process = expected;
  let last: { readonly seq: number; readonly clock: VectorClock } | undefined;
  const handleLine = (text: string, number: number): void => {
    const location = formatLocation(file, number);
    const value = parse(text, location);
    if (header === undefined) {
      header = withoutDroppedNote<RecordedHeader & { readonly meta?: unknown }>(asHeader(value, location));
      return;
    }
    const event = asEvent(value, location);
    process ??= event.process;
    checkPosition(event, { process, last }, location);
    last = event;
    onEvent(withoutDroppedNote(event));
  };
  const lines = createLineSplitter(handleLine, (number, reason) =>
    corruptionError(formatLocation(file, number), reason),
  );
  return {
    push: (bytes) => lines.push(bytes),
    end: () => ({
      header,
      process: last === undefined ? undefined : process,
      seq: last === undefined ? 0 : last.seq + 1,
      clock: last?.clock ?? {},
      kept: lines.completeBytes,
      cut: lines.pendingBytes,
    }),
  };
}

function parse(text: string, location: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw corruptionError(location, 'this line is complete, but is not JSON');
  }
}

function asHeader(value: unknown, location: string): RecordedHeader {
  const header = value as Partial<RecordedHeader> | null;
  if (header?.trace === 1 && typeof header.spec === 'string') return header as RecordedHeader;
  throw corruptionError(location, 'expected a version 1 trace header');
}

function asEvent(value: unknown, location: string): WrittenEvent {
  const event = value as Partial<WrittenEvent> | null;
  const isValid = typeof event?.process === 'string' && isCount(event.seq) && isVectorClock(event.clock);
  if (isValid) return event as WrittenEvent;
  throw corruptionError(location, 'expected an event with process, seq and clock');
}

function isCount(value: unknown): boolean {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

function checkPosition(
  { process, seq, clock }: WrittenEvent,
  expected: {
    readonly process: string;
    readonly last: { readonly seq: number; readonly clock: VectorClock } | undefined;
  },
  location: string,
): void {
  if (process !== expected.process) {
    const message = `${location}: this event belongs to process ${process}, but the trace belongs to ${expected.process}. Use a separate file for each process.`;
    throw new RecorderError('other-process', message);
  }
  const { last } = expected;
  if (last === undefined) return;
  if (seq !== last.seq + 1) throw corruptionError(location, `seq ${seq} follows seq ${last.seq}`);
  const [current, previous] = [clock[process] ?? 0, last.clock[process] ?? 0];
  if (current <= previous)
    throw corruptionError(
      location,
      `the process's own clock entry does not increase: ${current} follows ${previous}`,
    );
}

function corruptionError(location: string, reason: string): RecorderError {
  const message = `${location}: ${reason}. The trace is corrupt: keep it for diagnosis, and start a new trace file.`;
  return new RecorderError('damaged', message);
}

const newline = 10;

/** The maximum size of a line in a trace (docs/reference/trace-format.md). */
const maxLineBytes = 16 * 1024 * 1024;

interface LineSplitter {
  push(bytes: Uint8Array): void;
  /** The number of bytes in complete lines, including their newlines. */
  readonly completeBytes: number;
  /** The number of bytes after the last newline. */
  readonly pendingBytes: number;
}

/**
 * Splits chunks of bytes into lines, with at most one line in memory.
 *
 * @param onLine called with each line, without its newline, and with its 1-based number
 * @param createError creates the error for a line that is too long or not UTF-8
 */
function createLineSplitter(
  onLine: (text: string, number: number) => void,
  createError: (number: number, reason: string) => Error,
): LineSplitter {
  const decoder = new TextDecoder('utf-8', { fatal: true });
  let parts: Uint8Array[] = [];
  let [completeBytes, pendingBytes, number] = [0, 0, 1];
  const append = (bytes: Uint8Array): void => {
    if (bytes.length === 0) return;
    pendingBytes += bytes.length;
    if (pendingBytes > maxLineBytes) throw createError(number, 'this line is longer than 16 MiB');
    // Copy the bytes, because the caller may reuse them. A Buffer's `slice` would not copy.
    parts.push(Uint8Array.from(bytes));
  };
  const text = (): string => {
    try {
      return decoder.decode(Buffer.concat(parts));
    } catch {
      throw createError(number, 'this line is not valid UTF-8');
    }
  };
  return {
    push(bytes) {
      let start = 0;
      for (let end = bytes.indexOf(newline); end >= 0; end = bytes.indexOf(newline, start)) {
        append(bytes.subarray(start, end));
        onLine(text(), number);
        completeBytes += pendingBytes + 1;
        [parts, pendingBytes, number, start] = [[], 0, number + 1, end + 1];
      }
      append(bytes.subarray(start));
    },
    get completeBytes() {
      return completeBytes;
    },
    get pendingBytes() {
      return pendingBytes;
    },
  };
}
