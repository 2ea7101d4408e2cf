// Finds the reasons why a search that ends normally may not have covered the model.
import { bindInternTable } from '../codegen/run.js';
import { type Formula, isLibrary } from '../ir/formula.js';
import type { Lowered } from '../ir/model.js';
import type { Plan } from '../ir/plan.js';
import { componentsOf } from '../ir/substitute.js';
import { subplans } from '../ir/traverse.js';
import { reachableFormulas } from '../ir/used-formulas.js';
import { InternTable } from '../values/intern-table.js';
import { GroupAction } from '../values/symmetry.js';
import { isLazy, type Value } from '../values/types.js';
import { evaluate } from './evaluate.js';

/** What the reduced search evaluates in its states and steps. Liveness is checked on the unreduced graph. */
function safetyFormulas({ invariants, properties }: Lowered): readonly Formula[] {
  return [
    ...invariants.map(({ body }) => body),
    ...properties.flatMap(({ initial, always, steps }) => [
      ...initial,
      ...always,
      ...steps.map(({ action }) => action),
    ]),
  ];
}

function constraintFormulas({ constraints, actionConstraints }: Lowered): readonly Formula[] {
  return [...constraints, ...actionConstraints].map(({ body }) => body);
}

/** A constant expression whose value the SYMMETRY changes. Init need not be symmetric for the reduction to be sound. */
export function asymmetricConstant(lowered: Lowered): Formula | undefined {
  const { symmetry, next, lowering, texts } = lowered;
  if (symmetry === undefined) return undefined;
  return bindInternTable(new InternTable(texts, false))(() => {
    const values = new Map<object, Value | undefined>();
    const valueOf = (formula: Formula): Value | undefined => {
      const identity = formula.op === 'call' && formula.arguments.length === 0 ? formula.definition : formula;
      return values.getOrInsertComputed(identity, () =>
        formula.op !== 'lambda' && lowering.facts.isConstant(formula)
          ? evaluate(formula, lowered)
          : undefined,
      );
    };
    const permutations = valueOf(symmetry.body);
    if (permutations === undefined) return undefined;
    const group = new GroupAction(permutations, 'first');
    // `{a, b}` is symmetric although its parts are not. A lazy set may be infinite, so it is judged by its parts.
    const isPreserved = (formula: Formula): boolean | undefined => {
      const value = valueOf(formula);
      return value === undefined || isLazy(value) ? undefined : group.preserves(value);
    };
    const roots = [...safetyFormulas(lowered), ...constraintFormulas(lowered), next ?? []].flat();
    return reachableFormulas(roots, (formula) => (isPreserved(formula) === undefined ? undefined : [])).find(
      (formula) => isPreserved(formula) === false,
    );
  });
}

/** A use of a variable that the VIEW does not determine: in a check or, if the VIEW omits it entirely, in a step. */
export function hiddenVariable(lowered: Lowered): Formula<'variable'> | undefined {
  const { view, next, actionConstraints, lowering } = lowered;
  if (view === undefined) return undefined;
  const kept = new Set(keptBy(view.body, lowered).map(identityOf));
  const hiddenIn = (roots: readonly Formula[]): readonly Formula<'variable'>[] =>
    reachableFormulas(roots, (formula) => (kept.has(identityOf(formula)) ? [] : undefined))
      .filter((formula) => formula.op === 'variable')
      .filter(({ index }) => !kept.has(index));
  const { now: viewed } = lowering.facts.reads(view.body);
  const inputs = [
    ...(next === undefined ? [] : inputsOf(next, kept)),
    ...actionConstraints.map(({ body }) => body),
  ];
  return hiddenIn(safetyFormulas(lowered))[0] ?? hiddenIn(inputs).find(({ index }) => !viewed.has(index));
}

/** Whether the VIEW determines every variable, so that it merges no states. */
export function isWholeView(lowered: Lowered): boolean {
  const kept = new Set(lowered.view && keptBy(lowered.view.body, lowered).map(identityOf));
  return lowered.variables.every((_, index) => kept.has(index));
}

function identityOf(formula: Formula): number | string {
  return formula.op === 'variable'
    ? formula.index
    : `${formula.op} ${formula.span.text.replaceAll(/\s/g, '')}`;
}

/** The expressions that are equal in two states with the same view. */
function keptBy(view: Formula, lowered: Lowered): readonly Formula[] {
  return [
    view,
    ...componentsOf(view, lowered.lowering).flatMap((part) => {
      if (part.op === 'record') return part.fields.flatMap(({ value }) => keptBy(value, lowered));
      if (part.op === 'let') return keptBy(part.body, lowered);
      const isName =
        part.op === 'call' &&
        part.arguments.length === 0 &&
        !lowered.lowering.facts.isRecursive(part.definition);
      return isName ? [part, ...keptBy(part.definition.body, lowered)] : [part];
    }),
  ];
}

/**
 * The formulas that decide which steps there are, and what they assign to the variables that the view keeps whole. Another
 * variable may store a hidden value in a part that is hidden too, as a message does its timestamp.
 */
function inputsOf(plan: Plan, kept: ReadonlySet<number | string>): readonly Formula[] {
  const rest = subplans(plan).flatMap((part) => inputsOf(part, kept));
  if ('condition' in plan) return [plan.condition, ...rest];
  if (plan.step === 'assign' && kept.has(plan.variable)) return [plan.value, ...rest];
  if (plan.step !== 'each') return rest;
  // `x' \in S` is planned as a loop over S.
  const { bound, next } = plan;
  const isHiddenChoice = next.step === 'assign' && next.span === plan.span && !kept.has(next.variable);
  return isHiddenChoice ? rest : [bound.set, ...rest];
}

/** The library's operators that yield one of several possible values. */
const samplers: ReadonlySet<string> = new Set([
  'RandomElement',
  'RandomSubset',
  'RandomSetOfSubsets',
  'Guess',
  'OptionGuess',
]);

const isSampler = (formula: Formula): boolean =>
  formula.op === 'call'
    ? isLibrary(formula.definition) && samplers.has(formula.definition.name.replace(/.*!/, ''))
    : formula.op === 'builtin' && samplers.has(formula.name);

/**
 * A choice of which the search tries only one outcome. It is `isInStep` if an action or the initial predicate makes it, and
 * not a check, a constraint or a constant, which is drawn once.
 */
export function sampledChoice(
  lowered: Lowered,
): { readonly choice: Formula; readonly isInStep: boolean } | undefined {
  const { init, next, properties, lowering } = lowered;
  const isConstant = (formula: Formula): boolean =>
    formula.op === 'call' && formula.arguments.length === 0 && lowering.facts.isConstant(formula);
  const steps = [init, next ?? []].flat();
  const inStep = reachableFormulas(steps, (formula) => (isConstant(formula) ? [] : undefined)).find(
    isSampler,
  );
  const temporal = properties.flatMap((property) => property.temporal);
  const roots = [steps, safetyFormulas(lowered), constraintFormulas(lowered), temporal].flat();
  const choice = inStep ?? reachableFormulas(roots).find(isSampler);
  return choice && { choice, isInStep: inStep !== undefined };
}
