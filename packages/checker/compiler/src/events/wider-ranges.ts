// In `\E user \in Admin : Approve(user)`, the range may be a guard, which only an event from another user tests.
import { set as setOf, type TlaValue } from '@synod/tla';
import { oneLine } from '../explain/one-line.js';
import { contains } from '../ir/analysis.js';
import { constant, type Formula, type FormulaBound } from '../ir/formula.js';
import type { Lowered } from '../ir/model.js';
import type { Plan } from '../ir/plan.js';
import { subformulas, subplans, withSubplans } from '../ir/traverse.js';
import { stepsIn } from '../plan/relabel.js';
import { areNames, includesAll, namedSets, withoutCalls } from './named-sets.js';
import { withLabels } from './naming.js';

/** The steps of one action, with more values for one of its parameters. */
export interface WiderRange {
  readonly action: string;
  /** The source of the original range. */
  readonly text: string;
  readonly parameter: number;
  /** Whether the action only tests the parameter, stores it, or updates a function at it. */
  readonly use: 'test' | 'value' | 'key';
  readonly model: Lowered;
}

/** @param valuesOf the values that Next gives to a parameter */
export function widerRanges(
  lowered: Lowered,
  valuesOf: (action: string, parameter: number) => readonly TlaValue[],
): readonly WiderRange[] {
  const { next } = lowered;
  if (next === undefined) return [];
  const allSets = namedSets(lowered);
  // A stored value may be in the type of its variable, such as `Value \cup {None}`, although no caller could pass it.
  const setsOfNames = namedSets(lowered, { placeholders: false }).filter(areNames);
  const found = new Map<string, WiderRange | undefined>();
  for (const { label, loops } of stepsIn(next)) {
    const { action, parameters } = label;
    for (const [parameter, argument] of parameters.entries()) {
      const loop = loops.find(({ bound }) => argument.op === 'local' && bound.locals[0] === argument.local);
      if (loop === undefined || loop.bound.tuple) continue;
      const { bound } = loop;
      found.getOrInsertComputed(`${action} ${parameter} ${bound.locals[0]?.id}`, () => {
        const values = valuesOf(action, parameter);
        const steps = withLabels(lowered, (step) => (step.label.action === action ? step.label : undefined));
        const use = useOf(bound, steps.next as Plan);
        const others = (use === 'test' ? allSets : setsOfNames)
          .filter((set) => includesAll(set, values) && !includesAll(values, set))
          .flat();
        const set = widerSet(bound.set, values, others, lowered);
        if (set === undefined) return undefined;
        const model = { ...steps, next: withRange(steps.next as Plan, bound, set) };
        return { action, text: oneLine(bound.span.text), parameter, use, model };
      });
    }
  }
  return [...found.values()].filter((range) => range !== undefined);
}

function useOf({ locals }: FormulaBound, plan: Plan): WiderRange['use'] {
  const flatten = (part: Plan): readonly Plan[] => [part, ...subplans(part).flatMap(flatten)];
  const mentions = (formula: Formula): boolean =>
    contains(formula, (part) => part.op === 'local' && part.local === locals[0]);
  const updatesAt = (part: Formula): boolean =>
    part.op === 'except' && part.updates.some(({ path }) => path.some(mentions));
  const stored = flatten(plan).flatMap((part) =>
    part.step === 'assign' ? [part.value] : 'arguments' in part ? part.arguments : [],
  );
  return stored.some((value) => contains(value, updatesAt))
    ? 'key'
    : stored.some(mentions)
      ? 'value'
      : 'test';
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
  if (plan.step === 'each' && plan.bound.locals[0] === bound.locals[0])
    return { ...plan, bound: { ...bound, set } };
  return withSubplans(plan, (part) => withRange(part, bound, set));
}
