import { type Config, InputError, type TlaValue } from '@synod/tla';
import { placeAfter } from '@synod/tla/internal';
import { assignmentWarnings } from '../diagnose/actions.js';
import { configNameRemedy, similarName } from '../diagnose/names.js';
import { type ConfigWithEvents, parseEvents } from '../events/signature.js';
import { contains } from '../ir/analysis.js';
import { constant, type Formula } from '../ir/formula.js';
import type { Lowered, LoweredOperator, Named, Property } from '../ir/model.js';
import { labelsIn } from '../ir/traverse.js';
import { checkLevels } from '../level/check.js';
import { stringsInTlcOrder } from '../lower/string-order.js';
import { catchStackOverflow, unsupportedAt } from '../parse/errors.js';
import { isUntranslated, translationWarning, untranslatedHint } from '../parse/pluscal.js';
import { type Definition as DefinitionSyntax, placeOf, startOf, syntaxWarnings } from '../parse/syntax.js';
import { countMismatchReasons } from '../plan/generated-count.js';
import { buildPlan } from '../plan/planner.js';
import { rejectClashes } from '../resolve/clashes.js';
import { type Linked, link } from '../resolve/link.js';
import type { Modules } from '../resolve/load-modules.js';
import type { Overrides } from '../resolve/override.js';
import { arityError, callOf, type DefinitionEntity, type Scope } from '../resolve/scope.js';
import { createLowering, type Lowering, moduleEnvironment } from './environment.js';
import { lowerDefinition, lowerExpression } from './expression.js';
import { describeFormula, type Specification, splitProperty, splitSpecification } from './specification.js';

/**
 * Lowers a specification and its cfg file to the intermediate representation (IR).
 *
 * @param modules the result of `loadModules`
 * @throws InputError `tla-unsupported` for an unsupported construct, with its location; `cfg` for a name in the cfg
 * file that the module does not define; `tla-constant` for a constant without a value; `tla-too-large` if inlining does
 * not terminate or makes the specification too large
 */
export function lower(modules: Modules, root: string, config: Config): Lowered {
  const file = modules.get(root)?.file ?? `${root}.tla`;
  return catchStackOverflow({ file }, () => {
    const { linked, levelOf, lowering, texts } = prepareLowering(modules, root, config, config);
    const { scope, variables } = linked;
    const lowerNamed = namedLowerer(scope, config, lowering);
    const lowerOptional = (name: string | undefined, keyword: string): Named | undefined =>
      name === undefined ? undefined : lowerNamed(name, keyword);
    const specificationFormula = lowerOptional(config.specification, 'SPECIFICATION');
    const specification =
      specificationFormula && splitSpecification(specificationFormula, variables, lowering);
    const behaviour = behaviourSpecification(config, specification, lowerNamed, linked);
    // Like newer versions of TLC, require ALIAS and POSTCONDITION to name definitions without parameters. They do not
    // affect the search.
    if (config.alias !== undefined) definitionNamed(config.alias, scope, config, 'ALIAS');
    for (const name of config.postconditions ?? [])
      rejectClashes(scope, callOf(name, [], definitionNamed(name, scope, config, 'POSTCONDITION').span));
    const properties = config.properties.map((name) =>
      markActions(splitProperty(lowerNamed(name, 'PROPERTY'), lowering)),
    );
    for (const formula of [...behaviour.fairness, ...properties.flatMap(({ temporal }) => temporal)])
      rejectRecursiveTemporal(formula, lowering);
    const init = buildPlan(behaviour.init, { lowering, variables }, undefined);
    const { events: named }: ConfigWithEvents = config;
    const input = { lowering, variables, events: named && parseEvents(named) };
    const next = behaviour.next && buildPlan(behaviour.next, input, behaviour.nextName);
    const labels = next === undefined ? [] : labelsIn(next);
    const actions = labels.map(({ action, formals }) => [action, { name: action, formals }] as const);
    return {
      name: root,
      variables,
      init,
      next,
      nextAction: behaviour.next,
      actions: [...new Map(actions).values()],
      invariants: config.invariants.map((name) => lowerNamed(name, 'INVARIANT')),
      constraints: config.constraints.map((name) => lowerNamed(name, 'CONSTRAINT')),
      actionConstraints: config.actionConstraints.map((name) => lowerNamed(name, 'ACTION_CONSTRAINT')),
      properties,
      ...lowerPossibilities(config, scope, lowering, levelOf),
      fairness: behaviour.fairness,
      view: lowerOptional(config.view, 'VIEW'),
      symmetry: lowerOptional(config.symmetry, 'SYMMETRY'),
      operators: stateOperators(lowering, levelOf),
      assumptions: linked.assumptions.map(({ scope: assumptionScope, statement: { name, body, span } }) => ({
        name: name ?? `the assumption on line ${span.line}`,
        body: lowerExpression(body, moduleEnvironment(lowering, assumptionScope)),
        span,
      })),
      checkDeadlock: config.checkDeadlock && variables.length > 0,
      ignored: ignoredEntries(config),
      warnings: [...specificationWarnings(modules, linked, next), ...behaviour.warnings],
      unchecked: properties
        .filter(({ temporal }) => temporal.length > 0)
        .map(({ name, temporal }) => ({ name, parts: temporal.map(describeFormula) })),
      uncounted: countMismatchReasons(
        [init, next ?? []].flat(),
        lowering.facts,
        new Set(config.substitutions.map((replaced) => replaced.constant)),
      ),
      texts,
      constants: lowering.constants,
      lowering,
    };
  });
}

/** Returns a function that lowers the definition that the cfg file names after a keyword. */
export function namedLowerer(
  scope: Scope,
  config: Config,
  lowering: Lowering,
): (name: string, keyword: string) => Named {
  return (name: string, keyword: string): Named => {
    const { span } = definitionNamed(name, scope, config, keyword);
    const call = callOf(name, [], { ...span, text: name });
    rejectClashes(scope, call, keyword === 'INVARIANT' || keyword === 'PROPERTY');
    const named = { name, body: lowerExpression(call, moduleEnvironment(lowering, scope)), span };
    if (keyword === 'SPECIFICATION' || keyword === 'PROPERTY') checkKind(keyword, named, config, lowering);
    return named;
  };
}

/** Blames the cfg file if it names the wrong kind of formula. One that is called a specification is probably meant as one. */
function checkKind(keyword: string, named: Named, config: Config, lowering: Lowering): void {
  const { name, body } = named;
  if (/spec/i.test(name)) return;
  const place = placeAfter(config, keyword, name);
  const isTemporal = lowering.facts.isTemporal(body);
  if (keyword === 'SPECIFICATION' && !(isTemporal && splitProperty(named, lowering).steps.length > 0)) {
    const message = `${name} has no conjunct of the form [][Next]_vars, so it is not a specification: write SPECIFICATION Spec, or INIT and NEXT`;
    throw new InputError('tla-unsupported', message, place);
  }
  if (isTemporal || lowering.facts.reads(body).next.size === 0) return;
  const message = `${name} is an action, but a temporal formula is required: name a definition such as \`Always == [][${name}]_vars\``;
  throw new InputError('tla-level', message, place);
}

/** @throws InputError `tla-level` for a constant, which TLC rejects too */
function lowerPossibilities(
  config: Config,
  scope: Scope,
  lowering: Lowering,
  levelOf: Prepared['levelOf'],
): Pick<Lowered, 'possibilities'> {
  const lowerNamed = namedLowerer(scope, config, lowering);
  const possibilities = (config.possible ?? []).map((name) => {
    const named = lowerNamed(name, '_POSSIBLE');
    const level = levelOf(scope.names.get(name) as DefinitionEntity);
    if (level > 0 || lowering.facts.hasEffects(named.body)) return { ...named, isAction: level === 2 };
    const message = `_POSSIBLE ${name} must be a state predicate or an action, but it is a constant: check it with ASSUME`;
    throw new InputError('tla-level', message, placeAfter(config, '_POSSIBLE', name));
  });
  return possibilities.length === 0 ? {} : { possibilities };
}

/** The engine alone gives no verdict on `_POSSIBLE`; `checkModel` does. */
function ignoredEntries({ periodic, possible = [] }: Config): readonly string[] {
  return [
    ...(periodic === undefined ? [] : [`_PERIODIC ${periodic}`]),
    ...possible.map((name) => `_POSSIBLE ${name}`),
  ];
}

function markActions(property: Property): Property {
  return {
    ...property,
    steps: property.steps.map((step) => ({ ...step, action: { ...step.action, isActionProperty: true } })),
  };
}

function specificationWarnings(
  modules: Modules,
  { scope, variables }: Linked,
  next: Lowered['next'],
): readonly string[] {
  return [
    ...[...modules.values()].flatMap((module) => translationWarning(module) ?? []),
    ...syntaxWarnings(modules),
    ...(next === undefined ? [] : assignmentWarnings(next, variables)),
    ...scope.context.warnings,
  ];
}

/** @throws InputError `tla-unsupported` for a recursive temporal operator, whose expansion would not terminate */
function rejectRecursiveTemporal(formula: Formula, { facts: analysis }: Lowering): void {
  contains(formula, (part) => {
    if (
      part.op !== 'call' ||
      !analysis.isTemporal(part.definition.body) ||
      !analysis.isRecursive(part.definition)
    )
      return false;
    throw unsupportedAt(`the recursive temporal operator \`${part.definition.name}\``, part.span);
  });
}

/** The behaviour specification of a model: its SPECIFICATION, or else its INIT and NEXT. */
export function behaviourSpecification(
  config: Config,
  specification: Specification | undefined,
  lowerNamed: (name: string, keyword: string) => Named,
  linked: Linked,
): Specification {
  const { scope, variables } = linked;
  const { init, next, file } = config;
  const defaults = { fairness: [], warnings: [] };
  const checked = [config.invariants, config.properties, config.constraints, config.actionConstraints].flat();
  const hasInit = specification?.init.op === 'and' && specification.init.items.length > 0;
  if (
    !hasInit &&
    init === undefined &&
    next === undefined &&
    checked.length === 0 &&
    variables.length === 0
  ) {
    // A model without a behaviour specification only checks its assumptions, and has no states.
    const span = startOf(scope.module.file);
    return { init: constant(false, span), next: undefined, nextName: 'Next', ...defaults };
  }
  if (specification !== undefined) return specification;
  if (init === undefined || next === undefined) {
    const missing =
      init === next ? 'neither SPECIFICATION nor INIT and NEXT' : init === undefined ? 'no INIT' : 'no NEXT';
    const message = `the cfg file has ${missing}, so it does not specify the model's behaviour: it needs \`INIT Init\` and \`NEXT Next\`, or \`SPECIFICATION Spec\`, with the names of your definitions`;
    throw new InputError('cfg', message, { file });
  }
  return {
    init: lowerNamed(init, 'INIT').body,
    next: lowerNamed(next, 'NEXT').body,
    nextName: next,
    ...defaults,
  };
}

/** Prepares a specification for lowering: resolves its names, checks its levels, and gives its constants values. */
export function prepareLowering(
  modules: Modules,
  root: string,
  overrides: Overrides & Pick<Config, 'constants' | 'texts'>,
  config?: Config,
): Prepared {
  const linked = link(modules, root, overrides);
  const levelOf = checkLevels(linked, config);
  const lowering = createLowering(constantValues(linked, overrides), linked.scope, lowerExpression);
  return { linked, levelOf, lowering, texts: stringsInTlcOrder(modules, root, overrides.texts) };
}

interface Prepared {
  readonly linked: Linked;
  readonly levelOf: ReturnType<typeof checkLevels>;
  readonly lowering: Lowering;
  /** The specification's strings and names, in TLC's order. It determines the order of set elements. */
  readonly texts: readonly string[];
}

function constantValues(
  linked: Linked,
  { constants }: Pick<Config, 'constants'>,
): ReadonlyMap<string, TlaValue> {
  const values = new Map<string, TlaValue>();
  for (const { name, arity, span } of linked.constants) {
    if (Object.hasOwn(constants, name)) values.set(name, constants[name] as TlaValue);
    else if (arity === 0) {
      const similar = similarName(
        name,
        Object.keys(constants).filter((other) => !linked.scope.names.has(other)),
      );
      const misspelled = similar === undefined ? '' : `, which assigns ${similar}`;
      throw new InputError(
        'tla-constant',
        `the constant ${name} has no value in the cfg file${misspelled}: write \`CONSTANT ${name} = …\` there`,
        placeOf(span),
      );
    }
  }
  return values;
}

/** Looks up a definition that the cfg file refers to. It must have no parameters. */
export function definitionNamed(
  name: string,
  { names, module }: Scope,
  config: Pick<Config, 'places'>,
  keyword = '',
): DefinitionSyntax {
  const place = placeAfter(config, keyword, name);
  const entity = names.get(name);
  if (entity?.type !== 'definition') {
    const defined = [...names].flatMap(([other, { type }]) => (type === 'definition' ? [other] : []));
    const example =
      keyword === 'SYMMETRY' ? `, such as \`Symmetry == Permutations(${name})\`, with EXTENDS TLC` : '';
    const remedy =
      entity === undefined
        ? configNameRemedy(name, defined, module.name)
        : `name a formula that is defined with \`==\`${example}`;
    const hint = isUntranslated(module) ? `: its ${untranslatedHint}` : `: ${remedy}`;
    const isDeclared = entity?.type === 'constant' || entity?.type === 'variable';
    const problem = isDeclared ? `is a ${entity.type}` : `module ${module.name} does not define`;
    throw new InputError('cfg', `the cfg file refers to ${name}, which ${problem}${hint}`, place);
  }
  const { parameters, span } = entity.definition;
  const wrapper = `: the cfg file cannot pass any, so name a definition that calls it under \`\\E\` (an action) or \`\\A\` (an invariant)`;
  if (parameters.length === 0) return entity.definition;
  const error = arityError({ ...span, text: name }, parameters.length, 0, wrapper);
  throw new InputError(error.code, error.message, place ?? error.place);
}

/** The operators that can be looked up by name: those of constant or state level. */
function stateOperators(
  lowering: Lowering,
  levelOf: Prepared['levelOf'],
): ReadonlyMap<string, LoweredOperator> {
  const operators = new Map<string, LoweredOperator>();
  for (const [entity, name] of lowering.names) {
    if (entity.type !== 'definition') continue;
    const { parameters } = entity.definition;
    if (parameters.some(({ arity }) => arity > 0) || levelOf(entity) > 1) continue;
    const formals = parameters.map((parameter) => parameter.name);
    operators.set(name, { name, formals, definition: () => lowerDefinition(entity, lowering) });
  }
  return operators;
}
