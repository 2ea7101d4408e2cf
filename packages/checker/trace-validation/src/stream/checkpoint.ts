import type { SavedState } from '@synod/state-space/core/internal';
import type { Place } from '@synod/tla';
import type { Failure, Findings } from '../safety/safety-evaluator.js';
import type { TraceEvent } from '../trace.js';
import type { TakenSteps } from './taken-steps.js';

/** All that the verdict on a run needs to know about its first events, so that they can be dropped. */
export interface Checkpoint {
  /** The number of events before it. */
  readonly position: number;
  /** The possible states. Never empty. */
  readonly states: readonly SavedState[];
  /**
   * False if other states may be possible too: only one order of the events was tried, or only some hidden steps. A match
   * from here is then still a match, but a failure proves nothing.
   */
  readonly isExhaustive: boolean;
  /** How many more states hidden steps may reach before they are searched best first. Negative once they are. */
  readonly hiddenBudget: number;
  /** Whether a constraint has excluded a step that might have matched. */
  readonly hasExcluded: boolean;
  /**
   * For each restriction, by key: the states of the behaviours that obey it, or the event at which the last one ended. A
   * restriction that has not excluded anything is absent.
   */
  readonly restricted: ReadonlyMap<string, readonly SavedState[] | MatchFailure>;
  /** For each of `states`, a violation on some path to it: in a state, and in a state or a step. */
  readonly violations: { readonly inStates: readonly Violation[]; readonly inSteps: readonly Violation[] };
  readonly findings: Findings;
  /** The first event that has a `{}`. */
  readonly firstWildcard: TraceEvent | undefined;
  /** Shared by the checkpoints of one order of the events. */
  readonly taken: TakenSteps;
}

/** The first event that no behaviour matches in a restricted search. */
export interface MatchFailure {
  /** Undefined if there is no initial state. */
  readonly event: TraceEvent | undefined;
}

/** The failures at one position of a trace, if there are any. */
export type Violation = { readonly failures: readonly Failure[]; readonly place: Place } | undefined;

/** Selects the behaviours without certain failures of invariants and properties. */
export interface Restriction {
  readonly key: string;
  readonly excludes: (failure: Failure) => boolean;
}

export const anyFailure: Restriction = { key: 'failure', excludes: () => true };

/** Excludes the behaviours in which a check is false: the named one, or any. */
export function violationOf(check?: string): Restriction {
  return {
    key: `violation ${check ?? ''}`,
    excludes: ({ name, error }) => error === undefined && name === (check ?? name),
  };
}

/** The key of the restriction in which `{}` matches only empty values. */
export const exactMatching = 'exact';
