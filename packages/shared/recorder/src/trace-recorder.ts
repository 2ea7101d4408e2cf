import { namesOf } from '@synod/options';
import {
  knowledge,
  type RecordedEvent,
  type RecordedHeader,
  type Recorder,
  RecorderError,
  refuseUnknown,
  type VectorClock,
} from './recorder.js';
import type { Sink } from './sink.js';
import { traceJson } from './trace-json.js';

/** Reports when the process had to wait for its trace. */
export interface SlowFlush {
  /** The time in milliseconds that a flush may take. */
  readonly limit: number;
  /** Returns the time in milliseconds, as `() => performance.now()` does. */
  readonly now: () => number;
  /** Called after a flush that took longer. */
  readonly onSlow: (milliseconds: number) => void;
}

/** The place at which a process that starts again goes on. {@link resumeTrace} finds it. */
export interface ResumePoint {
  /** The header that the sink already has, if any. */
  readonly header: RecordedHeader | undefined;
  /** The number of the next event. */
  readonly seq: number;
  /** The clock of the last event. */
  readonly clock: VectorClock;
}

export interface RecorderOptions {
  /** The name of this process, in the trace and for other processes. */
  readonly process: string;
  readonly header: RecordedHeader;
  readonly sink: Sink;
  readonly resume?: ResumePoint;
  readonly slow?: SlowFlush;
}

const names = namesOf<RecorderOptions>()('process header sink resume slow');

/**
 * Records the trace of one process.
 *
 * The header is written together with the first events, because readers refuse a trace without events.
 */
export function recorder(options: RecorderOptions): Recorder {
  const { process, header, sink, resume, slow } = options;
  refuseUnknown(options, names, 'recorder');
  const known = knowledge(process, resume?.clock);
  const begins = `{"process":${JSON.stringify(process)},"seq":`;
  let seq = resume?.seq ?? 0;
  let first = resume?.header === undefined ? `${traceJson({ ...header, order: 'clock' })}\n` : '';
  let waiting = '';
  let gap: 'pending' | 'marked' | undefined;
  let failure: { readonly error: unknown } | undefined;
  const flush = (): void => {
    if (failure !== undefined) throw failure.error;
    if (waiting === '') return;
    const began = slow?.now() ?? 0;
    try {
      sink.write(first + waiting);
    } catch (error) {
      // Nobody knows which part was written, so nothing may come after it.
      failure = { error };
      throw error;
    }
    first = waiting = '';
    const took = (slow?.now() ?? 0) - began;
    if (slow !== undefined && took > slow.limit) slow.onSlow(took);
  };
  return {
    on: true,
    record(event) {
      if (failure !== undefined) return;
      const said = eventText(gap === 'pending' ? withGapMark(event) : event);
      if (gap === 'pending') gap = 'marked';
      known.tick();
      waiting += `${begins}${seq},"clock":${JSON.stringify(known.now())},${said}\n`;
      seq += 1;
    },
    stamp: () => known.now(),
    receive(clock) {
      if (clock !== undefined) known.merge(clock);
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

/** The fields of an event, as the rest of a JSON object. */
function eventText({ action, params, state, derived, meta }: RecordedEvent): string {
  if (action === undefined && isEmpty(state) && isEmpty(derived)) {
    const message = 'an event must say something: it needs at least one of action, state and derived.';
    throw new RecorderError('event', message);
  }
  try {
    return traceJson({ action, params, state, derived, meta }).slice(1);
  } catch (cause) {
    const why = cause instanceof Error ? cause.message : String(cause);
    throw new RecorderError('event', `an event cannot be written as JSON: ${why}.`, { cause });
  }
}

function isEmpty(observed: unknown): boolean {
  if (observed instanceof Map) return observed.size === 0;
  return typeof observed !== 'object' || observed === null || Object.keys(observed).length === 0;
}
