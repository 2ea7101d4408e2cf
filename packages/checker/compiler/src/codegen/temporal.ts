import type { Temporal } from '../engine.js';
import { angleAction, type Formula } from '../ir/formula.js';
import type { Lowered, Property } from '../ir/model.js';
import { inlineCall } from '../ir/substitute.js';
import { unsupportedAt } from '../parse/errors.js';
import { enabledDisjunctsCode, predicateDisjunctsCode, subscriptVariables } from './atoms.js';
import { changedKeysCode } from './changed-keys.js';
import { writeElementArray } from './collections.js';
import type { Constants } from './plan.js';
import { arrayCode, type CodeWriter, objectCode } from './writer.js';

/**
 * The code of a function that builds the temporal formulas on demand: the fairness conditions, and the liveness part of
 * each property. The function's `atom` callback assigns an index to each atom (state or action predicate) in those
 * formulas.
 */
export function temporalFormulasCode(w: CodeWriter, { fairness, properties, probes = [] }: Lowered): string {
  // Fairness is evaluated only for a liveness property.
  const isMemoized = w.memo && properties.some(({ temporal }) => temporal.length > 0);
  const scope: Scope = { wrap: (inner) => inner, constants: new Set(), isMemoized };
  return w.function(['atom'], (inner) => {
    const named = ({ name, temporal }: Property): readonly string[] => {
      const [first, second] = temporal;
      if (first === undefined) return [];
      const formula: Formula = second ? { op: 'and', items: temporal, span: first.span } : first;
      return [objectCode({ name: JSON.stringify(name), formula: temporalCode(inner, formula, scope) })];
    };
    const liveness = properties.flatMap(named);
    const conditions = fairness.map((item) => temporalCode(inner, item, scope));
    return objectCode({
      fairness: arrayCode(conditions),
      liveness: arrayCode(liveness),
      probes: arrayCode(probes.flatMap(named)),
    });
  });
}

/** The context of a subformula of a temporal formula. */
interface Scope {
  /** Wraps a formula in the enclosing LET definitions. */
  readonly wrap: (inner: Formula) => Formula;
  /** The names that the enclosing quantifiers bind. */
  readonly constants: Constants;
  /** Whether to memoize the atoms, which generates more code. */
  readonly isMemoized: boolean;
}

function temporalCode(w: CodeWriter, formula: Formula, scope: Scope): string {
  const { span } = formula;
  const { wrap, constants, isMemoized } = scope;
  const inner = (part: Formula): string => temporalCode(w, part, scope);
  const node = (type: Temporal['type'], fields: Readonly<Record<string, string | undefined>>): string =>
    objectCode({ type: JSON.stringify(type), ...fields, span: w.span(span) });
  const not = (of: string): string => node('not', { of });
  const junction = (type: 'and' | 'or', items: readonly string[]): string =>
    node(type, { items: arrayCode(items) });
  const conditional = (condition: string, consequent: string, alternative: string): string => {
    const name = w.temporary(condition);
    return junction('or', [junction('and', [name, consequent]), junction('and', [not(name), alternative])]);
  };
  if (!w.analysis.isTemporal(formula)) {
    const isActionLevel = w.analysis.reads(wrap(formula)).next.size > 0;
    const isAngle = formula.op === 'and' && isAngleAction(formula);
    const predicate = wrap(isAngle ? subscriptFirst(formula) : formula);
    const holds = w.predicate(predicate);
    const disjuncts =
      isActionLevel || !isMemoized ? undefined : predicateDisjunctsCode(w, predicate, constants);
    return node(isActionLevel ? 'step' : 'state', { atom: `atom(${objectCode({ holds, disjuncts })})` });
  }
  switch (formula.op) {
    case 'always':
    case 'eventually':
      return node(formula.op, { of: inner(formula.of) });
    case 'fair':
      return node('fair', {
        kind: JSON.stringify(formula.kind),
        atom: `atom(${fairAtomCode(w, formula, scope)})`,
      });
    case 'and':
    case 'or':
      return junction(formula.op, formula.items.map(inner));
    case 'builtin': {
      const [left, right] = formula.arguments as [Formula, Formula];
      if (formula.name === '~') return not(inner(left));
      if (formula.name === '=>') return junction('or', [not(inner(left)), inner(right)]);
      if (formula.name !== '<=>') break;
      const [first, second] = [inner(left), w.temporary(inner(right))];
      return conditional(first, second, not(second));
    }
    case 'forall':
    case 'exists':
      return node(formula.op === 'forall' ? 'and' : 'or', expandQuantifier(w, formula, scope));
    case 'let': {
      const { definitions, body } = formula;
      const wrapInLet: Scope['wrap'] = (part) =>
        wrap({ op: 'let', definitions, body: part, span: part.span });
      return temporalCode(w, body, { ...scope, wrap: wrapInLet });
    }
    case 'call':
      return inner(inlineCall(formula.definition, formula.arguments, w.lowering));
    case 'if':
      return conditional(inner(formula.condition), inner(formula.consequent), inner(formula.alternative));
    default:
  }
  throw unsupportedAt(`\`${span.text}\` in a temporal formula`, span);
}

/** The atom of `WF_v(A)` or `SF_v(A)`: whether a step is an `<<A>>_v` step, and whether `<<A>>_v` is enabled. */
function fairAtomCode(
  w: CodeWriter,
  { action, subscript, span }: Formula<'fair'>,
  { wrap, constants, isMemoized }: Scope,
): string {
  const step = angleAction(action, subscript, span);
  const holds = w.predicate(wrap(subscriptFirst(step)));
  const enabled = w.predicate({ op: 'enabled', action: wrap(step), span });
  const variables = isMemoized ? subscriptVariables(w, subscript) : undefined;
  const disjuncts = variables && enabledDisjunctsCode(w, wrap(action), variables, constants);
  return objectCode({ holds, enabled, excludesStuttering: variables !== undefined, disjuncts });
}

/** Expands a quantifier over constant sets to an array with one temporal formula for each element. */
function expandQuantifier(
  w: CodeWriter,
  { op, bounds, body, span }: Formula<'forall' | 'exists'>,
  { wrap, constants, isMemoized }: Scope,
): { readonly items: string; readonly changed: string | undefined } {
  const sets = bounds.map((bound) => {
    const set = wrap(bound.set);
    const { now, next } = w.analysis.reads(set);
    if (now.size + next.size === 0) return { ...bound, locals: bound.locals.toReversed(), set };
    const construct = `quantifying over the non-constant set \`${set.span.text}\` in a temporal formula`;
    throw unsupportedAt(construct, span);
  });
  const scope = {
    wrap,
    isMemoized,
    constants: new Set([...constants, ...bounds.flatMap(({ locals }) => locals)]),
  };
  // The bounds are reversed so that the last bound variable varies fastest, instead of the first.
  const instances = { op: 'map', bounds: sets.toReversed(), body, span } as const;
  return {
    items: writeElementArray(w, instances, (inner, part) => temporalCode(inner, part, scope)),
    changed: op === 'forall' && isMemoized ? changedKeysCode(w, instances, wrap) : undefined,
  };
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
