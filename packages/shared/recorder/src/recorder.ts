import { namesOf } from '@synod/options';
import { encodeNotedLine, isMap } from '@synod/options/internal';
import { RecorderError, rejectUnknownOptions } from './errors.js';
import type { Sink } from './sink.js';
import { createProcessClock, type VectorClock } from './vector-clock.js';

/** An event as the application provides it (docs/reference/trace-format.md). The recorder adds `process`, `seq` and `clock`. */
export interface RecordedEvent {
  readonly action?: string;
  readonly params?: unknown;
  /**
   * `false` marks an event without an action that takes no step, and observes the current state. Any other value is
   * ignored, because a program's events may have a `step` of their own.
   */
  readonly step?: unknown;
  readonly state?: unknown;
  readonly derived?: unknown;
  readonly meta?: unknown;
}

/** An event as it appears in a trace. */
export interface WrittenEvent extends RecordedEvent {
  readonly step?: false;
  readonly process: string;
  readonly seq: number;
  readonly clock: VectorClock;
}

/**
 * The first line of a trace. It has at least the format version and the module name. `order` is `"clock"` by default,
 * or `"causal"` if the clocks cover all communication (docs/reference/trace-format.md#causal-order).
 */
export interface RecordedHeader {
  readonly trace: 1;
  readonly spec: string;
  readonly [field: string]: unknown;
}

/** Records the events of one process. */
export interface Recorder {
  /** Whether recording is enabled. Check it first if an event is expensive to build. */
  readonly on: boolean;
  /**
   * Records an event, which happens after everything recorded or received so far, and writes it to the sink. A value
   * that the trace format cannot hold, such as `undefined`, is left out, and validation lists its path as not checked.
   * So is any field that `RecordedEvent` does not declare.
   *
   * @throws RecorderError if the event is empty or cannot be serialized as JSON, or the write fails
   */
  record(event: RecordedEvent): void;
  /** The vector clock to attach to a message that is sent now. */
  stamp(): VectorClock | undefined;
  /**
   * Merges the clock of a received message, so that later events are causally ordered after the sender's events.
   *
   * @throws RecorderError if the clock is invalid: see `isVectorClock`
   */
  receive(clock: VectorClock | undefined): void;
  /**
   * Marks a gap: later events may depend on steps that were never recorded. The next event gets `midRun` in its `meta`,
   * so validation reports any divergence as inconclusive. One mark covers the whole trace, so further calls have no
   * effect.
   */
  markGap?(): void;
  /**
   * Writes all recorded events to the operating system. Call it before you send a message that depends on them, so that
   * a crash of the process loses nothing that others have observed.
   *
   * @throws RecorderError if the write fails. The process must then send nothing more, and every later flush throws the
   * same error
   */
  flush(): void;
  /** Flushes, and closes the sink. */
  close(): void;
}

/** Records nothing, and costs almost nothing. */
export const noRecorder: Recorder = {
  on: false,
  record() {},
  stamp: () => undefined,
  receive() {},
  flush() {},
  close() {},
};

/** Reports flushes that block the process for too long. */
export interface SlowFlush {
  /** The threshold in milliseconds. */
  readonly limit: number;
  /** Returns the time in milliseconds, as `() => performance.now()` does. */
  readonly now: () => number;
  /** Called after a flush that exceeded the threshold. */
  readonly onSlow: (milliseconds: number) => void;
}

/** The point at which a restarted process resumes its trace. {@link resumeTrace} finds it. */
export interface ResumePoint {
  /** The header that the sink already has, if any. */
  readonly header: RecordedHeader | undefined;
  /** The sequence number of the next event. */
  readonly seq: number;
  /** The clock of the last event. */
  readonly clock: VectorClock;
}

export interface RecorderOptions {
  /** The name of this process, in the trace and in vector clocks. */
  readonly process: string;
  readonly header: RecordedHeader;
  readonly sink: Sink;
  readonly resume?: ResumePoint;
  readonly slow?: SlowFlush;
}

const optionNames = namesOf<RecorderOptions>()('process header sink resume slow');

/**
 * Records the trace of one process. The sink gets each event at once, because a process can be killed at any time, and
 * the shorter trace may pass.
 */
export function recorder(options: RecorderOptions): Recorder {
  const batching = batchingRecorder(options);
  return {
    ...batching,
    record(event) {
      batching.record(event);
      batching.flush();
    },
  };
}

/**
 * Writes only at `flush` and `close`, for callers that flush before every message.
 *
 * The header is written together with the first events, because readers reject a trace without events.
 */
export function batchingRecorder(options: RecorderOptions): Recorder {
  const { process, header, sink, resume, slow } = options;
  rejectUnknownOptions(options, optionNames, 'recorder');
  const processClock = createProcessClock(process, resume?.clock);
  const linePrefix = `{"process":${JSON.stringify(process)},"seq":`;
  let seq = resume?.seq ?? 0;
  let pendingHeader = resume?.header === undefined ? serializeHeader(header) : '';
  let pendingLines = '';
  const storedOrder = orderOf(resume?.header ?? header);
  // A sink keeps its header, so the next event tells validation that the program now declares another order.
  let notes = storedOrder === 'clock' && orderOf(header) === 'causal' ? ['header.order'] : undefined;
  let gap: 'pending' | 'marked' | undefined;
  if (storedOrder === 'causal' && orderOf(header) === 'clock') gap = 'pending';
  let failure: { readonly error: unknown } | undefined;
  const flush = (): void => {
    if (failure !== undefined) throw failure.error;
    if (pendingLines === '') return;
    const start = slow?.now() ?? 0;
    try {
      sink.write(pendingHeader + pendingLines);
    } catch (error) {
      // The write may have been partial, so nothing more may be appended.
      failure = { error };
      throw error;
    }
    pendingHeader = pendingLines = '';
    const elapsedMs = (slow?.now() ?? 0) - start;
    if (slow !== undefined && elapsedMs > slow.limit) slow.onSlow(elapsedMs);
  };
  return {
    on: true,
    record(event) {
      if (failure !== undefined) return;
      const fields = serializeFields(gap === 'pending' ? withGapMark(event) : event, notes);
      notes = undefined;
      if (gap === 'pending') gap = 'marked';
      processClock.tick();
      pendingLines += `${linePrefix}${seq},"clock":${JSON.stringify(processClock.now())},${fields}\n`;
      seq += 1;
    },
    stamp: () => processClock.now(),
    receive(clock) {
      if (clock !== undefined) processClock.merge(clock);
    },
    markGap() {
      gap ??= 'pending';
    },
    flush,
    close() {
      try {
        if (failure === undefined) flush();
      } finally {
        sink.close();
      }
    },
  };
}

function withGapMark(event: RecordedEvent): RecordedEvent {
  const { meta = {} } = event;
  return { ...event, meta: { ...(isRecord(meta) ? meta : { value: meta }), midRun: true } };
}

function isRecord(value: unknown): value is object {
  return Object.prototype.toString.call(value) === '[object Object]';
}

/** The order that the recorder writes for a header, which JavaScript callers may omit. */
function orderOf(header: RecordedHeader | undefined): 'clock' | 'causal' {
  return header?.['order'] === 'causal' ? 'causal' : 'clock';
}

function serializeHeader(header: RecordedHeader): string {
  const order = orderOf(header);
  const omitted = (Object(header).order ?? order) === order ? [] : ['order'];
  return `${JSON.stringify(encodeNotedLine({ ...header, order }, omitted))}\n`;
}

/** The fields that the recorder does not write. An event from another trace loses nothing by being numbered anew. */
function omittedFields(others: Readonly<Record<string, unknown>>): readonly string[] {
  const { process, seq, clock, ...unknown } = others;
  const isWritten = process !== undefined && seq !== undefined && clock !== undefined;
  return Object.keys(isWritten ? unknown : others).filter((name) => others[name] !== undefined);
}

/** Serializes the fields of an event as the rest of a JSON object, without the opening brace. */
function serializeFields(event: RecordedEvent, notes?: readonly string[]): string {
  const { action, params, step, state, derived, meta, ...others } = event;
  if (action === undefined && isEmpty(state) && isEmpty(derived)) {
    const message = 'the event is empty: it needs at least one of action, state and derived.';
    throw new RecorderError('event', message);
  }
  try {
    const line = { action, params, step: step === false ? step : undefined, state, derived, meta };
    const omitted = omittedFields({ ...others, step: typeof step === 'boolean' ? undefined : step });
    return JSON.stringify(encodeNotedLine(line, notes?.concat(omitted) ?? omitted)).slice(1);
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message : String(cause);
    throw new RecorderError('event', `cannot serialize the event as JSON: ${reason}.`, { cause });
  }
}

function isEmpty(observed: unknown): boolean {
  if (isMap(observed)) return observed.size === 0;
  return typeof observed !== 'object' || observed === null || Object.keys(observed).length === 0;
}
