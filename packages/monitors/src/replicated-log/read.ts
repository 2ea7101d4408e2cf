import { formals, type LogEvent } from '@synod/multipaxos';
import { didYouMean, type TraceHeader } from '@synod/state-space/internal';
import { InputError, type Json } from '@synod/tla';
import type { Input } from '@synod/tla/node/internal';
import {
  detectTraceFormat,
  isMidRun,
  type Line,
  mayRepeatKeys,
  type SkippedLines,
  splitLines,
  type TraceEvent,
  TraceLineReader,
} from '@synod/trace-validation/internal';
import { isCount } from '../store/fields.js';

/** An event of a replicated-log trace. */
export interface RecordedEvent {
  readonly event: LogEvent;
  readonly process: string;
  readonly seq: number;
  readonly clock: Clock;
  /** The sum of the clock's entries. It exceeds the `clockSum` of every event that happens before this one. */
  readonly clockSum: number;
  readonly file: string;
  readonly line: number;
  /** The zero-based position among the events of its file. */
  readonly index: number;
}

export type Clock = Readonly<Record<string, number>>;

/** A trace that is read incrementally. */
export interface TraceFile {
  readonly file: string;
  readonly header: TraceHeader;
  readonly warnings: readonly string[];
  /** The lines that the reader skipped. */
  readonly leftOut: readonly SkippedLines[];
  /** The next events, or undefined at the end of the file. */
  next(): Promise<readonly RecordedEvent[] | undefined>;
  /** The number of events read so far. */
  readonly count: number;
  /** The `meta` fields of the events read so far. */
  readonly metadata: readonly unknown[];
  /** The position of the first line marked with `midRun`, which shows that earlier events are missing. */
  readonly gap: TraceHeader['gap'];
}

/**
 * Opens a replicated-log trace. It accepts the same input as the general trace reader, but has a fast path for lines in the form
 * that members write.
 *
 * @param isPart whether the file is one of several that record the same run
 * @param isFollowed whether it is still growing, so that detecting its format would wait for more lines
 * @throws InputError if the header is invalid; `next` throws for invalid lines
 */
export async function openTrace(input: Input, isPart: boolean, isFollowed: boolean): Promise<TraceFile> {
  const file = input.name;
  const { kind, chunks } = isFollowed
    ? { kind: 'trace', chunks: input.chunks() }
    : await detectTraceFormat(input.chunks(), file);
  if (kind !== 'trace') {
    const message = `--engine window reads only Synod's trace format: ${otherEngineHint}.`;
    throw new InputError('window', message, { file });
  }
  const reader = new TraceLineReader({ file, part: isPart });
  const lines = splitLines(file);
  let count = 0;
  let isDone = false;
  const metadata: unknown[] = [];
  let gap: TraceHeader['gap'];
  const onMeta = (meta: unknown, { place }: Line): void => {
    metadata.push(meta);
    if (isMidRun(meta)) gap ??= place;
  };
  const convertAll = (events: readonly TraceEvent[]): readonly RecordedEvent[] => {
    gap ??= events.find(({ midRun }) => midRun)?.place;
    return events.map((event) => convertEvent(event, count++, reader.header?.order === 'total'));
  };
  const read = function* (batch: Iterable<Line>): Generator<RecordedEvent> {
    for (const line of batch) {
      const { header: before } = reader;
      const canUseFastPath = reader.header?.order === 'clock' && !reader.isInsideValue;
      const fastPathEvent = canUseFastPath ? parseFastPathEvent(line, count, onMeta) : undefined;
      if (fastPathEvent === undefined) {
        const events = reader.line(line);
        const { header: after } = reader;
        if (before === undefined && after !== undefined) assertSupported(after);
        yield* convertAll(events);
      } else {
        count += 1;
        reader.addFastPathEvent(fastPathEvent.process, fastPathEvent.seq, line.place);
        yield fastPathEvent;
      }
    }
  };
  const next = async (): Promise<readonly RecordedEvent[] | undefined> => {
    if (isDone) return undefined;
    const chunk = await chunks.next();
    if (chunk.done !== true) return [...read(lines.push(chunk.value))];
    isDone = true;
    return [...read(lines.end()), ...convertAll(reader.finish())];
  };
  const buffered: RecordedEvent[] = [];
  while (reader.header === undefined) buffered.push(...((await next()) ?? []));
  const { header, warnings, leftOut } = reader;
  return {
    file,
    header,
    warnings,
    leftOut,
    metadata,
    next: async () => (buffered.length > 0 ? buffered.splice(0) : next()),
    get gap() {
      return header.gap ?? gap;
    },
    get count() {
      return count;
    },
  };
}

/** Rejects headers that the sliding-window validator (`--engine window`) does not support. */
function assertSupported({ spec, hidden, repeatable = [], init, order, place }: TraceHeader): void {
  if (spec !== 'ReplicatedLog') {
    const message = `spec: --engine window supports only ReplicatedLog, got ${spec}: omit --engine.`;
    throw new InputError('options', message, place);
  }
  if (order === 'interval') {
    const message = 'order: --engine window requires vector clocks or a total order.';
    throw new InputError('window', message, place);
  }
  const sizes = { hidden: hidden.length, repeatable: repeatable.length, init: init.size };
  const [field] = Object.entries(sizes).find(([, size]) => size > 0) ?? [];
  if (field !== undefined) {
    const message = `${field}: not supported by --engine window: pass the module with --spec and its cfg file with --cfg.`;
    throw new InputError('window', message, place);
  }
}

const fields = new Set(['process', 'seq', 'clock', 'action', 'params', 'meta']);

/** The fast path: parses an event that has exactly the expected fields. Undefined if the line needs the general reader. */
function parseFastPathEvent(
  source: Line,
  index: number,
  onMeta: (meta: unknown, line: Line) => void,
): RecordedEvent | undefined {
  const { text, place, isUnterminated } = source;
  let json: Partial<RecordedEvent & LogEvent & { meta: unknown }> | null;
  try {
    json = JSON.parse(text) as typeof json;
  } catch {
    return undefined;
  }
  if (isUnterminated || typeof json !== 'object' || json === null) return undefined;
  if (mayRepeatKeys(text, json)) return undefined;
  for (const field in json) if (!fields.has(field)) return undefined;
  const { process, seq, clock, action, params } = json;
  if (typeof process !== 'string' || process === '' || !isCount(seq)) return undefined;
  const clockSum = clockSumOf(clock, process);
  if (clockSum === undefined || action === undefined || !hasValidParams(action, params)) return undefined;
  const { file = '', line = 0 } = place;
  if (json.meta !== undefined) onMeta(json.meta, source);
  return {
    event: { action, params } as LogEvent,
    process,
    seq,
    clock: clock as Clock,
    clockSum,
    file,
    line,
    index,
  };
}

/** The sum of a clock's entries. Undefined if the clock is invalid or lacks an entry for `process`. */
function clockSumOf(clock: unknown, process: string): number | undefined {
  if (typeof clock !== 'object' || clock === null || Array.isArray(clock)) return undefined;
  let clockSum = 0;
  for (const name in clock) {
    const count = (clock as Clock)[name];
    if (!isCount(count) || name === '__proto__') return undefined;
    clockSum += count;
  }
  return Object.hasOwn(clock, process) ? clockSum : undefined;
}

/** Whether `params` has exactly the action's formal parameters, each with a value of the right type. */
function hasValidParams(action: string, params: unknown): boolean {
  if (!Object.hasOwn(formals, action) || typeof params !== 'object' || params === null) return false;
  const names = formals[action as LogEvent['action']];
  let count = 0;
  for (const name in params) {
    const value = (params as Readonly<Record<string, unknown>>)[name];
    if (!names.includes(name as 'a')) return false;
    if (name === 'a' || name === 'v' ? typeof value !== 'string' || value === '' : !isCount(value))
      return false;
    count += 1;
  }
  return count === names.length;
}

/**
 * Converts an event from the general reader.
 *
 * @throws InputError if it lacks a field that the window engine needs, or has one that the engine does not check
 */
function convertEvent(event: TraceEvent, index: number, isTotallyOrdered: boolean): RecordedEvent {
  const { action, parameters, state, derived, place } = event;
  if (action === undefined || state.size > 0 || derived.size > 0) {
    const problem =
      action === undefined
        ? '--engine window does not support events without an action'
        : '--engine window does not support events that record state';
    throw new InputError('window', `${problem}: ${otherEngineHint}.`, place);
  }
  const names = Object.hasOwn(formals, action) ? formals[action as LogEvent['action']] : undefined;
  if (names === undefined) {
    const known = Object.keys(formals);
    const message = `action: ReplicatedLog has no action ${action}${didYouMean(action, known)}; expected one of ${known.join(', ')}.`;
    throw new InputError('unknown-action', message, place);
  }
  const entries: [string, Json][] =
    parameters?.by === 'position'
      ? parameters.values.map(({ json }, at) => [names[at] ?? String(at), json])
      : Array.from(parameters?.values ?? [], ([name, { json }]) => [name, json]);
  const params = Object.fromEntries(entries);
  if (!hasValidParams(action, params)) {
    const message = `params: ${action} requires the parameters ${names.join(', ')} (a and v are strings, b and s are non-negative integers). If some were not recorded, ${otherEngineHint}.`;
    throw new InputError('parameters', message, place);
  }
  // A totally ordered trace is treated as the events of a single process.
  const { process = '', seq = index } = isTotallyOrdered ? {} : event;
  const { file = '', line = 0 } = place;
  const clock: Clock = isTotallyOrdered ? { '': index + 1 } : Object.fromEntries(event.clock ?? []);
  return {
    event: { action, params } as unknown as LogEvent,
    process,
    seq,
    clock,
    clockSum: clockSumOf(clock, process) ?? 0,
    file,
    line,
    index,
  };
}

const otherEngineHint = 'use another engine, such as --engine spec with the module and a cfg file';
