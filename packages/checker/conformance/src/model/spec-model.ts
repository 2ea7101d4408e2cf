import type { Modules } from '@synod/compiler';
import { type Constants, explore, instantiate, type Specification, type StateGraph } from '@synod/spec';
import { type Config, EvaluationError, InputError, modelValue, type TlaValue } from '@synod/tla';
import { type StepGraph, stepGraphOf } from '../engine/step-graph.js';
import { once } from '../once.js';
import { engineInvariants, engineSpace } from '../trace/engine-space.js';
import { located } from '../trace/explain/mismatch.js';
import { graphSpace } from '../trace/graph-space.js';
import { operatorNames, operatorOf, systemInvariants } from '../trace/model-space.js';
import type { StateSpace } from '../trace/space.js';
import type { Model } from './model.js';
import { modelValuesOf, refuseOtherConstants } from './model-config.js';
import type { AnyVocabulary, Vocabulary } from './model-vocabulary.js';
import { admitted, compiledEngine, type OpenedEngine, openedModule, textGuards } from './opened-module.js';

/**
 * A bounded model of modules that have been read, from wherever: see `loadModules`.
 *
 * @throws InputError if they have what the compiler does not support
 */
export function modulesModel<V extends Vocabulary = AnyVocabulary>(
  modules: Modules,
  root: string,
  config: Config,
  options: ModelOfOptions = {},
): Model<V> {
  return engineModel(compiledEngine(openedModule(root, modules, config), `${root}.tla`, true), options);
}

/** The model of a compiled specification, which can be asked for single steps. */
export function engineModel<V extends Vocabulary = AnyVocabulary>(
  opened: OpenedEngine,
  { limit = 1_000_000, name }: ModelOfOptions & { readonly name?: string | undefined } = {},
): Model<V> {
  const { engine, spec, file } = opened;
  const called = name ?? file;
  const explored = once(() => {
    const { graph, states, expanded } = graphOf(opened, limit);
    if (expanded < states.size) throw tooMany(called, limit);
    const operators = spec.formulas.operators.flatMap((defined) => {
      const operator = engine.operator(defined);
      if (operator === undefined || operator.formals.length > 0) return [];
      return [[defined, (state: number): TlaValue => operator.value(states.words(state), 0, [])] as const];
    });
    const space = graphSpace(
      { ...graph, name: '' },
      {
        parameters: true,
        formals: new Map(engine.actions.map((action) => [action.name, action.formals])),
        operators: new Map(operators),
        invariants: engineInvariants(engine, states),
      },
    );
    return { graph, space };
  });
  // Which modules a trace may be one of is known better where the module is: see `admit`.
  const space = lazySpace({ name: '', variables: engine.variables }, () => explored().space);
  const searched = once(() => {
    const found = specSpace(opened);
    return { space: found, guards: textGuards(spec, found) };
  });
  return {
    spec: spec.root,
    name: called,
    space,
    graph: () => explored().graph,
    guards: textGuards(spec, space),
    get searched() {
      return searched();
    },
    constants: spec.constants,
    warnings: [],
    admit: (trace) => admitted(trace, spec, called),
  };
}

function graphOf({ engine, file }: OpenedEngine, limit: number): StepGraph {
  try {
    return stepGraphOf(engine, { limit });
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    const message = `exploring ${file} breaks a rule of TLA+: ${error.message}`;
    throw new InputError('evaluation', message, error.place, { cause: error });
  }
}

/** The states and steps of a compiled specification, found as a trace asks for them. */
export function specSpace({ engine, spec, config, asked }: OpenedEngine): StateSpace {
  const modelValues = modelValuesOf(config);
  const space = engineSpace(engine, {
    operators: spec.formulas.operators,
    asked,
    modelValue: (name) => (modelValues.has(name) ? modelValue(name) : undefined),
  });
  const { unfound } = space;
  return {
    ...space,
    // Which modules a trace may be one of is known better where the module is.
    name: '',
    called: spec.root,
    unfound:
      unfound &&
      ((state, question) => {
        const why = unfound(state, question);
        return { ...why, outside: why.outside.map(located) };
      }),
  };
}

/** How a specification in TypeScript is made a model. */
export interface ModelOfOptions {
  /** The most states that are explored: 1,000,000 by default. */
  readonly limit?: number | undefined;
}

/**
 * A bounded model of a specification in TypeScript, for executions to be held against. Its states are explored when
 * they are first asked for.
 *
 * @param constants the values of the specification's constants
 * @throws InputError if the constants do not fit; later, `limit`, if there are more states than the limit
 */
export function modelOf<V extends Vocabulary = AnyVocabulary>(
  specification: Specification<unknown, unknown, V>,
  constants: Constants,
  { limit = 1_000_000 }: ModelOfOptions = {},
): Model<V> {
  const system = instantiate(specification, constants);
  const name = `${system.name} in TypeScript`;
  const explored = once(() => {
    const { graph, states, expanded } = explore(system, { limit });
    if (expanded < states.length) throw tooMany(name, limit);
    const at = (state: number): unknown => states[state];
    const operators = operatorNames(system).flatMap((operator) => {
      const value = operatorOf(system, operator, at);
      return value === undefined ? [] : [[operator, value] as const];
    });
    const formals = system.actions.map((action) => [action.name, action.formals.map((f) => f.name)] as const);
    const space = graphSpace(graph, {
      parameters: true,
      formals: new Map(formals),
      invariants: systemInvariants(system, at),
      operators: new Map(operators),
    });
    return { graph, space };
  });
  return {
    spec: system.name,
    name,
    space: lazySpace(system, () => explored().space),
    graph: (): StateGraph => explored().graph,
    guards: undefined,
    warnings: [],
    admit(trace) {
      refuseOtherConstants(trace, constants, name);
      return [];
    },
  };
}

export function tooMany(name: string, limit: number): InputError {
  const message = `${name} has more than ${limit} states with these constants: give smaller constants, or a larger limit.`;
  return new InputError('limit', message);
}

/** A space that is there when it is first looked at. */
function lazySpace(known: Pick<StateSpace, 'name' | 'variables'>, space: () => StateSpace): StateSpace {
  return {
    name: known.name,
    variables: known.variables,
    get actions() {
      return space().actions;
    },
    get initial() {
      return space().initial;
    },
    get operators() {
      return space().operators;
    },
    get invariants() {
      return space().invariants;
    },
    values: (state) => space().values(state),
    steps: (state, question) => space().steps(state, question),
    parameters: (question) => space().parameters(question),
    operator: (name) => space().operator(name),
  };
}
