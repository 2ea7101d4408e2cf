import type { Conjunct, CoverageReport, TraceReport } from '@synod/conformance/internal';

/** The value of each variable of a state, formatted as TLA+. */
export type StateText = { readonly [variable: string]: string };

/** The source of a model: its files, keyed by file name, and its root module. */
export interface ModelSource {
  /** The name of the root module, without `.tla`. */
  readonly root: string;
  readonly files: { readonly [file: string]: string };
  /** The contents of the cfg file. */
  readonly cfg: string;
  /**
   * Constants that were copied from a trace header as strings, because a name such as `node-1` cannot be a model value.
   * They are not compared with that header again.
   */
  readonly quotedConstants?: readonly string[];
}

/** An enabled step and the state that it leads to. */
export interface EnabledStep {
  /** For example, `Phase1b(a1)`. */
  readonly label: string;
  /** A description taken from the comment on the action. */
  readonly description?: string;
  /** Its index among the enabled steps with the same label. Omitted for the first. */
  readonly occurrence?: number;
  /** The id of the successor state. */
  readonly to: number;
  readonly state: StateText;
}

/** A disabled step or a violated invariant, with the conjuncts that are false. */
export interface FalseFormula {
  readonly label: string;
  readonly description?: string;
  readonly conditions: readonly Conjunct[];
}

/** A model that the worker has compiled. */
export interface OpenedModel {
  readonly name: string;
  readonly variables: readonly string[];
  readonly initial: readonly EnabledStep[];
  readonly warnings: readonly string[];
}

/** An error, usually in a user's file, with its location. */
export interface Problem {
  readonly message: string;
  readonly file?: string;
  readonly line?: number;
  readonly column?: number;
}

/** The enabled steps and the violated invariants of a state. */
export interface StateInfo {
  readonly next: readonly EnabledStep[];
  readonly violated: readonly FalseFormula[];
}

/** The result of a search for a counterexample. */
export interface SearchResult {
  /** The number of states explored. */
  readonly states: number;
  readonly isComplete: boolean;
  /** Describes the last state of the counterexample, without a full stop. */
  readonly outcome?: string;
  /** The id of the initial state, followed by the labels of the steps. */
  readonly labels?: readonly string[];
}

/** A state in the valence graph. */
export interface ValenceNode {
  readonly to: number;
  /** Its predecessors in the previous level. */
  readonly from: readonly number[];
  /** The labels of a path to it from the root of the graph. */
  readonly labels: readonly string[];
  readonly valence: readonly string[];
}

/** A file that the user has opened or dropped. */
export interface OpenedFile {
  readonly name: string;
  readonly text: string;
}

/** A specification and a path through it: the id of an initial state, followed by step labels. */
export interface SpecificationViewState {
  readonly source: ModelSource;
  readonly path: readonly string[];
  /** The states along the path, for when the labels alone are ambiguous. */
  readonly states?: readonly StateText[];
  /** Whether to search for a counterexample. */
  readonly find?: boolean;
  /** A caption. */
  readonly says?: string;
  /** Set if the path is a counterexample. `states` then has all of its states. */
  readonly violation?: Violation;
}

/** What a counterexample violates, and why. */
export interface Violation {
  /** A sentence that names the property. */
  readonly headline: string;
  /** The subformulas that are false in the last state or step. */
  readonly conditions: readonly Conjunct[];
  /** Further explanations, one sentence each. They number states from 1. */
  readonly reasons: readonly string[];
  /** For an infinite behaviour: the index of the state that follows the last one, and the action that leads there. */
  readonly loop?: {
    readonly start: number;
    readonly stuttering: boolean;
    readonly action: string | undefined;
  };
}

/** A trace event, as the page lists it. */
export interface TraceStep {
  readonly file?: string;
  readonly line?: number;
  /** The step's label, such as `Phase1b(a1)`, as far as the trace records it. */
  readonly text: string;
  readonly process?: string;
  /**
   * Set for a step that the trace does not record, but that must have happened for the recorded steps to be allowed.
   */
  readonly isHidden?: true;
  /** Set if this step was the last to change a part of the state that disables the diverging step. */
  readonly isCause?: true;
  /** The state after the step, if known. */
  readonly state?: StateText;
}

/** A validated trace: the report that the command line prints, and the events in the order of a matching behaviour. */
export interface ValidatedTrace {
  readonly report: TraceReport;
  readonly start: StateText | undefined;
  readonly steps: readonly TraceStep[];
  /** The number of steps that the specification allows. The next step, if any, is the divergence. */
  readonly allowed: number;
  /** For a mapped log, the diverging line as the program wrote it. */
  readonly loggedLine?: string;
}

/** Content that a command embeds in the page. */
export interface PageContent {
  /** Traces that the command has already validated. The page shows these results without validating again. */
  readonly judged?: readonly ValidatedTrace[];
  readonly coverage?: CoverageReport;
  /** Files to open as if the user had dropped them on the page. */
  readonly files?: readonly OpenedFile[];
  /** A specification and a behaviour of it. */
  readonly specification?: SpecificationViewState;
  /** The initial route, such as `stories/duel`. */
  readonly place?: string;
}
