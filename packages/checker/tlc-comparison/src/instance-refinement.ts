// Checks that a compiled module refines its instances. Only TLA+ is evaluated, so no transcription is trusted.
import {
  type CompileOptions,
  compileModel,
  type Engine,
  type Evaluator,
  evaluator,
  type Lowered,
} from '@synod/compiler';
import { type ModelWithInstance, withInstanceProperty } from '@synod/compiler/internal';
import type { Paths } from '@synod/spec';
import {
  once,
  parseAppliedName,
  type StateValues,
  type StepGraph,
  stateValues,
} from '@synod/state-space/internal';
import { key, SynodError } from '@synod/tla';
import type { PropertyDivergence, RefinementDivergence } from './divergence.js';
import { lastState } from './explain/failing-conjuncts.js';
import { propertyViolations } from './sides/cfg-violations.js';
import type { InstanceCheck, InstanceRequest } from './sides/result.js';

/** A compiled model that can also check refinements. */
export interface ModelWithRefinements {
  readonly engine: Engine;
  readonly lowered: Lowered;
  /** Checks each requested instance on an explored graph. Pass it to `exploreCompiled` as `instances`. */
  readonly instances: (engine: Engine, explored: StepGraph, paths: Paths) => readonly InstanceCheck[];
}

/** No cfg file can list such a property, because it is not a name. */
const propertyPrefix = 'INSTANCE ';

/** An error is slow to throw, and a formula that fails this often is unlikely to show a violation later. */
const maxEvaluationErrors = 1000;

export function isInstanceProperty({ name }: { readonly name: string }): boolean {
  return name.startsWith(propertyPrefix);
}

/**
 * Like `compileModel`, and also compiles the initial predicate and the next-state relation of each instance.
 *
 * @throws InputError `refinement` for an unknown instance, unless its request is optional
 */
export function compileWithRefinements(
  options: CompileOptions,
  requests: readonly InstanceRequest[],
  compile: typeof compileModel = compileModel,
): ModelWithRefinements {
  const all = attempt(() => compileAll(compile, options, requests));
  if (!(all instanceof SynodError)) return all;
  const skipped = requests.flatMap((request): InstanceCheck[] => {
    const alone = request.isOptional === true && attempt(() => compileAll(compile, options, [request]));
    return alone instanceof SynodError ? [{ request, error: alone.message }] : [];
  });
  // An error of the model itself, or of a required instance, is thrown again here.
  const rest = compileAll(
    compile,
    options,
    requests.filter((request) => !skipped.some((check) => check.request === request)),
  );
  return { ...rest, instances: (...explored) => [...rest.instances(...explored), ...skipped] };
}

function compileAll(
  compile: typeof compileModel,
  options: CompileOptions,
  requests: readonly InstanceRequest[],
): ModelWithRefinements {
  const models: ModelWithInstance[] = [];
  for (const [index, { name, next, formulas }] of requests.entries()) {
    const claim = { ...parseAppliedName(name), next, formulas, property: `${propertyPrefix}${index}` };
    models.push(withInstanceProperty(models.at(-1) ?? options, claim));
  }
  const { modules, root, config } = models.at(-1) ?? options;
  const { engine, lowered } = compile({ ...options, modules, config });
  return {
    engine,
    lowered: { ...lowered, unchecked: lowered.unchecked.filter((property) => !isInstanceProperty(property)) },
    instances(...explored) {
      // The last model has the definitions of all instances, so one evaluator serves them all.
      const mappings = once(() => evaluator(modules, root, config.constants, config));
      return requests.map((request, index) =>
        checkInstance(request, models[index] as ModelWithInstance, mappings, ...explored),
      );
    },
  };
}

function checkInstance(
  request: InstanceRequest,
  model: ModelWithInstance,
  mappings: () => Evaluator,
  { properties, width }: Engine,
  explored: StepGraph,
  paths: Paths,
): InstanceCheck {
  const property = properties.find(({ name }) => name === model.config.properties.at(-1));
  if (property?.step === undefined) throw new Error(`${request.name} was not compiled`);
  const errors: SynodError[] = [];
  const tolerant = {
    ...property,
    initial: request.startsAnywhere === true ? () => true : collectErrors(property.initial, errors),
    step: collectErrors(property.step, errors),
    ...(property.always && { always: collectErrors(property.always, errors) }),
  };
  const [violation] = propertyViolations({ properties: [tolerant], width }, explored, paths);
  if (violation !== undefined) return { request, divergence: toDivergence(violation, request, model) };
  if (errors[0] !== undefined) return { request, error: errors[0].message };
  return hasAbstractStep(mappings(), model.state, explored) ? { request } : { request, onlyStutters: true };
}

function hasAbstractStep(mappings: Evaluator, abstractState: string, { graph }: StepGraph): boolean {
  const keys: string[] = [];
  const keyOf = (state: number): string =>
    (keys[state] ??= String(attempt(() => key(mappings.evaluate(abstractState, stateValues(graph, state))))));
  for (let state = 0; state < graph.size; state++) {
    const targets = graph.targets.subarray(graph.offsets[state], graph.offsets[state + 1]);
    if (targets.some((target) => keyOf(target) !== keyOf(state))) return true;
  }
  return false;
}

/** Lets the check continue after an error, because a violation elsewhere still decides it. */
function collectErrors<Operands extends unknown[]>(
  holds: (...operands: Operands) => boolean,
  errors: SynodError[],
): (...operands: Operands) => boolean {
  return (...operands) => {
    const result = errors.length >= maxEvaluationErrors || attempt(() => holds(...operands));
    if (typeof result !== 'boolean') errors.push(result);
    return result !== false;
  };
}

function toDivergence(
  { property: _, ...violation }: PropertyDivergence,
  { name }: InstanceRequest,
  { modules, root, config, module, state, init, next, prefix }: ModelWithInstance,
): RefinementDivergence {
  const mapping = evaluator(modules, root, config.constants, config);
  const mapped = (values: StateValues): StateValues => {
    const abstract = attempt(() => mapping.evaluate(state, values));
    // A violation stands even if its abstract state cannot be shown.
    return abstract instanceof SynodError ? {} : (abstract as StateValues);
  };
  const violated = violation.target === undefined ? init : next;
  return {
    ...violation,
    type: 'refinement',
    refinement: name,
    above: module,
    ...(next !== undefined && next !== 'Next' && { next }),
    ...(violated !== undefined && { definition: prefix + violated }),
    mappedFrom: mapped(lastState(violation.path)),
    ...(violation.target && { mappedTo: mapped(violation.target) }),
  };
}

function attempt<T>(work: () => T): T | SynodError {
  try {
    return work();
  } catch (error) {
    if (error instanceof SynodError) return error;
    throw error;
  }
}
