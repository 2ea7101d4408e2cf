import { EvaluationError, key, type Place, product, set, type TlaValue } from '@synod/tla';
import type { Formula } from '../formula/formula.js';
import { memo } from '../formula/formula.js';
import { placeOf, type Span } from '../parse/syntax.js';
import { LazyFunction, LazySet, type Stored, type Value } from '../values/item.js';
import { fromTla, toTla } from '../values/set.js';
import { show } from '../values/show.js';

/** A conjunct, or another part of a formula, whose value decides that of the whole. */
export interface Conjunct {
  /** As the module has it, on one line and without comments. For `\E` and `\A`: up to the colon. */
  readonly text: string;
  readonly place: Place;
  /** Its place with the end, and its text as it stands in the file. */
  readonly span: Span;
  /** The variables bound around it: by quantifiers, with the values looked at, and the parameters of its operator. */
  readonly bindings: { readonly [name: string]: TlaValue };
  /** A remark in a few words: `no element of msgs`, `maxBal changes`, `left is 1, right is 2`. */
  readonly note?: string;
  /** For a comparison, the beginning of each side's value. */
  readonly sides?: readonly Side[];
  /** For an operator that the module defines: what decides within its definition. Empty if nothing more can be said. */
  readonly because: readonly Conjunct[];
}

/** A side of a comparison, as the module has it, and its value. */
export interface Side {
  readonly text: string;
  readonly value: string;
}

/** Whether a step is one of an action; if not, the conjuncts that are false, for the witnesses that come nearest. */
export type StepExplanation =
  | { readonly holds: true }
  | { readonly holds: false; readonly conjuncts: readonly Conjunct[] };

/** Why a formula is TRUE or FALSE. */
export interface ValueExplanation {
  readonly holds: boolean;
  readonly conjuncts: readonly Conjunct[];
}

/** Whether the guards of an action hold in a state; if not, those that do not, for the witnesses that come nearest. */
export interface GuardExplanation extends ValueExplanation {
  /** How many conjuncts hold: of several explanations, the one with most comes nearest. */
  readonly satisfied: number;
}

/** Why an action cannot take a logged step: the false conditions, for the witnesses that best fit the logged state. */
export interface EventExplanation extends GuardExplanation {
  /** The number of differences between the logged state and the state that these witnesses would lead to. */
  readonly mismatches: number;
}

/** How near a formula is to TRUE. */
export interface Verdict extends GuardExplanation {
  /** How many of its conjuncts stand before the first that does not hold. */
  readonly reached: number;
}

interface Context {
  readonly bindings: Conjunct['bindings'];
  /** Whether only guards decide: what is said of the next state, which there is not, counts as true. */
  readonly guardsOnly: boolean;
}

/** Tells why a formula is TRUE or FALSE where it stands. Generated code has one for each part of a formula, made of the functions here. */
export type Why = (context: Context) => Verdict;

/** How many elements of a domain are tried, one by one, for the one that comes nearest. */
const mostWitnesses = 10_000;

/** Thrown by whatever looks at a variable where there is no such state. */
export class NoState extends EvaluationError {
  /** `x`, or `x'` */
  readonly variable: string;

  constructor(variable: string) {
    super(`\`${variable}\` needs a ${variable.endsWith("'") ? 'next ' : ''}state, and there is none here`);
    this.variable = variable;
  }
}

/** Why a boolean formula has its value: which of its conjuncts decide it. */
export function explain(why: Why, context: Context): Verdict {
  try {
    return why(context);
  } catch (error) {
    if (!context.guardsOnly || !(error instanceof NoState)) throw error;
    return { holds: true, conjuncts: [], satisfied: 0, reached: 0 };
  }
}

/** The same of a formula with names that are bound for it: these, and in the context too where it stands within that. @public */
export function explainScene(
  context: Context,
  names: readonly (readonly [name: string, value: () => Value])[],
  why: Why,
): Verdict {
  const bindings = { ...context.bindings };
  for (const [name, value] of names) {
    try {
      bindings[name] = toTla(value());
    } catch (error) {
      // An argument that has no value, or none that can be written out, is not shown.
      if (!(error instanceof EvaluationError)) throw error;
    }
  }
  return explain(why, { ...context, bindings });
}

type Detail = readonly [of: Formula, value: () => Value];

/** A formula that is looked at as a whole. @public */
export function explainWhole(
  context: Context,
  of: Formula,
  holds: boolean,
  ...details: readonly Detail[]
): Verdict {
  if (holds) return verdict(true, conjunctOf(of, context));
  const sides = of.op === 'unchanged' ? [] : details.map(sideOf);
  const conjunct = conjunctOf(of, context, noteOn(of, details, sides));
  return verdict(false, sides.length === 0 ? conjunct : { ...conjunct, sides });
}

function sideOf([{ span }, value]: Detail): Side {
  return { text: oneLine(span.text), value: textOf(value()) };
}

function verdict(holds: boolean, conjunct: Conjunct): Verdict {
  const count = holds ? 1 : 0;
  return { holds, conjuncts: [conjunct], satisfied: count, reached: count };
}

function conjunctOf(
  { span }: Formula,
  { bindings }: Context,
  note?: string,
  because: readonly Conjunct[] = [],
): Conjunct {
  const rest = note === undefined ? { because } : { note, because };
  return { text: oneLine(span.text), place: placeOf(span), span, bindings, ...rest };
}

/** Without comments, and with one blank for each run of blanks and line ends outside of strings. */
function oneLine(text: string): string {
  return text
    .replace(/("(?:[^"\\\n]|\\.)*")|(?:\\\*.*|\(\*[\s\S]*?\*\)|\s)+/g, (_, quoted?: string) => quoted ?? ' ')
    .trim();
}

/** Why a formula that has no parts is false, if a few words can say it. */
function noteOn(of: Formula, details: readonly Detail[], [left, right]: readonly Side[]): string | undefined {
  if (of.op === 'unchanged') {
    const changed = details.filter(([, isSame]) => isSame() === false);
    return changed.map(([one]) => `${oneLine(one.span.text)} changes`).join(', ');
  }
  const isEquation = of.op === 'builtin' && of.name === '=';
  return isEquation && left && right ? `left is ${left.value}, right is ${right.value}` : undefined;
}

/** The beginning of a value's text. */
function textOf(value: Value): string {
  if (value instanceof LazySet || value instanceof LazyFunction) return show(value);
  const text = key(toTla(value));
  return text.length > 200 ? `${text.slice(0, 200)}...` : text;
}

/**
 * All false items of a conjunction are given, not only the first. After a false one, an item that cannot be evaluated is
 * passed over: the first one guards it. @public
 */
export function explainConjunction(context: Context, _: Formula, ...items: readonly Why[]): Verdict {
  const verdicts: Verdict[] = [];
  let reached = 0;
  let holds = true;
  for (const item of items) {
    try {
      const one = explain(item, context);
      verdicts.push(one);
      if (holds) reached += one.reached;
      holds &&= one.holds;
    } catch (error) {
      if (holds || !(error instanceof EvaluationError)) throw error;
    }
  }
  return {
    holds,
    conjuncts: verdicts.flatMap((one) => (one.holds === holds ? one.conjuncts : [])),
    satisfied: verdicts.reduce((sum, { satisfied }) => sum + satisfied, 0),
    reached,
  };
}

/** If one branch holds, that one; otherwise what fails in each of them. @public */
export function explainDisjunction(context: Context, _: Formula, ...items: readonly Why[]): Verdict {
  const verdicts: Verdict[] = [];
  for (const item of items) {
    const one = explain(item, context);
    if (one.holds) return one;
    verdicts.push(one);
  }
  return { ...verdicts.reduce(nearest), conjuncts: verdicts.flatMap((one) => one.conjuncts) };
}

/** The verdict that is nearest to TRUE: more conjuncts hold, or as many, and the first that fails comes later. */
function nearest(one: Verdict, other: Verdict): Verdict {
  return (other.satisfied - one.satisfied || other.reached - one.reached) > 0 ? other : one;
}

/**
 * For `\E`, the element that makes it TRUE or comes nearest to that; for `\A`, the first one that makes it FALSE.
 *
 * @param sets the elements that each name, or tuple of names, is taken from
 * @public
 */
export function explainQuantifier(
  context: Context,
  of: Formula<'forall' | 'exists'>,
  sets: readonly (readonly Stored[])[],
  holds: (...elements: readonly Stored[]) => boolean,
  enter: (...elements: readonly Stored[]) => Why,
): Verdict {
  const isForAll = of.op === 'forall';
  let best: Verdict | undefined;
  let tried = 0;
  for (const elements of product(sets.map(inOrder))) {
    tried += 1;
    if ((isForAll || tried > mostWitnesses) && holds(...elements) === isForAll) continue;
    const one = enter(...elements)(context);
    // Half a formula for all elements is no nearer to TRUE than none of it.
    if (isForAll) return { ...one, satisfied: 0, reached: 0 };
    if (one.holds) return one;
    best = best === undefined ? one : nearest(best, one);
  }
  return best ?? verdict(isForAll, headOf(of, context, tried === 0));
}

const ordered = new WeakMap<readonly Stored[], readonly Stored[]>();

/** The elements in the order in which texts have them: of witnesses that are equally near, the first one is told. */
export function inOrder(elements: readonly Stored[]): readonly Stored[] {
  return memo(ordered, elements, () =>
    set(elements.map((element) => toTla(element))).elements.map((value) => fromTla(value)),
  );
}

/** The quantifier itself, without its body. */
function headOf(of: Formula<'forall' | 'exists'>, context: Context, isEmpty: boolean): Conjunct {
  const { bounds, span } = of;
  const last = bounds.at(-1)?.span as Span;
  const head = span.text.slice(0, span.text.indexOf(last.text) + last.text.length);
  const sets = bounds.map((bound) => oneLine(bound.set.span.text));
  const note = isEmpty ? `no element of ${sets.join(' or of ')}` : undefined;
  return { ...conjunctOf(of, context, note), text: oneLine(head) };
}

/** Formulas that have conjuncts of their own. */
const split: ReadonlySet<string> = new Set('and or forall exists if case let =>'.split(' '));

/** @public */
export function explainImplication(
  context: Context,
  of: Formula<'builtin'>,
  premise: boolean,
  conclusion: Why,
): Verdict {
  if (!premise) return verdict(true, conjunctOf(of, context));
  const right = explain(conclusion, context);
  const [only, second] = right.conjuncts;
  const inner = of.arguments[1] as Formula;
  // A formula with conjuncts of its own has these named instead of it.
  const isSplit = split.has(inner.op === 'builtin' ? inner.name : inner.op);
  if (isSplit || only === undefined || second !== undefined) return right;
  const { bindings, note, because } = only;
  return { ...right, conjuncts: [conjunctOf(of, { ...context, bindings }, note, because)] };
}

/** @public */
export function explainCall(context: Context, of: Formula<'call'>, definition: Why): Verdict {
  // The body of a LET definition can refer to the names that are bound around it.
  const inner = definition(of.definition.inner ? context : { ...context, bindings: {} });
  const [only, second] = inner.conjuncts;
  // An operator that calls itself, or one of the same name in an instance, need not be named again.
  const isSame = second === undefined && only?.text === oneLine(of.span.text);
  const because = isSame ? only.because : inner.conjuncts;
  return { ...inner, conjuncts: [conjunctOf(of, context, undefined, because)] };
}

/** `~ P` is reported whole, with the bindings for which P is what it should not be. @public */
export function explainNegation(context: Context, of: Formula, operand: Why): Verdict {
  // A part that cannot be evaluated counts as true. Under this negation it would count as false, so the
  // question for guards is not passed on.
  const inner = explain(operand, { ...context, guardsOnly: false });
  const bindings = inner.holds ? (inner.conjuncts[0]?.bindings ?? context.bindings) : context.bindings;
  return verdict(!inner.holds, conjunctOf(of, { ...context, bindings }));
}

/** ENABLED is false because of the guards that are. @public */
export function explainEnabled(context: Context, of: Formula, holds: boolean, action: Why): Verdict {
  if (holds) return verdict(true, conjunctOf(of, context));
  const guards = explain(action, { ...context, guardsOnly: true });
  return verdict(false, conjunctOf(of, context, undefined, guards.holds ? [] : guards.conjuncts));
}
