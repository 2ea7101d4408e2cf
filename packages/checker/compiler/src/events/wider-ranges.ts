// In `\E user \in Admin : Approve(user)`, the range may be a guard, which only an event from another user tests.
import { set as setOf, type TlaValue } from '@synod/tla';
import { oneLine } from '../explain/one-line.js';
import { constant, type Formula, type FormulaBound } from '../ir/formula.js';
import type { Lowered } from '../ir/model.js';
import type { Plan } from '../ir/plan.js';
import { subformulas, withSubplans } from '../ir/traverse.js';
import { stepsIn } from '../plan/relabel.js';
import { namedSets, otherNames, withoutCalls } from './named-sets.js';
import { withLabels } from './naming.js';

/** The steps of one action, with more values for one of its parameters. */
export interface WiderRange {
  readonly action: string;
  /** The source of the original range. */
  readonly text: string;
  readonly parameter: number;
  readonly model: Lowered;
}

/** @param valuesOf the values that Next gives to a parameter */
export function widerRanges(
  lowered: Lowered,
  valuesOf: (action: string, parameter: number) => readonly TlaValue[],
): readonly WiderRange[] {
  const { next } = lowered;
  if (next === undefined) return [];
  // A union such as `Value \cup {None}` is often the type of a variable, and has a value that no caller could pass.
  const sets = namedSets(lowered, { definedUnions: false });
  const found = new Map<string, WiderRange | undefined>();
  for (const { label, loops } of stepsIn(next)) {
    const { action, parameters } = label;
    for (const [parameter, argument] of parameters.entries()) {
      const loop = loops.find(({ bound }) => argument.op === 'local' && bound.locals[0] === argument.local);
      if (loop === undefined || loop.bound.tuple) continue;
      const { bound } = loop;
      found.getOrInsertComputed(`${action} ${parameter} ${bound.locals[0]?.id}`, () => {
        const values = valuesOf(action, parameter);
        const set = widerSet(bound.set, values, otherNames(sets, values), lowered);
        if (set === undefined) return undefined;
        const widened = { ...lowered, next: withRange(next, bound, set) };
        const model = withLabels(widened, (step) => (step.label.action === action ? step.label : undefined));
        return { action, text: oneLine(bound.span.text), parameter, model };
      });
    }
  }
  return [...found.values()].filter((range) => range !== undefined);
}

function widerSet(
  range: Formula,
  values: readonly TlaValue[],
  others: readonly TlaValue[],
  lowered: Lowered,
): Formula | undefined {
  const { facts } = lowered.lowering;
  const set = withoutCalls(range, lowered);
  // The end of an interval may be only a bound of the model, and a filter of messages only their dispatch.
  if ((set.op === 'builtin' && set.name === '..') || values.some((value) => typeof value === 'object'))
    return undefined;
  const base = baseOf(set, lowered);
  if (base !== set && facts.isConstant(base)) return base;
  const dependsOnParameter = facts.reads(range).now.size === 0 && !facts.isConstant(range);
  if (others.length === 0 && !dependsOnParameter) return undefined;
  return constant(setOf([...values, ...others]), range.span);
}

/** The set from which a filter or a difference selects. */
function baseOf(set: Formula, lowered: Lowered): Formula {
  if (set.op === 'filter') return withoutCalls(set.bound.set, lowered);
  const isDifference = set.op === 'builtin' && set.name === '\\';
  return isDifference ? baseOf(withoutCalls(subformulas(set)[0] as Formula, lowered), lowered) : set;
}

function withRange(plan: Plan, bound: FormulaBound, set: Formula): Plan {
  if (plan.step === 'each' && plan.bound === bound) return { ...plan, bound: { ...bound, set } };
  return withSubplans(plan, (part) => withRange(part, bound, set));
}
