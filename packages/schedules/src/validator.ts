import type { Checklist, Unchecked } from '@synod/checklist/internal';
import type { NativeEvent } from '@synod/state-space/internal';
import type { TraceReport } from '@synod/trace-validation/internal';
import type { EventTable, LoggedEvent } from './events.js';

export interface Coverage {
  readonly states: number;
  readonly actions: readonly string[];
  readonly missedActions: readonly string[];
}

/** Validates the runs of one search. */
export interface Validator {
  /** The prefix of messages. */
  readonly name: string;
  readonly table: EventTable;
  /** The event to log whenever the program waits. */
  readonly idle: LoggedEvent | undefined;
  /** Whether a search that logs nothing is inconclusive. */
  readonly needsEvents: boolean;
  /** The number of states that some run is known to have reached. It stays 0 without a model. */
  readonly stateCount: number;
  /** Returns a report unless the events conform. Its line numbers count the events from 1. */
  check(events: readonly LoggedEvent[]): TraceReport | undefined;
  /** The checks of the specification, before any run. */
  checklist(): Checklist;
  /** Decides those checks after every run has conformed, and lists what was left out. */
  conclude(checklist: Checklist): void;
  coverage(): Coverage;
  /** The events as a reducer would receive them. */
  nativeEvents(events: readonly LoggedEvent[]): readonly NativeEvent[];
  /** The file on which `synod validate` repeats `check`. */
  traceText(events: readonly LoggedEvent[]): string;
}

/** Adds the remarks of a run to those of earlier ones. A lack of evidence stays listed only while every run has it. */
export function mergeUnchecked(
  earlier: readonly Unchecked[] | undefined,
  latest: readonly Unchecked[],
): readonly Unchecked[] {
  if (earlier === undefined) return latest;
  return [
    ...earlier.filter((check) => !isLack(check) || isIn(latest, check)),
    ...latest.filter((check) => !isLack(check) && !isIn(earlier, check)),
  ];
}

function isIn(list: readonly Unchecked[], check: Unchecked): boolean {
  return list.some(
    (other) =>
      other.name === check.name && (other.waiver === check.waiver || (isLack(other) && isLack(check))),
  );
}

function isLack({ waiver, name }: Unchecked): boolean {
  // No other run makes up for a promise whose report the Paxos kit could not compare.
  if (waiver === undefined) return !name.startsWith('the reports ');
  return waiver === 'nothing-to-check' || waiver === 'no-steps';
}
