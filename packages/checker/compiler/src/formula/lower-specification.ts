import type { TlaValue } from '@synod/tla';
import { truncate } from '../level/level.js';
import { errorAt, type Span, unsupportedAt } from '../parse/syntax.js';
import type { Engine } from '../run/engine.js';
import { type ActionName, type Plan, subformulas, subplans } from '../steps/step-plan.js';
import { definitionsIn, reachable, type StaticAnalysis } from './facts.js';
import { builtin, constant, type Definition, type Formula } from './formula.js';
import type { Lowering } from './place.js';
import { componentsOf, inlineCall } from './place.js';

/** The parts of a formula such as `Init /\ [][Next]_vars /\ WF_vars(Next)`. */
export interface Specification {
  readonly init: Formula;
  readonly next: Formula | undefined;
  /** The label of steps that belong to no named action. */
  readonly nextName: string;
  readonly fairness: readonly Formula[];
  /** One warning for each variable that the subscript of `[Next]_vars` omits. */
  readonly warnings: readonly string[];
}

/**
 * Splits a specification into its parts, as TLC does.
 *
 * @throws InputError `tla-unsupported` unless it has exactly one `[][Next]_vars`
 */
export function splitSpecification(
  specified: Named,
  variables: readonly string[],
  lowering: Lowering,
): Specification {
  const property = splitProperty(specified, lowering);
  const { name, span, initial, temporal } = property;
  for (const { span: location } of property.always) {
    const message = `\`${location.text}\` as a part of the specification ${name} is not supported: make it a PROPERTY or a CONSTRAINT`;
    throw errorAt(location, message, 'tla-unsupported');
  }
  const { action, unchanged, within } = nextStateRelation(property);
  const subscript = unchanged.op === 'unchanged' ? componentsOf(unchanged.of, lowering) : [];
  const missing = variables.filter(
    (_, index) => !subscript.some((component) => component.op === 'variable' && component.index === index),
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
export function nextStateRelation({ name, span, steps }: Property): Property['steps'][number] {
  const [found, second] = steps;
  if (found === undefined || second !== undefined) {
    const count = found === undefined ? 'there is no' : 'there is more than one';
    const message = `${count} [][Next]_vars in ${name}, of which steps are told`;
    throw errorAt(span, message, 'tla-unsupported');
  }
  if (found.unchanged.op === 'constant') throw unsupportedAt('a next-state relation within \\A', found.span);
  return found;
}

/**
 * Splits a temporal formula into its initial, invariant, action and liveness parts, expanding definitions and
 * instances.
 */
export function splitProperty(
  { name, body: root }: Pick<Named, 'name' | 'body'>,
  lowering: Lowering,
): Property {
  const { facts } = lowering;
  const [initial, always, temporal]: [Formula[], Formula[], Formula[]] = [[], [], []];
  const steps: Property['steps'][number][] = [];
  const visit = (
    formula: Formula,
    wrap: (inner: Formula) => Formula,
    within: string | undefined,
    quantified: boolean,
  ): void => {
    if (!facts.isTemporal(formula)) {
      initial.push(stateFormula(name, wrap(formula), lowering));
    } else if (formula.op === 'and') {
      for (const item of formula.items) visit(item, wrap, within, quantified);
    } else if (formula.op === 'let') {
      visit(formula.body, (body) => wrap(withUsedDefinitions(formula, body)), within, quantified);
    } else if (formula.op === 'forall') {
      visit(formula.body, (body) => wrap({ ...formula, body }), within, true);
    } else if (formula.op === 'call' && !facts.isRecursive(formula.definition)) {
      const { definition, arguments: operands } = formula;
      visit(inlineCall(definition, operands, lowering), wrap, definition.action ?? within, quantified);
    } else if (formula.op !== 'always' || facts.isTemporal(formula.of)) {
      temporal.push(wrap(formula));
    } else {
      const closed = wrap(formula.of);
      const { span } = closed;
      const [action, unchanged] = formula.of.op === 'or' ? formula.of.items : [];
      if (action === undefined || unchanged?.op !== 'unchanged') always.push(closed);
      // The unchanged part may differ for each element.
      else if (quantified) steps.push({ action: closed, unchanged: constant(false, span), span, within });
      else steps.push({ action: wrap(action), unchanged: wrap(unchanged), span, within });
    }
  };
  visit(root, (formula) => formula, undefined, false);
  return { name, span: root.span, initial, always, steps, temporal };
}

/** Wraps one conjunct of a LET's body in the definitions that it uses. The others may have a higher level than the conjunct. */
function withUsedDefinitions(formula: Formula<'let'>, body: Formula): Formula {
  const used = reachable(definitionsIn(body));
  const definitions = formula.definitions.filter((definition) => used.has(definition));
  return definitions.length === 0 ? body : { ...formula, definitions, body };
}

/** @throws InputError `tla-level` for an action, which is not a valid conjunct of a temporal formula */
function stateFormula(name: string, formula: Formula, { facts }: Lowering): Formula {
  if (facts.reads(formula).next.size === 0) return formula;
  const text = truncate(formula.span.text, 60, '…');
  const message = `\`${text}\` in ${name} is an action, where a formula about behaviours is needed: [][${text}]_vars is one`;
  throw errorAt(formula.span, message, 'tla-level');
}

/** The text of a formula with its location, for a message. */
export function describeFormula({ span: { text, file, line } }: Formula): string {
  return `\`${truncate(text, 60, '…')}\` (${file}, line ${line})`;
}

/** A specification and its cfg file, lowered to the IR. This is the input of code generation. */
export interface Lowered
  extends Pick<Engine, 'name' | 'variables' | 'actions' | 'checkDeadlock'>,
    Required<Pick<Engine, 'uncounted'>> {
  readonly init: Plan;
  /** Undefined if the model has no next-state relation. */
  readonly next: Plan | undefined;
  readonly invariants: readonly Named[];
  readonly constraints: readonly Named[];
  readonly actionConstraints: readonly Named[];
  readonly properties: readonly Property[];
  /** The temporal conjuncts of the specification other than `[][Next]_vars`. */
  readonly fairness: readonly Formula[];
  readonly view: Named | undefined;
  /** The set of permutations of model values that SYMMETRY names. */
  readonly symmetry: Named | undefined;
  /** The constant-level and state-level definitions by name, including those of instances, such as `V!SafeAt`. */
  readonly operators: ReadonlyMap<string, LoweredOperator>;
  readonly assumptions: readonly Named[];
  /** The directives of the cfg file that are ignored. */
  readonly ignored: readonly string[];
  /** Warnings about likely errors that do not prevent model checking. */
  readonly warnings: readonly string[];
  /** The properties with a liveness part, which `exploreEngine` does not check because it needs the state graph. */
  readonly unchecked: readonly Unchecked[];
  /**
   * Strings and names in the order in which TLC first encounters them, which determines the order of set elements.
   * Others sort last.
   */
  readonly texts: readonly string[];
  /** The values of the model's constants. */
  readonly constants: ReadonlyMap<string, TlaValue>;
  readonly lowering: Lowering;
}

/** A property that cannot be checked on single states and steps. */
export interface Unchecked {
  readonly name: string;
  /** Its temporal conjuncts, each with its location. */
  readonly parts: readonly string[];
}

/** A formula that the cfg file names. */
export interface Named {
  readonly name: string;
  readonly body: Formula;
  readonly span: Span;
}

/** An operator that is lowered on first use. */
export interface LoweredOperator extends ActionName {
  /** @throws InputError if it is not supported */
  readonly definition: () => Definition;
}

/**
 * A PROPERTY, split into the conjuncts that must hold initially, in every state, over every step, and over whole
 * behaviours.
 *
 * Each of `steps` is an `[A]_v`: `action` is A, and `unchanged` is `v' = v`. Under a `\A`, where v may differ between
 * elements, `action` has both and `unchanged` is FALSE. `within` is the action name of the enclosing definition.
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
 * The reasons why the number of generated states may differ from TLC's. The distinct states are the same in any case.
 *
 * TLC may visit an element of a UNION once or several times, depending on whether it has enumerated the set. A
 * recursive operator, or one that replaces a constant, may be TRUE in several ways. TLC also counts the intermediate
 * states of `A \cdot B`.
 *
 * @param replaced the names that the cfg file overrides
 */
export function uncountedReasons(
  plans: readonly Plan[],
  facts: StaticAnalysis,
  replaced: ReadonlySet<string>,
): readonly string[] {
  const found = new Set<string>();
  const report = (reason: string, { span: { text, file, line } }: Formula | Plan): void => {
    found.add(`${reason} \`${text.replaceAll(/\s+/g, ' ')}\` (${file}, line ${line})`);
  };
  const visit = (plan: Plan): void => {
    const bounds = plan.step === 'each' ? [plan.bound] : plan.step === 'every' ? plan.bounds : [];
    for (const { set } of bounds)
      if (mayRepeatElements(set, facts)) report('TLC may take an element once or several times of', set);
    if (plan.step === 'when' && hidesAlternatives(plan.condition, facts, replaced))
      report('TLC may find several ways in which it is TRUE:', plan.condition);
    if (plan.step === 'between' && plan.part === 'first')
      report('TLC counts the states between the parts of', plan);
    subplans(plan).forEach(visit);
  };
  plans.forEach(visit);
  return [...found];
}

/** Whether a condition applies a recursive or overridden operator or function that contains `\/` or `\E`. */
function hidesAlternatives(
  condition: Formula,
  facts: StaticAnalysis,
  replaced: ReadonlySet<string>,
): boolean {
  if (condition.op === 'apply') return hidesAlternatives(condition.function, facts, replaced);
  if (condition.op === 'function') return condition.self !== undefined && hasAlternatives(condition.body);
  if (condition.op === 'let') return hidesAlternatives(condition.body, facts, replaced);
  if (condition.op !== 'call') return false;
  const { name, body } = condition.definition;
  const isOpaque = replaced.has(name) || facts.isRecursive(condition.definition);
  return isOpaque ? hasAlternatives(body) : hidesAlternatives(body, facts, replaced);
}

function hasAlternatives(formula: Formula): boolean {
  return formula.op === 'or' || formula.op === 'exists' || subformulas(formula).some(hasAlternatives);
}

/** Whether a set is a union with a part that TLC may iterate over without normalizing the result. */
function mayRepeatElements(set: Formula, facts: StaticAnalysis): boolean {
  if (set.op === 'call')
    return !facts.isRecursive(set.definition) && mayRepeatElements(set.definition.body, facts);
  if (set.op === 'filter') return mayRepeatElements(set.bound.set, facts);
  if (set.op !== 'builtin') return false;
  const [first] = set.arguments as [Formula];
  if (set.name === 'UNION') return !isNormalizedUnion(first);
  if (set.name === '\\') return mayRepeatElements(first, facts);
  return set.name === '\\cup' && set.arguments.some(isSymbolicSet);
}

/** Whether a set is of a kind that TLC keeps symbolic: `SUBSET S`, `[S -> T]`, `[a : S]` or `S \X T`. */
export function isSymbolicSet(set: Formula): boolean {
  return set.op === 'builtin'
    ? set.name === 'SUBSET'
    : ['functionSet', 'recordSet', 'product'].includes(set.op);
}

/**
 * TLC normalizes a UNION of explicit sets. In any other UNION, an element occurs once for each set that contains it.
 */
function isNormalizedUnion(sets: Formula): boolean {
  if (sets.op === 'set') return sets.elements.every(isExplicitSet);
  return sets.op === 'constant' || sets.op === 'variable' || (sets.op === 'map' && isExplicitSet(sets.body));
}

function isExplicitSet(set: Formula): boolean {
  return set.op === 'filter' ? isExplicitSet(set.bound.set) : ['set', 'map', 'constant'].includes(set.op);
}
