import {
  type CompiledModel,
  compileModel,
  type Ending,
  withTimeLimit,
} from '@synod/compiler/explore/internal';
import { findDeadEnd } from '@synod/liveness';
import type { Label } from '@synod/spec';
import { namedValues, operatorColumn, stepGraphOf } from '@synod/state-space/internal';
import { EvaluationError, formatError, InputError } from '@synod/tla';
import type { Job } from './job.js';
import type { CheckModelOptions } from './options.js';
import type { AlwaysPossibleResult } from './result.js';
import type { State } from './trace.js';

type Goal = Pick<AlwaysPossibleResult, 'name' | 'without'>;

const incompleteReason = 'not all states were explored';

/**
 * Prepares the check that a goal is always reachable (AG EF goal), without using the actions in `without`. The check
 * searches for dead ends: states from which the goal is unreachable.
 *
 * @returns a function that takes the outcome of the main search and runs the dead-end search, even after a violation
 * @throws InputError if the definition or an action does not exist, or the cfg file has a VIEW or SYMMETRY
 */
export function prepareAlwaysPossible(
  job: Job,
  { name, without = [] }: NonNullable<CheckModelOptions['alwaysPossible']>,
): (outcome: Ending) => AlwaysPossibleResult {
  const goal = { name, without };
  const inTime = withTimeLimit({ deadline: job.deadline });
  const model = inTime(() => compileForGoal(job, goal))?.value;
  return ({ type }) => {
    if (['limit', 'memory', 'cancelled', 'error'].includes(type)) return inconclusive(goal, incompleteReason);
    try {
      return (
        (model && inTime(() => searchDeadEnds(job, model, goal))?.value) ?? inconclusive(goal, 'timed out')
      );
    } catch (error) {
      // This search visits states beyond a violation, and an error there must not hide that violation.
      if (error instanceof EvaluationError || (error instanceof InputError && type !== 'complete'))
        return inconclusive(goal, formatError(error));
      if (error instanceof RangeError) return inconclusive(goal, error.message);
      throw error;
    }
  };
}

function compileForGoal(job: Job, { name, without }: Goal): CompiledModel {
  const { modules, root, config } = job.source;
  const withoutChecks = { ...config, invariants: [], properties: [] };
  const model = compileModel({
    modules,
    root,
    config: withoutChecks,
    labels: true,
    memo: job.options.memoize,
  });
  requireActions(without, model);
  // Evaluating the goal on a minimal graph raises the same input errors as the full graph would.
  const sample = operatorColumn(model, stepGraphOf(model.engine, { limit: 0 }).states, name);
  for (const value of sample.texts) isSatisfied(job, name, value);
  return model;
}

function searchDeadEnds(job: Job, model: CompiledModel, goal: Goal): AlwaysPossibleResult {
  const { maxStates: limit = Number.POSITIVE_INFINITY } = job.options;
  const { graph, states, isCut: hasExcludedStep, expanded } = stepGraphOf(model.engine, { limit });
  if (expanded < graph.size) return inconclusive(goal, incompleteReason);
  if (graph.initial.length === 0) return inconclusive(goal, 'there is no initial state');
  const { texts, numbers: valueIndices } = operatorColumn(model, states, goal.name);
  const satisfied = texts.map((value) => isSatisfied(job, goal.name, value));
  const allowedLabels = graph.labels.map(({ action }) => !goal.without.includes(action));
  const isGoal = (state: number): boolean => satisfied[valueIndices[state] as number] === true;
  const allowed = (step: number): boolean => allowedLabels[graph.stepLabels[step] as number] === true;
  if (findDeadEnd({ graph, goal: isGoal, allowed }).holds) return { ...goal, verdict: 'holds', deadEnds: 0 };
  // A step that a constraint removed might have led to the goal, so a state with such a step is not a definite dead end.
  const definite = findDeadEnd({ graph, goal: (state) => isGoal(state) || hasExcludedStep(state), allowed });
  if (definite.holds)
    return inconclusive(goal, 'the constraints in the cfg file exclude transitions that may reach it');
  const stateAt = (state: number): State => namedValues(graph.variables, graph.values(state));
  const steps = [
    { action: undefined, state: stateAt(definite.start) },
    ...definite.steps.map((step) => ({
      action: (graph.labels[graph.stepLabels[step] as number] as Label).key,
      state: stateAt(graph.targets[step] as number),
    })),
  ];
  return {
    ...goal,
    verdict: 'violated',
    deadEnds: definite.deadEnds,
    counterexample: { steps, falseConditions: [] },
  };
}

function inconclusive(goal: Goal, reason: string): AlwaysPossibleResult {
  return { ...goal, verdict: 'inconclusive', reason, deadEnds: 0 };
}

/** Whether a value of the goal, given as TLA+ text, is TRUE or a non-empty set. */
function isSatisfied({ host }: Job, name: string, value: string): boolean {
  if (value === 'TRUE' || value === 'FALSE') return value === 'TRUE';
  if (value.startsWith('{')) return value !== '{}';
  throw new InputError(
    'always-possible',
    `${host.optionName('alwaysPossible')} requires a definition whose value is a Boolean or a set, but ${name} can be ${value}.`,
  );
}

function requireActions(names: readonly string[], { engine }: CompiledModel): void {
  const actions = engine.actions.map(({ name }) => name);
  const unknown = names.find((name) => !actions.includes(name));
  if (unknown === undefined) return;
  throw new InputError('without', `unknown action ${unknown}; the actions are ${actions.join(', ')}`);
}
