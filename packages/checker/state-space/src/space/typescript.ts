import { type Action, type Label, labelKey, type TransitionSystem } from '@synod/spec';
import { equal, hashOfKey, InputError, key, parseConfig, product, TlaSet, type TlaValue } from '@synod/tla';
import { getOrCreate } from '../memoize.js';
import { entriesOf, matches, type Pattern, traceKey } from './pattern.js';
import type {
  ExtendedSpace,
  SpaceChecks,
  SpaceStep,
  StateInvariant,
  StateSpace,
  StepQuery,
} from './state-space.js';

/** The memory limit for states, by estimate. */
const maxStateBytes = 1_000_000_000;

/** If a sample of the transitions is enough, each action stops after this many argument tuples or transitions. */
const [maxSampledTuples, maxSampledSteps] = [2000, 200];

/** The transitions that match a query, and whether there may be more. */
interface FoundSteps {
  readonly steps: readonly SpaceStep[];
  readonly leftOut: boolean;
}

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
  const matching = createDomainFilter();
  const domains = new WeakMap<StepQuery, readonly (readonly TlaValue[])[]>();
  const domainsOf = (query: StepQuery, { formals }: Action): readonly (readonly TlaValue[])[] =>
    query.action === undefined
      ? formals.map(({ domain }) => domain)
      : getOrCreate(domains, query, () =>
          formals.map(({ domain }, i) => matching(domain, query.parameters[i])),
        );
  const actionsOf = ({ action }: StepQuery): readonly Action[] =>
    system.actions.filter(({ name }) => action === undefined || name === action);
  const isSampled = (query: StepQuery): boolean =>
    query.some === true &&
    actionsOf(query).some(
      (action) =>
        domainsOf(query, action).reduce((tuples, { length }) => tuples * length, 1) > maxSampledSteps,
    );
  function findSteps(state: number, query: StepQuery): FoundSteps {
    const from = states.at(state);
    const steps = new Map<string, SpaceStep>();
    const add = (action: string, parameters: readonly TlaValue[], target: S): void => {
      const [label, to] = [labelOf(action, parameters), states.add(target)];
      steps.set(`${to} ${label.key}`, { label, to });
    };
    const isSample = isSampled(query);
    let leftOut = false;
    if (query.action === undefined && !isSample)
      for (const step of system.next(from)) add(step.action, step.parameters, step.state);
    else {
      for (const action of actionsOf(query)) {
        const maxSteps = steps.size + maxSampledSteps;
        let tuples = 0;
        for (const parameters of product(domainsOf(query, action))) {
          if (isSample && (++tuples > maxSampledTuples || steps.size >= maxSteps)) {
            leftOut = true;
            break;
          }
          for (const target of system.perform(from, action.name, parameters))
            add(action.name, parameters, target);
        }
      }
    }
    return { steps: [...steps.values()], leftOut };
  }
  // Hidden (unlogged) steps reach the same state along many paths, so each state's transitions are cached.
  const results = new WeakMap<StepQuery, Map<number, FoundSteps>>();
  const cachedSteps = (state: number, query: StepQuery): FoundSteps => {
    const byState = getOrCreate(results, query, () => new Map<number, FoundSteps>());
    return getOrCreate(byState, state, () => findSteps(state, query));
  };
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
    steps: (state, query) => cachedSteps(state, query).steps,
    unfound: (state, query) => ({
      outside: [],
      leftOut: isSampled(query) && cachedSteps(state, query).leftOut,
    }),
    parameters: (query) => {
      const action = query.action === undefined ? undefined : actions.get(query.action);
      return action === undefined ? [] : product(domainsOf(query, action));
    },
    range: (action, parameter) => actions.get(action)?.formals[parameter]?.domain ?? [],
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

/** Returns a function that selects the values of a domain that match a pattern, by index if it is a number or a name. */
function createDomainFilter(): (
  domain: readonly TlaValue[],
  pattern: Pattern | undefined,
) => readonly TlaValue[] {
  const indexes = new WeakMap<readonly TlaValue[], ReadonlyMap<string, readonly TlaValue[]>>();
  return (domain, pattern) => {
    if (pattern === undefined) return domain;
    if (pattern.type !== 'whole' || typeof pattern.value === 'object' || pattern.untyped !== undefined)
      return domain.filter((value) => matches(pattern, value));
    const index = getOrCreate(indexes, domain, () => {
      const byKey = new Map<string, TlaValue[]>();
      for (const value of domain) getOrCreate(byKey, traceKey(value), () => []).push(value);
      return byKey;
    });
    return index.get(pattern.key) ?? [];
  };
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
    const candidates = getOrCreate(this.#numbers, this.#hashOfAll(values), () => []);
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
    return getOrCreate(this.#hashes, value, () => {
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
