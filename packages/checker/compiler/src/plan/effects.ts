import { getOrCompute } from '../cache.js';
import type { StaticAnalysis } from '../ir/analysis.js';
import type { Definition, Formula, Local } from '../ir/formula.js';
import { expandUnchanged } from '../ir/substitute.js';
import type { Lowering } from '../lower/environment.js';

/**
 * What a formula may do during successor generation: the variables that it may assign, and `ways` if it may be TRUE in
 * several ways that each generate a state, because it contains `\/` or `\E` or is unknown.
 */
export type Effects = ReadonlySet<Effect>;
type Effect = number | 'ways';

/** The operators that can assign the variable on their left. */
export const assignmentOperators: ReadonlySet<string> = new Set(['=', '\\in', '\\subseteq']);

const nothing: Effects = new Set();
const ways: Effects = new Set(['ways']);

/**
 * Returns a function that computes the effects of formulas, cached for definitions. @param primed whether the next
 * state is assigned
 */
export function createEffectAnalysis(lowering: Lowering, primed: boolean): (formula: Formula) => Effects {
  const { facts } = lowering;
  const known = new Map<Definition, Effects>();
  const all = (parts: readonly (Formula | undefined)[], ownEffects = nothing): Effects =>
    new Set([...ownEffects, ...parts.flatMap((part) => (part === undefined ? [] : [...visit(part)]))]);
  const visit = (formula: Formula): Effects => {
    switch (formula.op) {
      case 'or':
        return all(formula.items, ways);
      case 'exists':
        return all([formula.body], ways);
      case 'compose':
        return all([formula.right], ways);
      case 'and':
        return all(formula.items);
      case 'forall':
      case 'let':
        return visit(formula.body);
      case 'if':
        return all([formula.consequent, formula.alternative]);
      case 'case':
        return all([...formula.arms.map(({ value }) => value), formula.other]);
      case 'local':
        return formula.local.isParameter ? ways : nothing;
      case 'operator':
        return ways;
      case 'call':
        if (facts.isOnce(formula.definition)) return nothing;
        // A recursive call adds nothing.
        return getOrCompute(known, formula.definition, () => visit(formula.definition.body), nothing);
      case 'unchanged':
        return visit(expandUnchanged(formula, lowering));
      case 'apply':
        return all([functionIn(formula.function, facts)?.body]);
      case 'builtin': {
        const [left, right] = formula.arguments as [Formula, Formula];
        if (formula.name === '=>') return visit(right);
        const variable = assignmentOperators.has(formula.name) ? variableIn(left, primed) : undefined;
        return variable === undefined ? nothing : new Set([variable]);
      }
      default:
        return nothing;
    }
  };
  return visit;
}

/**
 * The non-recursive function constructor that a formula denotes, directly or through definitions. Its body can assign
 * variables when applied.
 */
export function functionIn(formula: Formula, facts: StaticAnalysis): Formula<'function'> | undefined {
  if (formula.op === 'function')
    return formula.self !== undefined && facts.free(formula.body).has(formula.self) ? undefined : formula;
  if (formula.op !== 'call' || formula.arguments.length > 0 || facts.isRecursive(formula.definition)) return;
  return functionIn(formula.definition.body, facts);
}

/**
 * The variable that a formula denotes (`x'`, or `x` in Init), directly or through definitions. Returns `ways` for a
 * parameter.
 */
export function variableIn(
  formula: Formula,
  primed: boolean,
  argumentFor: (parameter: Local, primed: boolean) => Effect | undefined = () => 'ways',
): Effect | undefined {
  switch (formula.op) {
    case 'variable':
    case 'instanceVariable':
      return primed ? undefined : formula.index;
    case 'prime':
      return primed ? variableIn(formula.of, false, argumentFor) : undefined;
    case 'let':
      return variableIn(formula.body, primed, argumentFor);
    case 'local':
      return formula.local.isParameter ? argumentFor(formula.local, primed) : undefined;
    case 'call': {
      // In a parameterized instance, even a variable takes arguments.
      const { definition, arguments: operands } = formula;
      return variableIn(definition.body, primed, (parameter, isPrimed) => {
        const operand = operands[definition.parameters.indexOf(parameter)];
        return operand === undefined
          ? argumentFor(parameter, isPrimed)
          : variableIn(operand, isPrimed, argumentFor);
      });
    }
    default:
      return undefined;
  }
}
