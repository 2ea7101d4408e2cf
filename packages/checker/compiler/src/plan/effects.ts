import type { StaticAnalysis } from '../ir/analysis.js';
import type { Definition, Formula, Local } from '../ir/formula.js';
import { expandUnchanged } from '../ir/substitute.js';
import type { Lowering } from '../lower/environment.js';

/**
 * The possible effects of a formula during successor generation: the variables that it may assign, and `branches` if it may
 * generate several successors, because it contains `\/` or `\E`, or depends on a parameter whose argument is unknown.
 */
export type Effects = ReadonlySet<Effect>;
type Effect = number | 'branches';

/** The operators that can assign the variable on their left. */
export const assignmentOperators: ReadonlySet<string> = new Set(['=', '\\in', '\\subseteq']);

const noEffects: Effects = new Set();
const branching: Effects = new Set(['branches']);

/**
 * Returns a function that computes the effects of formulas, cached per definition.
 *
 * @param primed whether primed variables are assigned, as in an action, or unprimed ones, as in Init
 */
export function createEffectAnalysis(lowering: Lowering, primed: boolean): (formula: Formula) => Effects {
  const { facts: analysis } = lowering;
  const cache = new Map<Definition, Effects>();
  const combine = (parts: readonly (Formula | undefined)[], directEffects = noEffects): Effects =>
    new Set([...directEffects, ...parts.flatMap((part) => (part === undefined ? [] : [...visit(part)]))]);
  /** The recursive definitions that the current traversal has entered. */
  let entered: Set<Definition> | undefined;
  const effectsOf = (definition: Definition): Effects => {
    if (!analysis.isRecursive(definition) || entered === undefined)
      return cache.getOrInsertComputed(definition, () => traverse(definition));
    // Only part of a cycle is visited from here, so the result is not cached.
    if (entered.has(definition)) return noEffects;
    entered.add(definition);
    return visit(definition.body);
  };
  const traverse = (definition: Definition): Effects => {
    const outer = entered;
    entered = new Set([definition]);
    const effects = visit(definition.body);
    entered = outer;
    return effects;
  };
  const visit = (formula: Formula): Effects => {
    switch (formula.op) {
      case 'or':
        return combine(formula.items, branching);
      case 'exists':
        return combine([formula.body], branching);
      case 'compose':
        return combine([formula.right], branching);
      case 'and':
        return combine(formula.items);
      case 'forall':
      case 'let':
        return visit(formula.body);
      case 'if':
        return combine([formula.consequent, formula.alternative]);
      case 'case':
        return combine([...formula.arms.map(({ value }) => value), formula.other]);
      case 'local':
        return formula.local.isParameter ? branching : noEffects;
      case 'operator':
        return branching;
      case 'call':
        return analysis.isEvaluatedOnce(formula.definition) ? noEffects : effectsOf(formula.definition);
      case 'unchanged':
        return visit(expandUnchanged(formula, lowering));
      case 'apply':
        return combine([denotedFunction(formula.function, analysis)?.body]);
      case 'builtin': {
        const [left, right] = formula.arguments as [Formula, Formula];
        if (formula.name === '=>') return visit(right);
        const variable = assignmentOperators.has(formula.name) ? denotedVariable(left, primed) : undefined;
        return variable === undefined ? noEffects : new Set([variable]);
      }
      default:
        return noEffects;
    }
  };
  return visit;
}

/**
 * The non-recursive function constructor that a formula denotes, directly or through definitions. Its body can assign
 * variables when applied.
 */
export function denotedFunction(formula: Formula, analysis: StaticAnalysis): Formula<'function'> | undefined {
  if (formula.op === 'function')
    return formula.self !== undefined && analysis.free(formula.body).has(formula.self) ? undefined : formula;
  if (formula.op !== 'call' || formula.arguments.length > 0 || analysis.isRecursive(formula.definition))
    return;
  return denotedFunction(formula.definition.body, analysis);
}

/**
 * The variable that a formula denotes (`x'`, or `x` in Init), directly or through definitions. Returns `branches` for a
 * parameter.
 */
export function denotedVariable(
  formula: Formula,
  primed: boolean,
  argumentFor: (parameter: Local, primed: boolean) => Effect | undefined = () => 'branches',
): Effect | undefined {
  switch (formula.op) {
    case 'variable':
    case 'instanceVariable':
      return primed ? undefined : formula.index;
    case 'prime':
      return primed ? denotedVariable(formula.of, false, argumentFor) : undefined;
    case 'let':
      return denotedVariable(formula.body, primed, argumentFor);
    case 'local':
      return formula.local.isParameter ? argumentFor(formula.local, primed) : undefined;
    case 'call': {
      // In a parameterized instance, even a variable takes arguments.
      const { definition, arguments: operands } = formula;
      return denotedVariable(definition.body, primed, (parameter, isPrimed) => {
        const operand = operands[definition.parameters.indexOf(parameter)];
        return operand === undefined
          ? argumentFor(parameter, isPrimed)
          : denotedVariable(operand, isPrimed, argumentFor);
      });
    }
    default:
      return undefined;
  }
}
