import { type Evaluator, evaluator, type Modules } from '@synod/compiler';
import { withTimeLimit } from '@synod/compiler/explore/internal';
import { type Failure, ViolationExplainer } from '@synod/compiler/internal';
import type { Constants, Specification, Vocabulary } from '@synod/spec';
import {
  type Conjunct,
  parseAppliedName,
  type StateValues,
  shownConjuncts,
  withRelativePath,
} from '@synod/state-space/internal';
import { type Config, isTuple, key, parseValue, SynodError, TlaSet, type TlaValue } from '@synod/tla';
import type {
  Divergence,
  OperatorDivergence,
  Path,
  RefinementDivergence,
  StepDivergence,
} from '../divergence.js';
import type { ExplainedDivergence } from './format.js';

/** The evaluators needed to explain divergences. */
export interface ExplainContext {
  /** Evaluates the TLA+ module with the model's constants. */
  readonly text: Evaluator;
  /** Returns the evaluator for an abstract specification, by module name. */
  readonly above: (module: string) => Evaluator;
  /** Finds the TypeScript guard that disables an action at the end of a path, if possible. */
  readonly guard: (
    path: Path,
    action: string,
    parameters: readonly TlaValue[],
  ) => Promise<Conjunct | undefined>;
}

interface RefinementContext extends ExplainContext {
  /** Returns an explainer for the model, or for an abstract module. */
  readonly explainer?: (above?: string) => ViolationExplainer | undefined;
}

/** A TypeScript specification with the constants of a model. */
export interface TranscribedModel {
  readonly specification: Specification<unknown, unknown, Vocabulary>;
  readonly constants: Constants;
  /** The URL of the module that exports the specification under its name. Guards cannot be located without it. */
  readonly source?: string | undefined;
}

/**
 * Creates the context for explaining divergences of a TypeScript specification.
 *
 * @param modules the specification's TLA+ module and its dependencies
 * @param specEvaluator the evaluator of that module
 */
export function explainContext(
  modules: Modules,
  specEvaluator: Evaluator,
  model: TranscribedModel,
  cfg?: { readonly root: string; readonly config: Config },
): RefinementContext {
  const { specification, constants, source } = model;
  return {
    text: specEvaluator,
    above: (module) => evaluator(modules, module, abstractConstants(module, model)),
    explainer: (above) =>
      above === undefined
        ? cfg && new ViolationExplainer(modules, cfg.root, cfg.config)
        : new ViolationExplainer(modules, above, { constants: abstractConstants(above, model) }),
    async guard(path, action, parameters) {
      if (source === undefined) return undefined;
      const { decidingGuard } = await import('./failing-guard.js');
      const states = [path.initial, ...path.steps.map(({ state }) => state)];
      return decidingGuard({
        module: source,
        exportName: specification.name,
        constants: Object.fromEntries(Object.entries(constants).map(([name, value]) => [name, key(value)])),
        behaviour: states.map((state) => specification.variables.map((name) => key(state[name] as TlaValue))),
        action,
        parameters: parameters.map(key),
      });
    },
  };
}

/**
 * The constants of an abstract specification that the model refines. For example, Voting's `Value` corresponds to a
 * replicated log's `Command`.
 */
function abstractConstants(module: string, { specification, constants }: TranscribedModel): Constants {
  const find = (
    { name, constantNames, refinements }: TranscribedModel['specification'],
    instantiated: unknown,
  ): Constants | undefined => {
    if (name === module) {
      const declared = Object.entries(instantiated as Constants).filter(([constant]) =>
        constantNames.includes(constant),
      );
      return Object.fromEntries(declared);
    }
    for (const refinement of refinements) {
      const refined = find(refinement.above, refinement.constants(instantiated));
      if (refined !== undefined) return refined;
    }
    return undefined;
  };
  return find(specification, specification.constants(constants)) ?? constants;
}

/** Pairs each divergence with the conjuncts that cause it, where they can be found. */
export async function explainDivergences(
  divergences: readonly Divergence[],
  context: RefinementContext,
): Promise<readonly ExplainedDivergence[]> {
  const explained: ExplainedDivergence[] = [];
  for (const divergence of divergences) {
    // A divergence is still reported if it cannot be explained.
    try {
      const failure = refinementFailure(divergence, context);
      const found = failure && shownConjuncts(failure.conjuncts);
      const conjuncts = (found ?? (await explainDivergence(divergence, context))).map(withRelativePath);
      explained.push({ divergence, conjuncts, ...(failure && { abstractStep: failure.summary }) });
    } catch (error) {
      if (!(error instanceof SynodError)) throw error;
      explained.push({ divergence, conjuncts: [] });
    }
  }
  return explained;
}

/**
 * Finds the conjuncts that cause a divergence. If the TypeScript code allows more than the TLA+ module, they are the
 * module's false conjuncts. If the code allows less, the result is the TypeScript guard that failed.
 */
async function explainDivergence(
  divergence: Divergence,
  context: ExplainContext,
): Promise<readonly Conjunct[]> {
  const limited = withTimeLimit({ deadline: performance.now() + 10_000 });
  switch (divergence.type) {
    case 'initial':
      return divergence.onlyIn === 'expected' ? [] : falseConjuncts(context.text, 'Init', divergence.state);
    case 'step':
      return explainStep(divergence, context);
    case 'operator':
      return explainOperator(divergence, context.text);
    case 'invariant':
      return falseConjuncts(context.text, divergence.invariant, lastState(divergence.path));
    case 'refinement':
      return limited(() => explainRefinement(divergence, context))?.value ?? [];
    case 'property':
      return [];
  }
}

/** Returns the last state of a path. */
export function lastState({ initial, steps }: Path): StateValues {
  return steps.at(-1)?.state ?? initial;
}

async function explainStep(
  divergence: StepDivergence,
  { text: specEvaluator, guard }: ExplainContext,
): Promise<readonly Conjunct[]> {
  const { label, path, onlyIn, sides, target, actualTargets } = divergence;
  // The compared sides are TLC's export (`expected`), the compiled module and the TypeScript code (`actual`). If only
  // the compiled module lacks the transition, the evaluator allows it and has nothing to explain.
  if (sides?.lacks.join() === 'compiled') return [];
  const targets = onlyIn === 'expected' ? actualTargets : [target];
  if (targets.length === 0) {
    const conjunct = await guard(path, label.action, label.parameters);
    return conjunct === undefined ? [] : [conjunct];
  }
  // In the TypeScript code, the step leads to a different state. The conjuncts that are false for that state show the
  // difference.
  const conjuncts = targets.flatMap((to) => {
    const result = specEvaluator.explainStep(label.action, label.parameters, lastState(path), to);
    return result.holds ? [] : result.conjuncts;
  });
  return shownConjuncts(conjuncts);
}

function explainOperator(divergence: OperatorDivergence, specEvaluator: Evaluator): readonly Conjunct[] {
  const state = lastState(divergence.path);
  const { name, boundArguments } = parseAppliedName(divergence.operator);
  if (divergence.expected === 'TRUE' || divergence.expected === 'FALSE') {
    return shownConjuncts(specEvaluator.explainValue(name, state, boundArguments).conjuncts);
  }
  const { expected, actual, compiled = actual } = divergence;
  const other = expected === actual ? compiled : actual;
  const parameters = differingArguments(parseValue(expected), parseValue(other));
  // An operator with parameters can be explained only if it is a predicate. It is then represented by the set of
  // argument tuples for which it is TRUE.
  if (parameters === undefined || boundArguments.length > 0) return [];
  try {
    const { conjuncts } = specEvaluator.explainValue(name, state, parameters);
    const argumentBinding = { 'for the arguments': parameters.map(key).join(', ') };
    return shownConjuncts(conjuncts).map((conjunct) => ({
      ...conjunct,
      bindings: { ...argumentBinding, ...conjunct.bindings },
    }));
  } catch {
    // The operator has no parameters: its value just happens to be a set of tuples.
    return [];
  }
}

/** Finds a tuple that is in exactly one of two sets. */
function differingArguments(expected: TlaValue, actual: TlaValue): readonly TlaValue[] | undefined {
  if (!(expected instanceof TlaSet) || !(actual instanceof TlaSet)) return undefined;
  const difference: readonly TlaValue[] = [
    ...[...expected].filter((element) => !actual.has(element)),
    ...[...actual].filter((element) => !expected.has(element)),
  ];
  return difference.find(isTuple);
}

function refinementFailure(divergence: Divergence, { explainer }: RefinementContext): Failure | undefined {
  if (divergence.type !== 'property' && divergence.type !== 'refinement') return undefined;
  const inputs = { now: lastState(divergence.path), next: divergence.target, step: divergence.label?.key };
  // A later state that violates `[]P` has no target either, but it is not an initial state.
  if (divergence.target === undefined && divergence.path.steps.length > 0) return undefined;
  if (divergence.type === 'property') return explainer?.()?.refinement(divergence.property, inputs);
  const { definition, refinement, above, mappedFrom, mappedTo, next = 'Next' } = divergence;
  if (definition !== undefined)
    return explainer?.()?.refinement(definition, inputs, parseAppliedName(refinement).boundArguments);
  const relation = mappedTo === undefined ? 'Init' : next;
  return explainer?.(above)?.refinement(relation, { ...inputs, now: mappedFrom, next: mappedTo });
}

/** For a context that has only evaluators, and for a step without a closest abstract action. */
function explainRefinement(divergence: RefinementDivergence, context: ExplainContext): readonly Conjunct[] {
  const { definition, refinement, path, target } = divergence;
  if (definition !== undefined) {
    const { boundArguments } = parseAppliedName(refinement);
    const explanation =
      target === undefined
        ? context.text.explainValue(definition, lastState(path), boundArguments)
        : context.text.explainStep(definition, boundArguments, lastState(path), target);
    return explanation.holds ? [] : shownConjuncts(explanation.conjuncts);
  }
  const abstractEvaluator = context.above(divergence.above);
  const { mappedFrom, mappedTo, next = 'Next' } = divergence;
  if (mappedTo === undefined) return falseConjuncts(abstractEvaluator, 'Init', mappedFrom);
  const result = abstractEvaluator.explainStep(next, [], mappedFrom, mappedTo);
  return result.holds ? [] : shownConjuncts(result.conjuncts);
}

function falseConjuncts(specEvaluator: Evaluator, operator: string, state: StateValues): readonly Conjunct[] {
  const { holds, conjuncts } = specEvaluator.explainValue(operator, state);
  return holds ? [] : shownConjuncts(conjuncts);
}
