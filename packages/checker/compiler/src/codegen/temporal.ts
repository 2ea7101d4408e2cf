import type { Temporal } from '../engine.js';
import { angleAction, type Formula } from '../ir/formula.js';
import type { Lowered } from '../ir/model.js';
import { inlineCall } from '../ir/substitute.js';
import { unsupportedAt } from '../parse/errors.js';
import { writeMembers } from './collections.js';
import { arrayCode, type CodeWriter, objectCode } from './writer.js';

/**
 * The code of a function that builds the temporal formulas on demand: the fairness conditions, and the liveness part of
 * each property. Its parameter `atom` numbers the state and action predicates in them.
 */
export function behaviourCode(w: CodeWriter, { fairness, properties }: Lowered): string {
  return w.function(['atom'], (inner) => {
    const liveness = properties.flatMap(({ name, temporal }) => {
      const [first, second] = temporal;
      if (first === undefined) return [];
      const formula: Formula = second ? { op: 'and', items: temporal, span: first.span } : first;
      return [objectCode({ name: JSON.stringify(name), formula: temporalCode(inner, formula) })];
    });
    const conditions = fairness.map((item) => temporalCode(inner, item));
    return objectCode({ fairness: arrayCode(conditions), liveness: arrayCode(liveness) });
  });
}

/** Wraps a formula in the LET definitions that enclose it. */
type WrapInLets = (inner: Formula) => Formula;

function temporalCode(w: CodeWriter, formula: Formula, wrap: WrapInLets = (inner) => inner): string {
  const { span } = formula;
  const inner = (part: Formula): string => temporalCode(w, part, wrap);
  const node = (type: Temporal['type'], fields: Readonly<Record<string, string>>): string =>
    objectCode({ type: JSON.stringify(type), ...fields, span: w.span(span) });
  const not = (of: string): string => node('not', { of });
  const all = (type: 'and' | 'or', items: readonly string[]): string =>
    node(type, { items: arrayCode(items) });
  const choice = (condition: string, yes: string, no: string): string => {
    const name = w.temporary(condition);
    return all('or', [all('and', [name, yes]), all('and', [not(name), no])]);
  };
  if (!w.facts.isTemporal(formula)) {
    const isStep = w.facts.reads(wrap(formula)).next.size > 0;
    const isAngle = formula.op === 'and' && isAngleAction(formula);
    const atom = `atom(${w.predicate(wrap(isAngle ? subscriptFirst(formula) : formula))})`;
    return node(isStep ? 'step' : 'state', { atom });
  }
  switch (formula.op) {
    case 'always':
    case 'eventually':
      return node(formula.op, { of: inner(formula.of) });
    case 'fair': {
      // Two predicates: whether a step is an `<<A>>_v` step, and whether `<<A>>_v` is enabled.
      const step = angleAction(formula.action, formula.subscript, span);
      const taken = wrap(subscriptFirst(step));
      const tests = [w.predicate(taken), w.predicate({ op: 'enabled', action: wrap(step), span })];
      return node('fair', { kind: JSON.stringify(formula.kind), atom: `atom(${tests.join(', ')})` });
    }
    case 'and':
    case 'or':
      return all(formula.op, formula.items.map(inner));
    case 'builtin': {
      const [left, right] = formula.arguments as [Formula, Formula];
      if (formula.name === '~') return not(inner(left));
      if (formula.name === '=>') return all('or', [not(inner(left)), inner(right)]);
      if (formula.name !== '<=>') break;
      const [first, second] = [inner(left), w.temporary(inner(right))];
      return choice(first, second, not(second));
    }
    case 'forall':
    case 'exists':
      return all(formula.op === 'forall' ? 'and' : 'or', [`...${expandQuantifier(w, formula, wrap)}`]);
    case 'let': {
      const { definitions, body } = formula;
      return temporalCode(w, body, (part) => wrap({ op: 'let', definitions, body: part, span: part.span }));
    }
    case 'call':
      return inner(inlineCall(formula.definition, formula.arguments, w.lowering));
    case 'if':
      return choice(inner(formula.condition), inner(formula.consequent), inner(formula.alternative));
    default:
  }
  throw unsupportedAt(`\`${span.text}\` in a temporal formula`, span);
}

/** Expands a quantifier over constant sets to an array with one temporal formula for each element. */
function expandQuantifier(
  w: CodeWriter,
  { bounds, body, span }: Formula<'forall' | 'exists'>,
  wrap: WrapInLets,
): string {
  const sets = bounds.map((bound) => {
    const set = wrap(bound.set);
    const { now, next } = w.facts.reads(set);
    if (now.size + next.size === 0) return { ...bound, locals: bound.locals.toReversed(), set };
    const what = `quantifying over the non-constant set \`${set.span.text}\` in a temporal formula`;
    throw unsupportedAt(what, span);
  });
  // The last name varies fastest here.
  return writeMembers(w, { op: 'map', bounds: sets.toReversed(), body, span }, (inner, part) =>
    temporalCode(inner, part, wrap),
  );
}

/** Whether a conjunction has the form of `<<A>>_v`. */
function isAngleAction({ items }: Formula<'and' | 'or'>): boolean {
  const [, last] = items;
  return (
    items.length === 2 && last?.op === 'builtin' && last.name === '~' && last.arguments[0]?.op === 'unchanged'
  );
}

/** Tests the subscript of `<<A>>_v` before the action, as TLC does: the action may be undefined on a stuttering step. */
function subscriptFirst(step: Formula<'and' | 'or'>): Formula {
  return { ...step, items: step.items.toReversed() };
}
