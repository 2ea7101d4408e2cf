import type { Observation, Pattern, TraceHeader } from '@synod/state-space/internal';
import type { Place } from '@synod/tla';
import type { RecordCounts } from './report/record-counts.js';

/** The parameters of an event: all or some of them by name, or all of them by position. */
export type EventParameters =
  | { readonly by: 'name'; readonly values: ReadonlyMap<string, Pattern> }
  | { readonly by: 'position'; readonly values: readonly Pattern[] };

/** An event: one step of an action or, without an action, any single step or stuttering. */
export interface TraceEvent {
  readonly action: string | undefined;
  readonly parameters: EventParameters | undefined;
  /** Set if the event takes no step, and observes the current state. It then has no action. */
  readonly step?: false | undefined;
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
  /** In a trace that is ordered by time, the process that logged the event. `process` is then one of its lanes. */
  readonly laneOf?: string | undefined;
  /** Identifies the resource and the scope of an OTLP record. A batch keeps the order of records only within a scope. */
  readonly scope?: string | undefined;
  /** Set if the event is marked with `midRun`: steps before it were not traced. */
  readonly midRun?: true;
  /** In a partitioned log, the key of the event's instance: its text or, for a list of paths, a JSON array of texts. */
  readonly key?: string | undefined;
  /** Set if the event is the last of its instance. */
  readonly final?: boolean | undefined;
  /** For a log that is read with a mapping, the rule that produced the event, such as `rule 2 (Lend)`. */
  readonly rule?: string | undefined;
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
  /** The line number of the first of them that is corrupt or unreadable, or marks a gap. A step may be missing there. */
  readonly damaged?: number;
  /** Set if the lines report that others were lost. */
  readonly isGap?: true;
  /** Set if the line `damaged` is not in the log's format, but looks like a record. */
  readonly isCorrupt?: true;
  /** Set if the writer stopped in the middle of the line. Only in ObservedPaxos can other lines follow it. */
  readonly isTruncated?: true;
  /** For a torn line of ObservedPaxos, the start of its event. Empty if more may be lost, as at the end of a file. */
  readonly fragment?: string;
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
  /** For a log that was read with a mapping, what became of its records. */
  readonly records?: RecordCounts | undefined;
}

/** Events in memory, or in an archive. */
export type EventList = Pick<readonly TraceEvent[], 'length' | 'at'>;

/** The payload of an event. Events with equal payloads share one object. */
export type EventPayload = Pick<TraceEvent, 'action' | 'parameters' | 'step' | 'state' | 'derived'>;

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
  /** The events that have a vector clock or a timestamp, in line order. */
  stamped?(): Iterable<TraceEvent>;
}

/** The `start` and `end` of an event at full precision. */
export interface ExactTimes {
  readonly start: string;
  readonly end: string;
}
