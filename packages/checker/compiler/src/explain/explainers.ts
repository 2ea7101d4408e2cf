import { EvaluationError, key, type Place, product, set, type TlaValue } from '@synod/tla';
import type { Formula } from '../ir/formula.js';
import { placeOf, type Span } from '../parse/syntax.js';
import { fromTla, toTla } from '../values/convert.js';
import { show } from '../values/format.js';
import { type ConcreteValue, LazyFunction, LazySet, type Value } from '../values/types.js';
import { formulaText, oneLine } from './one-line.js';
import { addPremises, conjunctFormulas } from './reads.js';

/** A conjunct, or another subformula, that determines the value of a formula. */
export interface Conjunct {
  /** Its source text, on one line and without comments. For `\E` and `\A`, the text up to the colon. */
  readonly text: string;
  readonly place: Place;
  /** Its full source range and original text. */
  readonly span: Span;
  /** The values of the bound variables and operator parameters in scope. */
  readonly bindings: { readonly [name: string]: TlaValue };
  /** A short remark, such as `msgs is empty`, `maxBal changes` or `left is 1, right is 2`. */
  readonly note?: string;
  /** For a comparison, its two operands. */
  readonly sides?: readonly Side[];
  /** For a call to a user-defined operator, the conjuncts of its body that determine its value. Otherwise empty. */
  readonly because: readonly Conjunct[];
}

/** An operand of a comparison: its source text, and its value truncated to 200 characters. */
export interface Side {
  readonly text: string;
  readonly value: string;
}

/**
 * Whether a step satisfies an action and, if not, the false conjuncts for the closest witnesses: the values of the
 * `\E` variables that make the most conjuncts true.
 */
export type StepExplanation =
  { readonly holds: true } | { readonly holds: false; readonly conjuncts: readonly Conjunct[] };

/** Why a formula is TRUE or FALSE. */
export interface ValueExplanation {
  readonly holds: boolean;
  readonly conjuncts: readonly Conjunct[];
}

/** Whether the guards of an action hold in a state and, if not, the false guards for the closest witnesses. */
export interface GuardExplanation extends ValueExplanation {
  /** The number of conjuncts that hold. Of several explanations, the one with the highest number is closest to TRUE. */
  readonly satisfied: number;
}

/**
 * Why an action cannot take a recorded step: the false conditions, for the witnesses that best fit the recorded state.
 */
export interface EventExplanation extends GuardExplanation {
  /** The number of differences between the recorded state and the state that these witnesses would lead to. */
  readonly mismatches: number;
}

/** An explanation, with a measure of how close the formula is to TRUE. */
export interface Verdict extends GuardExplanation {
  /** The number of conjuncts before the first false one. */
  readonly reached: number;
  /** How many counterexamples its quantifiers have besides those that are reported. */
  readonly unreported?: number;
}

interface ExplainContext {
  readonly bindings: Conjunct['bindings'];
  /** Whether only guards are checked: there is no next state, and conditions that read it count as true. */
  readonly guardsOnly: boolean;
  /** The subformulas that read the next state. If given, the closest alternative is one that has the step's effect. */
  readonly effects?: ReadonlySet<Span> | undefined;
  /** Inside an `\E`, how many more elements may be evaluated to count counterexamples. */
  readonly budget?: { elements: number };
  readonly isNegated?: boolean;
}

/**
 * Explains the value of a subformula. Generated code builds one for each subformula, by calling the functions of this
 * file by name.
 */
export type Explainer = (context: ExplainContext) => Verdict;

/** The maximum number of elements that are explained in the search for the closest witness. */
const maxWitnesses = 10_000;

/** Thrown when a formula reads a variable of a state that was not given. */
export class MissingStateError extends EvaluationError {
  /** `x` or `x'`. */
  readonly variable: string;

  constructor(variable: string) {
    super(`\`${variable}\` requires a ${variable.endsWith("'") ? 'next ' : ''}state, but none is available`);
    this.variable = variable;
  }
}

/** Runs an explainer. If only guards are checked, a formula that reads the next state counts as true. */
export function explain(explainer: Explainer, context: ExplainContext): Verdict {
  try {
    return explainer(context);
  } catch (error) {
    if (!context.guardsOnly || !(error instanceof MissingStateError)) throw error;
    return { holds: true, conjuncts: [], satisfied: 0, reached: 0 };
  }
}

/** Runs an explainer, and adds `names` to the bindings shown in its explanation. @public */
export function explainWithBindings(
  context: ExplainContext,
  names: readonly (readonly [name: string, value: () => Value])[],
  explainer: Explainer,
): Verdict {
  const bindings = { ...context.bindings };
  for (const [name, value] of names) {
    try {
      bindings[name] = toTla(value());
    } catch (error) {
      // Omit an argument that cannot be evaluated or enumerated.
      if (!(error instanceof EvaluationError)) throw error;
    }
  }
  return explain(explainer, { ...context, bindings });
}

/** An operand of a comparison with its value, or a component of an UNCHANGED with whether it is unchanged. */
type Detail = readonly [formula: Formula, value: () => Value];

/** Explains a formula that is not split into parts. @public */
export function explainAtomic(
  context: ExplainContext,
  formula: Formula,
  holds: boolean,
  ...details: readonly Detail[]
): Verdict {
  if (holds) return verdict(true, conjunctOf(formula, context));
  const sides = formula.op === 'unchanged' ? [] : details.map(sideOf);
  const conjunct = conjunctOf(formula, context, failureNote(formula, details, sides));
  return verdict(false, sides.length === 0 ? conjunct : { ...conjunct, sides });
}

function sideOf([formula, value]: Detail): Side {
  return { text: formulaText(formula), value: formatValue(value()) };
}

function verdict(holds: boolean, conjunct: Conjunct): Verdict {
  const count = holds ? 1 : 0;
  return { holds, conjuncts: [conjunct], satisfied: count, reached: count };
}

function conjunctOf(
  formula: Formula,
  { bindings }: ExplainContext,
  note?: string,
  because: readonly Conjunct[] = [],
): Conjunct {
  const rest = note === undefined ? { because } : { note, because };
  const { span } = formula;
  const place = placeOf(span);
  conjunctFormulas.set(place, [formula]);
  return { text: formulaText(formula), place, span, bindings, ...rest };
}

/** A short note on why an equation or an UNCHANGED is false. */
function failureNote(
  formula: Formula,
  details: readonly Detail[],
  [left, right]: readonly Side[],
): string | undefined {
  if (formula.op === 'unchanged') {
    const changed = details.filter(([, isSame]) => isSame() === false);
    return changed.map(([component]) => `${oneLine(component.span.text)} changes`).join(', ');
  }
  const isEquation = formula.op === 'builtin' && formula.name === '=';
  return isEquation && left && right ? `left is ${left.value}, right is ${right.value}` : undefined;
}

/** The text of a value, truncated. */
function formatValue(value: Value): string {
  if (value instanceof LazySet || value instanceof LazyFunction) return show(value);
  const text = key(toTla(value));
  return text.length > 200 ? `${text.slice(0, 200)}...` : text;
}

/**
 * Reports all false conjuncts, not only the first. A conjunct that cannot be evaluated is skipped if an earlier
 * conjunct is false, because the earlier one may be its guard. @public
 */
export function explainConjunction(
  context: ExplainContext,
  formula: Formula<'and' | 'or'>,
  ...items: readonly Explainer[]
): Verdict {
  const verdicts: Verdict[] = [];
  let reached = 0;
  let holds = true;
  for (const [index, item] of items.entries()) {
    try {
      const result = explain(item, context);
      verdicts.push(result);
      if (holds) reached += result.reached;
      holds &&= result.holds;
    } catch (error) {
      if (holds || !(error instanceof EvaluationError)) throw error;
      const part = formula.items[index] as Formula;
      if (context.effects?.has(part.span))
        verdicts.push(verdict(false, conjunctOf(part, context, 'undefined')));
    }
  }
  const deciding = verdicts.filter((result) => result.holds === holds);
  return {
    holds,
    conjuncts: deciding.flatMap((result) => result.conjuncts),
    unreported: deciding.reduce((sum, { unreported = 0 }) => sum + unreported, 0),
    satisfied: verdicts.reduce((sum, { satisfied }) => sum + satisfied, 0),
    reached,
  };
}

/** Reports the first true disjunct, or else the false conjuncts of each disjunct. @public */
export function explainDisjunction(
  context: ExplainContext,
  formula: Formula,
  ...items: readonly Explainer[]
): Verdict {
  const verdicts: Verdict[] = [];
  for (const item of items) {
    const result = explain(item, context);
    if (result.holds) return result;
    verdicts.push(result);
  }
  const closest = verdicts.reduce((a, b) => closerVerdict(a, b, context));
  if (context.effects?.has(formula.span)) return closest;
  return { ...closest, conjuncts: verdicts.flatMap((result) => result.conjuncts) };
}

/**
 * The verdict that is closer to TRUE: it has fewer false effects, or else more true conjuncts, or else fails later, or
 * else has fewer counterexamples.
 */
function closerVerdict(a: Verdict, b: Verdict, context: ExplainContext): Verdict {
  const byEffects = falseEffects(a, context) - falseEffects(b, context);
  const byCounterexamples = (a.unreported ?? 0) - (b.unreported ?? 0);
  return (byEffects || b.satisfied - a.satisfied || b.reached - a.reached || byCounterexamples) > 0 ? b : a;
}

const falseEffects = ({ conjuncts }: Verdict, { effects }: ExplainContext): number =>
  conjuncts.filter(({ span }) => effects?.has(span)).length;

/**
 * For `\E`, reports the witness, or the element that comes closest to being one. For `\A`, reports the first
 * counterexample.
 *
 * @param sets the elements for each bound name or tuple pattern
 * @param suspects those of the first set that may decide the formula
 * @public
 */
export function explainQuantifier(
  context: ExplainContext,
  formula: Formula<'forall' | 'exists'>,
  sets: readonly (readonly ConcreteValue[])[],
  holds: (...elements: readonly ConcreteValue[]) => boolean,
  explainerFor: (...elements: readonly ConcreteValue[]) => Explainer,
  suspects: readonly ConcreteValue[] = sets[0] ?? [],
): Verdict {
  const isForAll = formula.op === 'forall';
  let best: Verdict | undefined;
  let elementCount = 0;
  const inner = isForAll ? context : { budget: { elements: maxWitnesses }, ...context };
  // A generator, so the count continues where the loop stops.
  const remaining = product(sets.with(0, suspects).map(inPrintOrder));
  const withCount = (result: Verdict): Verdict => {
    // Under a negation, the witnesses of `\E` are the counterexamples.
    if (isForAll === (context.isNegated === true)) return result;
    const others = countMatches(remaining, (elements) => holds(...elements) !== isForAll, context);
    return { ...result, unreported: (result.unreported ?? 0) + others };
  };
  for (const elements of remaining) {
    elementCount += 1;
    if ((isForAll || elementCount > maxWitnesses) && holds(...elements) === isForAll) continue;
    const result = explainerFor(...elements)(inner);
    // A `\A` that partly holds ranks no closer to TRUE than one that does not hold at all.
    if (isForAll)
      return { ...withCount(withUnseenEffect(result, formula, context)), satisfied: 0, reached: 0 };
    if (result.holds) return withCount(result);
    best = best === undefined ? result : closerVerdict(best, result, context);
  }
  return (
    best ??
    verdict(
      isForAll,
      quantifierHead(
        formula,
        context,
        sets.some(({ length }) => length === 0),
      ),
    )
  );
}

/** Infinite if the count is unknown, so that it does not rank a witness above one that was counted in full. */
function countMatches<T>(items: Iterable<T>, test: (item: T) => boolean, { budget }: ExplainContext): number {
  if (budget === undefined) return 0;
  let count = 0;
  try {
    for (const item of items) {
      if (--budget.elements < 0) return Number.POSITIVE_INFINITY;
      if (test(item)) count += 1;
    }
  } catch (error) {
    // The search stops at the first counterexample, so it never met this error.
    if (error instanceof EvaluationError) return Number.POSITIVE_INFINITY;
    throw error;
  }
  return count;
}

/** Keeps an action of which only a false guard was examined from counting as one that has the step's effect. */
function withUnseenEffect(result: Verdict, formula: Formula, context: ExplainContext): Verdict {
  if (!context.effects?.has(formula.span) || falseEffects(result, context) > 0) return result;
  return { ...result, conjuncts: [conjunctOf(formula, context), ...result.conjuncts] };
}

const printOrderCache = new WeakMap<readonly ConcreteValue[], readonly ConcreteValue[]>();

/** Sorts elements in the order in which they are printed. This order breaks ties between equally close witnesses. */
export function inPrintOrder(elements: readonly ConcreteValue[]): readonly ConcreteValue[] {
  return printOrderCache.getOrInsertComputed(elements, () =>
    set(elements.map((element) => toTla(element))).elements.map((value) => fromTla(value)),
  );
}

/** The quantifier itself, without its body. */
function quantifierHead(
  formula: Formula<'forall' | 'exists'>,
  context: ExplainContext,
  isEmpty: boolean,
): Conjunct {
  const { bounds, span } = formula;
  const last = bounds.at(-1)?.span as Span;
  const head = span.text.slice(0, span.text.indexOf(last.text) + last.text.length);
  const sets = bounds.map((bound) => oneLine(bound.set.span.text));
  const note = isEmpty ? `${sets.join(' or ')} is empty` : undefined;
  return { ...conjunctOf(formula, context, note), text: oneLine(head) };
}

/** Explains the branch that an IF or a CASE has taken. @public */
export function explainBranch(
  context: ExplainContext,
  formula: Formula<'if' | 'case'>,
  branch: Explainer,
): Verdict {
  const result = explain(branch, context);
  const arms = formula.op === 'if' ? [formula] : formula.arms;
  addPremises(
    result.conjuncts,
    arms.map(({ condition }) => condition),
  );
  return result.satisfied > 0 ? result : withUnseenEffect(result, formula, context);
}

/** The kinds of formulas that are explained by their parts. */
const compoundKinds: ReadonlySet<string> = new Set('and or forall exists if case let =>'.split(' '));

/** @public */
export function explainImplication(
  context: ExplainContext,
  formula: Formula<'builtin'>,
  premise: boolean,
  conclusion: Explainer,
): Verdict {
  if (!premise) return verdict(true, conjunctOf(formula, context));
  const right = explain(conclusion, context);
  const [first, second] = right.conjuncts;
  const [condition, inner] = formula.arguments as [Formula, Formula];
  addPremises(right.conjuncts, [condition]);
  // A compound conclusion is reported by its own conjuncts.
  const isCompound = compoundKinds.has(inner.op === 'builtin' ? inner.name : inner.op);
  if (isCompound || first === undefined || second !== undefined) return right;
  const { bindings, note, because } = first;
  const conjunct = conjunctOf(formula, { ...context, bindings }, note, because);
  conjunctFormulas.set(conjunct.place, conjunctFormulas.get(first.place) ?? []);
  return { ...right, conjuncts: [conjunct] };
}

/** @public */
export function explainCall(
  context: ExplainContext,
  formula: Formula<'call'>,
  definition: Explainer,
): Verdict {
  // The body of a LET definition can refer to the names bound by enclosing expressions.
  const inner = definition(formula.definition.inner ? context : { ...context, bindings: {} });
  // The guards of a subaction are guards of its caller.
  if (!inner.holds && context.effects?.has(formula.span)) return inner;
  const [first, second] = inner.conjuncts;
  // Do not report the same call twice if an operator calls itself or calls an instance's operator of the same name.
  const isSame = second === undefined && first?.text === formulaText(formula);
  const because = isSame ? first.because : inner.conjuncts;
  return { ...inner, conjuncts: [conjunctOf(formula, context, undefined, because)] };
}

/** Reports `~ P` as a whole, with the bindings that make P true. @public */
export function explainNegation(context: ExplainContext, formula: Formula, operand: Explainer): Verdict {
  // A condition on the next state counts as true, which the negation would turn into false. So `guardsOnly` is not
  // passed down.
  const inner = explain(operand, { ...context, guardsOnly: false, isNegated: context.isNegated !== true });
  const bindings = inner.holds ? (inner.conjuncts[0]?.bindings ?? context.bindings) : context.bindings;
  const { unreported = 0 } = inner;
  return { ...verdict(!inner.holds, conjunctOf(formula, { ...context, bindings })), unreported };
}

/** Explains a false ENABLED by the false guards of its action. @public */
export function explainEnabled(
  context: ExplainContext,
  formula: Formula,
  holds: boolean,
  action: Explainer,
): Verdict {
  if (holds) return verdict(true, conjunctOf(formula, context));
  const guards = explain(action, { ...context, guardsOnly: true });
  return verdict(false, conjunctOf(formula, context, undefined, guards.holds ? [] : guards.conjuncts));
}
