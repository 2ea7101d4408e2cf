import type { Remark } from '@synod/checklist/internal';
import type { ConfigWithEvents, ModelChecks } from '@synod/compiler/internal';
import type { Label, StateGraph } from '@synod/spec';
import type { Place, TlaValue } from '@synod/tla';
import type { Conjunct } from '../conjunct.js';
import type { EventFacts } from '../model/event-facts.js';
import type { Obligations } from './obligations.js';
import type { Pattern } from './pattern.js';

/** Explains why a query found no matching transition, or may have missed some. */
export interface NoStepReason {
  /**
   * The membership conditions, such as `b \in Ballot`, that the event's values violate.
   */
  readonly outside: readonly Conjunct[];
  /** Whether there were too many transitions to enumerate. */
  readonly leftOut: boolean;
}

/** An action's signature, as far as the state space provides it. */
export interface ActionSignature {
  /** The names of its parameters; undefined if they are unknown. */
  readonly formals: readonly string[] | undefined;
  /** The number of arguments in its labels; undefined if the labels have no arguments to compare with an event's. */
  readonly arity: number | undefined;
}

/** A transition from a known state: its label and target state ID. */
export interface SpaceStep {
  readonly label: Label;
  readonly to: number;
}

/** A query for transitions. */
export interface StepQuery {
  /** Undefined matches any action. */
  readonly action: string | undefined;
  /** The pattern for each parameter, by position; undefined matches any value. */
  readonly parameters: readonly (Pattern | undefined)[];
  /** Additional labels that match regardless of their parameters, because they identify no action (see `CoarseLabels`). */
  readonly or?: ReadonlySet<string> | undefined;
  /** Patterns for the variables after the step, in order. A space may omit transitions that do not match them. */
  readonly after?: readonly (Pattern | undefined)[] | undefined;
  /** Whether a sample is enough if there are too many transitions to enumerate. */
  readonly some?: boolean | undefined;
}

/**
 * Labels that do not identify an action: the empty label, or the name of the enclosing formula, which TLC uses for some
 * steps. A transition with such a label may belong to any action.
 */
export interface CoarseLabels {
  readonly labels: ReadonlySet<string>;
  /** Whether all transitions have such labels. */
  readonly all: boolean;
}

/**
 * The states and transitions of a specification, from any source. Trace validation searches them for behaviours. State
 * IDs are meaningful only within their space.
 */
export interface StateSpace {
  /** The module name; empty if it is unknown, or if the trace header's `spec` is checked against it elsewhere. */
  readonly name: string;
  /** The name to use in messages if `name` is empty. Default: `the graph`. */
  readonly called?: string;
  readonly variables: readonly string[];
  readonly actions: ReadonlyMap<string, ActionSignature>;
  /** Undefined if every label identifies its action. */
  readonly coarse?: CoarseLabels | undefined;
  readonly initial: readonly number[];
  values(state: number): readonly TlaValue[];
  /** Returns the distinct transitions from a state that match a query. */
  steps(state: number, query: StepQuery): Iterable<SpaceStep>;
  /**
   * Explains why a query found no transition, or may have missed some. Absent if the space enumerates all transitions,
   * instead of testing whether an event's parameters are in the sets that they range over.
   */
  readonly unfound?: ((state: number, query: StepQuery) => NoStepReason) | undefined;
  /** Returns the action's possible argument tuples, in any state, that match the query. */
  parameters(query: StepQuery): Iterable<readonly TlaValue[]>;
  /** Returns the set that one parameter of an action ranges over, if that is known without enumerating transitions. */
  readonly range?: ((action: string, parameter: number) => readonly TlaValue[]) | undefined;
  /** Looks up a parameterless operator as a function of a state. Returns undefined if it is unknown. */
  operator(name: string): ((state: number) => TlaValue) | undefined;
  /** The names of the known operators; undefined if the space has none. */
  readonly operators: readonly string[] | undefined;
  /** The invariants of the model; undefined if they are not known. */
  readonly invariants?: readonly StateInvariant[] | undefined;
}

/**
 * What Synod's own state spaces know beyond the public interface. Every member is optional, so any `StateSpace` is
 * assignable to it.
 */
export interface ExtendedSpace extends StateSpace {
  /** Converts what is logged for a variable, an operator or a parameter, if the space has its own way to read it. */
  readonly interpret?: ((pattern: Pattern, name: string, place: Place) => Pattern) | undefined;
  /** Whether a report should list an enabled step among the results of a query. Default: always. */
  readonly isListed?: ((label: Label, query: StepQuery) => boolean) | undefined;
  /** What the model asks to have checked; undefined if its module and cfg file are not known. */
  readonly checks?: SpaceChecks | undefined;
  /**
   * Returns the properties of the cfg file; undefined if the space cannot evaluate them.
   *
   * @throws InputError if they cannot be compiled
   */
  readonly properties?: (() => readonly SpaceProperty[]) | undefined;
  /**
   * Returns a new state space of the same model without its constraints, with its own state IDs. `onExcluded` receives
   * the constraint whenever that space returns a state or a transition that this one excludes.
   *
   * @throws InputError if the module cannot be compiled
   */
  readonly unconstrained?: ((onExcluded: (by: string) => void) => StateSpace) | undefined;
  /** Adds the labels that no state enables to those of a graph. Undefined if the specification is not known. */
  readonly nextLabels?: ((graph: LabelledStates) => NextLabels) | undefined;
  /** Like `nextLabels`, for the events that a reducer receives. Undefined without a TLA+ module. */
  readonly eventLabels?: ((graph: LabelledStates) => NextLabels) | undefined;
  /** For a definition that encloses other actions, the actions that label its transitions in the complete graph. */
  readonly innerActions?: ((action: string) => ReadonlySet<string> | undefined) | undefined;
  /** Present if the model is too large to enumerate, so that this space is explored on demand. */
  readonly unbounded?: Unbounded | undefined;
  /** The constraints under which TLC exported the graph, if `checks` cannot tell because the module is not known. */
  readonly exportedUnder?: readonly string[] | undefined;
  /** The invariants and properties of a graph's cfg file, if no module is there to define them. */
  readonly namesWithoutModule?: readonly string[] | undefined;
}

/** The states and labels of a state graph, or of a sample of one. */
export type LabelledStates = Pick<StateGraph, 'size' | 'variables' | 'values' | 'labels'>;

/** The steps that the next-state relation ranges over, enabled or not. */
export interface NextLabels {
  readonly labels: readonly Label[];
  /** The actions that may have other labels too. */
  readonly unenumerated: readonly { readonly action: string; readonly reason: string }[];
  /** Finds more labels, outside the ranges that act as guards. Undefined without a TLA+ module. */
  readonly outside?: (() => readonly OutsideLabel[]) | undefined;
}

/** A step that only a range in Next disables. A program must not take it, and may reject it by throwing. */
export interface OutsideLabel extends Label {
  /** The source of that range. */
  readonly range: string;
}

/** What is known about a model that has no complete state graph. */
export interface Unbounded {
  /** The evidence, such as `n keeps growing`. */
  readonly reason: string;
  /** The actions that label steps, whether or not any reachable state enables them. */
  readonly actions: () => readonly string[];
}

/** The checks of a model. Its ASSUMEs were evaluated when it was opened, and none is false. */
export interface SpaceChecks extends ModelChecks {
  readonly config: ConfigWithEvents | undefined;
  /** Undefined without a TLA+ module. */
  readonly events?: EventFacts | undefined;
  readonly assumptions: readonly {
    readonly name: string;
    /** Why it could not be evaluated. */
    readonly error?: string;
    /** Whether that is because a set is infinite, or too large. */
    readonly isInfinite?: boolean;
  }[];
  /** The conjuncts of the specification that may exclude a finite behaviour, but do not affect the state space. */
  readonly ignoredConjuncts?: readonly string[] | undefined;
  /** For an action, another one that its step includes, with the same parameters. `repeatable` counts both as taken. */
  impliedActions?: ReadonlyMap<string, string> | undefined;
  /** The name of the next-state relation. */
  readonly nextName?: string | undefined;
}

/** A PROPERTY, split into the parts that a finite behaviour can violate. Each throws if it cannot be evaluated. */
export interface SpaceProperty {
  readonly name: string;
  readonly initial?: ((state: number) => boolean) | undefined;
  readonly always?: ((state: number) => boolean) | undefined;
  readonly step?: ((from: number, to: number) => boolean) | undefined;
  /** Evaluates the parts that depend on earlier states, such as `[](P => []Q)`. */
  readonly monitor?: PropertyMonitor | undefined;
  /** What these leave unchecked, if anything. It can grow as steps are evaluated. */
  readonly remainder?: { readonly waiver: Remark; readonly reason?: string } | undefined;
}

/** A deterministic automaton that reads the states of a behaviour. */
export interface PropertyMonitor {
  /** Whether it covers all temporal parts of its property. */
  readonly isComplete: boolean;
  readonly start: (state: number) => Obligations;
  readonly next: (obligations: Obligations, from: number, to: number) => Obligations;
}

/** An invariant, evaluated in the states of a space. */
export interface StateInvariant {
  readonly name: string;
  /** @throws SynodError if it cannot be evaluated */
  readonly holds: (state: number) => boolean;
}
