import type { Conjunct, CoverageReport, TraceReport } from '@synod/conformance/internal';

/** The values of the variables of a state, as TLA+ text. */
export type StateText = { readonly [variable: string]: string };

/** Modules and cfg files by their file names, and which of them is the model. */
export interface ModelSource {
  /** The root module, without `.tla`. */
  readonly root: string;
  readonly files: { readonly [file: string]: string };
  /** The text of the cfg file. */
  readonly cfg: string;
}

/** A step that may come next. */
export interface Choice {
  /** `Phase1b(a1)` */
  readonly label: string;
  /** The words that the specification has for it. */
  readonly says?: string;
  /** Its place among those with this label, where it is not the first. */
  readonly place?: number;
  /** The number of the state that it leads to. */
  readonly to: number;
  readonly state: StateText;
}

/** A step that may not come next, though the model takes it elsewhere. */
export interface Refusal {
  readonly label: string;
  readonly says?: string;
  readonly conditions: readonly Conjunct[];
}

/** A model that the worker has compiled. */
export interface OpenedModel {
  readonly name: string;
  readonly variables: readonly string[];
  readonly initial: readonly Choice[];
  readonly warnings: readonly string[];
}

/** A mistake in somebody's file, and its place. */
export interface Fault {
  readonly message: string;
  readonly file?: string;
  readonly line?: number;
  readonly column?: number;
}

/** A state as somebody stands in it. */
export interface Moment {
  readonly next: readonly Choice[];
  /** The invariants that are false, and why. */
  readonly broken: readonly Refusal[];
}

/** A run that a search has found. */
export interface FoundRun {
  /** How many states were looked at, and whether these are all. */
  readonly states: number;
  readonly isWhole: boolean;
  /** How it ends, without a full stop. */
  readonly ends?: string;
  /** The number of the initial state, then the labels of the steps. */
  readonly labels?: readonly string[];
}

/** A state in the picture of what can still be decided. */
export interface ReachNode {
  readonly to: number;
  /** The states of the column before it from which steps lead here. */
  readonly from: readonly number[];
  /** The labels of steps from the state at the left to this one. */
  readonly labels: readonly string[];
  readonly may: readonly string[];
}

/** A file that somebody has opened or dropped. */
export interface GivenFile {
  readonly name: string;
  readonly text: string;
}

/** A specification, and the steps that somebody has taken in it: the number of an initial state, then labels. */
export interface SpecificationPlace {
  readonly source: ModelSource;
  readonly path: readonly string[];
  /** The states on the way, where labels alone may lead elsewhere. */
  readonly states?: readonly StateText[];
  /** Whether a run is looked for that fails. */
  readonly find?: boolean;
  /** A few words on it. */
  readonly says?: string;
}

/** An event of a log as the page lists it. */
export interface LogStep {
  readonly file?: string;
  readonly line?: number;
  /** `Phase1b(a1)`, as far as the log says it. */
  readonly text: string;
  readonly process?: string;
  /** Whether nobody has logged it: it must have happened for the others to be allowed. */
  readonly isHidden?: true;
  /** Whether it is the last that changed something which forbids the step that is not allowed. */
  readonly isCause?: true;
  /** The state after it, where one is known. */
  readonly state?: StateText;
}

/** A log, judged: what the command line says of it, and its events in the order of a behaviour that has them. */
export interface JudgedLog {
  readonly report: TraceReport;
  readonly start: StateText | undefined;
  readonly steps: readonly LogStep[];
  /** How many of the steps are allowed: the one after them is not. */
  readonly allowed: number;
}

/** The things that a command has put into the page. */
export interface PageContent {
  readonly judged?: readonly JudgedLog[];
  readonly coverage?: CoverageReport;
  /** Files that are opened as if somebody had dropped them. */
  readonly files?: readonly GivenFile[];
  /** A specification, and a run of it. */
  readonly specification?: SpecificationPlace;
  /** An address in the page, such as `stories/duel`. */
  readonly place?: string;
}
