import type { Unchecked } from '@synod/checklist/internal';
import type { Conjunct, CoverageReport, TraceReport } from '@synod/conformance/internal';

/** The value of each variable of a state, formatted as TLA+. */
export type StateText = { readonly [variable: string]: string };

/** The source of a model: its files, keyed by file name, and its root module. */
export interface ModelSource {
  /** The name of the root module, without `.tla`. */
  readonly root: string;
  readonly files: { readonly [file: string]: string };
  /** The modules that the user opened. If set, the other files are bundled ones, which the cfg file must ask for. */
  readonly own?: readonly string[];
  /** The contents of the cfg file. */
  readonly cfg: string;
  /**
   * Constants that were copied from a trace header as strings, because a name such as `node-1` cannot be a model value.
   * They are skipped when the model's constants are checked against the header.
   */
  readonly quotedConstants?: readonly string[];
  /** A definition that the search for a counterexample requires to stay reachable, as `--always-possible` does. */
  readonly alwaysPossible?: string;
  /** If set, a search checks these properties instead of the cfg file's properties, invariants, postconditions and deadlock. */
  readonly onlyProperties?: readonly string[];
}

/** An enabled step and the state that it leads to. */
export interface EnabledStep {
  /** For example, `Phase1b(a1)`. */
  readonly label: string;
  /** A description taken from the comment on the action. */
  readonly description?: string;
  /** The index of this step among the enabled steps with the same label. Omitted for the first. */
  readonly occurrence?: number;
  /** The constraint that excludes this step from the model, such as `CONSTRAINT Bound`. */
  readonly excludedBy?: string;
  /** Set if its state comes from a trace, in which hidden steps may precede it. */
  readonly isObserved?: true;
  /** The id of the successor state, or -1 if the worker has not computed it. */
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
  /** The first few initial states. */
  readonly initial: readonly EnabledStep[];
  /** The number of initial states, or a lower bound if `hasMoreInitial` is set. */
  readonly initialCount: number;
  readonly hasMoreInitial: boolean;
  readonly warnings: readonly string[];
  /** A false ASSUME, or an error in an ASSUME or in the initial predicate. */
  readonly problem: Problem | undefined;
}

/** An error, usually in a user's file, with its location. */
export interface Problem {
  readonly message: string;
  readonly file?: string;
  readonly line?: number;
  readonly column?: number;
  /** The source line, with a caret under the column. */
  readonly excerpt?: string | undefined;
  /** Set if nothing is wrong, as when an edit has ruled out a step. */
  readonly isNote?: true;
}

/** The pairs of ballot and value for which the module's `ChosenAt` and `SafeAt` hold, if it defines them. */
export interface BallotMarks {
  readonly chosen?: readonly (readonly [number, string])[] | undefined;
  readonly safe?: readonly (readonly [number, string])[] | undefined;
}

/** The enabled steps and the violated invariants of a state. */
export interface StateInfo {
  readonly id: number;
  /** The first few steps that change the state. */
  readonly next: readonly EnabledStep[];
  /** The numbers of steps that change the state, and that do not. */
  readonly total: number;
  readonly stuttering: number;
  /** The constraints that exclude further steps. */
  readonly excludedBy: readonly string[];
  readonly violated: readonly FalseFormula[];
  readonly marks: BallotMarks;
  /** The error that stopped the evaluation of the invariants or the steps. */
  readonly problem: Problem | undefined;
}

/** The verdict of a check. */
export type Verdict = 'passed' | 'violated' | 'inconclusive';

/** A behaviour that the model checker found. */
export interface Behaviour {
  /** The action that leads to each state, or an empty string if there is none or it is unknown. */
  readonly path: readonly string[];
  readonly states: readonly StateText[];
  /** Set if the behaviour is a counterexample. */
  readonly violation?: Violation;
}

/** The result of a search for a counterexample. */
export interface SearchResult extends Behaviour {
  readonly verdict: Verdict;
  readonly summary: string;
  /** The source line of an evaluation error. */
  readonly excerpt?: string | undefined;
  readonly unchecked: readonly Unchecked[];
  readonly warnings: readonly string[];
}

/** The id of an initial state followed by step labels, and optionally the states that they lead to. */
export type Path = Pick<SpecificationViewState, 'path' | 'states'>;

/** A state in the valence graph. Its valence is the set of values that can still be decided from it. */
export interface ValenceNode {
  /** The id of the state. */
  readonly id: number;
  /** The ids of its predecessors in the previous level of the graph. */
  readonly predecessors: readonly number[];
  /** The step labels on a path from the root of the graph to this state. */
  readonly labels: readonly string[];
  readonly valence: readonly string[];
}

/** The states of the valence graph, by distance from the current one. There are none if the model is too large. */
export interface ValenceLevels {
  readonly levels: readonly (readonly ValenceNode[])[];
  /** Whether states are omitted. */
  readonly isPartial: boolean;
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
  /** A caption, such as the model checker's result line. */
  readonly says?: string;
  /** The verdict that the caption states. */
  readonly verdict?: Verdict;
  /** Set if the path is a counterexample. `states` then has all of its states. */
  readonly violation?: Violation;
  /** The number of first states that a report leaves out of `path` and `states`, because of their size. */
  readonly omittedStates?: number;
}

/** What a counterexample violates, and why. */
export interface Violation {
  /** A sentence that names the property. */
  readonly headline: string;
  /** The subformulas that are false in the last state or step. */
  readonly conditions: readonly Conjunct[];
  /** Further explanations, one sentence each. State numbers in them are 1-based. */
  readonly reasons: readonly string[];
  /** For a lasso: the index of the state that the last state loops back to, and the action of that step. */
  readonly loop?: {
    readonly start: number;
    readonly stuttering: boolean;
    readonly action: string | undefined;
  };
}

/** A trace event, as the web UI lists it. */
export interface TraceStep {
  readonly file?: string;
  readonly line?: number;
  /** The step's label, such as `Phase1b(a1)`, with only the parts that the trace records. */
  readonly text: string;
  readonly process?: string;
  readonly seq?: number;
  /**
   * Set for a step that the trace does not record, but that must have happened for the recorded steps to be allowed.
   */
  readonly isHidden?: true;
  /** Set if this step made the last change to a value that disables the diverging step. */
  readonly isCause?: true;
  /** The state after the step, if known. */
  readonly state?: StateText;
  /** What the ballot diagram marks in that state. */
  readonly marks?: BallotMarks;
}

/** A validated trace: the report that the command line prints, and the events in the order of a matching behaviour. */
export interface ValidatedTrace {
  readonly report: TraceReport;
  readonly start: StateText | undefined;
  readonly steps: readonly TraceStep[];
  /** The number of steps that the specification allows. The next step, if any, is the divergence, or follows a violated invariant. */
  readonly allowed: number;
  /** The number of states that are left out because of their size. */
  readonly omittedStates?: number;
  /** For a partitioned log, the instances in `report.instances.reports`. The log itself has no steps. */
  readonly instances?: readonly ValidatedTrace[];
}

/** Content that a CLI command embeds in the page. */
export interface PageContent {
  /** Traces that the command has already validated. The page shows these results without validating again. */
  readonly judged?: readonly ValidatedTrace[];
  readonly coverage?: CoverageReport;
  /** Failures and omissions of the whole command, such as a missed threshold. They are shown above its report. */
  readonly problems?: readonly string[];
  /** Files to open as if the user had dropped them on the page. */
  readonly files?: readonly OpenedFile[];
  /** A specification and a behaviour of it. */
  readonly specification?: SpecificationViewState;
  /** The initial route, such as `stories/duel`. */
  readonly place?: string;
}

/** What the reports of Synod's own commands add. */
export interface ReportContent extends PageContent {
  /** The model of each trace in `judged`, if it has one, followed by the models that were checked. */
  readonly models?: readonly (SpecificationViewState | undefined)[];
  /** The name of each in the same order, by which links find it even after the report is written again. */
  readonly names?: readonly string[];
  /** The code of a learner's cluster, by the names of its exercises. */
  readonly answers?: { readonly [exercise: string]: string };
}
