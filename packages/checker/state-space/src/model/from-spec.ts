import type { Modules } from '@synod/compiler';
import { type CallPath, type EngineHeap, heapOf, loadEngine, syntaxWarnings } from '@synod/compiler/internal';
import { type Constants, explore, instantiate, type Label, type Specification } from '@synod/spec';
import { type Config, EvaluationError, InputError, key, modelValue, type TlaValue } from '@synod/tla';
import { checkOptions } from '@synod/tla/internal';
import { withRelativePath } from '../conjunct.js';
import { type StepGraph, stepGraphOf } from '../engine/state-graph.js';
import { once } from '../memoize.js';
import { compiledSpace, engineInvariants } from '../space/compiled.js';
import { withEnclosingActions } from '../space/enclosing.js';
import { graphSpace } from '../space/graph.js';
import { findGrowth, type Growth, largestNumberIn } from '../space/growth.js';
import { engineProperties } from '../space/properties.js';
import { type Renewal, renewalOf } from '../space/renewal.js';
import type { ExtendedSpace, StateSpace } from '../space/state-space.js';
import {
  modelSpace,
  operatorNames,
  operatorOf,
  systemChecks,
  systemInvariants,
} from '../space/typescript.js';
import { engineAssumptions } from './assumptions.js';
import { spaceChecks } from './checklist.js';
import { assertConstantsMatch, modelValuesOf } from './config.js';
import { deriveActions } from './derived-actions.js';
import { type Enumerated, explorationOf } from './enumeration.js';
import type { Model } from './model.js';
import {
  checkHeader,
  compiledEngine,
  moduleGuards,
  type OpenedEngine,
  openedModule,
  writesRegisters,
} from './module.js';
import { withOnDemand, withReplacement } from './on-demand.js';
import { eventLabelsOfNext, labelsOfActions, labelsOfNext } from './parameter-ranges.js';
import type { AnyVocabulary, Vocabulary } from './vocabulary.js';

/**
 * Creates a bounded model from modules that are already loaded (see `loadModules`).
 *
 * @throws InputError if the modules use a construct that the compiler does not support
 */
export function modulesModel<V extends Vocabulary = AnyVocabulary>(
  modules: Modules,
  root: string,
  config: Config,
  options: ModelOfOptions = {},
): Model<V> {
  checkOptions(options, { limit: 'number' }, 'modulesModel');
  return engineModel(compiledEngine(openedModule(root, modules, config), `${root}.tla`, true), options);
}

/**
 * Creates a model from a specification that was compiled with goal-directed successor functions.
 *
 * @throws InputError `assumption` if an ASSUME is false
 */
export function engineModel<V extends Vocabulary = AnyVocabulary>(
  opened: OpenedEngine,
  { limit = 1_000_000, name }: ModelOfOptions & { readonly name?: string | undefined } = {},
): Model<V> {
  const { engine, spec, file } = opened;
  const checks = spaceChecks(spec, engineAssumptions(engine, spec));
  const displayName = name ?? file;
  const exploration = explorationOf({
    name: displayName,
    limit,
    enumerate: (maxStates) => enumerateEngine(opened, maxStates),
    onDemand: () => specSpace(opened),
    // A goal-directed engine also lists the definitions that only call an action.
    actions: () => compiledEngine(spec, file, false).engine.actions.map((action) => action.name),
    largestNumber: () => largestNumberOf(spec),
  });
  // The name is empty to skip the generic check of the trace's module name: `Model.checkHeader` has a more precise one.
  const space = lazySpace(
    {
      name: '',
      variables: engine.variables,
      checks,
      nextLabels: (graph) => labelsOfNext(spec, graph),
      eventLabels: (graph) => eventLabelsOfNext(spec, graph),
    },
    exploration.space,
  );
  const programs = once(() => compiledEngine(spec, file, opened.asked).programs);
  const reopen = (): OpenedEngine => {
    const fresh = loadEngine(programs());
    // ASSUMEs initialize the registers.
    engineAssumptions(fresh, spec);
    return { ...opened, engine: fresh };
  };
  const model: Model<V> = {
    spec: spec.root,
    name: displayName,
    space,
    graph: exploration.graph,
    guards: moduleGuards(spec, space),
    onDemand: sharedOnDemand(opened, checks),
    constants: spec.constants,
    warnings: syntaxWarnings(spec.modules),
    checkHeader: (trace) => checkHeader(trace, spec, displayName),
  };
  return withOnDemand(
    model,
    writesRegisters(spec.modules)
      ? () => lazyOnDemand(spec, () => ({ ...specSpace(reopen()), checks }))
      : undefined,
  );
}

/** The number of transitions that the runs of a model may leave in their shared space. */
const maxSharedSteps = 200_000;

/** Runs share a space, because they tend to pass through the same states. If they do not, it fills up and is replaced. */
function sharedOnDemand(opened: OpenedEngine, checks: ExtendedSpace['checks']): Model['onDemand'] {
  const labels: Label[] = [];
  let renewal: Renewal | undefined;
  const create = (createEngine: () => OpenedEngine['engine']): NonNullable<Model['onDemand']> =>
    lazyOnDemand(opened.spec, () => {
      // A spread would evaluate `lowered`, which may be lazy.
      const reopened = Object.create(opened, { engine: { value: createEngine() } }) as OpenedEngine;
      const space = { ...createSpecSpace(reopened, undefined, labels), checks };
      renewal = renewalOf(space);
      return space;
    });
  let latest = create(() => opened.engine);
  return withReplacement(latest, () => {
    if (renewal !== undefined && (renewal.isFull() || renewal.size() > maxSharedSteps)) {
      renewal = undefined;
      latest = create((heapOf(opened.engine) as EngineHeap).createEngine);
    }
    return latest;
  });
}

function lazyOnDemand(
  spec: OpenedEngine['spec'],
  createSpace: () => ExtendedSpace,
): NonNullable<Model['onDemand']> {
  const create = once(() => {
    const space = createSpace();
    return { space, guards: moduleGuards(spec, space) };
  });
  return {
    get space() {
      return create().space;
    },
    get guards() {
      return create().guards;
    },
  };
}

function largestNumberOf(spec: OpenedEngine['spec']): number {
  const texts = [...spec.modules.values()].filter(({ isBuiltIn }) => !isBuiltIn).map(({ text = '' }) => text);
  return Math.max(0, ...[...texts, ...Object.values(spec.constants ?? {}).map(key)].map(largestNumberIn));
}

/** Looks for a variable that grows without bound, at the cost of about a thousand states. */
export function growthOf(opened: OpenedEngine): Growth | undefined {
  return findGrowth(specSpace(opened), largestNumberOf(opened.spec));
}

function enumerateEngine(opened: OpenedEngine, maxStates: number): Enumerated | undefined {
  const { engine, spec } = opened;
  const { graph, states, expanded } = exploreGraph(opened, maxStates);
  if (expanded < states.size) return undefined;
  const operators = spec.formulas.operators.flatMap((operatorName) => {
    const operator = engine.operator(operatorName);
    if (operator === undefined || operator.formals.length > 0) return [];
    return [[operatorName, (state: number): TlaValue => operator.value(states.words(state), 0, [])] as const];
  });
  const explicit = graphSpace(
    { ...graph, name: '' },
    {
      parameters: true,
      formals: new Map(engine.actions.map((action) => [action.name, action.formals])),
      operators: new Map(operators),
      invariants: engineInvariants(engine, states),
    },
  );
  const answersToAll = opened.asked && spec.config?.events === undefined;
  const paths = (): readonly CallPath[] => (answersToAll && spec.events?.paths('innermost')) || [];
  const space: ExtendedSpace = {
    ...withEnclosingActions(explicit, engine, states, paths),
    properties: () => engineProperties(engine, opened.lowered, states.words),
    unconstrained: (onExcluded) => specSpace(opened, onExcluded),
  };
  return { graph, space };
}

function exploreGraph({ engine, file }: OpenedEngine, limit: number): StepGraph {
  try {
    return stepGraphOf(engine, { limit });
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    const message = `evaluation error while exploring ${file}: ${error.message}`;
    throw new InputError('evaluation', message, error.place, { cause: error });
  }
}

/**
 * The state space of a compiled specification, explored on demand.
 *
 * @param onExcluded if given, the constraints exclude nothing, and it is called with each one that would
 */
export function specSpace(opened: OpenedEngine, onExcluded?: (by: string) => void): StateSpace {
  return createSpecSpace(opened, onExcluded);
}

/** @param labels shared with the spaces that it replaces */
function createSpecSpace(
  opened: OpenedEngine,
  onExcluded?: (by: string) => void,
  labels?: Label[],
): StateSpace {
  const { engine, spec, config, asked: isGoalDirected } = opened;
  const modelValues = new Map(Array.from(modelValuesOf(config), (name) => [name, modelValue(name)]));
  const space = compiledSpace(engine, {
    operators: spec.formulas.operators,
    asked: isGoalDirected,
    onExcluded,
    labels,
    hasRegisters: writesRegisters(spec.modules),
    lowered: () => opened.lowered,
    modelValue: (name) => modelValues.get(name),
  });
  const { unfound: explainNoStep } = space;
  const extended: ExtendedSpace = {
    ...space,
    // The name is empty to skip the generic check of the trace's module name: `Model.checkHeader` has a more precise one.
    name: '',
    called: spec.root,
    unconstrained: (listener) => specSpace(opened, listener),
    unfound:
      explainNoStep &&
      ((state, query) => {
        const reason = explainNoStep(state, query);
        return { ...reason, outside: reason.outside.map(withRelativePath) };
      }),
  };
  return extended;
}

/** Options for creating a bounded model. */
export interface ModelOfOptions {
  /** The maximum number of states in the complete graph. A larger model is explored on demand. Default: 1,000,000. */
  readonly limit?: number | undefined;
}

/**
 * Creates a bounded model of a TypeScript specification. Its states are explored on first use.
 *
 * @param constants the values of the specification's constants
 * @throws InputError if the constants are invalid. The model's `graph` throws an InputError with the code `limit` if
 * it exceeds the state limit
 */
export function modelOf<V extends Vocabulary = AnyVocabulary>(
  specification: Specification<unknown, unknown, V>,
  constants: Constants,
  options: ModelOfOptions = {},
): Model<V> {
  const { limit = 1_000_000 } = options;
  const system = instantiate(specification, constants);
  const name = `${system.name} in TypeScript`;
  const derived = system.actions.length === 0 ? once(() => deriveActions(system)) : undefined;
  const withDerived = (space: StateSpace): StateSpace =>
    derived ? { ...space, actions: new Map([...space.actions, ...derived().signatures]) } : space;
  const enumerate = (maxStates: number): Enumerated | undefined => {
    const { graph, states, expanded } = explore(system, { limit: maxStates });
    if (expanded < states.length) return undefined;
    const stateAt = (state: number): unknown => states[state];
    const operators = operatorNames(system).flatMap((operator) => {
      const value = operatorOf(system, operator, stateAt);
      return value === undefined ? [] : [[operator, value] as const];
    });
    const formals = system.actions.map((action) => [action.name, action.formals.map((f) => f.name)] as const);
    const space = graphSpace(graph, {
      parameters: true,
      formals: new Map(formals),
      invariants: systemInvariants(system, stateAt),
      operators: new Map(operators),
    });
    return { graph, space: withDerived(space) };
  };
  const exploration = explorationOf({
    name,
    limit,
    enumerate,
    onDemand: () => withDerived(modelSpace(system)),
    actions: () => (derived ? [...derived().signatures.keys()] : system.actions.map((action) => action.name)),
    largestNumber: () => largestNumberIn(Object.values(constants).map(key).join(' ')),
  });
  return {
    spec: system.name,
    name,
    space: lazySpace(
      {
        name: system.name,
        variables: system.variables,
        checks: systemChecks(system),
        nextLabels: (graph) =>
          labelsOfActions(system.actions, {
            ...graph,
            labels: [...graph.labels, ...(derived?.().labels ?? [])],
          }),
      },
      exploration.space,
    ),
    graph: exploration.graph,
    guards: undefined,
    warnings: [],
    checkHeader(trace) {
      assertConstantsMatch(trace, constants, name);
      return [];
    },
  };
}

/** A state space that is created on first use. */
function lazySpace(
  metadata: Pick<ExtendedSpace, 'name' | 'variables' | 'checks' | 'nextLabels' | 'eventLabels'>,
  space: () => ExtendedSpace,
): ExtendedSpace {
  return {
    ...metadata,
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
    get properties() {
      return space().properties;
    },
    get unconstrained() {
      return space().unconstrained;
    },
    get innerActions() {
      return space().innerActions;
    },
    get unbounded() {
      return space().unbounded;
    },
    get called() {
      return space().called as string;
    },
    get unfound() {
      return space().unfound;
    },
    get range() {
      return space().range;
    },
    values: (state) => space().values(state),
    steps: (state, query) => space().steps(state, query),
    parameters: (query) => space().parameters(query),
    operator: (name) => space().operator(name),
  };
}
