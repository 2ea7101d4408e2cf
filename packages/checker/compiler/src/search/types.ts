import type { EvaluationError, TlaValue } from '@synod/tla';
import type { Engine } from '../engine.js';
import type { CheckOptions, CheckViolation, GoalReached } from './checks.js';
import type { TimeLimit } from './deadline.js';
import type { MemoryLimit } from './memory.js';
import type { ExploredGraph } from './state-graph.js';

/** The result of exploring a compiled model. */
export interface EngineExploration {
  readonly ending: Ending;
  /** The number of distinct states that satisfy CONSTRAINT, as TLC counts them. */
  readonly distinct: number;
  /** The number of generated states, including duplicates. It equals TLC's count unless `uncounted` is present. */
  readonly generated: number;
  /** The number of generated steps for each of `Engine.actionPaths`. */
  readonly actionSteps?: readonly number[];
  /** The reasons why `generated` may differ from TLC's count. */
  readonly uncounted?: readonly string[];
  /** Warnings about likely errors that the search encountered. */
  readonly warnings?: readonly string[];
  /**
   * The number of breadth-first levels, counting the initial states as the first. With `depthFirst`, the number of
   * states on the longest path that the search took.
   */
  readonly depth: number;
  /** With `depthFirst`: present if some state was not found by a shortest path, so `depth` may not be the diameter. */
  readonly hasNonMinimalLevels?: true;
  /** Present if the search replayed learned deltas instead of evaluating most states. Only its speed depends on that. */
  readonly usedLearnedDeltas?: true;
  /** The maximum number of threads in use. */
  readonly threads: number;
  /** The memory that the seen set occupies, in bytes. */
  readonly bytes: number;
  /** The limit that the search reached, if it ran out of memory. */
  readonly memoryLimit?: MemoryLimit;
  /** The size of the queue (unexpanded states) when `TLCSet("exit", TRUE)` stopped the search. */
  readonly left?: number;
  /** The names of the temporal properties that the search has already decided: those that read `TLCGet("queue")`. */
  readonly judged?: readonly string[];
  /** With the option `sampleSize`: states from all levels of a complete search. */
  readonly sample?: readonly PathState[] | undefined;
  /** The names of the `Engine.probes` that a state or a step violates. Absent unless all of them were decided. */
  readonly witnessed?: ReadonlySet<string> | undefined;
  /** After a complete search: whether each of `Engine.possibilities` has a witness, or the reason why that is unknown. */
  readonly possible?: ReadonlyMap<string, boolean | string> | undefined;
  /** For trace validation: the number of states that were found but not expanded. */
  readonly queued?: number;
  /** For trace validation: the path to the last state found at the deepest level. */
  readonly furthest?: () => readonly PathState[];
  /** For trace validation: up to `count` of the states with the highest score, the most recently found first. */
  readonly highest?: (
    score: (state: PathState, level: number) => number,
    count: number,
  ) => readonly {
    readonly state: PathState;
    readonly level: number;
    readonly path: () => readonly PathState[];
  }[];
  /** The registers that `TLCSet` wrote, for POSTCONDITION. */
  readonly registers?: ReadonlyMap<string, TlaValue>;
  /** The state graph, if `steps` was set and the search is complete. */
  readonly graph?: ExploredGraph;
  /**
   * Builds the graph found so far, if `steps` was set, the model has no side effects, and a limit or the signal ended
   * the search. Its states and steps are the model's, but its engine may have been interrupted in an evaluation, so
   * confirm with another engine whatever it evaluates.
   */
  readonly partialGraph?: () => ExploredGraph;
}

/** The outcome of a search. Only `complete` means that the checked properties hold. */
export type Ending =
  | { readonly type: 'complete' }
  /** There are more states than {@link EngineExploreOptions.limit}. */
  | { readonly type: 'limit' }
  /** The states need more than {@link EngineExploreOptions.memory}, or their values more than the heap holds. */
  | { readonly type: 'memory' }
  | { readonly type: 'cancelled' }
  /** An ASSUME is FALSE, so nothing was explored. */
  | { readonly type: 'assumption'; readonly name: string }
  /** From `simulateEngine` only: the random walks found no violation. Unvisited states may still have one. */
  | { readonly type: 'walked' }
  /** The goal named by `until` was reached. */
  | (GoalReached & { readonly path: readonly PathState[] })
  | (CheckViolation & { readonly path: readonly PathState[] })
  | { readonly type: 'deadlock'; readonly path: readonly PathState[] }
  /** An evaluation error in the last state of the path, or in a step from it. */
  | {
      readonly type: 'error';
      readonly error: EvaluationError;
      readonly path: readonly PathState[];
      /** The message of a failed Assert. This is a violation, and not an error in the specification. */
      readonly assertion?: string;
      /** The ASSUME that was being evaluated, if any. */
      readonly assumption?: string;
    };

/** A state of a counterexample: the values of the variables, in declaration order. */
export type PathState = readonly TlaValue[];

/** The part of AbortSignal that is used, declared here so that neither Node nor DOM types are needed. */
export interface StopSignal {
  readonly aborted: boolean;
  addEventListener(type: 'abort', listener: () => void): void;
  removeEventListener(type: 'abort', listener: () => void): void;
}

export interface EngineExploreOptions extends TimeLimit {
  /** The checks to run. The default is all of them. */
  readonly check?: CheckOptions;
  /**
   * Expands the most recently found state first, as TLC does with `StateDeque`. Counterexamples are then not the
   * shortest. The search uses one thread, and cannot be combined with `steps`.
   */
  readonly depthFirst?: boolean | undefined;
  /** Records the state graph, at 4 bytes per transition. Stuttering steps are omitted. */
  readonly steps?: boolean | undefined;
  /**
   * With `steps`, receives the graph found so far, at the end of a level: first at 100,000 states, then whenever the
   * state count has grown eightfold. Returning false cancels the search. It is not called for a model with side effects.
   */
  readonly onPartialGraph?: ((graph: ExploredGraph) => boolean) | undefined;
  /** Provides `queued`, `furthest` and `highest`, which keep the states in memory. A model with side effects always has them. */
  readonly keepStates?: boolean;
  /** The most states to return in `sample`. */
  readonly sampleSize?: number | undefined;
  /** Stops the search once it has found more states than this. */
  readonly limit?: number;
  /** The memory limit for the seen set and its values, in bytes. It also scales the caches. The default is half of the machine's memory. */
  readonly memory?: number;
  /** The size of the values that count toward `memory` if the engine does not memoize. By default none do. */
  readonly valueBytes?: () => number;
  /** Cancels the search. The result has the counts so far. */
  readonly signal?: StopSignal;
  /** Called several times per second. */
  readonly onProgress?: (progress: ExplorationProgress) => void;
  /** Receives the output of `Print` and `PrintT`, each time they are evaluated. */
  readonly onPrint?: (text: string) => void;
  /** Worker threads for a large search. The result does not depend on them. */
  readonly threads?: ThreadOptions;
}

export interface ExplorationProgress {
  readonly distinct: number;
  readonly generated: number;
  readonly depth: number;
  /** The size of the frontier: states that have not been expanded yet. */
  readonly queue: number;
  /** As in {@link EngineExploration}. */
  readonly threads?: number;
  readonly bytes?: number;
}

export interface ThreadOptions {
  /** The number of threads, including the main one. */
  readonly count: number;
  /**
   * The URL of a module that exports a `LoadEngine` named `load`. Each worker calls it with a clone of `from`.
   */
  readonly module: string;
  readonly from: unknown;
  /**
   * The threshold, in distinct states, at which the workers start. By default they start once the estimated remaining time
   * is long enough to repay their warm-up. With 0, no state is expanded until they are ready.
   */
  readonly worth?: number;
}

/** Creates an engine in any thread. The engines of all threads must use the same state encoding. */
export type LoadEngine = (from: unknown) => Engine | Promise<Engine>;
