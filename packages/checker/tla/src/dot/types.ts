import type { Place } from '../error.js';
import type { ReadOptions } from '../text/chunks.js';
import type { DotEdgeKind } from './statement.js';

/** A node's attributes other than its id and state. */
export interface DotNode {
  /** The node's label if it differs from the state, which happens with ALIAS. */
  readonly alias: string | undefined;
  /** Whether a CONSTRAINT excludes the state. TLC prints such states only with its `constrained` option. */
  readonly outside: boolean;
  readonly place: Place;
}

/** Callbacks of {@link readDot}. An edge may be reported before its target node. */
export interface DotHandler {
  /** Called once for each state. Pass `text` to `stateReader` or `parseState`. */
  node(id: string, text: string, initial: boolean, attributes: DotNode): void;
  /**
   * Called for each edge in the file, that is, for every successor that TLC generated. `label` is the action's name,
   * with its arguments in parentheses if TLC printed them. It is undefined without TLC's `actionlabels` option.
   */
  edge(from: string, to: string, label: string | undefined, kind: DotEdgeKind): void;
}

/** Options of {@link readDot}. */
export interface DotOptions extends ReadOptions {
  /** TLC's statistics for the run, if known. A graph with different counts is rejected. */
  readonly counts?: DotCounts | undefined;
  /** Accepts a graph whose initial states are printed only through an ALIAS. By default it is rejected. */
  readonly alias?: boolean | undefined;
}

/** The statistics at the end of TLC's output. */
export interface DotCounts {
  /** Distinct states. */
  readonly distinct: number;
  /** States generated, including initial states. Omit it if the model has constraints. */
  readonly generated?: number | undefined;
}

/** A summary of the file. */
export interface DotSummary {
  /** The TLC version that wrote the file: a 1.7 release, or a later development build (`head`). */
  readonly writer: '1.7' | 'head';
  readonly nodes: number;
  readonly initial: number;
  /** The number of edges, not counting stuttering edges and edges that a constraint excludes. */
  readonly edges: number;
  readonly stuttering: number;
  /** The number of states that a constraint excludes. */
  readonly outside: number;
  /** The number of edges that a constraint excludes. */
  readonly excluded: number;
  /** The number of states without outgoing edges. If TLC checked for deadlock, these states were never expanded. */
  readonly terminal: number;
}
