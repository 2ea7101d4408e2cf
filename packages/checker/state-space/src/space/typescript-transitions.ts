// Evaluates the actions of a TypeScript specification, for the arguments that a query allows.
import type { Action, Label, TransitionSystem } from '@synod/spec';
import { labelKey } from '@synod/spec/internal';
import { product, type TlaValue } from '@synod/tla';
import { matches, type Pattern, traceKey } from './pattern.js';
import { matchesQuery } from './query.js';
import type { SpaceStep, StateSpace, StepQuery } from './state-space.js';

/** If a sample of the transitions is enough, each action stops after this many argument tuples or transitions. */
const [maxSampledTuples, maxSampledSteps] = [2000, 200];

/** The transitions that match a query, and whether there may be more. */
interface FoundSteps {
  readonly steps: readonly SpaceStep[];
  readonly leftOut: boolean;
}

/** The part of a state space that answers queries for transitions. `states` assigns the state IDs. */
export function transitionsOf<S>(
  system: TransitionSystem<S>,
  states: { add(state: S): number; at(state: number): S },
): Pick<StateSpace, 'steps' | 'unfound' | 'parameters' | 'range'> {
  const actions = new Map(system.actions.map((action) => [action.name, action]));
  const labels = new Map<string, Label>();
  const labelOf = (action: string, parameters: readonly TlaValue[]): Label => {
    const name = labelKey(action, parameters);
    return labels.getOrInsertComputed(name, () => ({ action, parameters, key: name }));
  };
  const { actionsOf, domainsOf, isSampled } = createQueryResolver(system);
  function findSteps(state: number, query: StepQuery): FoundSteps {
    const from = states.at(state);
    const steps = new Map<string, SpaceStep>();
    const add = (action: string, parameters: readonly TlaValue[], target: S): void => {
      const [label, to] = [labelOf(action, parameters), states.add(target)];
      steps.set(`${to} ${label.key}`, { label, to });
    };
    const isSample = isSampled(query);
    let leftOut = false;
    if (actions.size === 0 || (query.action === undefined && !isSample)) {
      for (const step of system.next(from))
        if (query.action === undefined || matchesQuery(step, query))
          add(step.action, step.parameters, step.state);
    } else {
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
    const byState = results.getOrInsertComputed(query, () => new Map<number, FoundSteps>());
    return byState.getOrInsertComputed(state, () => findSteps(state, query));
  };
  return {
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
  };
}

/** Finds the actions that a query selects, the values of their parameters, and whether it gets only a sample. */
function createQueryResolver(system: Pick<TransitionSystem, 'actions'>) {
  const matching = createDomainFilter();
  const domains = new WeakMap<StepQuery, readonly (readonly TlaValue[])[]>();
  const domainsOf = (query: StepQuery, { formals }: Action): readonly (readonly TlaValue[])[] =>
    query.action === undefined
      ? formals.map(({ domain }) => domain)
      : domains.getOrInsertComputed(query, () =>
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
  return { actionsOf, domainsOf, isSampled };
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
    const index = indexes.getOrInsertComputed(domain, () => {
      const byKey = new Map<string, TlaValue[]>();
      for (const value of domain) byKey.getOrInsertComputed(traceKey(value), () => []).push(value);
      return byKey;
    });
    return index.get(pattern.key) ?? [];
  };
}
