import { contains } from '../ir/analysis.js';
import type { Definition, Formula } from '../ir/formula.js';
import { bindInstanceVariables } from '../ir/instance-variables.js';
import { namedArguments, substitute } from '../ir/substitute.js';
import { unsupportedAt } from '../parse/errors.js';
import { writeEnabled } from './plan.js';
import type { CodeWriter } from './writer.js';

/** `ENABLED A`. The variables of enclosing module instances are treated as additional state variables. */
export function writeEnabledWithInstances(w: CodeWriter, formula: Formula<'enabled'>): string {
  const firstIndex = w.variables.length;
  const { action, variables } = bindInstanceVariables(formula.action, firstIndex, w.lowering);
  for (const index of variables.keys()) w.emitted.set(`substituted in ${firstIndex + index}`, w.states.now);
  const names = [...w.variables, ...variables.map(({ name }) => name)];
  return writeEnabled(w.with({ variables: names, out: w.out }), { ...formula, action });
}

/**
 * A variable of an instantiated module. In the state where ENABLED is evaluated, it equals the expression substituted
 * for it. In the candidate next states, it is an independent variable.
 */
export function writeInstanceVariable(w: CodeWriter, { index, value }: Formula<'instanceVariable'>): string {
  return w.emitted.get(`substituted in ${index}`) === w.states.now
    ? w.value(value)
    : `${w.states.now}${index}`;
}

const hasEnabled = (formula: Formula): boolean => contains(formula, ({ op }) => op === 'enabled');

const containsEnabled = new WeakMap<Definition, boolean>();

/**
 * Inlines a call whose arguments may be used inside ENABLED. ENABLED evaluates its operand in states that it generates,
 * so the arguments cannot be passed by value.
 *
 * @returns the body with the arguments substituted, or undefined if the call need not be inlined
 * @throws InputError `tla-unsupported` for a recursive operator that would need inlining
 */
export function inlinedForEnabled(
  { analysis, lowering }: CodeWriter,
  formula: Formula<'call'>,
): Formula | undefined {
  const { definition, arguments: operands, span } = formula;
  const { name, parameters, body } = definition;
  if (parameters.length === 0) return undefined;
  const usesEnabled =
    containsEnabled.getOrInsertComputed(definition, () => hasEnabled(body)) ||
    operands.some((operand) => operand.op === 'lambda' && hasEnabled(operand));
  if (!usesEnabled) return undefined;
  if (!analysis.isRecursive(definition)) {
    const { values, definitions } = namedArguments(parameters, operands, lowering);
    return { op: 'let', definitions, body: substitute(body, values, lowering), span };
  }
  analysis.readsOf(definition);
  const needsCallByName = parameters.some((parameter, index) => {
    const operand = operands[index] as Formula;
    if (!analysis.isPrimed(parameter))
      return contains(operand, ({ op }) => op === 'prime' || op === 'unchanged');
    return contains(operand, ({ op, replaces }) => op === 'variable' || replaces !== undefined);
  });
  if (!needsCallByName) return undefined;
  throw unsupportedAt(
    `\`${name}\`, a recursive operator that passes an action or a variable to ENABLED,`,
    span,
  );
}
