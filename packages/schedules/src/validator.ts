import type { Check, Checklist, Remark } from '@synod/checklist/internal';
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

export function waive(checklist: Checklist, check: Check, waiver: Remark, reason?: string): void {
  checklist.add(check);
  checklist.remark(check, waiver, reason);
}
