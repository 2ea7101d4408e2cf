import type { TlaValue } from '@synod/tla';
import { shorten } from '../level/level.js';
import { type Span, unsupportedAt, wrongAt } from '../parse/syntax.js';
import type { Engine } from '../run/engine.js';
import { type ActionName, type Plan, partsOf, subplans } from '../steps/step-plan.js';
import { definitionsIn, type Facts, reachable } from './facts.js';
import { builtin, constant, type Definition, type Formula } from './formula.js';
import type { Lowering } from './place.js';
import { bodyOf, componentsOf } from './place.js';

/** The parts of a formula such as `Init /\ [][Next]_vars /\ WF_vars(Next)`. */
export interface Specification {
  readonly init: Formula;
  readonly next: Formula | undefined;
  /** The name of steps that no action gives a name to. */
  readonly nextName: string;
  readonly fairness: readonly Formula[];
  /** The variables that the subscript of `[Next]_vars` lacks, a sentence each. */
  readonly warnings: readonly string[];
}

/**
 * Takes a specification apart as TLC does.
 *
 * @throws InputError `tla-unsupported` if there is no `[][Next]_vars` in it, or more than one
 */
export function specificationOf(
  specified: Named,
  variables: readonly string[],
  lowering: Lowering,
): Specification {
  const property = propertyOf(specified, lowering);
  const { name, span, initial, temporal } = property;
  for (const { span: at } of property.always) {
    const message = `\`${at.text}\` as a part of the specification ${name} is not supported: make it a PROPERTY or a CONSTRAINT`;
    throw wrongAt(at, message, 'tla-unsupported');
  }
  const { action, unchanged, within } = nextOf(property);
  const kept = unchanged.op === 'unchanged' ? componentsOf(unchanged.of, lowering) : [];
  const missing = variables.filter(
    (_, index) => !kept.some((one) => one.op === 'variable' && one.index === index),
  );
  const { text, file, line } = unchanged.span;
  return {
    init: {
      op: 'and',
      items: initial.map((conjunct) => failIfConstantFalse(conjunct, name, lowering)),
      span,
    },
    next: action,
    nextName:
      (action.op === 'call' && action.arguments.length === 0 ? action.definition.action : within) ?? name,
    fairness: temporal,
    warnings: missing.map(
      (variable) =>
        `the subscript \`${text}\` of ${name} (${file}, line ${line}) lacks the variable ${variable}`,
    ),
  };
}

/** A constant definition that is FALSE leaves no behaviours, so every check would pass vacuously. TLC also reports it as an error. */
function failIfConstantFalse(conjunct: Formula, specification: string, { facts }: Lowering): Formula {
  if (conjunct.op !== 'call' || conjunct.arguments.length > 0 || facts.reads(conjunct).now.size > 0)
    return conjunct;
  const { span } = conjunct;
  const message = `the specification ${specification} is trivially false, because ${span.text} is FALSE`;
  const alternative = builtin('fail', [constant(message, span)], span);
  return { op: 'if', condition: conjunct, consequent: constant(true, span), alternative, span };
}

/** The one `[][Next]_vars` of a specification. @throws InputError `tla-unsupported` if there is none, or more than one */
export function nextOf({ name, span, steps }: Property): Property['steps'][number] {
  const [found, second] = steps;
  if (found === undefined || second !== undefined) {
    const count = found === undefined ? 'there is no' : 'there is more than one';
    const message = `${count} [][Next]_vars in ${name}, of which steps are told`;
    throw wrongAt(span, message, 'tla-unsupported');
  }
  if (found.unchanged.op === 'constant') throw unsupportedAt('a next-state relation within \\A', found.span);
  return found;
}

/** Takes a formula about behaviours apart, through definitions and instances: single states, steps, and behaviours. */
export function propertyOf(
  { name, body: whole }: Pick<Named, 'name' | 'body'>,
  lowering: Lowering,
): Property {
  const { facts } = lowering;
  const [initial, always, temporal]: [Formula[], Formula[], Formula[]] = [[], [], []];
  const steps: Property['steps'][number][] = [];
  const look = (
    formula: Formula,
    close: (inner: Formula) => Formula,
    within: string | undefined,
    quantified: boolean,
  ): void => {
    if (!facts.isTemporal(formula)) {
      initial.push(stateFormula(name, close(formula), lowering));
    } else if (formula.op === 'and') {
      for (const item of formula.items) look(item, close, within, quantified);
    } else if (formula.op === 'let') {
      look(formula.body, (body) => close(withUsedDefinitions(formula, body)), within, quantified);
    } else if (formula.op === 'forall') {
      look(formula.body, (body) => close({ ...formula, body }), within, true);
    } else if (formula.op === 'call' && !facts.isRecursive(formula.definition)) {
      const { definition, arguments: operands } = formula;
      look(bodyOf(definition, operands, lowering), close, definition.action ?? within, quantified);
    } else if (formula.op !== 'always' || facts.isTemporal(formula.of)) {
      temporal.push(close(formula));
    } else {
      const closed = close(formula.of);
      const { span } = closed;
      const [action, unchanged] = formula.of.op === 'or' ? formula.of.items : [];
      if (action === undefined || unchanged?.op !== 'unchanged') always.push(closed);
      // The unchanged part may differ for each element.
      else if (quantified) steps.push({ action: closed, unchanged: constant(false, span), span, within });
      else steps.push({ action: close(action), unchanged: close(unchanged), span, within });
    }
  };
  look(whole, (formula) => formula, undefined, false);
  return { name, span: whole.span, initial, always, steps, temporal };
}

/** Wraps one conjunct of a LET's body in the definitions that it uses. The others may have a higher level than the conjunct. */
function withUsedDefinitions(formula: Formula<'let'>, body: Formula): Formula {
  const used = reachable(definitionsIn(body));
  const definitions = formula.definitions.filter((definition) => used.has(definition));
  return definitions.length === 0 ? body : { ...formula, definitions, body };
}

/** @throws InputError `tla-level` for an action, which says nothing of a behaviour */
function stateFormula(name: string, formula: Formula, { facts }: Lowering): Formula {
  if (facts.reads(formula).next.size === 0) return formula;
  const text = shorten(formula.span.text, 60, '…');
  const message = `\`${text}\` in ${name} is an action, where a formula about behaviours is needed: [][${text}]_vars is one`;
  throw wrongAt(formula.span, message, 'tla-level');
}

/** The text of a formula, and where it stands. */
export function placed({ span: { text, file, line } }: Formula): string {
  return `\`${shorten(text, 60, '…')}\` (${file}, line ${line})`;
}

/** A specification and its cfg file, lowered: what code is made of. */
export interface Lowered
  extends Pick<Engine, 'name' | 'variables' | 'actions' | 'checkDeadlock'>,
    Required<Pick<Engine, 'uncounted'>> {
  readonly init: Plan;
  /** Undefined where the model has no next-state relation. */
  readonly next: Plan | undefined;
  readonly invariants: readonly Named[];
  readonly constraints: readonly Named[];
  readonly actionConstraints: readonly Named[];
  readonly properties: readonly Property[];
  /** The formulas about behaviours that the specification itself is made of, apart from Init and Next: its fairness. */
  readonly fairness: readonly Formula[];
  readonly view: Named | undefined;
  /** The permutations of SYMMETRY: for each, what each model value becomes. */
  readonly symmetry: Named | undefined;
  /** Definitions that can be asked for by name in a state, those of instances included: `V!SafeAt`. */
  readonly operators: ReadonlyMap<string, LoweredOperator>;
  readonly assumptions: readonly Named[];
  /** The parts of the specification that are not looked at, a sentence each. */
  readonly ignored: readonly string[];
  /** Likely mistakes in a specification that can be explored all the same, a sentence each. */
  readonly warnings: readonly string[];
  /** Properties that speak of whole behaviours, in whole or in part: they are checked when all states are known. */
  readonly unchecked: readonly Unchecked[];
  /** Strings and names in the order in which TLC first meets their text, which decides the order of elements; others come later. */
  readonly texts: readonly string[];
  /** The constants as the model has them, for a person. */
  readonly constants: ReadonlyMap<string, TlaValue>;
  readonly lowering: Lowering;
}

/** A property that says more than can be seen in single states and steps. */
export interface Unchecked {
  readonly name: string;
  /** The parts that say it, and where they stand. */
  readonly parts: readonly string[];
}

/** A formula of the cfg file, by its name there. */
export interface Named {
  readonly name: string;
  readonly body: Formula;
  readonly span: Span;
}

/** An operator, lowered when it is first asked for. */
export interface LoweredOperator extends ActionName {
  /** @throws InputError if it is not supported */
  readonly definition: () => Definition;
}

/**
 * A PROPERTY: what must hold initially, always, and over every step (`[A]_v`: the action, or `v' = v`; FALSE for the latter where it
 * differs from element to element of a `\A` and is in the action; `within` is the definition that it stands in, by the name that its steps
 * have); and what it says of whole behaviours.
 */
export interface Property extends Pick<Named, 'name' | 'span'> {
  readonly initial: readonly Formula[];
  readonly always: readonly Formula[];
  readonly steps: readonly {
    readonly action: Formula;
    readonly unchanged: Formula;
    readonly span: Span;
    readonly within: string | undefined;
  }[];
  readonly temporal: readonly Formula[];
}

/**
 * Why the states that TLC generates cannot be counted, a sentence each. An element of a UNION may come once or several times, as TLC has
 * listed the set or not; what calls itself, or stands for a constant, may be TRUE in several ways; and TLC counts states between the parts
 * of a step. The states are the same.
 *
 * @param replaced the names that the cfg file gives another meaning
 */
export function timesOf(
  plans: readonly Plan[],
  facts: Facts,
  replaced: ReadonlySet<string>,
): readonly string[] {
  const found = new Set<string>();
  const say = (why: string, { span: { text, file, line } }: Formula | Plan): void => {
    found.add(`${why} \`${text.replaceAll(/\s+/g, ' ')}\` (${file}, line ${line})`);
  };
  const look = (plan: Plan): void => {
    const bounds = plan.step === 'each' ? [plan.bound] : plan.step === 'every' ? plan.bounds : [];
    for (const { set } of bounds)
      if (isInParts(set, facts)) say('TLC may take an element once or several times of', set);
    if (plan.step === 'when' && hasOwnWays(plan.condition, facts, replaced))
      say('TLC may find several ways in which it is TRUE:', plan.condition);
    if (plan.step === 'between' && plan.part === 'first')
      say('TLC counts the states between the parts of', plan);
    subplans(plan).forEach(look);
  };
  plans.forEach(look);
  return [...found];
}

/** Whether a condition has `\\/` or `\\E` in it, and is a recursive operator or function that is applied, or a name that was replaced. */
function hasOwnWays(condition: Formula, facts: Facts, replaced: ReadonlySet<string>): boolean {
  if (condition.op === 'apply') return hasOwnWays(condition.function, facts, replaced);
  if (condition.op === 'function') return condition.self !== undefined && hasWays(condition.body);
  if (condition.op === 'let') return hasOwnWays(condition.body, facts, replaced);
  if (condition.op !== 'call') return false;
  const { name, body } = condition.definition;
  const isOwn = replaced.has(name) || facts.isRecursive(condition.definition);
  return isOwn ? hasWays(body) : hasOwnWays(body, facts, replaced);
}

function hasWays(formula: Formula): boolean {
  return formula.op === 'or' || formula.op === 'exists' || partsOf(formula).some(hasWays);
}

/** Whether a set is made of others, one of which TLC may go through without having listed it. */
function isInParts(set: Formula, facts: Facts): boolean {
  if (set.op === 'call') return !facts.isRecursive(set.definition) && isInParts(set.definition.body, facts);
  if (set.op === 'filter') return isInParts(set.bound.set, facts);
  if (set.op !== 'builtin') return false;
  const [first] = set.arguments as [Formula];
  if (set.name === 'UNION') return !isListedUnion(first);
  if (set.name === '\\') return isInParts(first, facts);
  return set.name === '\\cup' && set.arguments.some(isFamily);
}

/** Whether a set is of a kind that TLC does not list: `SUBSET S`, `[S -> T]`, `[a : S]`, `S \\X T`. */
export function isFamily(set: Formula): boolean {
  return set.op === 'builtin'
    ? set.name === 'SUBSET'
    : ['functionSet', 'recordSet', 'product'].includes(set.op);
}

/** TLC lists the UNION of sets that are written out; of others, an element comes once for each that has it. */
function isListedUnion(sets: Formula): boolean {
  if (sets.op === 'set') return sets.elements.every(isWrittenOut);
  return sets.op === 'constant' || sets.op === 'variable' || (sets.op === 'map' && isWrittenOut(sets.body));
}

function isWrittenOut(set: Formula): boolean {
  return set.op === 'filter' ? isWrittenOut(set.bound.set) : ['set', 'map', 'constant'].includes(set.op);
}
