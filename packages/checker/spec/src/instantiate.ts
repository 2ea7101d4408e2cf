import { equal, InputError, product, TlaSet, type TlaValue } from '@synod/tla';
import { unchecked } from './call.js';
import { checkedStates, checkedSteps } from './checked.js';
import { type Constants } from './constants.js';
import { explainMistake, stateProblem } from './mistakes.js';
import {
  type Formals,
  labelKey,
  type OperatorDefinition,
  type RefinementDefinition,
  type Specification,
  type Step,
  type Vocabulary,
} from './specification.js';
import type { Formal, Operator, Refinement, TransitionSystem } from './transition-system.js';

/**
 * Binds the constants of a specification, and returns the transition system of that bounded model.
 *
 * @throws InputError if the constants are invalid for the specification
 */
export function instantiate<K, S>(
  specification: Specification<K, S, Vocabulary>,
  assignment: Constants,
): TransitionSystem<S> {
  return bind(specification, specification.constants(assignment));
}

function bind<K, S>(specification: Specification<K, S, Vocabulary>, constants: K): TransitionSystem<S> {
  const { name, variables, nextName, actions, operators, invariants } = specification;
  const derivesActions = Object.keys(actions).length === 0;
  const next = (state: S): Iterable<Step<S>> =>
    checkedSteps(nextName ?? 'Next', () => unchecked(specification.Next(constants, state)), variables);
  return {
    name,
    variables,
    nextName,
    invariants,
    actions: Object.entries(actions).map(([action, { formals, definition }]) => ({
      name: action,
      ...(definition === undefined ? {} : { definition }),
      formals: withDomains(specification, constants, formals),
    })),
    operators: Object.entries(operators).flatMap(([operator, definition]) =>
      bindOperator(
        operator,
        definition,
        constants,
        withDomains(specification, constants, definition.formals),
      ),
    ),
    refinements: specification.refinements.flatMap((refinement) =>
      bindRefinement(refinement, constants, withDomains(specification, constants, refinement.formals ?? {})),
    ),
    init: () => checkedStates('Init', () => specification.Init(constants), variables),
    next,
    typeCorrect: specification.typeCorrect && (() => specification.typeCorrect?.(constants) ?? []),
    decode: (state) => variables.map((variable) => (state as Record<string, TlaValue>)[variable] as TlaValue),
    encode(values) {
      // A plain loop, because this runs for every state and Object.fromEntries is five times slower.
      const state: Record<string, TlaValue> = {};
      for (let i = 0; i < variables.length; i++) state[variables[i] as string] = values[i] as TlaValue;
      return state as S;
    },
    perform(state, action, parameters) {
      if (derivesActions)
        return Array.from(next(state))
          .filter((step) => step.action === action && equal(step.parameters, parameters))
          .map((step) => step.state);
      const definition = actions[action];
      if (definition === undefined) throw new InputError('unknown-action', `${name} has no action ${action}`);
      return checkedStates(action, () => definition.next(constants, state, ...parameters), variables);
    },
  };
}

function bindOperator<K, S>(
  name: string,
  definition: OperatorDefinition<K, S>,
  constants: K,
  formals: readonly Formal[],
): readonly Operator<S>[] {
  const value: Operator<S>['value'] = (state, parameters) => {
    try {
      return definition.value(constants, state, ...parameters);
    } catch (error) {
      throw explainMistake(error, name);
    }
  };
  if (definition.each !== true) return [{ name, formals, value }];
  return parameterCombinations(formals).map((parameters) => ({
    name: labelKey(name, parameters),
    formals: [],
    value: (state) => value(state, parameters),
  }));
}

/** Returns one refinement for each combination of parameters (a single one if there are no formals). */
function bindRefinement<K, S>(
  refinement: RefinementDefinition<K, S>,
  constants: K,
  formals: readonly Formal[],
): readonly Refinement<S>[] {
  const abstractSystem = bind(refinement.above, refinement.constants(constants));
  return parameterCombinations(formals).map((parameters) => ({
    name: labelKey(refinement.name, parameters),
    above: abstractSystem,
    map(state) {
      const mapped = refinement.mapping(constants, state, ...parameters);
      const problem = stateProblem(mapped, abstractSystem.variables, false);
      if (problem === undefined) return mapped;
      throw new InputError('transcription', `the refinement mapping ${refinement.name} returns ${problem}`);
    },
  }));
}

function parameterCombinations(formals: readonly Formal[]): readonly (readonly TlaValue[])[] {
  return [...product(formals.map(({ domain }) => domain))];
}

function withDomains<K, S>(
  specification: Specification<K, S, Vocabulary>,
  constants: K,
  formals: Formals,
): readonly Formal[] {
  return Object.entries(formals).map(([name, constant]) => {
    const domain = (constants as Record<string, unknown>)[constant];
    if (!(domain instanceof TlaSet)) {
      const message = `${specification.name} has no constant set ${constant} for ${name}`;
      throw new InputError('formal-domain', message);
    }
    return { name, constant, domain: (domain as TlaSet).elements };
  });
}
