import type { Json, Place } from '@synod/tla';
import type { Pattern } from './pattern.js';

/** How the events of a trace are ordered. */
export type TraceOrder =
  /** By their lines. */
  | 'total'
  /** By vector clocks. */
  | 'clock'
  /** By times on a clock that all processes share. */
  | 'interval';

/** The values of variables or operators that an event, or `init`, tells, by name. */
export type Observation = ReadonlyMap<string, Pattern>;

/** The first line of a trace. */
export interface TraceHeader {
  /** The format of the source. A trace of TLC names actions less precisely, and tells less about values. */
  readonly format: 'synod' | 'itf' | 'tlc';
  /** The module that the execution claims to follow; nothing where the format does not say. */
  readonly spec: string | undefined;
  /** Constants of this execution, by name; what is not there is as in the model. */
  readonly constants: ReadonlyMap<string, Json>;
  /** The bounded model it was recorded for. */
  readonly model: string | undefined;
  readonly init: Observation;
  /** The actions that may happen without being logged. */
  readonly hidden: readonly string[];
  readonly order: TraceOrder;
  /** Anything, as it stands there. */
  readonly meta?: Json;
  /** The header, of this file or of one joined with it, that is marked with `midRun`. */
  readonly gap?: Place | undefined;
  readonly place: Place;
}

/** The parameters of an event: by their formal names, all or some; or all of them by position. */
export type EventParameters =
  | { readonly by: 'name'; readonly values: ReadonlyMap<string, Pattern> }
  | { readonly by: 'position'; readonly values: readonly Pattern[] };

/** A line of a trace: one step of an action, or, without one, any step or none. */
export interface TraceEvent {
  readonly action: string | undefined;
  readonly parameters: EventParameters | undefined;
  /** The values of variables immediately after the step. */
  readonly state: Observation;
  /** The values of operators without arguments after the step. */
  readonly derived: Observation;
  readonly process: string | undefined;
  /** Position in the log of its process. */
  readonly seq: number | undefined;
  readonly clock: ReadonlyMap<string, number> | undefined;
  readonly start: number | undefined;
  readonly end: number | undefined;
  /** Both of these as they were written, where numbers have fewer digits: nanoseconds since 1970. */
  readonly exact?: ExactTimes | undefined;
  /** Set if the event is marked with `midRun`: steps before it were not traced. */
  readonly midRun?: true;
  /** File and line. */
  readonly place: Place;
}

/** Lines of a file that may have been meant as events, and that no verdict speaks of. */
export interface LeftOut {
  readonly file: string;
  /** How many there are. */
  readonly count: number;
  /** The first of them, by their numbers. */
  readonly lines: readonly number[];
  /** Why they were left out: `not JSON`. */
  readonly reason: string;
  /** The first of them that has a piece of JSON in it, and was perhaps meant as an event. */
  readonly damaged?: number;
}

/** One execution, from one file or from several given together. */
export interface Trace {
  readonly header: TraceHeader;
  /** In the order of their lines, file by file. Never none. Of a long trace they are made when they are asked for. */
  readonly events: readonly TraceEvent[];
  /** The same in less space, if the trace was read so. */
  readonly log?: EventLog | undefined;
  /** The parts that were skipped while reading, as sentences for a person. */
  readonly warnings: readonly string[];
  /** The lines among that which may have been meant as events. */
  readonly leftOut?: readonly LeftOut[] | undefined;
}

/** The content of an event. Events with the same content share one of these objects. */
export type Said = Pick<TraceEvent, 'action' | 'parameters' | 'state' | 'derived'>;

/** The events of a trace in a few bytes each, in the order of the lines. */
export interface EventLog {
  readonly length: number;
  /**
   * The contents of all events. Each occurs at least once in the log, and they stand in the order of their
   * first occurrence.
   */
  readonly said: readonly Said[];
  /** The index in `said` of what an event says. */
  saidBy(index: number): number;
  place(index: number): Place;
  /** An event as an object: the same one each time. */
  event(index: number): TraceEvent;
}

/** `start` and `end` of an event with all of their digits. */
export interface ExactTimes {
  readonly start: string;
  readonly end: string;
}
