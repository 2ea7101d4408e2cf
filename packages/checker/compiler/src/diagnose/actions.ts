import type { Formula } from '../ir/formula.js';
import type { Plan } from '../ir/plan.js';
import { subplans } from '../ir/traverse.js';
import { truncate } from '../parse/errors.js';
import type { Span } from '../parse/syntax.js';
import { denotedVariable } from '../plan/effects.js';
import { isBefore } from '../resolve/scope.js';

/**
 * Warns about conjuncts that look like assignments, but are conditions. They tend to disable their action, and then the
 * only symptom is a deadlock or a vacuous pass.
 */
export function assignmentWarnings(plan: Plan, variables: readonly string[]): readonly string[] {
  const warnings = new Set<string | undefined>();
  const path: Plan[] = [];
  const visit = (step: Plan): void => {
    if (step.step === 'incomplete' && step.message === undefined) {
      // A guard before a choice is a real one, because another branch may assign the variable.
      const choice = path.findLastIndex((other) => other.step === 'branch' || other.step === 'either');
      const guards = path.slice(choice + 1).filter((other) => other.step === 'when');
      for (const index of step.variables)
        warnings.add(
          guards.map((guard) => missingPrime(guard, variables[index] as string)).findLast(Boolean),
        );
    }
    if (step.step === 'successor' && step.label?.span !== undefined)
      warnings.add(secondAssignment(path, step.label.span, variables));
    path.push(step);
    subplans(step).forEach(visit);
    path.pop();
  };
  visit(plan);
  return [...warnings].filter((warning) => warning !== undefined);
}

/** Only the text of one action counts, because conjoining two actions is the usual way to restrict one of them. */
function secondAssignment(
  path: readonly Plan[],
  action: Span,
  variables: readonly string[],
): string | undefined {
  const isOwn = ({ span }: Plan): boolean =>
    span.file === action.file && !isBefore(span, action) && !isBefore(action, span);
  for (const step of path) {
    if (step.step !== 'when' || step.condition.op !== 'builtin' || step.condition.name !== '=') continue;
    const variable = denotedVariable(step.condition.arguments[0] as Formula, true);
    const first = path.find((other) => other.step === 'assign' && other.variable === variable);
    if (typeof variable !== 'number' || first === undefined) continue;
    const name = variables[variable] as string;
    const valueIn = (conjunct: Plan): string | undefined => {
      const text = conjunct.span.text.replaceAll(/\s/g, '');
      // A component of `UNCHANGED vars` has the span of the variable in the definition of `vars`.
      if (text === name) return action.text.includes('UNCHANGED') ? name : undefined;
      return isOwn(conjunct) && text.startsWith(`${name}'=`) ? text.slice(name.length + 2) : undefined;
    };
    const values = [first, step].map(valueIn);
    if (values.includes(undefined) || values[0] === values[1]) continue;
    const { file, line, column } = (values[1] === name ? first : step).span;
    const remedy = values.includes(name) ? `leave ${name} out of UNCHANGED` : 'give it one value';
    return `${file}:${line}:${column}: the action gives ${name}' two values, so it is enabled only if they are equal: ${remedy}`;
  }
  return undefined;
}

function missingPrime({ span }: Plan, name: string): string | undefined {
  const text = truncate(span.text, 60, '…');
  const [, element, value] = new RegExp(String.raw`^${name}([.[][^ ]+)? ?= ?([^<>].*|<<.*)`).exec(text) ?? [];
  if (value === undefined) return undefined;
  const next = element === undefined ? value : `[${name} EXCEPT !${element} = ${value}]`;
  return `${span.file}:${span.line}:${span.column}: \`${text}\` is only a condition, and the action gives ${name} no next value: to change it, write \`${name}' = ${next}\``;
}
