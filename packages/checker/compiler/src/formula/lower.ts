import { type Config, InputError, type TlaValue } from '@synod/tla';
import { checkLevels } from '../level/check.js';
import { changedSince, isUntranslated } from '../parse/pluscal.js';
import type { Module } from '../parse/syntax.js';
import {
  type Definition as DefinitionSyntax,
  placeOf,
  startOf,
  unsupportedAt,
  withinStack,
} from '../parse/syntax.js';
import { type Linked, link } from '../resolve/link.js';
import type { Modules } from '../resolve/load-modules.js';
import type { Overrides } from '../resolve/override.js';
import { arityError, callOf, type Scope } from '../resolve/scope.js';
import { planOf } from '../steps/planner.js';
import { labelsIn } from '../steps/step-plan.js';
import { definitionOf, lowerExpression } from './expression.js';
import type { Formula } from './formula.js';
import { constant } from './formula.js';
import { contains } from './instance-variables.js';
import type { Lowered, LoweredOperator, Named } from './lower-specification.js';
import { placed, propertyOf, type Specification, specificationOf, timesOf } from './lower-specification.js';
import { type Lowering, loweringOf, topOf } from './place.js';

/**
 * Brings a specification and its cfg file into the form that code is made of.
 *
 * @param modules what {@link loadModules} gave
 * @throws InputError `tla-unsupported` with the feature and its place for what the model uses and this package does not
 *   support; `cfg` for names of the cfg that the module does not define; `tla-constant` for constants without a value;
 *   `tla-too-large` for what has no end or takes too long when it is written out
 */
export function lower(modules: Modules, root: string, config: Config): Lowered {
  const file = modules.get(root)?.file ?? `${root}.tla`;
  return withinStack({ file }, () => {
    const { linked, levelOf, lowering, texts } = prepared(modules, root, config, config);
    const { scope, variables } = linked;
    const named = (name: string): Named => {
      const { span } = definitionNamed(name, scope, config);
      const body = lowerExpression(callOf(name, [], { ...span, text: name }), topOf(lowering, scope));
      return { name, body, span };
    };
    const one = (name: string | undefined): Named | undefined =>
      name === undefined ? undefined : named(name);
    const specified = one(config.specification);
    const specification = specified && specificationOf(specified, variables, lowering);
    const moves = movesOf(config, specification, (name) => named(name).body, linked);
    // Newer versions of TLC ask of these names that they are definitions without parameters, and so do we. They change nothing that is explored.
    for (const name of [config.alias ?? [], config.postconditions ?? []].flat())
      definitionNamed(name, scope, config);
    const properties = config.properties.map((name) => propertyOf(named(name), lowering));
    for (const formula of [...moves.fairness, ...properties.flatMap(({ temporal }) => temporal)])
      refuseRecursion(formula, lowering);
    const init = planOf(moves.init, { lowering, variables }, undefined);
    const next = moves.next && planOf(moves.next, { lowering, variables }, moves.nextName);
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
      fairness: moves.fairness,
      view: one(config.view),
      symmetry: one(config.symmetry),
      operators: operatorsOf(lowering, levelOf),
      assumptions: linked.assumptions.map(({ scope: its, statement: { name, body, span } }) => ({
        name: name ?? `the assumption on line ${span.line}`,
        body: lowerExpression(body, topOf(lowering, its)),
        span,
      })),
      checkDeadlock: config.checkDeadlock && variables.length > 0,
      ignored: config.periodic === undefined ? [] : [`_PERIODIC ${config.periodic}`],
      warnings: [
        ...[...modules.values()].flatMap((module) => changedSince(module) ?? []),
        ...scope.context.warnings,
        ...moves.warnings,
      ],
      unchecked: properties
        .filter(({ temporal }) => temporal.length > 0)
        .map(({ name, temporal }) => ({ name, parts: temporal.map(placed) })),
      uncounted: timesOf(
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
function refuseRecursion(formula: Formula, { facts }: Lowering): void {
  contains(formula, (part) => {
    if (part.op !== 'call' || !facts.isTemporal(part.definition.body) || !facts.isRecursive(part.definition))
      return false;
    throw unsupportedAt(`\`${part.definition.name}\`, a recursive temporal operator,`, part.span);
  });
}

/** The behaviour of a model: its SPECIFICATION, or else its INIT and NEXT. */
function movesOf(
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
    // A model without a behaviour is there for its assumptions: it has no states.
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

/** All that lowering the formulas of a specification needs: its names are resolved, its rules of levels hold, its constants have values. */
export function prepared(
  modules: Modules,
  root: string,
  given: Overrides & Pick<Config, 'constants' | 'texts'>,
  config?: Config,
): Prepared {
  const linked = link(modules, root, given);
  const levelOf = checkLevels(linked, config);
  const lowering = loweringOf(constantsOf(linked, given), linked.scope, lowerExpression);
  return { linked, levelOf, lowering, texts: textsOf(modules, root, given.texts) };
}

interface Prepared {
  readonly linked: Linked;
  readonly levelOf: ReturnType<typeof checkLevels>;
  readonly lowering: Lowering;
  readonly texts: readonly string[];
}

function constantsOf(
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

/** The operators that can be asked for by name. They say nothing of the next state or of behaviours. */
function operatorsOf(lowering: Lowering, levelOf: Prepared['levelOf']): ReadonlyMap<string, LoweredOperator> {
  const operators = new Map<string, LoweredOperator>();
  for (const [entity, name] of lowering.names) {
    if (entity.type !== 'definition') continue;
    const { parameters } = entity.definition;
    if (parameters.some(({ arity }) => arity > 0) || levelOf(entity) > 1) continue;
    const formals = parameters.map((parameter) => parameter.name);
    operators.set(name, { name, formals, definition: () => definitionOf(entity, lowering) });
  }
  return operators;
}

/**
 * The words of the standard modules in the order in which they stand there, the names of the modules that they need among them. TLC reads
 * these modules as it reads those of the user, so that "a" comes before "b" wherever Naturals is extended.
 */
const standard: ReadonlyMap<string, string> = new Map([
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

/** Words of the language that TLC knows before it reads any module. */
const languageWords = 'SUBSET UNION DOMAIN STRING FALSE TRUE BOOLEAN'.split(' ');

/**
 * Names and strings in the order in which TLC first meets their text, which is its order of strings and model values: the cfg
 * file, of which `first` are the texts; the words of the root module, and of the modules that it needs, standard ones too; what
 * stands in the strings of the user's modules, the root's last.
 */
function textsOf(modules: Modules, root: string, first: readonly string[] = []): readonly string[] {
  const reached = reachedFrom(modules, root);
  const words = reached.flatMap((name) => {
    const module = modules.get(name);
    return module === undefined ? wordsIn(name) : wordsOf(module);
  });
  const strings = reached.toReversed().flatMap((name) => {
    const module = modules.get(name);
    return module === undefined ? [] : matches(module, /"(?:[^"\\]|\\.)*"/g).map(unquoted);
  });
  return [...new Set([...first, ...languageWords, ...words, ...strings])];
}

/** The root, then the modules that it needs, then those that they need. */
function reachedFrom(modules: Modules, root: string): readonly string[] {
  const found = new Set([root]);
  for (const name of found) {
    const needs = modules.get(name)?.needs.map((needed) => needed.name);
    for (const needed of needs ?? wordsIn(name).filter((word) => standard.has(word))) found.add(needed);
  }
  return [...found];
}

function wordsIn(standardModule: string): readonly string[] {
  return standard.get(standardModule)?.split(' ') ?? [];
}

/** Names, numbers and words of the language, of which TLC does not keep MODULE. Those of an operator, as in `\E` and `\in`, are none; nor is what a string holds. */
function wordsOf(module: Module): readonly string[] {
  const pieces = matches(module, /"(?:[^"\\]|\\.)*"|\\(?:[a-z]+|EE?|AA?)\b|[A-Za-z0-9_]+/g);
  return pieces.filter((piece) => !/^["\\]|^MODULE$/.test(piece));
}

function matches(module: Module, pattern: RegExp): readonly string[] {
  return module.code.join('\n').match(pattern) ?? [];
}

/** The text that a string literal stands for, without the backslashes before quotes and backslashes. */
function unquoted(literal: string): string {
  return literal
    .slice(1, -1)
    .replace(/\\(.)/g, (_, escaped: string) => ({ t: '\t', n: '\n', f: '\f', r: '\r' })[escaped] ?? escaped);
}
