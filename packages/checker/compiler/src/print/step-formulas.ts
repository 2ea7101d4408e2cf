import { type Config, InputError, type Place as TextPlace } from '@synod/tla';
import { lazily } from '../cache.js';
import type { StaticAnalysis } from '../ir/analysis.js';
import {
  builtin,
  constant,
  type Definition,
  type Formula,
  localUse,
  newDefinition,
  newLocal,
} from '../ir/formula.js';
import { inlineCall } from '../ir/substitute.js';
import { checkLevels } from '../level/check.js';
import { createLowering, type Environment, type Lowering, moduleEnvironment } from '../lower/environment.js';
import { lowerDefinition, lowerExpression } from '../lower/expression.js';
import { isPureLiveness } from '../lower/liveness.js';
import { definitionNamed } from '../lower/model.js';
import { describeFormula, nextStateRelation, splitProperty } from '../lower/specification.js';
import { type Expression, startOf } from '../parse/syntax.js';
import { type Linked, link } from '../resolve/link.js';
import type { Modules } from '../resolve/load-modules.js';
import { callOf } from '../resolve/scope.js';
import { languageOperators } from '../resolve/standard-modules.js';
import { type PrintScope, print } from './formula.js';

/** One occurrence of an action in the next-state relation. */
export interface Occurrence {
  /** The text of each argument. */
  readonly arguments: readonly string[];
  /**
   * Returns a one-line formula for the steps of Next that take the action through this occurrence.
   *
   * @param condition an additional condition on the arguments, if any
   */
  readonly step: (condition: string | undefined) => string;
}

/** The names of the formulas that define a model's behaviour, as in a cfg file. The defaults are `Init` and `Next`. */
export interface SpecificationNames extends Partial<Pick<Config, 'specification' | 'init' | 'next'>> {
  /** The location of each name in the cfg file, for error messages. */
  readonly places?: ReadonlyMap<string, TextPlace> | undefined;
}

/** The parts of a specification as TLA+ text, for use in a module that extends its root module. */
export interface StepFormulas {
  /** The variables of the root module, in declaration order. */
  readonly variables: readonly string[];
  /** The constants of the root module, excluding constant operators. */
  readonly constants: readonly string[];
  readonly init: string;
  readonly next: string;
  /** The key under which `actions` lists Next. Undefined if the next-state relation is an anonymous formula. */
  readonly nextName?: string | undefined;
  /** The parameter names of each action of Next, and of Next itself. */
  readonly actions: ReadonlyMap<string, readonly string[]>;
  /**
   * The qualified names of the state functions without parameters, such as `V!chosen`, with those of the root module
   * first.
   */
  readonly operators: readonly string[];
  /**
   * The conjuncts of the specification, besides Init and Next, that may exclude a finite behaviour, each with its
   * location. As in TLC, they do not affect which steps are generated.
   */
  readonly ignoredConjuncts?: readonly string[];
  /**
   * The occurrences of an action in Next. Undefined if it is not one of `actions`.
   *
   * @throws InputError `tla-unsupported` if the action cannot be extracted from Next
   */
  occurrences(action: string): readonly Occurrence[] | undefined;
}

/**
 * Splits a specification into Init, Next, and the actions of Next.
 *
 * @param modules the result of {@link loadModules}
 * @param reserved names that the printed formulas must not bind, in addition to those of the root module
 * @throws InputError `tla-unknown-name`, `tla-unsupported`, and the errors of name resolution
 */
export function stepFormulas(
  modules: Modules,
  root: string,
  names: SpecificationNames = {},
  reserved: Iterable<string> = [],
): StepFormulas {
  const { linked, printScope, init, next, nextName, nextBody, actions, rest } = splitActions(
    modules,
    root,
    names,
    reserved,
  );
  const { lowering } = printScope;
  const { facts: analysis } = lowering;
  const nextText = lazily(() => print(next, printScope));
  // Finding them inlines definitions, which counts towards the limit on a specification's size.
  const paths = lazily(() => actionPaths(nextBody, lowering));
  const isStateFunction = ({ parameters, body }: Definition): boolean =>
    parameters.length === 0 && analysis.reads(body).next.size === 0 && !analysis.isTemporal(body);
  const operators = lazily(() =>
    [...lowering.names].flatMap(([entity, name]) =>
      entity.type === 'definition' && isStateFunction(lowerDefinition(entity, lowering)) ? [name] : [],
    ),
  );
  return {
    variables: linked.variables,
    constants: linked.constants.filter(({ arity }) => arity === 0).map(({ name }) => name),
    get init() {
      return init.map((formula) => print(formula, printScope)).join(' /\\ ') || 'TRUE';
    },
    get next() {
      return nextText();
    },
    nextName,
    actions,
    get operators() {
      return operators();
    },
    ignoredConjuncts: rest.filter((part) => !isPureLiveness(part, lowering)).map(describeFormula),
    occurrences: (action) => {
      if (nextName === action) return [{ arguments: [], step: nextText }];
      if (!actions.has(action)) return undefined;
      return paths()
        .filter((path) => path.action === action)
        .map((path) => occurrenceOf(path, printScope));
    },
  };
}

function splitActions(modules: Modules, root: string, names: SpecificationNames, reserved: Iterable<string>) {
  const linked = link(modules, root);
  checkLevels(linked);
  const printScope = rootPrintScope(linked, reserved);
  const { lowering } = printScope;
  const { init, next, rest } = initAndNext(names, linked, printScope);
  const isNamed = next.op === 'call' && next.arguments.length === 0;
  const nextName = isNamed ? next.definition.action : undefined;
  const nextBody = isNamed ? next.definition.body : next;
  const actions = new Map<string, readonly string[]>();
  for (const { action, call: use } of actionPaths(nextBody, lowering, new Set()))
    actions.getOrInsertComputed(action, () => use.definition.parameters.map(({ name }) => name));
  if (nextName !== undefined) actions.set(nextName, []);
  return { linked, printScope, init, next, nextName, nextBody, actions, rest };
}

/** The names in scope in a module that extends the root module: the root's own, its instances', and the built-ins. */
function rootPrintScope({ scope, variables, constants }: Linked, reserved: Iterable<string>) {
  const lowering = createLowering(new Map(), scope, lowerLeniently);
  const texts = new Map<Definition | string, string>(
    Array.from(languageOperators.keys(), (name) => [name, name]),
  );
  for (const entity of constants) {
    const { name, arity, span } = entity;
    const parameters = Array.from({ length: arity }, () => newLocal(lowering, name));
    // Constants have no values here, so each is lowered to a definition that prints as its name.
    const definition = { ...newDefinition(lowering, name, constant(false, span)), parameters, inner: false };
    lowering.known.set(entity, definition);
    texts.set(definition, name);
  }
  for (const [entity, name] of lowering.names) {
    if (entity.type === 'standard') texts.set(entity.name, name);
    if (entity.type === 'unsupported') texts.set(name, name);
    if (entity.type === 'definition') texts.set(lowerDefinition(entity, lowering), name);
  }
  return { texts, variables, reserved: new Set([...scope.names.keys(), ...reserved]), lowering };
}

/**
 * Lowers an expression to the IR, tolerating unsupported constructs. They are harmless if only their name is printed:
 * TLC may support them, or never evaluate them.
 */
function lowerLeniently(expression: Expression, env: Environment): Formula {
  const { type, span } = expression;
  const isSupported = type !== 'apply' || env.scope.names.get(expression.name)?.type !== 'unsupported';
  if (!isSupported && expression.path.length === 0) {
    const operands = expression.arguments.map((operand) => lowerLeniently(operand, env));
    return builtin(expression.name, operands, span);
  }
  try {
    return lowerExpression(expression, env);
  } catch (error) {
    if (!(error instanceof InputError) || error.code !== 'tla-unsupported') throw error;
    return builtin('unsupported', [], span);
  }
}

/** Prints an occurrence. The extra condition of `step` is conjoined to the action call, where its arguments are in scope. */
function occurrenceOf({ call, rebuild }: ActionPath, printScope: PrintScope): Occurrence {
  const local = newLocal(printScope.lowering, '');
  const next = rebuild(localUse(local, call.span));
  let printedArguments: readonly string[] = [];
  const step = (condition: string | undefined): string => {
    const write = (scope: PrintScope): string => {
      const text = print(call, scope);
      printedArguments = call.arguments.map((argument) => print(argument, scope));
      if (condition === undefined) return text;
      // A primed argument has a value only after the action has been evaluated.
      const isPrimed = printedArguments.some((argument) => argument.includes("'"));
      return isPrimed ? `(${text} /\\ ${condition})` : `(${condition} /\\ ${text})`;
    };
    return print(next, { ...printScope, texts: new Map([...printScope.texts, [local, write]]) });
  };
  step(undefined);
  return { arguments: printedArguments, step };
}

/** Lowers the named Init and Next. If no names are given and the module has no Next, both are taken from Spec. */
function initAndNext(
  { specification, init, next, places }: SpecificationNames,
  { scope }: Linked,
  { lowering }: PrintScope,
): { readonly init: readonly Formula[]; readonly next: Formula; readonly rest: readonly Formula[] } {
  const { names, module } = scope;
  const span = startOf(module.file);
  const top = moduleEnvironment(lowering, scope);
  const use = (name: string): Formula => {
    const useSpan = places?.has(name)
      ? { ...definitionNamed(name, scope, { places }).span, text: name }
      : span;
    return lowerExpression(callOf(name, [], useSpan), top);
  };
  const hasNoNames = specification === undefined && init === undefined && next === undefined;
  const specName =
    specification ?? (hasNoNames && !names.has('Next') && names.has('Spec') ? 'Spec' : undefined);
  if (specName === undefined) return { init: [use(init ?? 'Init')], next: use(next ?? 'Next'), rest: [] };
  const property = splitProperty({ name: specName, body: use(specName) }, lowering);
  const rest = [...property.always, ...property.temporal];
  return { init: property.initial, next: nextStateRelation(property).action, rest };
}

/** A path from a formula to one of its actions, through disjunctions, `\E`, guards and definitions. */
interface ActionPath {
  /** The label of the action's steps. */
  readonly action: string;
  readonly call: Formula<'call'>;
  /** Rebuilds the formula along this path only, with `step` in place of the action. */
  readonly rebuild: (step: Formula) => Formula;
}

/**
 * The paths to the actions of a next-state relation, in source order.
 *
 * @param seen if given, collects the visited definitions so that each is entered only once
 */
function actionPaths(next: Formula, lowering: Lowering, seen?: Set<Definition>): readonly ActionPath[] {
  const { facts: analysis } = lowering;
  const paths: ActionPath[] = [];
  const visit = (formula: Formula, entered: readonly Definition[], rebuild: ActionPath['rebuild']): void => {
    for (const [part, rebuildParent] of actionParts(formula, analysis, entered.length === 0)) {
      visit(part, entered, (step) => rebuild(rebuildParent(step)));
    }
    if (formula.op !== 'call' || entered.includes(formula.definition) || !isAction(formula, analysis)) return;
    const { definition, arguments: operands } = formula;
    const action = nameOf(definition);
    if (action !== undefined && !entered.some((outer) => nameOf(outer) === action))
      paths.push({ action, call: formula, rebuild });
    // The outermost call of a recursive operator labels all of its steps.
    if (seen?.has(definition) === true || analysis.isRecursive(definition)) return;
    seen?.add(definition);
    visit(inlineCall(definition, operands, lowering), [...entered, definition], rebuild);
  };
  visit(next, [], (step) => step);
  return paths;
}

function nameOf({ action, inner, name }: Definition): string | undefined {
  return action ?? (inner ? name : undefined);
}

function isAction(formula: Formula, analysis: StaticAnalysis): boolean {
  return analysis.reads(formula).next.size > 0;
}

/** The subformulas that may contain actions, each with a function that rebuilds the formula around it. */
function actionParts(
  formula: Formula,
  analysis: StaticAnalysis,
  isTopLevel: boolean,
): readonly (readonly [Formula, ActionPath['rebuild']])[] {
  const { span } = formula;
  const guardedBy = (
    guards: readonly Formula[],
    inner: Formula,
  ): readonly [Formula, ActionPath['rebuild']] => [
    inner,
    (step) => ({ op: 'and', items: [...guards, step], span }),
  ];
  const not = (condition: Formula): Formula => builtin('~', [condition], span);
  switch (formula.op) {
    case 'or':
      return formula.items.map((item) => [item, (step) => step]);
    case 'and': {
      // A conjunct is an action if the others are guards. If other conjuncts are primed too, it is only part of the
      // enclosing action, unless this is the next-state relation itself.
      const actions = formula.items.filter((item) => isAction(item, analysis));
      if (!isTopLevel && actions.length > 1) return [];
      const items = (action: Formula, step: Formula): readonly Formula[] =>
        formula.items.map((item) => (item === action ? step : item));
      return actions.map((action) => [action, (step) => ({ ...formula, items: items(action, step) })]);
    }
    case 'exists':
    case 'let':
      return [[formula.body, (body) => ({ ...formula, body })]];
    case 'if': {
      const arms = [{ condition: formula.condition, value: formula.consequent }];
      return actionParts({ op: 'case', arms, other: formula.alternative, span }, analysis, isTopLevel);
    }
    case 'case': {
      // Like TLC, take the first arm whose condition is true.
      const negations = formula.arms.map(({ condition }) => not(condition));
      const arms = formula.arms.map(({ condition, value }, index) =>
        guardedBy([...negations.slice(0, index), condition], value),
      );
      return formula.other === undefined ? arms : [...arms, guardedBy(negations, formula.other)];
    }
    default:
      return [];
  }
}
