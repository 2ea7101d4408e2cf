import type { EvaluationError, TlaValue } from '@synod/tla';
import type { Engine } from '../engine.js';
import type { CheckOptions, Complaint, Reached } from './checks.js';
import type { FoundGraph } from './found-steps.js';
import type { TimeLimit } from './in-time.js';

/** The result of exploring a compiled model. */
export interface EngineExploration {
  readonly ending: Ending;
  /** States, as TLC counts them: those within CONSTRAINT, each once. */
  readonly distinct: number;
  /** Initial states and successors, each as often as it was found: TLC's own figure, unless `uncounted` is there. */
  readonly generated: number;
  /** Why it is not known how often TLC finds them, a sentence each. */
  readonly uncounted?: readonly string[];
  /** Likely mistakes that were met on the way, a sentence each. */
  readonly warnings?: readonly string[];
  /** The levels of the search, the initial states being the first. */
  readonly depth: number;
  /** How many threads worked at the most. */
  readonly threads: number;
  /** The memory of the states and of the table that finds them. */
  readonly bytes: number;
  /** How many states were left when `TLCSet("exit", TRUE)` ended the search. */
  readonly left?: number;
  /** The properties beyond single steps that were judged already: those that ask how many states wait. */
  readonly judged?: readonly string[];
  /** The way to the state that was found last, for specifications that read a log: it is the furthest. */
  readonly furthest?: () => readonly PathState[];
  /** For specifications that read a log: up to `count` of the states with the highest score, the last one found first. */
  readonly highest?: (
    score: (state: PathState, level: number) => number,
    count: number,
  ) => readonly {
    readonly state: PathState;
    readonly level: number;
    readonly path: () => readonly PathState[];
  }[];
  /** The values that `TLCSet` has put somewhere, for POSTCONDITION. */
  readonly registers?: ReadonlyMap<string, TlaValue>;
  /** If steps were asked for, and all are there. */
  readonly graph?: FoundGraph;
}

/** How it ended. Only `complete` says that what was checked holds. */
export type Ending =
  | { readonly type: 'complete' }
  /** There are more states than {@link EngineExploreOptions.limit}. */
  | { readonly type: 'limit' }
  /** They need more than {@link EngineExploreOptions.memory}. */
  | { readonly type: 'memory' }
  | { readonly type: 'cancelled' }
  /** An ASSUME is FALSE: nothing was explored. */
  | { readonly type: 'assumption'; readonly name: string }
  /** Random walks met nothing wrong, and that says nothing of other states: of `simulateEngine` only. */
  | { readonly type: 'walked' }
  /** The state that was looked for. */
  | (Reached & { readonly path: readonly PathState[] })
  | (Complaint & { readonly path: readonly PathState[] })
  | { readonly type: 'deadlock'; readonly path: readonly PathState[] }
  /** A rule of TLA+ is broken: in the last state of the path, or by a step from it. */
  | {
      readonly type: 'error';
      readonly error: EvaluationError;
      readonly path: readonly PathState[];
      /** The message of an Assert that is FALSE there: no rule is broken then, but something does not hold. */
      readonly assertion?: string;
      /** The ASSUME that was being evaluated, if it was one. */
      readonly assumption?: string;
    };

/** A state on a shortest path: the values of the variables. */
export type PathState = readonly TlaValue[];

/** An AbortSignal, said so that no types of Node or of a browser are needed. */
export interface StopSignal {
  readonly aborted: boolean;
  addEventListener(type: 'abort', listener: () => void): void;
  removeEventListener(type: 'abort', listener: () => void): void;
}

export interface EngineExploreOptions extends TimeLimit {
  /** The checks to make (default: all). */
  readonly check?: CheckOptions;
  /** Keeps all steps to other states: 4 bytes for each. */
  readonly steps?: boolean | undefined;
  /**
   * With `steps`, is given the graph found so far, at the end of a level: first at 100,000 states, then whenever their number has grown
   * eightfold. Returning false cancels the exploration. It is not called for a model with side effects.
   */
  readonly onPartialGraph?: ((graph: FoundGraph) => boolean) | undefined;
  /** Ends the exploration when more states than this have been found. */
  readonly limit?: number;
  /** The most bytes for states: unless given, half of the machine's memory. */
  readonly memory?: number;
  /** Ends the exploration: what was found until then is given. */
  readonly signal?: StopSignal;
  /** Called some times a second. */
  readonly onProgress?: (progress: ExplorationProgress) => void;
  /** Is given what `Print` and `PrintT` print meanwhile, each time that they are evaluated. */
  readonly onPrint?: (text: string) => void;
  /** More threads than this one, for what is large. What is found does not depend on them. */
  readonly threads?: ThreadOptions;
}

export interface ExplorationProgress {
  readonly distinct: number;
  readonly generated: number;
  readonly depth: number;
  /** States that have not been expanded. */
  readonly queue: number;
}

export interface ThreadOptions {
  /** How many there are, this one included. */
  readonly count: number;
  /** The URL of a module, whose {@link LoadEngine} `load` makes the engine again from what can be cloned. */
  readonly module: string;
  readonly from: unknown;
  /** They are started when there are so many states; unless given, when the search has used three seconds of a processor. With 0 they are waited for. */
  readonly worth?: number;
}

/** Makes an engine, in whatever thread: its words are the same in all. */
export type LoadEngine = (from: unknown) => Engine | Promise<Engine>;
