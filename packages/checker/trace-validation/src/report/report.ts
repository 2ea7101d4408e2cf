import type { Allowance, Unchecked } from '@synod/checklist/internal';
import type { Conjunct, Difference } from '@synod/state-space/internal';
import type { Json } from '@synod/tla';
import type { SkippedLines } from '../trace.js';
import type { RecordCounts } from './record-counts.js';

/** The result of validating one trace, as plain data for `--json`. TLA+ values are given as text. */
export interface TraceReport {
  /** The files of the trace, as the caller named them. */
  readonly files: readonly string[];
  readonly spec: string;
  /** The model or graph that the trace was validated against. */
  readonly against: string;
  /** The cfg file of that model, if the model is yours, and was opened from files. */
  readonly cfg?: string;
  readonly engine: 'graph' | 'model' | 'spec' | 'tlc' | 'window';
  readonly verdict: 'conforms' | 'diverges' | 'could not tell';
  /** Why the result is inconclusive (`could not tell`), or why the trace diverges if no single event is the cause. */
  readonly reason?: string;
  /** If the reason is an error in a module or a cfg file, its source line with a caret. */
  readonly excerpt?: string;
  /** The largest ballot number of the model, if `engine` is `model`. */
  readonly ballots?: number;
  // How the events are ordered: totally, by vector clocks, or by time intervals.
  readonly order: 'total' | 'clock' | 'causal' | 'interval';
  /** The number of events in the trace. */
  readonly events: number;
  /** The largest number of events that any behaviour matches; for a causal run, in the reported pass. */
  readonly matched: number;
  readonly warnings: readonly string[];
  /** Skipped lines that may have been meant as events. The verdict does not cover them. */
  readonly skippedLines?: readonly SkippedLines[];
  /** For a log that was read with a mapping, what became of its records. */
  readonly records?: RecordCounts;
  /** For a partitioned log, that of the first instance in `instances.reports`. */
  readonly divergence?: DivergenceReport;
  /** With `"order": "clock"`, if the search for an order has no verdict: the report on one order that fails. */
  readonly failedPass?: TraceReport;
  /** Set if the mapping has `partitionBy`. `events` and `matched` are then sums over all instances. */
  readonly instances?: InstancesReport;
  /** Invariants and safety properties that are violated along the trace, or that could not be decided. */
  readonly invariants?: readonly InvariantReport[];
  /** What the verdict does not cover, and why. */
  readonly unchecked?: readonly Unchecked[];
  /** The doubts that the model's cfg file allows, if any. */
  readonly allowed?: readonly Allowance[];
  /** For a store's rotated trace files, the range of the execution that they cover. */
  readonly covered?: CoveredRange;
  /** For a conforming trace of the Paxos or Raft kit, how often it reaches each situation, such as a truncation. */
  readonly situations?: readonly { readonly name: string; readonly count: number }[];
  readonly seconds: number;
}

/** The results of the instances of a partitioned log. */
export interface InstancesReport {
  readonly total: number;
  readonly diverging: number;
  readonly inconclusive: number;
  /** The number of instances without a final event, if any other has one. */
  readonly unfinished?: number;
  /** The first five diverging instances, then the first five inconclusive ones. */
  readonly reports: readonly InstanceReport[];
}

/** The value of `partitionBy` as text; one text per path if it is a list. */
export type InstanceKey = string | readonly string[];

/** The result of one instance. Its line numbers are those of the log. */
export interface InstanceReport
  extends Pick<TraceReport, 'verdict' | 'reason' | 'events' | 'matched' | 'divergence' | 'invariants'> {
  readonly key: InstanceKey;
  /** Set if the report is about an event after the instance's final one. It covers only that event. */
  readonly afterFinal?: true;
}

/** The range of the execution that the members' trace files cover, within one cluster configuration. */
export interface CoveredRange {
  readonly configuration: number;
  readonly members: readonly string[];
  /** The slots for which every step of every member was checked. Absent if there are none. */
  readonly slots?: { readonly from: number; readonly to: number };
  /**
   * The members whose traces start from a checkpoint, which is assumed to be correct. Each entry gives the checkpoint's
   * ballot and last executed slot.
   */
  readonly trusted: readonly {
    readonly member: string;
    readonly file: string;
    readonly time: string;
    readonly ballot: number;
    readonly slot: number;
    /** Set if this is the checkpoint of a restart, and the crash lost the last events before it. */
    readonly afterCrash?: boolean;
  }[];
  /**
   * The number of events after the longest consistent prefix, and the members whose files end too early for them, as in a
   * copy of a running cluster. These events were checked only in part, and are not counted in the report's `events`.
   */
  readonly omitted?: { readonly events: number; readonly members: readonly string[] };
  /** The numbers of checked read responses, compared digests and installed snapshots. */
  readonly checked: {
    readonly reads: number;
    readonly resultDigests: number;
    readonly stateDigests: number;
    readonly snapshotInstalls: number;
  };
  /** What was checked of each class of record that links the log to the clients and to the disk. */
  readonly records?: readonly RecordCoverage[];
  /** The number of events that were checked only in part, because they depend on steps missing from the files. */
  readonly assumedEvents: number;
  /** A message for each gap and each missing member. */
  readonly gaps: readonly string[];
}

/** What was checked of one class of record in a store's traces. */
export interface RecordCoverage {
  /** The class, as the segment headers name it. */
  readonly name: string;
  /** The property that the class is about. It is the `name` of the check in `unchecked`. */
  readonly subject: string;
  /** What `examined` and `skipped` count. */
  readonly unit: string;
  /** `unknown`: the traces list a class that this version cannot check. */
  readonly status: 'checked' | 'nothing-to-check' | 'not-recorded' | 'unknown';
  /** The number of cases that were checked. It can be positive even if some members did not record the class. */
  readonly examined: number;
  /** The number of cases that could not be checked, because they depend on unrecorded steps. */
  readonly skipped: number;
  /** The members that did not record the class in some or all of their segments. */
  readonly notRecordedBy: readonly string[];
}

/** Invariants or safety properties that a trace violates, or that could not be checked along it. */
export interface InvariantReport {
  /** `violated`: every behaviour that matches the trace violates one of `names`. */
  readonly status: 'violated' | 'unknown';
  readonly names: readonly string[];
  readonly file?: string;
  readonly line?: number;
  /** A message that starts with the location. */
  readonly message: string;
  /** Why it is violated. Absent if `status` is `unknown`. */
  readonly explanation?: ViolationReport;
}

/** How one behaviour that matches the trace violates an invariant or a property. */
export interface ViolationReport {
  /** The event whose step violates it. Absent for a violation in the initial state, or if the event is not known. */
  readonly event?: EventReport;
  /** Set if a hidden step before `event` violates it: the label of that step. */
  readonly hiddenStep?: string;
  /** The false conjuncts, with their lines in the TLA+ module. */
  readonly conjuncts: readonly Conjunct[];
  /** What they read, after the step. Without conjuncts, the first few variables. */
  readonly reads: readonly ReadReport[];
  /** The state after the step. */
  readonly state?: StateReport;
  /** Why `conjuncts` is empty. */
  readonly unexplained?: string;
  /** For a causal run, what the process of `event` had heard. */
  readonly causal?: CausalReport;
}

/** The order in which an event of a causal run fails. */
export interface CausalReport {
  /**
   * The process whose pass fails. That order puts each of its events directly after its causal past. Null for the pass
   * that interleaves all processes.
   */
  readonly observer: string | null;
  /** The event's causal past, as the number of events of each process. */
  readonly past: { readonly [process: string]: number };
  /** Concurrent events after which the step is allowed, if some were found. It is not allowed before the last of them. */
  readonly unheard?: readonly EventReport[];
}

/** A part of the state that a false conjunct reads, and its last change in one matching behaviour. */
export interface ReadReport {
  /** A variable, an entry such as `maxBal[a2]`, or a membership such as `(a2 \in voters)`. */
  readonly expression: string;
  /** Its value as TLA+ text, truncated to 200 characters. */
  readonly value: string;
  readonly changed: /** The step of `event` changed it last. */
    | 'by-event'
    /** A hidden step before `event` changed it last. */
    | 'by-hidden-step'
    /** It has had this value since the initial state. */
    | 'never'
    /** No step from `event` on changed it, and earlier ones were not kept or searched. */
    | 'unknown';
  readonly event?: EventReport;
  /** Its value before that change, if it had one, both are short and they are not Boolean. */
  readonly previous?: string;
  /** For a long value, the entries or elements that changed. */
  readonly difference?: string;
}

/** Why a trace is not a behaviour of the specification. */
export interface DivergenceReport {
  /** The first event that no behaviour matches. */
  readonly first: EventReport;
  /** Of concurrent events, the earliest that no order matches, unless that is `first`, which may only be waiting for it. */
  readonly earliest?: EventReport;
  /** For a causal run, what the process of `first` had heard. */
  readonly causal?: CausalReport;
  /** For the Paxos and Raft kits, the rule that `first` violates. */
  readonly rule?: RuleReport;
  /** The longest (maximal) matching prefixes, largest first. With a partial order, there can be several, of different sizes. */
  readonly prefixes: readonly PrefixReport[];
  /** The total number of longest prefixes. If there are very many, not all are explained. */
  readonly prefixCount: number;
  /** The events of each process, sorted by process name. */
  readonly lanes: readonly LaneReport[];
  /** A hint that the divergence may be caused by a bound of the model rather than by a bug. */
  readonly bound?: string;
  /** Advice on how to allow an unmatched event that repeats an earlier one. */
  readonly repeated?: string;
  /** A logging mistake that would explain the divergence, and its remedy. */
  readonly hint?: string;
  /** Set if a run diverges from Paxos.tla or MultiPaxos.tla, but the Paxos kit accepts it. */
  readonly deviation?: string;
  readonly suggestions?: readonly SuggestionReport[];
  readonly shrunk?: ShrunkReport;
}

/** A violated rule of a consensus protocol. */
export interface RuleReport {
  /** The operator that states the rule, such as `OneVotePerTerm`. */
  readonly name: string;
  /** What the rule requires, and where it is published. */
  readonly requirement: string;
  /** Whether the run shows a loss of safety, at this line or a later one, or only breaks a rule that protects it. */
  readonly safety?: {
    readonly lost: boolean;
    readonly reason: string;
    /** The one property that `lost` is about, such as `agreement`. */
    readonly property?: string;
  };
  /** The logging mistakes that make a correct library violate this rule. */
  readonly loggingHint?: string;
  /** The earlier lines that led to the violation, and what each did. */
  readonly evidence: readonly { readonly file: string; readonly line: number; readonly note: string }[];
}

/** An event as it was recorded. */
export interface EventReport {
  /** The event's 0-based index in the trace, in line order. */
  readonly index: number;
  /** The process that recorded it. Absent in a total order without process names. */
  readonly process?: string;
  readonly seq?: number;
  readonly file?: string;
  readonly line?: number;
  readonly action?: string;
  readonly params?: Json;
  /** Set if the event takes no step. */
  readonly step?: false;
  readonly state?: { readonly [variable: string]: Json };
  readonly derived?: { readonly [operator: string]: Json };
  /** `Phase1b(a1)`; `Phase2a(b = 1)` if some parameters are missing; `any step` or `observe x` if there is no action. */
  readonly text: string;
}

/** A lane: the events of one process, in order. */
export interface LaneReport {
  /** Absent for the single lane of a total order. */
  readonly process?: string;
  /** All of the process's events or, if the trace has more than 10,000, those near the longest matching prefixes. */
  readonly events: readonly EventReport[];
  /** The number of events omitted before `events`; absent if there are none. */
  readonly earlier?: number;
  /** The number of events omitted after `events`. */
  readonly later?: number;
}

/** A longest matching prefix, and what the specification allows after it. */
export interface PrefixReport {
  readonly matched: number;
  /** The number of events matched in each process, in the order of `DivergenceReport.lanes`. */
  readonly cut: readonly number[];
  /** The steps of a matching behaviour, including hidden (unrecorded) steps. Absent if no behaviour was stored. */
  readonly behaviour?: readonly BehaviourStep[];
  /** The number of events omitted before `behaviour`; absent if `behaviour` covers the whole prefix. */
  readonly earlier?: number;
  /** At most ten of the possible states after the prefix. */
  readonly states: readonly StateReport[];
  /** The total number of possible states. */
  readonly stateCount: number;
  /**
   * The labels, such as `Phase1b(a1)`, of the steps that are enabled after the prefix, directly or after hidden steps.
   * They are sorted and distinct. Absent if unknown.
   */
  readonly enabled?: readonly string[];
  /** Set if there were too many enabled steps to enumerate. */
  readonly enabledMore?: true;
  /** The next event of each process, and why it does not match. */
  readonly next: readonly MismatchReport[];
}

/** A step of a behaviour that matches a prefix. */
export interface BehaviourStep {
  readonly label: string;
  /** The index of the event that it matches; absent for a hidden step. */
  readonly event?: number;
}

/** The values of the variables, as TLA+ text. */
export type StateReport = { readonly [variable: string]: string };

/** Why an event does not match after a prefix. */
export interface MismatchReport {
  readonly event: EventReport;
  readonly kind: /** No initial state matches `init`. */
    | 'init'
    /** The action is disabled. */
    | 'action'
    /** The action is enabled, but not with these parameters. */
    | 'parameters'
    /** The step is enabled, but none of its successors matches the observation. */
    | 'observation';
  /** A description of the mismatch. */
  readonly message: string;
  /** The action's false conjuncts, with their lines in the TLA+ module. */
  readonly conjuncts: readonly Conjunct[];
  /** What the false conjuncts read, before the step. Absent if the engine does not know. */
  readonly reads?: readonly ReadReport[];
  /** The labels of this action's enabled steps. */
  readonly possible: readonly string[];
  /** The closest step, and how it differs from the observation. */
  readonly nearest?: NearestReport;
}

/** The step that is closest to an event. */
export interface NearestReport {
  /** Its label; absent for stuttering or an initial state. */
  readonly label?: string;
  readonly differences: readonly Difference[];
}

/** An unrecorded step that would let the trace continue. */
export interface SuggestionReport {
  /** `once`: insert the step before the first unmatched event. `hidden`: declare the action hidden. */
  readonly type: 'once' | 'hidden';
  /** `Phase1a(1)`, or the name of the action. */
  readonly step: string;
  /** The number of events that would then match. */
  readonly matched: number;
  readonly conforms: boolean;
}

/** A shortest subtrace that diverges at the same event for the same reason. */
export interface ShrunkReport {
  /** Whether the subtrace is known to be the shortest. Otherwise it is only minimal: no single event can be removed. */
  readonly shortest: boolean;
  /** The remaining events. The last one does not match. */
  readonly events: readonly EventReport[];
  /** The subtrace as trace lines. */
  readonly lines: readonly string[];
}
