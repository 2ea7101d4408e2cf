import { type Config, InputError, type TlaValue } from '@synod/tla';
import { checkLevels } from '../level/check.js';
import { isUntranslated, staleTranslationWarning } from '../parse/pluscal.js';
import type { Module } from '../parse/syntax.js';
import {
  catchStackOverflow,
  type Definition as DefinitionSyntax,
  placeOf,
  startOf,
  unsupportedAt,
} from '../parse/syntax.js';
import { type Linked, link } from '../resolve/link.js';
import type { Modules } from '../resolve/load-modules.js';
import type { Overrides } from '../resolve/override.js';
import { arityError, callOf, type Scope } from '../resolve/scope.js';
import { buildPlan } from '../steps/planner.js';
import { labelsIn } from '../steps/step-plan.js';
import { lowerDefinition, lowerExpression } from './expression.js';
import type { Formula } from './formula.js';
import { constant } from './formula.js';
import { contains } from './instance-variables.js';
import type { Lowered, LoweredOperator, Named } from './lower-specification.js';
import {
  describeFormula,
  type Specification,
  splitProperty,
  splitSpecification,
  uncountedReasons,
} from './lower-specification.js';
import { createLowering, type Lowering, moduleEnvironment } from './place.js';

/**
 * Lowers a specification and its cfg file to the intermediate representation (IR).
 *
 * @param modules the result of {@link loadModules}
 * @throws InputError `tla-unsupported` for an unsupported construct, with its location; `cfg` for a name in the cfg
 * file that the module does not define; `tla-constant` for a constant without a value; `tla-too-large` if inlining does
 * not terminate or makes the specification too large
 */
export function lower(modules: Modules, root: string, config: Config): Lowered {
  const file = modules.get(root)?.file ?? `${root}.tla`;
  return catchStackOverflow({ file }, () => {
    const { linked, levelOf, lowering, texts } = prepareLowering(modules, root, config, config);
    const { scope, variables } = linked;
    const named = (name: string): Named => {
      const { span } = definitionNamed(name, scope, config);
      const body = lowerExpression(
        callOf(name, [], { ...span, text: name }),
        moduleEnvironment(lowering, scope),
      );
      return { name, body, span };
    };
    const optional = (name: string | undefined): Named | undefined =>
      name === undefined ? undefined : named(name);
    const specified = optional(config.specification);
    const specification = specified && splitSpecification(specified, variables, lowering);
    const behaviour = modelBehaviour(config, specification, (name) => named(name).body, linked);
    // Like newer versions of TLC, require these to be definitions without parameters. They do not affect the search.
    for (const name of [config.alias ?? [], config.postconditions ?? []].flat())
      definitionNamed(name, scope, config);
    const properties = config.properties.map((name) => splitProperty(named(name), lowering));
    for (const formula of [...behaviour.fairness, ...properties.flatMap(({ temporal }) => temporal)])
      rejectRecursiveTemporal(formula, lowering);
    const init = buildPlan(behaviour.init, { lowering, variables }, undefined);
    const next = behaviour.next && buildPlan(behaviour.next, { lowering, variables }, behaviour.nextName);
    const labels = next === undefined ? [] : labelsIn(next);
    const actions = labels.map(({ action, formals }) => [action, { name: action, formals }] as const);
    return {
      name: root,
      variables,
      init,
      next,
      actions: [...new Map(actions).values()],
      invariants: config.invariants.map(named),
      constraints: config.constraints.map(named),
      actionConstraints: config.actionConstraints.map(named),
      properties,
      fairness: behaviour.fairness,
      view: optional(config.view),
      symmetry: optional(config.symmetry),
      operators: stateOperators(lowering, levelOf),
      assumptions: linked.assumptions.map(({ scope: assumptionScope, statement: { name, body, span } }) => ({
        name: name ?? `the assumption on line ${span.line}`,
        body: lowerExpression(body, moduleEnvironment(lowering, assumptionScope)),
        span,
      })),
      checkDeadlock: config.checkDeadlock && variables.length > 0,
      ignored: config.periodic === undefined ? [] : [`_PERIODIC ${config.periodic}`],
      warnings: [
        ...[...modules.values()].flatMap((module) => staleTranslationWarning(module) ?? []),
        ...scope.context.warnings,
        ...behaviour.warnings,
      ],
      unchecked: properties
        .filter(({ temporal }) => temporal.length > 0)
        .map(({ name, temporal }) => ({ name, parts: temporal.map(describeFormula) })),
      uncounted: uncountedReasons(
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

/** @throws InputError `tla-unsupported` for a recursive temporal operator, whose expansion would not end */
function rejectRecursiveTemporal(formula: Formula, { facts }: Lowering): void {
  contains(formula, (part) => {
    if (part.op !== 'call' || !facts.isTemporal(part.definition.body) || !facts.isRecursive(part.definition))
      return false;
    throw unsupportedAt(`\`${part.definition.name}\`, a recursive temporal operator,`, part.span);
  });
}

/** The behaviour of a model: its SPECIFICATION, or else its INIT and NEXT. */
function modelBehaviour(
  config: Config,
  specification: Specification | undefined,
  use: (name: string) => Formula,
  linked: Linked,
): Specification {
  const { scope, variables } = linked;
  const { init, next, file } = config;
  const rest = { fairness: [], warnings: [] };
  const checked = [config.invariants, config.properties, config.constraints, config.actionConstraints].flat();
  const hasInit = specification?.init.op === 'and' && specification.init.items.length > 0;
  if (
    !hasInit &&
    init === undefined &&
    next === undefined &&
    checked.length === 0 &&
    variables.length === 0
  ) {
    // A model without a behaviour only checks its assumptions, and has no states.
    const span = startOf(scope.module.file);
    return { init: constant(false, span), next: undefined, nextName: 'Next', ...rest };
  }
  if (specification !== undefined) return specification;
  if (init === undefined || next === undefined) {
    const has =
      init === next ? 'neither SPECIFICATION nor INIT and NEXT' : init === undefined ? 'no INIT' : 'no NEXT';
    const message = `the cfg has ${has}: it does not say how the model moves`;
    throw new InputError('cfg', message, { file });
  }
  return { init: use(init), next: use(next), nextName: next, ...rest };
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
      throw new InputError('tla-constant', `the constant ${name} has no value in the cfg`, placeOf(span));
    }
  }
  return values;
}

/** A definition without parameters that the cfg names. */
export function definitionNamed(
  name: string,
  { names, module }: Scope,
  { places }: Pick<Config, 'places'>,
): DefinitionSyntax {
  const entity = names.get(name);
  if (entity?.type !== 'definition') {
    const hint = isUntranslated(module) ? ': its PlusCal algorithm has not been translated' : '';
    const message = `the cfg names ${name}, which module ${module.name} does not define${hint}`;
    throw new InputError('cfg', message, places.get(name));
  }
  const { parameters, span } = entity.definition;
  if (parameters.length > 0) throw arityError({ ...span, text: name }, parameters.length, 0);
  return entity.definition;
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

/**
 * The tokens of the standard modules in source order, including the modules that they depend on. TLC reads these
 * modules like any other, so "a" sorts before "b" in any specification that extends Naturals.
 */
const standardModuleWords: ReadonlyMap<string, string> = new Map([
  ['Naturals', 'Nat a b CHOOSE n'],
  ['Integers', 'EXTENDS Naturals Int a 0'],
  ['Reals', 'EXTENDS Integers Real a b CHOOSE m Infinity i r'],
  [
    'Sequences',
    'LOCAL INSTANCE Naturals Seq S 1 n Nat Len s CHOOSE t i IF THEN ELSE Append e Head Tail CASE SubSeq m SelectSeq Test LET F 0 IN',
  ],
  [
    'FiniteSets',
    'LOCAL INSTANCE Naturals Sequences IsFiniteSet S seq Seq s n 1 Len Cardinality LET CS T IF THEN 0 ELSE CHOOSE x IN',
  ],
  [
    'TLC',
    'LOCAL INSTANCE Naturals Sequences FiniteSets Print out val PrintT Assert IF THEN ELSE CHOOSE v JavaTime n Nat TLCGet i TLCSet' +
      ' d e x f g Permutations S w SortSeq s Op LET Perm p 1 Len j IN RandomElement Any ToString a b TLCEval',
  ],
  [
    'Bags',
    'EXTENDS TLC LOCAL INSTANCE Naturals IsABag B n Nat 0 BagToSet SetToBag S e 1 BagIn EmptyBag B1 B2 IF THEN ELSE LET IN d Sum f' +
      ' DSum elt CHOOSE BagUnion SubBag RemoveFromDom x y Combine BagSet i Biggest Range r s RSB BB BagOfAll F BagCardinality CopiesIn',
  ],
]);

/** The keywords that TLC interns before it reads any module. */
const languageWords = 'SUBSET UNION DOMAIN STRING FALSE TRUE BOOLEAN'.split(' ');

/**
 * Names and strings in the order in which TLC first encounters them, which is how it orders strings and model values:
 * first those of the cfg file, then the tokens of the root module and its dependencies (standard modules included),
 * then the string literals of the user's modules, with the root's last.
 */
function stringsInTlcOrder(
  modules: Modules,
  root: string,
  configStrings: readonly string[] = [],
): readonly string[] {
  const reached = moduleClosure(modules, root);
  const words = reached.flatMap((name) => {
    const module = modules.get(name);
    return module === undefined ? standardWords(name) : moduleWords(module);
  });
  const strings = reached.toReversed().flatMap((name) => {
    const module = modules.get(name);
    return module === undefined ? [] : matches(module, /"(?:[^"\\]|\\.)*"/g).map(unquoted);
  });
  return [...new Set([...configStrings, ...languageWords, ...words, ...strings])];
}

/** The root module and its transitive dependencies, breadth first. */
function moduleClosure(modules: Modules, root: string): readonly string[] {
  const found = new Set([root]);
  for (const name of found) {
    const needs = modules.get(name)?.needs.map((needed) => needed.name);
    for (const needed of needs ?? standardWords(name).filter((word) => standardModuleWords.has(word)))
      found.add(needed);
  }
  return [...found];
}

function standardWords(standardModule: string): readonly string[] {
  return standardModuleWords.get(standardModule)?.split(' ') ?? [];
}

/**
 * The names, numbers and keywords of a module, except MODULE, which TLC does not intern. Operators such as `\in` and
 * strings are skipped.
 */
function moduleWords(module: Module): readonly string[] {
  const tokens = matches(module, /"(?:[^"\\]|\\.)*"|\\(?:[a-z]+|EE?|AA?)\b|[A-Za-z0-9_]+/g);
  return tokens.filter((token) => !/^["\\]|^MODULE$/.test(token));
}

function matches(module: Module, pattern: RegExp): readonly string[] {
  return module.code.join('\n').match(pattern) ?? [];
}

/** The value of a string literal. */
function unquoted(literal: string): string {
  return literal
    .slice(1, -1)
    .replace(/\\(.)/g, (_, escaped: string) => ({ t: '\t', n: '\n', f: '\f', r: '\r' })[escaped] ?? escaped);
}
