import { contains } from '../ir/analysis.js';
import { builtin, constant, type Formula, localUse } from '../ir/formula.js';
import { inlineCall } from '../ir/substitute.js';
import { subformulas } from '../ir/traverse.js';
import { writeElementArray, writeLoops } from './collections.js';
import { mayBeLarge } from './incremental.js';
import type { CodeWriter } from './writer.js';

/**
 * For a temporal `\A k \in S : F(k)`, the code of a function that returns the positions of the instances that a step may
 * affect. A view finds them without visiting the others.
 */
export function changedKeysCode(
  w: CodeWriter,
  { bounds, body, span }: Formula<'map'>,
  wrap: (inner: Formula) => Formula,
): string | undefined {
  if (!w.isIncremental || !bounds.some(({ set }) => mayBeLarge(w, set))) return undefined;
  // The test evaluates predicates that the monitor may never reach.
  if (contains(wrap(body), (part) => mayExplode(w, part))) return undefined;
  const elements = bounds.flatMap(({ locals }) => locals.map((local) => localUse(local, span)));
  const key: Formula = { op: 'tuple', elements, span };
  const keys = writeElementArray(w, { op: 'map', bounds, body: key, span });
  const positions = w.temporary(`new Map(${keys}.map((key, position) => [key, position]))`, 'positions');
  const select = w.stateFunction((inner) => {
    const list = inner.temporary('[]', 'changed');
    const add = (): void => inner.push(`${list}.push(${positions}.get(${inner.concrete(key)}));`);
    writeLoops(inner, bounds, add, () => ({
      test: wrap(changeTest(w, body, true)),
      stopsAtFirst: false,
      span,
    }));
    return list;
  });
  return w.call('withTable', select);
}

function mayExplode({ analysis }: CodeWriter, formula: Formula): boolean {
  if (formula.op === 'call') return analysis.isRecursive(formula.definition);
  return formula.op === 'functionSet' || (formula.op === 'builtin' && formula.name === 'SUBSET');
}

/**
 * Whether a step changes a state predicate of a formula, or may violate one of its actions. To the formula, any other step
 * is stuttering.
 *
 * @param isInBox whether the enclosing temporal operator is `[]`, and not `<>`
 */
function changeTest(w: CodeWriter, formula: Formula, isInBox: boolean): Formula {
  const { span } = formula;
  const visit = (part: Formula): Formula =>
    changeTest(w, part, formula.op === 'always' || (isInBox && formula.op !== 'eventually'));
  if (!w.analysis.isTemporal(formula)) {
    const negated = builtin('~', [formula], span);
    if (w.analysis.reads(formula).next.size > 0) return isInBox ? negated : formula;
    return builtin('#', [negated, { op: 'prime', of: negated, span }], span);
  }
  if (formula.op === 'call') return visit(inlineCall(formula.definition, formula.arguments, w.lowering));
  if (formula.op === 'let')
    return {
      ...formula,
      definitions: formula.definitions.filter(({ body }) => !w.analysis.isTemporal(body)),
      body: visit(formula.body),
    };
  if (formula.op === 'forall' || formula.op === 'exists')
    return { ...formula, op: 'exists', body: visit(formula.body) };
  // A monitor does not evaluate fairness.
  return formula.op === 'fair'
    ? constant(false, span)
    : { op: 'or', items: subformulas(formula).map(visit), span };
}
