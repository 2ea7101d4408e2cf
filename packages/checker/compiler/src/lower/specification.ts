import { definitionsIn, reachable } from '../ir/analysis.js';
import { builtin, constant, type Formula } from '../ir/formula.js';
import type { Named, Property } from '../ir/model.js';
import { componentsOf, inlineCall } from '../ir/substitute.js';
import { errorAt, truncate, unsupportedAt } from '../parse/errors.js';
import type { Lowering } from './environment.js';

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
  specification: Named,
  variables: readonly string[],
  lowering: Lowering,
): Specification {
  const property = splitProperty(specification, lowering);
  const { name, span, initial, temporal } = property;
  for (const { span: location } of property.always) {
    const message = `\`${location.text}\` as a conjunct of the specification ${name} is not supported: make it a PROPERTY or a CONSTRAINT`;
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
        `the subscript \`${text}\` of ${name} (${file}, line ${line}) omits the variable ${variable}`,
    ),
  };
}

/**
 * Wraps a conjunct that names a constant definition, so that it raises an error if it is FALSE, as in TLC. Otherwise the specification would have no behaviours, and
 * every check would pass vacuously.
 */
function failIfConstantFalse(
  conjunct: Formula,
  specification: string,
  { facts: analysis }: Lowering,
): Formula {
  if (conjunct.op !== 'call' || conjunct.arguments.length > 0 || analysis.reads(conjunct).now.size > 0)
    return conjunct;
  const { span } = conjunct;
  const message = `the specification ${specification} is trivially false, because ${span.text} is FALSE`;
  const alternative = builtin('fail', [constant(message, span)], span);
  return { op: 'if', condition: conjunct, consequent: constant(true, span), alternative, span };
}

/** The one `[][Next]_vars` of a specification. @throws InputError `tla-unsupported` if there is none, or more than one */
export function nextStateRelation({ name, span, steps }: Property): Property['steps'][number] {
  const [step, second] = steps;
  if (step === undefined || second !== undefined) {
    const count = step === undefined ? 'no' : 'more than one';
    const message = `${name} has ${count} conjunct of the form [][Next]_vars; exactly one is required, as in \`Spec == Init /\\ [][Next]_vars\``;
    throw errorAt(span, message, 'tla-unsupported');
  }
  if (step.unchanged.op === 'constant') throw unsupportedAt('a next-state relation within \\A', step.span);
  return step;
}

/**
 * Splits a temporal formula into its initial, invariant, action and liveness parts, expanding definitions and
 * instances. The conjunction of the parts is equivalent to the formula. Whatever cannot be rewritten to an initial
 * predicate, `[]P` or `[][A]_v` stays in `temporal`, which may therefore contain safety properties: see `isPureLiveness`.
 *
 * @param variableCount see {@link isRigid}
 */
export function splitProperty(
  { name, body: root }: Pick<Named, 'name' | 'body'>,
  lowering: Lowering,
  variableCount?: number,
): Property {
  const { facts: analysis } = lowering;
  // `\A x \in S : []P` evaluates S in the first state, and `[](\A x \in S : P)` evaluates it in every state.
  const commutesWithAlways = ({ bounds }: Formula<'forall' | 'exists'>): boolean =>
    bounds.every(({ set }) => isRigid(set, lowering, variableCount));
  const [initial, always, temporal]: [Formula[], Formula[], Formula[]] = [[], [], []];
  const steps: Property['steps'][number][] = [];
  const visit = (
    formula: Formula,
    wrap: (inner: Formula) => Formula,
    within: string | undefined,
    isQuantified: boolean,
  ): void => {
    if (!analysis.isTemporal(formula)) {
      initial.push(stateFormula(name, wrap(formula), lowering));
    } else if (formula.op === 'and') {
      for (const item of formula.items) visit(item, wrap, within, isQuantified);
    } else if (formula.op === 'let') {
      visit(formula.body, (body) => wrap(withUsedDefinitions(formula, body)), within, isQuantified);
    } else if (formula.op === 'forall' && commutesWithAlways(formula)) {
      visit(formula.body, (body) => wrap({ ...formula, body }), within, true);
    } else if (formula.op === 'call' && !analysis.isRecursive(formula.definition)) {
      const { definition, arguments: operands } = formula;
      visit(inlineCall(definition, operands, lowering), wrap, definition.action ?? within, isQuantified);
    } else if (formula.op !== 'always' || analysis.isTemporal(formula.of)) {
      temporal.push(wrap(formula));
    } else {
      const wrapped = wrap(formula.of);
      const { span } = wrapped;
      const [action, unchanged, third] = formula.of.op === 'or' ? formula.of.items : [];
      if (action === undefined || unchanged?.op !== 'unchanged' || third !== undefined)
        always.push(stateFormula(name, wrapped, lowering));
      // Under `\A`, the subscript may depend on the bound variable, so `[A]_v` is not split.
      else if (isQuantified) steps.push({ action: wrapped, unchanged: constant(false, span), span, within });
      else steps.push({ action: wrap(action), unchanged: wrap(unchanged), span, within });
    }
  };
  visit(root, (formula) => formula, undefined, false);
  return { name, span: root.span, initial, always, steps, temporal };
}

/**
 * Whether an expression has the same value in every state of a behaviour, given the values of its bound variables.
 *
 * @param variableCount the index from which a `variable` node is a constant, as it is in a `Theory`
 */
export function isRigid(
  formula: Formula,
  { facts: analysis }: Lowering,
  variableCount: number = Number.POSITIVE_INFINITY,
): boolean {
  const { now, next } = analysis.reads(formula);
  return [...now, ...next].every((index) => index >= variableCount) && !analysis.hasEffects(formula);
}

/** The two sides of `A => B`, each within the LETs that enclose the implication. Undefined for another formula. */
export function splitImplication(formula: Formula): readonly [Formula, Formula] | undefined {
  if (formula.op === 'builtin' && formula.name === '=>') return formula.arguments as [Formula, Formula];
  if (formula.op !== 'let') return undefined;
  const sides = splitImplication(formula.body);
  return sides && [withUsedDefinitions(formula, sides[0]), withUsedDefinitions(formula, sides[1])];
}

/** Wraps one conjunct of a LET's body in the definitions that it uses. Unused ones are dropped, because they may have a higher TLA+ level than the conjunct. */
export function withUsedDefinitions(formula: Formula<'let'>, body: Formula): Formula {
  const used = reachable(definitionsIn(body));
  const definitions = formula.definitions.filter((definition) => used.has(definition));
  return definitions.length === 0 ? body : { ...formula, definitions, body };
}

/** @throws InputError `tla-level` for an action, which is not a valid conjunct of a temporal formula */
function stateFormula(name: string, formula: Formula, { facts: analysis }: Lowering): Formula {
  if (analysis.reads(formula).next.size === 0) return formula;
  const text = truncate(formula.span.text, 60, '…');
  const [subject, action] = text === name ? [name, 'Action'] : [`\`${text}\` in ${name}`, text];
  const message = `${subject} is an action, but a temporal formula is required, such as [][${action}]_vars. A whole specification is \`Init /\\ [][Next]_vars\``;
  throw errorAt(formula.span, message, 'tla-level');
}

/** The text of a formula with its location, for a message. */
export function describeFormula({ span: { text, file, line } }: Pick<Formula, 'span'>): string {
  return `\`${truncate(text, 60, '…')}\` (${file}, line ${line})`;
}
