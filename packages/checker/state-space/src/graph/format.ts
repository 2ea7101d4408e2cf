// Synod's state graph format, version 1. As NDJSON it has a header, one line per state and one line per transition. See
// docs/reference/state-graph-format.md.

/** The first line. */
export interface GraphHeader {
  readonly graph: 1;
  readonly module?: string;
  readonly variables: readonly string[];
  readonly states: number;
  /** The number of initial states, or null if unknown. */
  readonly initial: number | null;
  /** The number of transitions, or null if unknown. */
  readonly steps: number | null;
  /** Whether the file records action parameters. If false, a missing `params` may mean that they are unknown. */
  readonly parameters: boolean;
  /** Whether the values are exact. False for a graph from a TLC JSON error trace, where sets become tuples. */
  readonly exact: boolean;
  /** Whether the numbers of states and transitions match TLC's counts for a complete run. */
  readonly complete: boolean;
  /** The strings that denote model values. */
  readonly modelValues: readonly string[];
  /** The parameter names of each action, where known. */
  readonly formals?: { readonly [action: string]: readonly string[] };
  /** For an error trace, its state IDs in order and, for a lasso, the index at which the cycle starts. */
  readonly behaviours?: readonly { readonly states: readonly number[]; readonly loop?: number }[];
}
