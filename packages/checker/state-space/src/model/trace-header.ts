import type { Json, Place } from '@synod/tla';
import type { Pattern } from '../space/pattern.js';

/** How the events of a trace are ordered. */
export type TraceOrder =
  /** By line order. */
  | 'total'
  /** By vector clocks. */
  | 'clock'
  /** By vector clocks that cover all communication, so that every order that they allow could have happened. */
  | 'causal'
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
  /** Set if the header says that the order is total, which is also the default. */
  readonly declaresTotalOrder?: true;
  /** Set if the events of a run with vector clocks have been put in the order of one pass. See `CausalReport`. */
  readonly observer?: string | null;
  /** Set if a log mapping has sorted the events by their timestamps. */
  readonly byTime?: true | undefined;
  /**
   * What the vector clocks on all lines of a mapped log, events or not, say about each process: the highest entry on
   * its own lines (`logged`), and the highest on any line (`seen`, at `place`). Complete once the log has been read.
   */
  readonly loggedClocks?:
    | ReadonlyMap<string, { readonly logged: number; readonly seen: number; readonly place: Place }>
    | undefined;
  /** The range of the timestamps on the lines of a mapped log that are not events. Complete once the log has been read. */
  readonly loggedTimes?: { readonly start: number; readonly end: number } | undefined;
  /** Set if the events belong to several runs, one per key. */
  readonly partition?: Partition | undefined;
  /**
   * For each file, the first few paths at which the program passed a value that the trace could not hold, such as
   * `undefined`. A field that the recorder never writes has the key `the extra field NAME`. Complete once the events have
   * been read.
   */
  readonly dropped?: readonly ReadonlyMap<string, Place>[] | undefined;
  /** Arbitrary metadata, unchanged. */
  readonly meta?: Json;
  /** The location of a header with `midRun`, which means that earlier steps were not traced. It may be in any joined file. */
  readonly gap?: Place | undefined;
  readonly place: Place;
}

/** How the events of a log are divided into instances, each of which is a run of its own. */
export interface Partition {
  /** The mapping's `partitionBy`. */
  readonly by: string | readonly string[];
  /** The mapping's `maxOpenInstances`. */
  readonly maxOpen: number;
}
