// What the merge and the report need from the implementation of a specification.

import type { InputError, Place } from '@synod/tla';
import type { TraceEvent } from '@synod/trace-validation/internal';
import type { EntryTable } from './entry-table.js';
import type { QuorumSizes } from './quorums.js';
import type { Situation, Situations } from './situations.js';
import type { Signatures, Step } from './steps.js';

/** Checks the steps of one run. It accepts exactly the steps that its TLA+ module allows. */
export interface Monitor {
  /**
   * Takes a step, or leaves the state unchanged and returns the rule that it violates.
   *
   * @param force take the step even if a violation is `repairable` or `deferred`
   * @throws InputError if the step shows that lines are missing
   */
  step(step: Step, force: boolean): Violation | undefined;
  /** Among concurrent steps, the one with the lowest priority is tried first. This keeps the servers close together. */
  priority(step: Step): number;
  /** The first forced step whose violation no later step has repaired. */
  unrepaired?(): { readonly step: Step; readonly violation: Violation } | undefined;
  /** At the end of a run: an entry that was left unchecked, although it looks like an ordinary one. */
  skippedEntry?(): InputError | undefined;
  /** The first line that had several meanings, with the one that was assumed and the remedy. */
  guess?(): string | undefined;
  /** The number of entries that some server has reported as committed. */
  readonly committedCount: number;
}

/** Checks the lines about the log, and tells the state machine's rules what they need to know of it. */
export interface LogMonitor extends Monitor {
  /** The index up to which every entry is committed. */
  readonly lastCommitted: number;
  /** Whether the server of an accepted Apply line is the one that answers the entry's client. */
  answersClient?(step: Step): boolean;
}

/** Whether one event is known to have happened before another. */
export type Precedes = (a: TraceEvent, b: TraceEvent) => boolean;

export interface MonitorContext {
  readonly constants: Constants;
  readonly table: EntryTable;
  readonly situations: Situations;
  /** The known order of different servers' lines. It is `total` if the steps are taken as they happened. */
  readonly order: Precedes | 'total' | undefined;
  readonly leniency?: Leniency | undefined;
}

export interface Violation {
  /** The name of the false operator in the module. */
  readonly rule: string;
  /**
   * What steps of other servers can do about it if their order is unknown. `pending`: they may provide what is missing.
   * `repairable`: the same, but perhaps only after this step. `deferred`: none is violated, but the step should come last.
   */
  readonly status: 'final' | 'pending' | 'repairable' | 'deferred';
  /** Of several pending violations, the one with the lowest rank is most likely the cause of the others. */
  readonly rank?: number;
  /** A function, because most pending violations are never reported. */
  readonly explain: () => Explanation;
}

export const deferral: Violation = {
  rule: '',
  status: 'deferred',
  explain: () => ({ message: '', evidence: [] }),
};

export interface Explanation {
  readonly message: string;
  /** The earlier lines that matter, and what each did. Those without a place are omitted. */
  readonly evidence: readonly (readonly [place: Place | undefined, note: string])[];
}

export interface Constants {
  readonly voters: readonly string[];
  readonly firstIndex: number;
  readonly quorums: readonly QuorumSizes[];
  readonly adoptsOnAppend?: boolean;
}

/**
 * The effect of a Configure line depends on its position among the lines of other servers. A lenient monitor gives it the
 * most favourable one, so that what it rejects is a violation in every order. What it accepts need not conform.
 */
export interface Leniency {
  /** The voters of the run's first Configure line for each index. */
  readonly configurations: ReadonlyMap<number, { readonly voters: readonly string[]; readonly place: Place }>;
}

export interface ObservedSpecification {
  readonly name: string;
  readonly signatures: Signatures;
  /** What each rule requires, and its source. */
  readonly rules: { readonly [rule: string]: string };
  readonly situations: readonly Situation[];
  readonly createMonitor: (context: MonitorContext) => Monitor;
}

/** Formats a set of servers for a message. */
export function serverList(servers: readonly string[]): string {
  return servers.length === 0 ? 'no server' : servers.join(', ');
}
