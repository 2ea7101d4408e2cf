// Finds an invariant that holds only because it compares a value with itself. Any other tautology may be a lemma. No state
// is read, so SYMMETRY, VIEW and CONSTRAINT cannot affect the answer.
import { contains } from '../ir/analysis.js';
import { type Formula, isLibrary, isSamePath, localUse, newLocal, splitBounds } from '../ir/formula.js';
import { inlineCall, substitute } from '../ir/substitute.js';
import { subformulas } from '../ir/traverse.js';
import type { Lowering } from '../lower/environment.js';
import { asConditional, isBuiltin, isWrittenBoolean, type Literal } from './conditions.js';

/** Cases and definitions can expand exponentially. */
const maxSteps = 1000;

/** An arbitrary element that an enclosing quantifier has introduced. */
interface Element {
  readonly name: Formula;
  readonly set: Formula;
}

interface Claim extends Literal {
  readonly elements: readonly Element[];
}

/** A formula has its needed value only if all the claims of some case have theirs. */
type Cases = readonly (readonly Claim[])[];

/** A comparison of a value with itself, if such comparisons rule out every violation of the invariant. */
export function decisiveSelfComparison(invariant: Formula, outer: Lowering): Formula | undefined {
  const lowering: Lowering = { ...outer, count: () => undefined };
  if (lowering.facts.hasEffects(invariant) || contains(invariant, (part) => isBuiltin(part, 'Assert')))
    return undefined;
  const found: Formula[] = [];
  let steps = 0;
  const isImpossible = (claim: Claim): boolean => {
    if (steps++ >= maxSteps) return false;
    const known = found.length;
    const cases = casesOf(claim, lowering);
    if (cases === undefined) found.push(claim.formula);
    const isRefuted = cases?.every((claims) => claims.some(isImpossible)) ?? needsSelfDifference(claim);
    if (!isRefuted) found.length = known;
    return isRefuted;
  };
  return isImpossible({ formula: invariant, needed: false, elements: [] }) ? found[0] : undefined;
}

/** Undefined for an atom. */
function casesOf(claim: Claim, lowering: Lowering): Cases | undefined {
  const { formula, needed, elements } = claim;
  const is = (part: Formula, value: boolean = needed): Claim => ({ formula: part, needed: value, elements });
  const join = (needsAll: boolean, claims: readonly Claim[]): Cases =>
    needsAll ? [claims] : claims.map((item) => [item]);
  if (formula.op === 'constant' && isWrittenBoolean(formula) && formula.value !== needed) return [];
  // Another model may give a constant another value.
  if (lowering.facts.isConstant(formula)) return [[]];
  switch (formula.op) {
    case 'and':
    case 'or':
      return join(
        (formula.op === 'and') === needed,
        formula.items.map((item) => is(item)),
      );
    case 'forall':
    case 'exists':
      return [instancesOf(formula, claim, lowering)];
    case 'if':
      return [
        [is(formula.condition, true), is(formula.consequent)],
        [is(formula.condition, false), is(formula.alternative)],
      ];
    case 'case':
      return [[is(asConditional(formula))]];
    case 'let':
      return [[is(formula.body)]];
    case 'call':
      if (isLibrary(formula.definition) || lowering.facts.isRecursive(formula.definition)) return undefined;
      return [[is(inlineCall(formula.definition, formula.arguments, lowering))]];
    default: {
      const [left, right] = subformulas(formula) as [Formula, Formula];
      if (isBuiltin(formula, '~')) return [[is(left, !needed)]];
      return isBuiltin(formula, '=>') ? join(!needed, [is(left, !needed), is(right)]) : undefined;
    }
  }
}

/** Replaces the first bound name with a new element or, if the body is needed for all, with each known one. */
function instancesOf(
  formula: Formula<'forall' | 'exists'>,
  { needed, elements }: Claim,
  lowering: Lowering,
): readonly Claim[] {
  const [bound, ...bounds] = splitBounds(formula.bounds);
  const local = bound?.locals[0];
  if (bound === undefined || local === undefined || bound.tuple) return [];
  const { set, span } = bound;
  const body = bounds.length === 0 ? formula.body : { ...formula, bounds };
  const instance = (name: Formula): Formula => substitute(body, new Map([[local, name]]), lowering);
  if ((formula.op === 'forall') === needed) {
    const known = elements.filter((element) => isSame(element.set, set));
    // The invariant may assert that a set in the state has an element.
    if (known.length > 0 || !lowering.facts.isConstant(set))
      return known.map(({ name }) => ({ formula: instance(name), needed, elements }));
  }
  const name = localUse(newLocal(lowering, local.name), span);
  return [{ formula: instance(name), needed, elements: [...elements, { name, set }] }];
}

function needsSelfDifference({ formula, needed }: Literal): boolean {
  const operators = needed ? ['#', '<', '>'] : ['=', '<=', '>=', '\\subseteq', '<=>'];
  const [left, right] = subformulas(formula) as [Formula, Formula];
  return isBuiltin(formula, ...operators) && isSame(left, right);
}

function isSame(a: Formula, b: Formula): boolean {
  // Two constants may have one value only in this model.
  if (a.op === 'constant' && a.span.text !== b.span.text) return false;
  if (a === b || (a.op !== 'apply' && isSamePath(a, b))) return true;
  const operator = operatorOf(a);
  if (operator === undefined || operator !== operatorOf(b)) return false;
  const left = subformulas(a);
  const right = subformulas(b);
  return left.length === right.length && left.every((part, index) => isSame(part, right[index] as Formula));
}

/** Undefined unless the operator and the subformulas determine the value. */
function operatorOf(formula: Formula): string | number | undefined {
  if (formula.op === 'builtin') return formula.name;
  if (formula.op === 'call') return formula.definition.id;
  return ['apply', 'set', 'tuple'].includes(formula.op) ? formula.op : undefined;
}
