import { EvaluationError, key, TlaSet } from '@synod/tla';
import type { Engine, EngineProperty, StatePredicate, StepPredicate } from '../engine.js';

/** The checks to make while exploring. */
export interface CheckOptions {
  readonly invariants?: boolean | undefined;
  readonly properties?: boolean | undefined;
  /** A state without a step; unless given, what the cfg file says. */
  readonly deadlock?: boolean | undefined;
  /** A definition that is looked for: the first state where it is TRUE, or a set with elements, ends the exploration. */
  readonly until?: string | undefined;
}

/** A rule that a state or a step breaks. */
export interface Complaint {
  readonly type: 'invariant' | 'property';
  readonly name: string;
  /** For a property: whether it is broken initially, in a state, or by the last step. */
  readonly part: 'initial' | 'always' | 'step';
}

/** A state that was looked for. */
export interface Reached {
  readonly type: 'reached';
  readonly name: string;
}

interface StateCheck {
  readonly complaint: Complaint | Reached;
  readonly holds: StatePredicate['holds'];
}

export interface Checks extends Pick<Engine, 'constraints' | 'actionConstraints'> {
  readonly deadlock: boolean;
  /** Of initial states. */
  readonly initial: readonly StateCheck[];
  /** Of other states that have not been seen. */
  readonly always: readonly StateCheck[];
  /** Of every step, also to states that have been seen. */
  readonly step: readonly { readonly complaint: Complaint; readonly holds: StepPredicate['holds'] }[];
}

/** Options for states that were checked already. */
export const noChecks: CheckOptions = { invariants: false, properties: false };
/** Parts of an engine that leaves nothing out. */
export const noConstraints: Pick<Engine, 'constraints' | 'actionConstraints'> = {
  constraints: [],
  actionConstraints: [],
};

export function checksOf(engine: Engine, options: CheckOptions = {}): Checks {
  const { constraints, actionConstraints } = engine;
  const { invariants = true, properties = true, deadlock = engine.checkDeadlock, until } = options;
  const saidBy = <Part extends Complaint['part']>(
    part: Part,
  ): { complaint: Complaint; holds: NonNullable<EngineProperty[Part]> }[] =>
    (properties ? engine.properties : []).flatMap(({ name, [part]: holds }) =>
      holds === undefined ? [] : [{ complaint: { type: 'property', name, part }, holds }],
    );
  const always: readonly StateCheck[] = [
    ...(invariants ? engine.invariants : []).map(({ name, holds }) => ({
      complaint: { type: 'invariant', name, part: 'always' } as const,
      holds,
    })),
    ...saidBy('always'),
    ...(until === undefined ? [] : [isMissing(engine, until)]),
  ];
  const initial = [...always, ...saidBy('initial')];
  return { deadlock, initial, always, step: saidBy('step'), constraints, actionConstraints };
}

/** @throws EvaluationError where a definition that is looked for is neither TRUE nor FALSE nor a set */
function isMissing(engine: Engine, name: string): StateCheck {
  const operator = engine.operator(name);
  if (operator === undefined) throw new Error(`${engine.name} has no definition ${name} of a state`);
  const holds: StateCheck['holds'] = (states, at) => {
    const value = operator.value(states, at, []);
    if (value instanceof TlaSet) return value.elements.length === 0;
    if (typeof value === 'boolean') return !value;
    const message = `${name} is looked for, but it is neither TRUE nor FALSE nor a set: ${key(value)}`;
    throw new EvaluationError(message);
  };
  return { complaint: { type: 'reached', name }, holds };
}
