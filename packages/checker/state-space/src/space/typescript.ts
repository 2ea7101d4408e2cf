import { type Action, type Label, labelKey, type TransitionSystem } from '@synod/spec';
import { InputError, key, parseConfig, product, type TlaValue } from '@synod/tla';
import { getOrCreate } from '../memoize.js';
import { matches } from './pattern.js';
import type {
  ExtendedSpace,
  SpaceChecks,
  SpaceStep,
  StateInvariant,
  StateSpace,
  StepQuery,
} from './state-space.js';

/** The memory limit, in characters of state text. At this limit, the states take more than 1 GB in total. */
const maxStateChars = 200_000_000;

/**
 * The state space of a TypeScript specification, explored on demand. If a query names an action, only that action is
 * evaluated, with any logged arguments, so a trace can be validated against a model that is too large to enumerate.
 */
export function modelSpace<S>(system: TransitionSystem<S>): StateSpace {
  const states = new StateTable(system);
  const initial = [...new Set(Array.from(system.init(), (state) => states.add(state)))];
  const actions = new Map(system.actions.map((action) => [action.name, action]));
  const labels = new Map<string, Label>();
  const labelOf = (action: string, parameters: readonly TlaValue[]): Label => {
    const name = labelKey(action, parameters);
    return getOrCreate(labels, name, () => ({ action, parameters, key: name }));
  };
  const choices = new WeakMap<StepQuery, readonly (readonly TlaValue[])[]>();
  const choicesOf = (query: StepQuery, action: Action): readonly (readonly TlaValue[])[] =>
    getOrCreate(choices, query, () => parametersFor(query, action));
  // Hidden (unlogged) steps reach the same state along many paths, so each state's transitions are cached.
  const results = new WeakMap<StepQuery, Map<number, readonly SpaceStep[]>>();
  function* generateSteps(state: number, query: StepQuery): Iterable<SpaceStep> {
    const from = states.at(state);
    const seen = new Set<string>();
    const isNew = (label: Label, to: number): boolean => {
      const step = `${to} ${label.key}`;
      if (seen.has(step)) return false;
      seen.add(step);
      return true;
    };
    if (query.action === undefined) {
      for (const step of system.next(from)) {
        const [label, to] = [labelOf(step.action, step.parameters), states.add(step.state)];
        if (isNew(label, to)) yield { label, to };
      }
      return;
    }
    const action = actions.get(query.action);
    if (action === undefined) return;
    for (const parameters of choicesOf(query, action)) {
      for (const target of system.perform(from, action.name, parameters)) {
        const [label, to] = [labelOf(action.name, parameters), states.add(target)];
        if (isNew(label, to)) yield { label, to };
      }
    }
  }
  const space: ExtendedSpace = {
    name: system.name,
    variables: system.variables,
    actions: new Map(
      system.actions.map(({ name, formals }) => [
        name,
        { formals: formals.map((formal) => formal.name), arity: formals.length },
      ]),
    ),
    initial,
    values: (state) => states.values(state),
    steps(state, query): Iterable<SpaceStep> {
      const byState = getOrCreate(results, query, () => new Map<number, readonly SpaceStep[]>());
      return getOrCreate(byState, state, () => [...generateSteps(state, query)]);
    },
    parameters: (query) => {
      const action = query.action === undefined ? undefined : actions.get(query.action);
      return action === undefined ? [] : choicesOf(query, action);
    },
    operator: (name) => operatorOf(system, name, (state) => states.at(state)),
    operators: operatorNames(system),
    invariants: systemInvariants(system, (state) => states.at(state)),
    checks: systemChecks(system),
  };
  return space;
}

/** The checks of a TypeScript specification, as a cfg file would list them. `instantiate` has checked its assumptions. */
export function systemChecks({ invariants, refinements }: TransitionSystem): SpaceChecks {
  const properties = [...new Set(refinements.map(({ name }) => `${name.replace(/\(.*/, '')}!Spec`))];
  const config = { ...parseConfig(''), invariants, properties, checkDeadlock: false };
  return { modules: new Map(), config, assumptions: [] };
}

/** The invariants of a TypeScript specification, evaluated by state ID. */
export function systemInvariants(
  system: TransitionSystem,
  stateAt: (state: number) => unknown,
): readonly StateInvariant[] {
  return system.invariants.map((name) => {
    const value = operatorOf(system, name, stateAt);
    return { name, holds: (state) => value?.(state) === true };
  });
}

/** The argument tuples of an action that match a query. */
function parametersFor({ parameters }: StepQuery, { formals }: Action): readonly (readonly TlaValue[])[] {
  const domains = formals.map(({ domain }, i) => {
    const pattern = parameters[i];
    return pattern === undefined ? domain : domain.filter((value) => matches(pattern, value));
  });
  return [...product(domains)];
}

/** Interns the states seen so far. */
class StateTable<S> {
  readonly #system: TransitionSystem<S>;
  readonly #states: S[] = [];
  readonly #values: (readonly TlaValue[])[] = [];
  readonly #numbers = new Map<string, number>();
  #chars = 0;

  constructor(system: TransitionSystem<S>) {
    this.#system = system;
  }

  add(state: S): number {
    const values = this.#system.decode(state);
    const text = values.map(key).join('\n');
    const existing = this.#numbers.get(text);
    if (existing !== undefined) return existing;
    this.#chars += text.length;
    if (this.#chars > maxStateChars) {
      const message = `not enough memory to validate the trace: ${this.#states.length} states of ${this.#system.name} are candidates. Log more actions or state, or reduce --max-frontier.`;
      throw new InputError('limit', message);
    }
    this.#numbers.set(text, this.#states.length);
    this.#values.push(values);
    return this.#states.push(state) - 1;
  }

  at(state: number): S {
    return this.#states[state] as S;
  }

  values(state: number): readonly TlaValue[] {
    return this.#values[state] as readonly TlaValue[];
  }
}

/**
 * Looks up a parameterless operator of a TypeScript specification. A name such as `V!chosen` refers to an abstract
 * specification, through the refinement mapping.
 *
 * @param stateAt looks up a state by its ID
 * @returns undefined if there is no such operator
 */
export function operatorOf(
  system: TransitionSystem,
  name: string,
  stateAt: (state: number) => unknown,
): ((state: number) => TlaValue) | undefined {
  const definition = system.operators.find((operator) => operator.name === name);
  if (definition !== undefined && definition.formals.length === 0)
    return (state) => definition.value(stateAt(state), []);
  const separator = name.indexOf('!');
  const refinement = system.refinements.find((candidate) => candidate.name === name.slice(0, separator));
  if (separator < 0 || refinement === undefined) return undefined;
  return operatorOf(refinement.above, name.slice(separator + 1), (state) => refinement.map(stateAt(state)));
}

/** The names of the parameterless operators of a specification and of those that it refines. */
export function operatorNames(system: TransitionSystem, prefix = ''): readonly string[] {
  const parameterless = system.operators.filter(({ formals }) => formals.length === 0);
  return [
    ...parameterless.map(({ name }) => prefix + name),
    ...system.refinements.flatMap(({ name, above: abstractSystem }) =>
      operatorNames(abstractSystem, `${prefix}${name}!`),
    ),
  ];
}
