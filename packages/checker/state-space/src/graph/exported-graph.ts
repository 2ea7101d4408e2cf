import type { StateGraph } from '@synod/spec';
import type { Chunks, TlaValue } from '@synod/tla';
import type { OptionKinds } from '@synod/tla/internal';

/** The file formats that hold a graph. They are detected from the start of the file. */
export type GraphKind =
  /** TLC's `-dump dot,… FILE`. */
  | 'dot'
  /** TLC's `-dump FILE`: states without transitions. */
  | 'dump'
  /** Lines `<<"S", …>>` and `<<"T", …>>` that a specification printed. */
  | 'transitions'
  /** TLC's console output, containing an error trace. */
  | 'output'
  /** Synod's state graph format, with one line per state and per transition. */
  | 'ndjson'
  /** Synod's state graph format as one JSON document. */
  | 'json'
  /** `-dumpTrace json FILE` of newer TLC versions. It can be distinguished from `json` only after parsing. */
  | 'error-trace';

/** A graph file, and any additional information about it. */
export interface GraphSource {
  /** The uncompressed content. */
  readonly chunks: Chunks;
  /** The file's name, for messages. */
  readonly file?: string | undefined;
  /** The name of the graph's module. */
  readonly module?: string | undefined;
  /** The order of the variables. Default: sorted by name, because TLC's order differs between versions. */
  readonly variables?: readonly string[] | undefined;
  /** The action and arguments of each label, if Synod generated the labels when it exported the graph with TLC. */
  readonly labels?: ReadonlyMap<string, ParsedLabel> | undefined;
  /** The names of model values, for formats that cannot distinguish them from strings. */
  readonly modelValues?: ReadonlySet<string> | undefined;
  /** TLC's counts for the run that wrote the file. A graph with different counts is rejected. */
  readonly counts?: RunCounts | undefined;
}

/** An action and its arguments. */
export interface ParsedLabel {
  readonly action: string;
  readonly parameters: readonly TlaValue[];
}

/** The statistics of a complete TLC run. */
export interface RunCounts {
  /** Distinct states. */
  readonly distinct: number;
  /** Distinct initial states plus generated transitions. Undefined if constraints exclude any of them. */
  readonly generated?: number | undefined;
  /** Distinct initial states. */
  readonly initial?: number | undefined;
}

/** A parsed graph, with flags for the information that its file provided. */
export interface ExportedGraph {
  readonly kind: GraphKind;
  /** An unlabelled transition has the action `''`. */
  readonly graph: StateGraph;
  readonly known: GraphKnowledge;
  /** The parameter names of each action, if the file has them. */
  readonly formals: ReadonlyMap<string, readonly string[]>;
  /** The behaviours of an error trace. TLC prints several if it continues after an error. */
  readonly behaviours: readonly Behaviour[];
  /** A message for each part that was omitted or could not be read. */
  readonly warnings: readonly string[];
}

/** Flags for the information that a graph file provides, which depends on its format. */
export interface GraphKnowledge {
  /** Whether the initial states are known. */
  readonly initial: boolean;
  /** Whether the transitions are known. */
  readonly steps: boolean;
  /** Whether the file records action parameters. If false, an empty parameter list may mean that they are unknown. */
  readonly parameters: boolean;
  /** Whether the values are exact. False for a JSON error trace, where sets become tuples. */
  readonly values: boolean;
  /** Whether the numbers of states and transitions match TLC's counts for a complete run. */
  readonly complete: boolean;
}

/** A sequence of states that a specification allows. */
export interface Behaviour {
  /** State IDs in the graph. */
  readonly states: readonly number[];
  /** For a lasso, the index in `states` at which the cycle starts; the last index if it ends in stuttering. */
  readonly loop: number | undefined;
}

export const graphSourceKinds: OptionKinds<GraphSource> = {
  chunks: 'any',
  file: 'string',
  module: 'string',
  variables: 'strings',
  labels: 'object',
  counts: 'object',
  modelValues: 'object',
};
