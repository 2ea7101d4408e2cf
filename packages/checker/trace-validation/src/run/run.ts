import { renewalOf, type SavedState } from '@synod/state-space/core/internal';
import type { StateSpace, TraceOrder } from '@synod/state-space/internal';
import type { SearchProgress } from '../search/partial/partial-order-successors.js';
import type { Cut, Walk } from '../search/search.js';
import type { Checkpoint, MatchFailure } from '../stream/checkpoint.js';
import type { EventList, Trace } from '../trace.js';
import type { Activity } from './activity.js';

/** Events, and the space in which to match them. A trace that is whole and in memory needs no other field. */
export interface Run extends RunPart {
  readonly trace: Trace;
  readonly space: StateSpace;
  /** Holds the unfinished search. An error cannot carry it, because an interrupted search throws none. */
  readonly progress?: {
    search?: SearchProgress | undefined;
    witness?: Witness;
    /** The checks that only another order than the first has kept. */
    reorderedFor?: readonly string[];
  };
}

/** For display, a behaviour that keeps the invariants as long as it can. The first matching order ignores them. */
export interface Witness {
  readonly space: StateSpace;
  readonly cut: Cut;
  readonly walk: (cut: Cut, maxSteps?: number) => Walk | undefined;
}

/** How a trace relates to a longer run. */
export interface RunPart {
  /** Stands for the events before the trace, if there are any. */
  readonly from?: Checkpoint | undefined;
  readonly summary?: RunSummary | undefined;
  /** Set if the trace is the whole run, and reading its `events` would decode them all. Its header has its first gap. */
  readonly archive?: StoredRun | undefined;
}

/** What was found in all events of a run. */
export interface RunSummary {
  readonly events: number;
  readonly order: TraceOrder;
  readonly activity: Activity;
  readonly uncompared: readonly string[];
  readonly orderWarnings: readonly string[];
}

/** A partially ordered run in an archive. */
export interface StoredRun {
  /** The events of each process are in the order of `seq`. */
  readonly events: EventList;
  readonly processes: readonly string[];
  /** Where the first events lead, in the order of the archive. */
  readonly checkpoint: Checkpoint;
  readonly rankOfFile: (file: string | undefined) => number;
}

export function loadStates(space: StateSpace, states: readonly SavedState[]): readonly number[] {
  return [...new Set(states.map(renewalOf(space).load))];
}

/** Where a restricted search continues. Undefined unless the run continues from a checkpoint. */
export function resumedStarts(
  { space, from }: Run,
  key: string,
): readonly number[] | MatchFailure | undefined {
  const starts = from?.restricted.get(key) ?? from?.states;
  return starts === undefined || 'event' in starts ? starts : loadStates(space, starts);
}
