import { evidentTruth } from '../ir/evident-truth.js';
import type { Formula } from '../ir/formula.js';
import { inlineCall } from '../ir/substitute.js';
import type { Lowering } from './environment.js';
import { isRigid } from './specification.js';

/**
 * Whether a formula has a known pure liveness form, so that a check of safety loses nothing by skipping it. The forms
 * are `<>F`, `~[]P`, `WF` and `SF`, and what these build from them: `[]`, `/\`, `\A`, `\E` over a constant set, IF,
 * a disjunction with state predicates, and the right-hand side of `=>`. They include `[]<>P`, `<>[]P` and `P ~> Q`.
 *
 * False means only that the form is not known. The test is syntactic: it assumes that an awaited predicate is
 * satisfiable, unless it is evidently false.
 *
 * @param variableCount the index from which a `variable` node is a constant, as it is in a `Theory`
 */
export function isPureLiveness(root: Formula, lowering: Lowering, variableCount?: number): boolean {
  const { facts: analysis } = lowering;
  const rigid = (formula: Formula): boolean => isRigid(formula, lowering, variableCount);
  /** Tests the formula if `isPositive`, and otherwise its negation. */
  const visit = (formula: Formula, isPositive: boolean): boolean => {
    if (!analysis.isTemporal(formula)) return false;
    // No finite behaviour violates TRUE, and every one violates FALSE.
    const truth = evidentTruth(formula);
    if (truth !== undefined) return truth === isPositive;
    const isLive = (part: Formula): boolean => visit(part, isPositive);
    switch (formula.op) {
      case 'fair':
        return isPositive;
      case 'always':
      case 'eventually':
        if ((formula.op === 'always') === isPositive) return isLive(formula.of);
        // `P ~> FALSE` is `[]~P`. A negated `[][Next]_v` is the premise of a safety theorem, as in `~Spec \/ x = 0`.
        return !rigid(formula.of) && (isPositive || analysis.reads(formula.of).next.size === 0);
      case 'and':
      case 'or': {
        const isConjunction = (formula.op === 'and') === isPositive;
        return formula.items.every((item) => isLive(item) || (!isConjunction && !analysis.isTemporal(item)));
      }
      case 'forall':
      case 'exists': {
        // `\E j \in pending : <>P` also states that `pending` is not empty.
        const isUniversal = (formula.op === 'forall') === isPositive;
        return (isUniversal || formula.bounds.every(({ set }) => rigid(set))) && isLive(formula.body);
      }
      case 'if': {
        const isTrivial = (part: Formula): boolean => part.op === 'constant' && part.value === isPositive;
        const branches = [formula.consequent, formula.alternative];
        return branches.some(isLive) && branches.every((part) => isLive(part) || isTrivial(part));
      }
      case 'let':
        return isLive(formula.body);
      case 'call':
        return (
          !analysis.isRecursive(formula.definition) &&
          isLive(inlineCall(formula.definition, formula.arguments, lowering))
        );
      case 'builtin': {
        const [first, second] = formula.arguments as [Formula, Formula];
        if (formula.name === '~') return visit(first, !isPositive);
        return formula.name === '=>' && isLive(second) && (isPositive || visit(first, true));
      }
      default:
        return false;
    }
  };
  return visit(root, true);
}
