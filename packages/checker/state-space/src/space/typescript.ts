import { type TransitionSystem } from '@synod/spec';
import { equal, InputError, key, parseConfig, TlaSet, type TlaValue } from '@synod/tla';
import { hashOfKey } from '@synod/tla/internal';
import { entriesOf } from './pattern.js';
import type { ExtendedSpace, SpaceChecks, StateInvariant, StateSpace } from './state-space.js';
import { transitionsOf } from './typescript-transitions.js';

/** The memory limit for states, by estimate. */
const maxStateBytes = 1_000_000_000;

/**
 * The state space of a TypeScript specification, explored on demand. If a query names an action, only that action is
 * evaluated, with any logged arguments, so a trace can be validated against a model that is too large to enumerate.
 */
export function modelSpace<S>(system: TransitionSystem<S>): StateSpace {
  const states = new StateTable(system);
  const initial = [...new Set(Array.from(system.init(), (state) => states.add(state)))];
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
    ...transitionsOf(system, states),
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

/** Interns the states seen so far. It hashes them, because their text would grow with the length of the trace. */
class StateTable<S> {
  readonly #system: TransitionSystem<S>;
  readonly #states: S[] = [];
  readonly #values: (readonly TlaValue[])[] = [];
  readonly #numbers = new Map<number, number[]>();
  readonly #hashes = new WeakMap<object, number>();
  #bytes = 0;

  constructor(system: TransitionSystem<S>) {
    this.#system = system;
  }

  add(state: S): number {
    const values = this.#system.decode(state);
    const candidates = this.#numbers.getOrInsertComputed(this.#hashOfAll(values), () => []);
    const existing = candidates.find((id) =>
      this.values(id).every((value, i) => isSame(value, values[i] as TlaValue)),
    );
    if (existing !== undefined) return existing;
    // A step copies the arrays of the sets that it changes, and shares their elements.
    this.#bytes += values.reduce(
      (sum: number, value) => sum + (value instanceof TlaSet ? 16 * value.size : 0),
      1500,
    );
    if (this.#bytes > maxStateBytes) {
      const message = `not enough memory to validate the trace: ${this.#states.length} states of ${this.#system.name} are candidates. Log more actions or state, or reduce --max-frontier.`;
      throw new InputError('limit', message);
    }
    candidates.push(this.#states.length);
    this.#values.push(values);
    return this.#states.push(state) - 1;
  }

  at(state: number): S {
    return this.#states[state] as S;
  }

  values(state: number): readonly TlaValue[] {
    return this.#values[state] as readonly TlaValue[];
  }

  #hashOfAll(values: readonly TlaValue[]): number {
    let hash = 0;
    for (const value of values) hash = (Math.imul(hash, 0x01000193) + this.#hashOf(value)) & 0x3fffffff;
    return hash;
  }

  #hashOf(value: TlaValue): number {
    if (typeof value !== 'object') return hashOfKey(key(value));
    if (value instanceof TlaSet) return value.hash;
    return this.#hashes.getOrInsertComputed(value, () => {
      const { values } = entriesOf(value);
      this.#bytes += 8 * values.length;
      return this.#hashOfAll(values);
    });
  }
}

/** Like `equal`, but does not build the text of a set. */
function isSame(a: TlaValue, b: TlaValue): boolean {
  if (a === b || !(a instanceof TlaSet && b instanceof TlaSet)) return equal(a, b);
  return a.size === b.size && a.keys.every((element, i) => element === b.keys[i]);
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
