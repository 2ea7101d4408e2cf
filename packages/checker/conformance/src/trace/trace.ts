import type { Json, Place } from '@synod/tla';
import type { Pattern } from './pattern/pattern.js';

/** How the events of a trace are ordered. */
export type TraceOrder =
  /** By line order. */
  | 'total'
  /** By vector clocks. */
  | 'clock'
  /** By time intervals on a clock that all processes share. */
  | 'interval';

/** The values of variables or operators that an event or `init` records, by name. A `Pattern` is a possibly partial value. */
export type Observation = ReadonlyMap<string, Pattern>;

/** The first line of a trace. */
export interface TraceHeader {
  /** The source format. In a trace from TLC, action names and values are less precise. */
  readonly format: 'synod' | 'itf' | 'tlc';
  /** The module that the trace should conform to; undefined if the format does not record it. */
  readonly spec: string | undefined;
  /** The trace's constants, by name. Those that are absent have the model's values. */
  readonly constants: ReadonlyMap<string, Json>;
  /** The bounded model that the trace was recorded for. */
  readonly model: string | undefined;
  readonly init: Observation;
  /** The actions that may occur without being recorded. */
  readonly hidden: readonly string[];
  /** The actions whose events may duplicate an earlier event without a state change, as a retransmission does. */
  readonly repeatable?: readonly string[] | undefined;
  readonly order: TraceOrder;
  /** Arbitrary metadata, unchanged. */
  readonly meta?: Json;
  /** The location of a header with `midRun`, which means that earlier steps were not traced. It may be in any joined file. */
  readonly gap?: Place | undefined;
  readonly place: Place;
}

/** The parameters of an event: all or some of them by name, or all of them by position. */
export type EventParameters =
  | { readonly by: 'name'; readonly values: ReadonlyMap<string, Pattern> }
  | { readonly by: 'position'; readonly values: readonly Pattern[] };

/** An event: one step of an action or, without an action, any single step or stuttering. */
export interface TraceEvent {
  readonly action: string | undefined;
  readonly parameters: EventParameters | undefined;
  /** The values of variables immediately after the step. */
  readonly state: Observation;
  /** The values of parameterless operators after the step. */
  readonly derived: Observation;
  readonly process: string | undefined;
  /** The event's zero-based sequence number within its process. */
  readonly seq: number | undefined;
  readonly clock: ReadonlyMap<string, number> | undefined;
  readonly start: number | undefined;
  readonly end: number | undefined;
  /** The exact digits of `start` and `end`, if a number cannot hold them, as with nanoseconds since 1970. */
  readonly exact?: ExactTimes | undefined;
  /** Set if the event is marked with `midRun`: steps before it were not traced. */
  readonly midRun?: true;
  /** The source file and line. */
  readonly place: Place;
}

/** Lines of a file that were skipped although they may have been meant as events. They are not validated. */
export interface SkippedLines {
  readonly file: string;
  /** The number of skipped lines. */
  readonly count: number;
  /** The line numbers of the first few skipped lines. */
  readonly lines: readonly number[];
  /** Why they were skipped, such as `not JSON`. */
  readonly reason: string;
  /** The line number of the first skipped line that looks like corrupt JSON, and so was probably an event. */
  readonly damaged?: number;
}

/** A recorded execution, from one file or several joined files. */
export interface Trace {
  readonly header: TraceHeader;
  /** The events in line order, file by file. Never empty. For a long trace they are materialized on first access. */
  readonly events: readonly TraceEvent[];
  /** A compact representation of the same events, if the reader produced one. */
  readonly log?: EventLog | undefined;
  /** Warnings about what was skipped while reading. */
  readonly warnings: readonly string[];
  /** The skipped lines that may have been meant as events. */
  readonly leftOut?: readonly SkippedLines[] | undefined;
}

/** The payload of an event. Events with equal payloads share one object. */
export type EventPayload = Pick<TraceEvent, 'action' | 'parameters' | 'state' | 'derived'>;

/** The events of a trace in line order, stored in a few bytes each. */
export interface EventLog {
  readonly length: number;
  /** The distinct event payloads, in order of first occurrence. */
  readonly said: readonly EventPayload[];
  /** Returns the index in `said` of an event's payload. */
  saidBy(index: number): number;
  place(index: number): Place;
  /** Materializes an event. Repeated calls return the same object. */
  event(index: number): TraceEvent;
}

/** The `start` and `end` of an event at full precision. */
export interface ExactTimes {
  readonly start: string;
  readonly end: string;
}
