import type { TlaValue } from '@synod/tla';

/**
 * The value of each variable. Numbers, strings, booleans, records and tuples are plain JavaScript values. `key(value)` from `synod/tla`
 * formats any value as TLA+ text.
 */
export type State = { readonly [variable: string]: TlaValue };

/** A behaviour of the model: a counterexample, a witness, or the path to an evaluation error. */
export interface Trace {
  /** The states in order, starting with an initial state. Empty if no state is involved, as with a false `ASSUME`. */
  readonly steps: readonly TraceStep[];
  /** Present if the behaviour is infinite (a lasso), as in a liveness violation. */
  readonly loop?: Loop | undefined;
  /** Up to four subformulas that are false at the end of the trace and cause the violation. */
  readonly falseConditions: readonly FalseCondition[];
  /** For a step or an initial state that violates a refinement. */
  readonly abstractStep?: {
    /** The closest abstract action, such as `VoteFor(a, 1, v)`. `falseConditions` starts with its false conjuncts. */
    readonly action: string;
    /** Whether the step has the effect of that action, so that only guards are false. */
    readonly hasEffect: boolean;
    readonly message: string;
    /** The concrete action or initial predicate, if it can be located. */
    readonly place?: { readonly file: string; readonly line: number } | undefined;
  };
  /** For a deadlock: up to 20 actions, starting with those that pass the most guards in the last state. */
  readonly disabledActions?: readonly DisabledAction[] | undefined;
  /** The number of actions that `disabledActions` leaves out. */
  readonly omittedActions?: number | undefined;
  /** For a trace specification: the first record of its log that no step matches. `falseConditions` says why. */
  readonly unmatched?: UnmatchedLine | undefined;
  /** With a cursor for each node: the next records of the other logs. Any of them may be the wrong one instead. */
  readonly alsoUnmatched?: readonly (UnmatchedLine & Pick<Trace, 'falseConditions'>)[] | undefined;
  /** With `unmatched` and `loop`: the behaviour that leads up to that record, and to which `falseConditions` refers. */
  readonly prefix?: readonly TraceStep[] | undefined;
  /** For a trace specification that fails for another reason: the last record that the steps have consumed. */
  readonly lastMatched?: UnmatchedLine | undefined;
  /** After an evaluation error or a failed Assert: the next record of each log, which a failing step may have read. */
  readonly nextRecords?: readonly UnmatchedLine[] | undefined;
}

/** An action that can take no step. An action with several disjuncts may have an entry for each. */
export interface DisabledAction {
  readonly name: string;
  /** Its first false guard, for the parameters that pass the most guards. Empty if that guard could not be determined. */
  readonly falseConditions: readonly FalseCondition[];
}

/** A state of a trace, and the action that led to it. */
export interface TraceStep {
  /** The action with its arguments, such as `Phase1a(0)`. Undefined for the initial state, and if the action could not be identified. */
  readonly action: string | undefined;
  readonly state: State;
  /** Present if the cfg file has an `ALIAS`. */
  readonly alias?: Alias | undefined;
}

/** A state as the cfg file's `ALIAS` presents it. */
export interface Alias {
  /** The fields of the alias, or the state itself if the alias is not a record or cannot be evaluated. */
  readonly state: State;
  /** The error, if the alias cannot be evaluated in this state. */
  readonly error?: string | undefined;
}

/** How an infinite behaviour continues after the last step of its trace. */
export interface Loop {
  /** The index into `steps` of the state that follows the last one. The steps from there on repeat forever. */
  readonly start: number;
  /** True if the behaviour stays in its last state forever. `start` is then the last index. */
  readonly stuttering: boolean;
  /** The action that leads from the last state back to `start`. */
  readonly action: string | undefined;
  /** Why this behaviour violates the property, one sentence each. The sentences number states from 1. */
  readonly reasons: readonly string[];
}

/** A subformula that is false, and its location. */
export interface FalseCondition {
  /** The source text of the subformula. */
  readonly text: string;
  readonly file: string;
  /** Counted from 1. */
  readonly line: number;
  /** The values of the bound variables for which it is false, as TLA+ text. */
  readonly bindings: { readonly [name: string]: string };
  /** A short additional explanation. */
  readonly note?: string;
}

/** A record in the log of a trace specification. */
export interface UnmatchedLine {
  /** The name of the definition that holds the log. */
  readonly log: string;
  /** The position of the record in the log, counted from 1. */
  readonly index?: number;
  /** Undefined if the specification has computed the record. */
  readonly file?: string | undefined;
  /** The line in `file`, counted from 1. Without a file, it equals `index`. */
  readonly line: number;
  /** The length of the log. */
  readonly lines: number;
  /** The event on that line, as TLA+ text. */
  readonly event: string;
}
