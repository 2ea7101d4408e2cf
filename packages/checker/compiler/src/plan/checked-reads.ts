import type { Reads } from '../ir/analysis.js';
import { builtin, constant, type Formula } from '../ir/formula.js';
import { expandUnchanged, inlineCall } from '../ir/substitute.js';
import { mapChildren } from '../ir/traverse.js';
import type { Lowering } from '../lower/environment.js';

/** A variable that may have no value yet. */
export interface UnassignedVariable {
  /** `x'`, or `x` in an initial predicate. */
  readonly name: string;
  /** A formula that is TRUE at run time if the variable is assigned. Undefined if the variable is never assigned. */
  readonly flag: Formula | undefined;
}

/**
 * Rewrites a formula so that reading a variable without a value is an evaluation error. Generated code would otherwise read a value left
 * over from another successor. Definitions that read such a variable are inlined, because calls pass variables by value.
 *
 * @param primed whether the `unassigned` variables are those of the next state
 * @returns undefined if an unassigned variable is read by a recursive operator, ENABLED or `\cdot`, which cannot be rewritten
 */
export function withCheckedReads(
  root: Formula,
  unassigned: ReadonlyMap<number, UnassignedVariable>,
  primed: boolean,
  lowering: Lowering,
): Formula | undefined {
  const { facts: analysis } = lowering;
  const unchecked: Formula[] = [];
  const readsUnassigned = (reads: Reads, state: keyof Reads): boolean =>
    [...reads[state]].some((index) => unassigned.has(index));
  const check = (formula: Formula, state: keyof Reads): Formula => {
    if (!readsUnassigned(analysis.reads(formula), state)) return formula;
    const { span } = formula;
    switch (formula.op) {
      case 'variable':
      case 'instanceVariable': {
        const variable = unassigned.get(formula.index);
        if (variable === undefined) break;
        const alternative = builtin('unassigned variable', [constant(variable.name, span)], span);
        if (variable.flag === undefined) return alternative;
        return { op: 'if', condition: variable.flag, consequent: formula, alternative, span };
      }
      case 'prime':
        return { ...formula, of: check(formula.of, 'now') };
      case 'unchanged':
        return check(expandUnchanged(formula, lowering), state);
      case 'call': {
        const { definition, arguments: operands } = formula;
        if (!analysis.isRecursive(definition))
          return check(inlineCall(definition, operands, lowering), state);
        if (readsUnassigned(analysis.readsOf(definition), state)) break;
        if (definition.parameters.some((parameter) => analysis.isPrimed(parameter))) break;
        return { ...formula, arguments: operands.map((operand) => check(operand, state)) };
      }
      case 'enabled':
      case 'compose':
        break;
      default:
        return mapChildren(formula, (inner) => ('op' in inner ? check(inner, state) : inner));
    }
    unchecked.push(formula);
    return formula;
  };
  const checked = check(root, primed ? 'next' : 'now');
  return unchecked.length === 0 ? checked : undefined;
}
