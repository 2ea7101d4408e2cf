import { namesOf } from '@synod/options';
import {
  at,
  isVectorClock,
  type RecordedHeader,
  RecorderError,
  refuseUnknown,
  type VectorClock,
  type WrittenEvent,
} from './recorder.js';
import type { ResumePoint } from './trace-recorder.js';

/** The content of a trace that was written before. */
export interface Resumed extends ResumePoint {
  /** The process that wrote the trace; undefined if there are no events. */
  readonly process: string | undefined;
  /** The number of bytes in whole lines. */
  readonly kept: number;
  /**
   * The number of bytes after them: a line that was cut when its writer died. No other process has heard of
   * its event.
   */
  readonly cut: number;
}

export interface ResumeOptions {
  /** The name of the file in messages. */
  readonly file?: string;
  /** The process that must have written the trace (default: that of the first event). */
  readonly process?: string;
}

const names = namesOf<ResumeOptions>()('file process');

/** Reads a trace piece by piece, and keeps no more than one line in memory. */
export interface TraceResumer {
  /** @throws RecorderError with the line, if the trace is damaged or belongs to another process */
  push(bytes: Uint8Array): void;
  /** Call it after the last piece. */
  end(): Resumed;
}

/**
 * Finds the place in a trace at which a process that starts again goes on.
 *
 * @throws RecorderError with the line, if the trace is damaged before its last line or belongs to another
 * process
 */
export function resumeTrace(
  bytes: Uint8Array,
  options: ResumeOptions = {},
): Resumed & { readonly events: readonly WrittenEvent[] } {
  const events: WrittenEvent[] = [];
  const resumer = traceResumer((event) => void events.push(event), options);
  resumer.push(bytes);
  return { ...resumer.end(), events };
}

/**
 * Does the same as {@link resumeTrace}, for traces that are too large for the memory.
 *
 * @param onEvent called with each event, in their order
 */
export function traceResumer(
  onEvent: (event: WrittenEvent) => void,
  options: ResumeOptions = {},
): TraceResumer {
  const { file, process: expected } = options;
  refuseUnknown(options, names, 'resumeTrace');
  let header: RecordedHeader | undefined;
  let process = expected;
  let last: { readonly seq: number; readonly clock: VectorClock } | undefined;
  const line = (text: string, number: number): void => {
    const place = at(file, number);
    const said = parse(text, place);
    if (header === undefined) {
      header = asHeader(said, place);
      return;
    }
    const event = asEvent(said, place);
    process ??= event.process;
    checkPosition(event, { process, last }, place);
    last = event;
    onEvent(event);
  };
  const lines = lineCutter(line, (number, why) => damaged(at(file, number), why));
  return {
    push: (bytes) => lines.push(bytes),
    end: () => ({
      header,
      process: last === undefined ? undefined : process,
      seq: last === undefined ? 0 : last.seq + 1,
      clock: last?.clock ?? {},
      kept: lines.whole,
      cut: lines.rest,
    }),
  };
}

function parse(text: string, place: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw damaged(place, 'this line is not JSON, and it is not the last one');
  }
}

function asHeader(said: unknown, place: string): RecordedHeader {
  const header = said as Partial<RecordedHeader> | null;
  if (header?.trace === 1 && typeof header.spec === 'string') return header as RecordedHeader;
  throw damaged(place, 'this is not the header of a trace of version 1');
}

function asEvent(said: unknown, place: string): WrittenEvent {
  const event = said as Partial<WrittenEvent> | null;
  const whole = typeof event?.process === 'string' && isCount(event.seq) && isVectorClock(event.clock);
  if (whole) return event as WrittenEvent;
  throw damaged(place, 'this is not an event with process, seq and clock');
}

function isCount(value: unknown): boolean {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

function checkPosition(
  { process, seq, clock }: WrittenEvent,
  before: {
    readonly process: string;
    readonly last: { readonly seq: number; readonly clock: VectorClock } | undefined;
  },
  place: string,
): void {
  if (process !== before.process) {
    const message = `${place}: this event is one of the process ${process}, and the trace is to be that of ${before.process}: give each process a file of its own.`;
    throw new RecorderError('other-process', message);
  }
  const { last } = before;
  if (last === undefined) return;
  if (seq !== last.seq + 1) throw damaged(place, `seq is ${seq}, and ${last.seq} comes before it`);
  const [own, earlier] = [clock[process] ?? 0, last.clock[process] ?? 0];
  if (own <= earlier)
    throw damaged(place, `the own entry of the clock does not rise: ${own} after ${earlier}`);
}

function damaged(place: string, why: string): RecorderError {
  const message = `${place}: ${why}. The trace is damaged: keep it for whoever looks into it, and let the process begin another one.`;
  return new RecorderError('damaged', message);
}

const newline = 10;

/** The longest line of a trace, in bytes (docs/trace-format.md). */
const longestLine = 16 * 1024 * 1024;

interface LineCutter {
  push(bytes: Uint8Array): void;
  /** The number of bytes in whole lines, with their newlines. */
  readonly whole: number;
  /** The number of bytes after the last newline. */
  readonly rest: number;
}

/**
 * Cuts pieces of bytes into lines, and keeps no more than one line in memory.
 *
 * @param onLine called with the text of each line, without its newline, and its number from 1 on
 * @param refuse makes the error for a line that is too long or not UTF-8
 */
function lineCutter(
  onLine: (text: string, number: number) => void,
  refuse: (number: number, why: string) => Error,
): LineCutter {
  const decoder = new TextDecoder('utf-8', { fatal: true });
  let parts: Uint8Array[] = [];
  let [whole, rest, number] = [0, 0, 1];
  const keep = (bytes: Uint8Array): void => {
    if (bytes.length === 0) return;
    rest += bytes.length;
    if (rest > longestLine) throw refuse(number, 'this line is longer than 16 MiB');
    // This must be a copy, which `slice` of a Buffer is not: the caller may reuse its bytes.
    parts.push(Uint8Array.from(bytes));
  };
  const text = (): string => {
    try {
      return decoder.decode(Buffer.concat(parts));
    } catch {
      throw refuse(number, 'this line is not UTF-8');
    }
  };
  return {
    push(bytes) {
      let start = 0;
      for (let end = bytes.indexOf(newline); end >= 0; end = bytes.indexOf(newline, start)) {
        keep(bytes.subarray(start, end));
        onLine(text(), number);
        whole += rest + 1;
        [parts, rest, number, start] = [[], 0, number + 1, end + 1];
      }
      keep(bytes.subarray(start));
    },
    get whole() {
      return whole;
    },
    get rest() {
      return rest;
    },
  };
}
