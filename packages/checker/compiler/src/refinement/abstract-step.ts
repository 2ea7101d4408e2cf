import { EvaluationError, key, type TlaValue } from '@synod/tla';
import type { Conjunct } from '../explain/explainers.js';
import { innermostConjuncts } from '../explain/innermost-conjuncts.js';
import { formulaText } from '../explain/one-line.js';
import { contains } from '../ir/analysis.js';
import type { Formula, Local } from '../ir/formula.js';
import { inlineCall } from '../ir/substitute.js';
import { parsedRange, type Span } from '../parse/syntax.js';
import { type Change, changesOf, ruledOut } from './changes.js';
import { type StepObligation, within } from './levels.js';
import {
  type Inputs,
  type Queries,
  type Query,
  singletonOf,
  tuplesOf,
  unionOver,
  type Wrap,
} from './queries.js';

/** A conjunct of an abstract action or initial predicate. */
export interface Condition {
  /** Its source text on one line, including the quantifiers directly around it. */
  readonly text: string;
  /** False if it reads the next state. */
  readonly isGuard: boolean;
  /** The values of the `\E` variables that make it true, or that come closest to doing so. */
  readonly witness: readonly (readonly [name: string, value: TlaValue])[];
  readonly explanation: Conjunct;
}

/** The abstract action that a step takes or, if there is none, the one that comes closest. */
export interface AbstractStep {
  /** For example, `VoteFor(a2, 0, v1)`. */
  readonly label: string;
  readonly holds: boolean;
  /** All conjuncts if the action holds, and otherwise the false ones. */
  readonly conditions: readonly Condition[];
  /** The labels of the other actions with as many false guards and effects, closest first. */
  readonly ties?: readonly string[];
  /** What the step changes, if no action makes all those changes. Those that the closest one rules out come first. */
  readonly changes?: readonly Change[];
}

/** One disjunct of a next-state relation. */
interface Disjunct {
  readonly formula: Formula;
  /** The innermost call that contains it, which names its steps. */
  readonly call: Formula<'call'> | undefined;
  /** The variables of the `\E`s around it. */
  readonly locals: readonly Local[];
  readonly wrap: Wrap;
  /** Forms the union of a set over all values of `locals`. */
  readonly union: Wrap;
}

interface CompiledDisjunct extends Pick<Disjunct, 'formula' | 'locals' | 'wrap'> {
  readonly arguments: Query;
  readonly body: Query;
  readonly label: (inputs: Inputs) => string;
  readonly describe: (inputs: Inputs) => AbstractStep;
}

export type Instance = CompiledDisjunct & {
  readonly inputs: Inputs & { readonly values: readonly TlaValue[] };
};

/** The number of false action instances that are compared. */
const maxCandidates = 2000;

/** Returns a function that lists each disjunct of a relation, once for all values of the `\E`s around it. */
export function instanceFinder(relation: Formula, queries: Queries): (states: Inputs) => readonly Instance[] {
  const top = { formula: relation, call: undefined, locals: [], wrap: identity, union: identity };
  const disjuncts = split(top, queries).map((disjunct) => compile(disjunct, queries));
  return (states) =>
    disjuncts.flatMap((disjunct) =>
      (attempt(() => tuplesOf(disjunct.arguments, states)) ?? []).map((values) => ({
        ...disjunct,
        inputs: { ...states, values },
      })),
    );
}

/**
 * Returns a function that finds the disjunct of a next-state relation or an initial predicate that holds. If none does,
 * it prefers one that makes the step's changes, because that is the step that the implementation attempted. An effect
 * that holds by changing nothing is no such evidence.
 * Among equals, it prefers the one whose next values most resemble the actual ones.
 */
export function stepFinder(
  { action: relation, unchanged }: StepObligation,
  queries: Queries,
): (inputs: Inputs) => AbstractStep | undefined {
  const instances = instanceFinder(relation, queries);
  return (states) => {
    const candidates = instances(states);
    const taken = candidates.find(({ body, inputs }) => attempt(() => body.value(inputs)) === true);
    const steps = (taken ? [taken] : candidates.slice(0, maxCandidates)).flatMap(
      ({ describe, inputs }) => attempt(() => describe(inputs)) ?? [],
    );
    const changes = (taken || !unchanged ? [] : attempt(() => changesOf(unchanged, queries, states))) ?? [];
    const [closest, ...others] = steps
      .map((step) => ({
        step,
        missed: ruledOut(changes, effects(step), queries),
        distance: effectDistance(step) - sharedArguments(step, states) / 1000,
      }))
      .toSorted((a, b) => byFit(a, b) || a.distance - b.distance);
    if (closest === undefined) return undefined;
    const { step, missed } = closest;
    const ties = others.filter((other) => byFit(other, closest) === 0).map((other) => other.step.label);
    return {
      ...step,
      ties: [...new Set(ties)].filter((label) => label !== step.label),
      ...(missed.length > 0 && { changes: [...new Set([...missed, ...changes])] }),
    };
  };
}

type Fit = { readonly step: AbstractStep; readonly missed: readonly Change[] };

const byFit = (a: Fit, b: Fit): number =>
  a.missed.length - b.missed.length ||
  foreignChanges(a) - foreignChanges(b) ||
  effects(a.step).length - effects(b.step).length ||
  a.step.conditions.length - b.step.conditions.length;

/** A wrong change of `votes[a2]` is more likely an action of a2 than of a1. */
const foreignChanges = ({ step, missed }: Fit): number =>
  missed.filter(({ at = '' }) => !argumentTokens(step.label).includes(at)).length;

/** Breaks ties: a concrete step of node 2 is more likely an abstract step of node 2 than of node 1. */
const sharedArguments = ({ label }: AbstractStep, { step = '' }: Inputs): number =>
  argumentTokens(label).filter((token) => argumentTokens(step).includes(token)).length;

const argumentTokens = (label: string): readonly string[] => label.replace(/^[^(]*/, '').match(/\w+/g) ?? [];

/** Each false effect counts from 0 to 1, by how much its two sides differ. */
function effectDistance(step: AbstractStep): number {
  return innermostConjuncts(effects(step)).reduce(
    (sum, { sides: [left, right] = [] }) =>
      sum + (left && right ? valueDistance(left.value, right.value) : 1),
    0,
  );
}

/** Grows with the gap between two integers. For other values, it is the share of their tokens that only one has. */
function valueDistance(left: string, right: string): number {
  const gap = Math.abs(Number(left) - Number(right));
  if (!Number.isNaN(gap)) return gap / (gap + 1);
  const [tokens = [], others = []] = [left, right].map((text): string[] => text.match(/\w+|\S/g) ?? []);
  const total = tokens.length + others.length;
  let shared = 0;
  for (const token of tokens)
    if (others.includes(token)) shared += others.splice(others.indexOf(token), 1).length;
  return 1 - (2 * shared) / total;
}

const effects = ({ conditions }: AbstractStep): readonly Conjunct[] =>
  conditions.filter(({ isGuard }) => !isGuard).map(({ explanation }) => explanation);

const identity: Wrap = (formula) => formula;

export function attempt<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    if (error instanceof EvaluationError) return undefined;
    throw error;
  }
}

/** Splits a relation as TLC does to name its steps: at `\/` and `\E`, and through definitions. */
function split(disjunct: Disjunct, queries: Queries): readonly Disjunct[] {
  const { formula, locals, wrap, union } = disjunct;
  const { facts: analysis } = queries.lowering;
  const inside = (part: Partial<Disjunct>): readonly Disjunct[] => split({ ...disjunct, ...part }, queries);
  if (formula.op === 'or') return formula.items.flatMap((item) => inside({ formula: item }));
  if (formula.op === 'let')
    return inside({ formula: formula.body, wrap: within(formula, wrap), union: within(formula, union) });
  if (formula.op === 'exists')
    return inside({
      formula: formula.body,
      locals: [...locals, ...formula.bounds.flatMap((bound) => bound.locals)],
      union: (set) => union(unionOver(formula, set)),
    });
  if (formula.op !== 'call' || !formula.definition.action || analysis.isRecursive(formula.definition))
    return [disjunct];
  const body = inlineCall(formula.definition, formula.arguments, queries.lowering);
  const parts = inside({ formula: body, call: formula });
  // The innermost call is kept whole, so that its explanation has the names of its parameters.
  return parts.some(({ call }) => call !== formula) ? parts : [{ ...disjunct, call: formula }];
}

function compile({ formula, call, locals, wrap, union }: Disjunct, queries: Queries): CompiledDisjunct {
  // The parameters of an instance have qualified names.
  const operands = (call?.arguments ?? [])
    .filter((_, index) => call?.definition.parameters[index]?.name.includes('!') === false)
    .map((operand): ((inputs: Inputs) => string) => {
      if (operand.op === 'lambda') return () => operand.span.text;
      const query = queries.compile(wrap(operand), locals);
      return (inputs) => attempt(() => key(query.value(inputs))) ?? operand.span.text;
    });
  const name = call?.definition.action?.split('!').at(-1) ?? formulaText(formula);
  const actions = new Set<Span>();
  const conditionOf = conditionReader(formula, queries, actions);
  const body = queries.compile(wrap(formula), locals);
  const label = (inputs: Inputs): string =>
    operands.length === 0 ? name : `${name}(${operands.map((text) => text(inputs)).join(', ')})`;
  return {
    formula,
    locals,
    wrap,
    label,
    arguments: queries.compile(union(singletonOf(locals, formula))),
    body,
    describe(inputs) {
      const { holds, conjuncts } = body.explain(inputs, actions);
      const parts = conjuncts.flatMap((part) => (part.span === call?.span ? part.because : [part]));
      return { label: label(inputs), holds, conditions: parts.map(conditionOf) };
    },
  };
}

/** Returns a function that relates conjuncts to their formulas. Adds those that read the next state to `actions`. */
function conditionReader(root: Formula, queries: Queries, actions: Set<Span>): (part: Conjunct) => Condition {
  const formulas = new Map<Span, Formula>();
  const quantifiers: Formula<'forall' | 'exists'>[] = [];
  contains(root, (part) => {
    if (queries.lowering.facts.reads(part).next.size > 0 || hasPrime(part)) actions.add(part.span);
    if (!formulas.has(part.span)) formulas.set(part.span, part);
    if (part.op === 'forall' || part.op === 'exists') quantifiers.push(part);
    return false;
  });
  const withQuantifiers = (span: Span): Span => {
    const outer = quantifiers.find((quantifier) => quantifier.body.span === span && quantifier.span !== span);
    return outer === undefined ? span : withQuantifiers(outer.span);
  };
  const textOf = ({ span, text }: Conjunct): string => {
    const formula = formulas.get(withQuantifiers(span));
    return formula === undefined ? text : formulaText(formula);
  };
  const witnessOf = ({ span, bindings, because }: Conjunct): Condition['witness'] => [
    ...Object.entries(bindings).filter(([name]) =>
      quantifiers.some(
        ({ op, bounds, body }) =>
          op === 'exists' &&
          isInside(span, body.span) &&
          bounds.some(({ locals }) => locals.some((local) => local.name === name)),
      ),
    ),
    ...because.flatMap(witnessOf),
  ];
  return (explanation) => ({
    text: textOf(explanation),
    isGuard: !actions.has(explanation.span),
    witness: [
      ...new Map(witnessOf(explanation).map((entry) => [`${entry[0]} ${key(entry[1])}`, entry])).values(),
    ],
    explanation,
  });
}

/** In an instance with parameters, an effect may prime only a parameter, and so read no variable itself. */
function hasPrime(formula: Formula): boolean {
  const has = (...ops: readonly Formula['op'][]): boolean => contains(formula, ({ op }) => ops.includes(op));
  return has('prime', 'unchanged') && !has('enabled');
}

function isInside(part: Span, whole: Span): boolean {
  const [inner, outer] = [parsedRange(part), parsedRange(whole)];
  return (
    part.file === whole.file &&
    (inner.line - outer.line || inner.column - outer.column) >= 0 &&
    (inner.endLine - outer.endLine || inner.endColumn - outer.endColumn) <= 0
  );
}
