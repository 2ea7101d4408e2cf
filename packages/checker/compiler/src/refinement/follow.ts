import { type Config, key, SynodError, type TlaValue } from '@synod/tla';
import { lazily } from '../cache.js';
import type { State } from '../explain/evaluator.js';
import { groupedText } from '../explain/one-line.js';
import { call, type Formula } from '../ir/formula.js';
import { moduleEnvironment } from '../lower/environment.js';
import { lowerDefinition, lowerExpression } from '../lower/expression.js';
import { definitionNamed, prepareLowering } from '../lower/model.js';
import { splitProperty } from '../lower/specification.js';
import { type Span, subexpressions } from '../parse/syntax.js';
import type { Modules } from '../resolve/load-modules.js';
import { callOf, type DefinitionEntity } from '../resolve/scope.js';
import { type AbstractStep, stepFinder } from './abstract-step.js';
import { type Guard, guardsOf } from './guards.js';
import { type Level, LevelFinder, type StepObligation } from './levels.js';
import { createQueries, type Inputs, type Queries } from './queries.js';
import { StepEvaluator, type StepValues } from './step-values.js';

/** What a refinement mapping substitutes for one abstract variable. */
interface MappedVariable {
  readonly variable: string;
  /** The substituted expression. It is the variable's own name if the INSTANCE has no WITH for it. */
  readonly expression: string;
  /** The definition that the expression applies, if any. */
  readonly definition?: { readonly module: string; readonly name: string; readonly span: Span };
}

/** A state or a step, as an abstract specification sees it. */
interface Image {
  /**
   * - `initial`, `step`, `stutter`: the abstract specification allows it.
   * - `unconstrained`: the property allows it without an abstract counterpart, as it does if it has no initial predicate.
   * - `violation`: the property does not allow it.
   * - `unknown`: it could not be evaluated.
   */
  readonly kind: 'initial' | 'step' | 'stutter' | 'unconstrained' | 'violation' | 'unknown';
  /** The abstract state that it leads to. */
  readonly state?: State;
  readonly step?: AbstractStep | undefined;
  readonly error?: SynodError | RangeError;
}

/** An abstract specification that a model is claimed to refine. */
interface Abstraction {
  /** The instance, such as `V(1)!C`. */
  readonly name: string;
  readonly module: string;
  /** The properties that name it. Empty if only a theorem of another abstraction does. */
  readonly properties: readonly string[];
  readonly mapping: readonly MappedVariable[];
  /** @param before undefined for an initial state */
  readonly imageOf: (before: State | undefined, after: State) => Image;
}

/** The refinements that a model claims. */
export interface Refinements {
  /** The module that defines the model's next-state relation. */
  readonly module: string;
  readonly abstractions: readonly Abstraction[];
  /** One sentence for each part of a property that no abstraction covers. */
  readonly omissions: readonly string[];
  readonly guards: readonly Guard[];
  /** The conjuncts of the model's own action in a step or, without `next`, those of its initial predicate. */
  readonly valuesOf: (states: Inputs, removed: readonly Guard[]) => StepValues | undefined;
}

/**
 * Finds the instances that a model's properties name, in order to map single steps to them. It searches no states.
 *
 * @throws InputError if the model does not compile
 */
export function followRefinements(modules: Modules, root: string, config: Config): Refinements {
  const { linked, lowering, texts } = prepareLowering(modules, root, config, config);
  const { scope, variables } = linked;
  const queries = createQueries(lowering, variables, texts);
  const lowerNamed = (name: string): Formula => {
    const span = { ...definitionNamed(name, scope, config).span, text: name };
    return lowerExpression(callOf(name, [], span), moduleEnvironment(lowering, scope));
  };
  const { specification: name } = config;
  const parts = name === undefined ? undefined : splitProperty({ name, body: lowerNamed(name) }, lowering);
  const next = config.next === undefined ? parts?.steps[0]?.action : lowerNamed(config.next);
  const items = config.init === undefined ? (parts?.initial ?? []) : [lowerNamed(config.init)];
  const [first] = items;
  const init: Formula | undefined =
    first && items.length > 1 ? { op: 'and', items, span: first.span } : first;
  const [states, steps] = [init, next].map((formula) =>
    lazily(() => formula && new StepEvaluator(formula, queries)),
  );
  const finder = new LevelFinder(queries, scope);
  const properties = new Map(config.properties.map((property) => [property, lowerNamed(property)]));
  for (const [property, formula] of properties) finder.addProperty(property, formula);
  const abstractions = finder.finish().map((level) => toAbstraction(level, queries));
  const followed = [...new Set(abstractions.flatMap((abstraction) => abstraction.properties))];
  const file = next && (next.op === 'call' ? next.definition.body : next).span.file;
  return {
    module: [...modules.values()].find((module) => module.file === file)?.name ?? root,
    abstractions,
    omissions: [...finder.omissions],
    valuesOf: (inputs, removed) => (inputs.next ? steps : states)?.()?.valuesOf(inputs, removed),
    guards: next
      ? guardsOf(
          next,
          followed.flatMap((property) => properties.get(property) ?? []),
          lowering,
        )
      : [],
  };
}

function toAbstraction(level: Level, queries: Queries): Abstraction {
  const { name, context, operands } = level;
  const entities = [...context.given.values()].filter(({ standsFor }) => standsFor === 'variable');
  const variables = entities.map((entity) => {
    const definition = lowerDefinition(entity, queries.lowering);
    const use = call(definition, definition.body.span, operands.slice(0, entity.ofInstances));
    return [entity.definition.name, queries.compile(use)] as const;
  });
  const stateOf = (now: State): State =>
    Object.fromEntries(variables.map(([variable, query]) => [variable, query.value({ now })]));
  const compile = (obligation: StepObligation): Obligation => {
    const query = queries.compile(obligation.allows);
    return { holds: (inputs) => query.value(inputs) === true, find: stepFinder(obligation, queries) };
  };
  const initial = level.initial.map((formula) => compile({ allows: formula, action: formula }));
  const steps = level.steps.map(compile);
  return {
    name,
    module: context.instance.module,
    properties: [...level.properties],
    mapping: entities.map(toMappedVariable),
    imageOf: (before, after) => imageOf(before === undefined ? initial : steps, stateOf, before, after),
  };
}

interface Obligation {
  readonly holds: (inputs: Inputs) => boolean;
  readonly find: (inputs: Inputs) => AbstractStep | undefined;
}

function imageOf(
  obligations: readonly Obligation[],
  stateOf: (state: State) => State,
  before: State | undefined,
  after: State,
): Image {
  const inputs = before === undefined ? { now: after } : { now: before, next: after };
  let image: Image = { kind: 'unknown' };
  try {
    const violated = obligations.find(({ holds }) => !holds(inputs));
    // A violation stands even if it cannot be explained.
    if (violated !== undefined) image = { kind: 'violation' };
    const state = stateOf(after);
    image = { ...image, state };
    if (violated !== undefined) {
      const step = violated.find(inputs);
      return step?.holds === false ? { ...image, step } : image;
    }
    if (before === undefined) return { kind: obligations.length > 0 ? 'initial' : 'unconstrained', state };
    const isSame = ([variable, value]: [string, TlaValue]): boolean =>
      key(value) === key(state[variable] as TlaValue);
    if (Object.entries(stateOf(before)).every(isSame)) return { kind: 'stutter', state };
    const step = obligations.map(({ find }) => find(inputs)).find((found) => found?.holds);
    return step === undefined ? { kind: 'unconstrained', state } : { kind: 'step', state, step };
  } catch (error) {
    // A RangeError is a recursion that is too deep.
    if (error instanceof SynodError || error instanceof RangeError) return { ...image, error };
    throw error;
  }
}

function toMappedVariable({ definition: { name: variable, body }, scope }: DefinitionEntity): MappedVariable {
  const name =
    body.type === 'apply' && body.form === 'name' && body.path.length === 0 ? body.name : undefined;
  // An implicit substitution has the span of the whole INSTANCE.
  const expression =
    body.type === 'apply' && name !== undefined && body.arguments.length === 0
      ? name
      : groupedText(body, subexpressions);
  const entity = name === undefined ? undefined : scope.names.get(name);
  if (
    entity?.type !== 'definition' ||
    entity.standsFor !== undefined ||
    entity.scope.module.isBuiltIn === true
  )
    return { variable, expression };
  const { definition, scope: owner } = entity;
  return {
    variable,
    expression,
    definition: { module: owner.module.name, name: definition.name, span: definition.span },
  };
}
