import { type Action, type Label, labelKey, type TransitionSystem } from '@synod/spec';
import { InputError, key, product, type TlaValue } from '@synod/tla';
import { madeOnce } from '../once.js';
import { matches } from './pattern.js';
import type { SpaceStep, StateInvariant, StateSpace, StepQuestion } from './space.js';

/** How much text of states a space may hold before it gives up: with all that belongs to them, a good gigabyte. */
const mostText = 200_000_000;

/**
 * The states and steps of a specification in TypeScript, found as they are asked for. An action whose parameters
 * are all known is taken alone, so that a trace can be followed where all of a model could not be explored.
 */
export function modelSpace<S>(system: TransitionSystem<S>): StateSpace {
  const states = new States(system);
  const initial = [...new Set(Array.from(system.init(), (state) => states.add(state)))];
  const actions = new Map(system.actions.map((action) => [action.name, action]));
  const labels = new Map<string, Label>();
  const labelOf = (action: string, parameters: readonly TlaValue[]): Label => {
    const name = labelKey(action, parameters);
    return madeOnce(labels, name, () => ({ action, parameters, key: name }));
  };
  const choices = new WeakMap<StepQuestion, readonly (readonly TlaValue[])[]>();
  const choicesOf = (question: StepQuestion, action: Action): readonly (readonly TlaValue[])[] =>
    madeOnce(choices, question, () => parametersFor(question, action));
  // Hidden steps lead to the same states from many: what they can do is found out once.
  const answers = new WeakMap<StepQuestion, Map<number, readonly SpaceStep[]>>();
  function* take(state: number, question: StepQuestion): Iterable<SpaceStep> {
    const from = states.at(state);
    const seen = new Set<string>();
    const once = (label: Label, to: number): boolean => {
      const step = `${to} ${label.key}`;
      if (seen.has(step)) return false;
      seen.add(step);
      return true;
    };
    if (question.action === undefined) {
      for (const step of system.next(from)) {
        const [label, to] = [labelOf(step.action, step.parameters), states.add(step.state)];
        if (once(label, to)) yield { label, to };
      }
      return;
    }
    const action = actions.get(question.action);
    if (action === undefined) return;
    for (const parameters of choicesOf(question, action)) {
      for (const target of system.perform(from, action.name, parameters)) {
        const [label, to] = [labelOf(action.name, parameters), states.add(target)];
        if (once(label, to)) yield { label, to };
      }
    }
  }
  return {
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
    steps(state, question): Iterable<SpaceStep> {
      const found = madeOnce(answers, question, () => new Map<number, readonly SpaceStep[]>());
      return madeOnce(found, state, () => [...take(state, question)]);
    },
    parameters: (question) => {
      const action = question.action === undefined ? undefined : actions.get(question.action);
      return action === undefined ? [] : choicesOf(question, action);
    },
    operator: (name) => operatorOf(system, name, (state) => states.at(state)),
    operators: operatorNames(system),
    invariants: systemInvariants(system, (state) => states.at(state)),
  };
}

/** The invariants of a specification in TypeScript, evaluated in numbered states. */
export function systemInvariants(
  system: TransitionSystem,
  at: (state: number) => unknown,
): readonly StateInvariant[] {
  return system.invariants.map((name) => {
    const value = operatorOf(system, name, at);
    return { name, holds: (state) => value?.(state) === true };
  });
}

/** The values that an action's parameters may take, by what is said of them. */
function parametersFor({ parameters }: StepQuestion, { formals }: Action): readonly (readonly TlaValue[])[] {
  const domains = formals.map(({ domain }, i) => {
    const pattern = parameters[i];
    return pattern === undefined ? domain : domain.filter((value) => matches(pattern, value));
  });
  return [...product(domains)];
}

/** The states met so far, each once. */
class States<S> {
  readonly #system: TransitionSystem<S>;
  readonly #states: S[] = [];
  readonly #values: (readonly TlaValue[])[] = [];
  readonly #numbers = new Map<string, number>();
  #text = 0;

  constructor(system: TransitionSystem<S>) {
    this.#system = system;
  }

  add(state: S): number {
    const values = this.#system.decode(state);
    const text = values.map(key).join('\n');
    const known = this.#numbers.get(text);
    if (known !== undefined) return known;
    this.#text += text.length;
    if (this.#text > mostText) {
      const message = `following the trace takes more memory than there is: ${this.#states.length} states of ${this.#system.name} are possible. Log more of what happens, or give a smaller --max-frontier.`;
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
 * An operator without arguments of a specification in TypeScript, or, `V!chosen`, of one above it, seen through the
 * refinement mapping.
 *
 * @param at the state with a number
 * @returns undefined if there is none of that name
 */
export function operatorOf(
  system: TransitionSystem,
  name: string,
  at: (state: number) => unknown,
): ((state: number) => TlaValue) | undefined {
  const found = system.operators.find((operator) => operator.name === name);
  if (found !== undefined && found.formals.length === 0) return (state) => found.value(at(state), []);
  const mark = name.indexOf('!');
  const refinement = system.refinements.find((candidate) => candidate.name === name.slice(0, mark));
  if (mark < 0 || refinement === undefined) return undefined;
  return operatorOf(refinement.above, name.slice(mark + 1), (state) => refinement.map(at(state)));
}

/** The names of the operators without arguments of a specification and of those above it. */
export function operatorNames(system: TransitionSystem, prefix = ''): readonly string[] {
  const own = system.operators.filter(({ formals }) => formals.length === 0);
  return [
    ...own.map(({ name }) => prefix + name),
    ...system.refinements.flatMap(({ name, above }) => operatorNames(above, `${prefix}${name}!`)),
  ];
}
