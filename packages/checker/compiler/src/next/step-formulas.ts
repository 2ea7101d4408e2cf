import { type Config, InputError, type Place as TextPlace } from '@synod/tla';
import { definitionOf, lowerExpression } from '../formula/expression.js';
import type { Facts } from '../formula/facts.js';
import {
  builtin,
  constant,
  type Definition,
  type Formula,
  localUse,
  memo,
  newDefinition,
  newLocal,
} from '../formula/formula.js';
import { definitionNamed } from '../formula/lower.js';
import { nextOf, propertyOf } from '../formula/lower-specification.js';
import { bodyOf, type Lowering, loweringOf, type Place, topOf } from '../formula/place.js';
import { checkLevels } from '../level/check.js';
import { type Expression, startOf } from '../parse/syntax.js';
import { type Linked, link } from '../resolve/link.js';
import type { Modules } from '../resolve/load-modules.js';
import { language } from '../resolve/load-modules.js';
import { callOf } from '../resolve/scope.js';
import { lazily } from '../values/item.js';
import { type Names, print } from './print.js';

/** A way in which a formula takes an action. */
export interface Occurrence {
  /** The texts of the arguments, one for each of its parameters. */
  readonly arguments: readonly string[];
  /**
   * The formula of those of its steps that take the action in this way, on one line.
   *
   * @param condition on the arguments; nothing for none
   */
  readonly step: (condition: string | undefined) => string;
}

/** Which formulas say how a module moves, by name, as a cfg file does. `Init` and `Next` if there is none. */
export interface SpecificationNames extends Partial<Pick<Config, 'specification' | 'init' | 'next'>> {
  /** Where the cfg file has each name, for messages. */
  readonly places?: ReadonlyMap<string, TextPlace> | undefined;
}

/** The parts of a specification as texts for a module that extends its root. */
export interface StepFormulas {
  /** The variables of the root, in the order of their declaration. */
  readonly variables: readonly string[];
  /** Its constants, operators among them left out. */
  readonly constants: readonly string[];
  readonly init: string;
  readonly next: string;
  /** The name that Next has among `actions`; nothing if it is a formula without one. */
  readonly nextName?: string | undefined;
  /** The parameters of each action that Next is made of, and of Next, which may be taken for one. */
  readonly actions: ReadonlyMap<string, readonly string[]>;
  /** The operators of a state without parameters, the nearest first, by the names that reach them, such as `V!chosen`. */
  readonly operators: readonly string[];
  /**
   * The ways in which Next takes an action; nothing if it is none of `actions`.
   *
   * @throws InputError `tla-unsupported` if it cannot be taken out of Next
   */
  occurrences(action: string): readonly Occurrence[] | undefined;
}

/**
 * Takes a specification apart: Init, Next, and the actions that Next is made of.
 *
 * @param modules what {@link loadModules} gave
 * @param taken names that nothing in the texts may introduce, besides those of the root
 * @throws InputError `tla-unknown-name`, `tla-unsupported`, and what is wrong with the modules' names
 */
export function stepFormulas(
  modules: Modules,
  root: string,
  names: SpecificationNames = {},
  taken: Iterable<string> = [],
): StepFormulas {
  const { linked, known, init, next, whole, within, actions } = takenApart(modules, root, names, taken);
  const { lowering } = known;
  const { facts } = lowering;
  const text = lazily(() => print(next, known));
  const isOfState = ({ parameters, body }: Definition): boolean =>
    parameters.length === 0 && facts.reads(body).next.size === 0 && !facts.isTemporal(body);
  return {
    variables: linked.variables,
    constants: linked.constants.filter(({ arity }) => arity === 0).map(({ name }) => name),
    get init() {
      return init.map((formula) => print(formula, known)).join(' /\\ ') || 'TRUE';
    },
    get next() {
      return text();
    },
    nextName: whole,
    actions,
    operators: [...lowering.names].flatMap(([entity, name]) =>
      entity.type === 'definition' && isOfState(definitionOf(entity, lowering)) ? [name] : [],
    ),
    occurrences: (action) => {
      if (whole === action) return [{ arguments: [], step: text }];
      if (!actions.has(action)) return undefined;
      return waysIn(within, lowering)
        .filter((way) => way.action === action)
        .map((way) => occurrenceOf(way, known));
    },
  };
}

function takenApart(modules: Modules, root: string, names: SpecificationNames, taken: Iterable<string>) {
  const linked = link(modules, root);
  checkLevels(linked);
  const known = namesIn(linked, taken);
  const { lowering } = known;
  const { init, next } = movesOf(names, linked, known);
  const isNamed = next.op === 'call' && next.arguments.length === 0;
  const whole = isNamed ? next.definition.action : undefined;
  const within = isNamed ? next.definition.body : next;
  const actions = new Map<string, readonly string[]>();
  for (const { action, taken: use } of waysIn(within, lowering, new Set()))
    memo(actions, action, () => use.definition.parameters.map(({ name }) => name));
  if (whole !== undefined) actions.set(whole, []);
  return { linked, known, init, next, whole, within, actions };
}

/**
 * The actions that Next is made of, and Next itself, with the names of their parameters.
 *
 * @param names as for {@link stepFormulas}
 * @throws InputError as {@link stepFormulas}
 */
export function actionFormals(
  modules: Modules,
  root: string,
  names: SpecificationNames = {},
): ReadonlyMap<string, readonly string[]> {
  return takenApart(modules, root, names, []).actions;
}

/** The names that a module extending this one can write: its own, those of its instances, and those of the language. */
function namesIn({ scope, variables, constants }: Linked, taken: Iterable<string>) {
  const lowering = loweringOf(new Map(), scope, lowerLeniently);
  const texts = new Map<Definition | string, string>(Array.from(language.keys(), (name) => [name, name]));
  for (const entity of constants) {
    const { name, arity, span } = entity;
    const parameters = Array.from({ length: arity }, () => newLocal(lowering, name));
    // A constant has no value here: it stands for its name.
    const definition = { ...newDefinition(lowering, name, constant(false, span)), parameters, inner: false };
    lowering.known.set(entity, definition);
    texts.set(definition, name);
  }
  for (const [entity, name] of lowering.names) {
    if (entity.type === 'standard') texts.set(entity.name, name);
    if (entity.type === 'unsupported') texts.set(name, name);
    if (entity.type === 'definition') texts.set(definitionOf(entity, lowering), name);
  }
  return { texts, variables, taken: new Set([...scope.names.keys(), ...taken]), lowering };
}

/** Something that this package cannot evaluate does no harm where only its name is written: TLC may know it, or never come to it. */
function lowerLeniently(expression: Expression, place: Place): Formula {
  const { type, span } = expression;
  const isKnown = type !== 'apply' || place.scope.names.get(expression.name)?.type !== 'unsupported';
  if (!isKnown && expression.path.length === 0) {
    const operands = expression.arguments.map((operand) => lowerLeniently(operand, place));
    return builtin(expression.name, operands, span);
  }
  try {
    return lowerExpression(expression, place);
  } catch (error) {
    if (!(error instanceof InputError) || error.code !== 'tla-unsupported') throw error;
    return builtin('unsupported', [], span);
  }
}

/** The text of a way to take an action, and a condition beside the action, which has the names that are bound there. */
function occurrenceOf({ taken, whole }: Way, names: Names): Occurrence {
  const local = newLocal(names.lowering, '');
  const next = whole(localUse(local, taken.span));
  let given: readonly string[] = [];
  const step = (condition: string | undefined): string => {
    const write = (around: Names): string => {
      const text = print(taken, around);
      given = taken.arguments.map((argument) => print(argument, around));
      if (condition === undefined) return text;
      // An argument of the next state has a value only behind the action.
      const isLater = given.some((argument) => argument.includes("'"));
      return isLater ? `(${text} /\\ ${condition})` : `(${condition} /\\ ${text})`;
    };
    return print(next, { ...names, texts: new Map([...names.texts, [local, write]]) });
  };
  step(undefined);
  return { arguments: given, step };
}

/** Finds the formulas behind the names. If there are none, a module without Next may still have a Spec. */
function movesOf(
  { specification, init, next, places }: SpecificationNames,
  { scope }: Linked,
  { lowering }: Names,
): { readonly init: readonly Formula[]; readonly next: Formula } {
  const { names, module } = scope;
  const span = startOf(module.file);
  const top = topOf(lowering, scope);
  const use = (name: string): Formula => {
    const at = places?.has(name) ? { ...definitionNamed(name, scope, { places }).span, text: name } : span;
    return lowerExpression(callOf(name, [], at), top);
  };
  const bare = specification === undefined && init === undefined && next === undefined;
  const whole = specification ?? (bare && !names.has('Next') && names.has('Spec') ? 'Spec' : undefined);
  if (whole === undefined) return { init: [use(init ?? 'Init')], next: use(next ?? 'Next') };
  const property = propertyOf({ name: whole, body: use(whole) }, lowering);
  return { init: property.initial, next: nextOf(property).action };
}

/** A way in which a formula takes an action: through disjunctions, `\E`, guards, and definitions. */
interface Way {
  /** The name that the action's steps have. */
  readonly action: string;
  readonly taken: Formula<'call'>;
  /** The formula of those steps that are taken in this way, with something else in the place of the action. */
  readonly whole: (step: Formula) => Formula;
}

/**
 * The ways in which a next-state relation takes the actions that it is made of, in the order of the text.
 *
 * @param seen for one way to each action only: the definitions that have been looked into
 */
function waysIn(next: Formula, lowering: Lowering, seen?: Set<Definition>): readonly Way[] {
  const { facts } = lowering;
  const ways: Way[] = [];
  const look = (formula: Formula, entered: readonly Definition[], whole: Way['whole']): void => {
    for (const [part, around] of partsOfStep(formula, facts, entered.length === 0)) {
      look(part, entered, (step) => whole(around(step)));
    }
    if (formula.op !== 'call' || entered.includes(formula.definition) || !isAction(formula, facts)) return;
    const { definition, arguments: operands } = formula;
    const action = nameOf(definition);
    if (action !== undefined && !entered.some((one) => nameOf(one) === action))
      ways.push({ action, taken: formula, whole });
    if (seen?.has(definition) === true) return;
    seen?.add(definition);
    look(bodyOf(definition, operands, lowering), [...entered, definition], whole);
  };
  look(next, [], (step) => step);
  return ways;
}

function nameOf({ action, inner, name }: Definition): string | undefined {
  return action ?? (inner ? name : undefined);
}

function isAction(formula: Formula, facts: Facts): boolean {
  return facts.reads(formula).next.size > 0;
}

/** The parts of a formula that may take its steps, each with what makes the formula of those steps again. */
function partsOfStep(
  formula: Formula,
  facts: Facts,
  isNext: boolean,
): readonly (readonly [Formula, Way['whole']])[] {
  const { span } = formula;
  const behind = (guards: readonly Formula[], inner: Formula): readonly [Formula, Way['whole']] => [
    inner,
    (step) => ({ op: 'and', items: [...guards, step], span }),
  ];
  const not = (condition: Formula): Formula => builtin('~', [condition], span);
  switch (formula.op) {
    case 'or':
      return formula.items.map((item) => [item, (step) => step]);
    case 'and': {
      // Beside guards, an action may be taken; beside other formulas of the next state, it is rather a part of the action around it,
      // unless this is the next-state relation itself.
      const actions = formula.items.filter((item) => isAction(item, facts));
      if (!isNext && actions.length > 1) return [];
      const items = (action: Formula, step: Formula): readonly Formula[] =>
        formula.items.map((item) => (item === action ? step : item));
      return actions.map((action) => [action, (step) => ({ ...formula, items: items(action, step) })]);
    }
    case 'exists':
    case 'let':
      return [[formula.body, (body) => ({ ...formula, body })]];
    case 'if': {
      const arms = [{ condition: formula.condition, value: formula.consequent }];
      return partsOfStep({ op: 'case', arms, other: formula.alternative, span }, facts, isNext);
    }
    case 'case': {
      // Of several true conditions, TLC takes the first; so does this.
      const before = formula.arms.map(({ condition }) => not(condition));
      const arms = formula.arms.map(({ condition, value }, index) =>
        behind([...before.slice(0, index), condition], value),
      );
      return formula.other === undefined ? arms : [...arms, behind(before, formula.other)];
    }
    default:
      return [];
  }
}
