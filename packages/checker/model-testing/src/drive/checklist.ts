// What a model-based test without a failure has left untested.
import type { Check, Checklist, Waiver } from '@synod/checklist/internal';
import type { ExtendedSpace, SpaceStep, StateSpace } from '@synod/state-space/internal';
import { anyStep } from '@synod/trace-validation/internal';
import { waiveExcludedSteps } from '../graph-policy.js';
import type { DriveContext } from './run.js';

type Reason = readonly [waiver: Waiver, reason?: string];

/** How the behaviours of a test were chosen. */
export interface BehaviourChoice {
  /** Why they may omit transitions. Undefined if they cover all. */
  readonly limit?: Reason | undefined;
  /** Whether the user chose them, for example to reproduce a failure. One without a step then tests its initial state. */
  readonly isReplay?: boolean;
}

/** What the runs of a test have done. */
export interface Evidence {
  /** The `transitionKey` of each transition that the implementation is known to have taken. */
  readonly taken: ReadonlySet<string>;
  /** The states in which every disabled step was attempted. */
  readonly probed: ReadonlySet<number>;
  /** The number of behaviours that ended early. */
  readonly abandoned: number;
  /** Whether the user wants disabled steps attempted, and whether the model can tell which they are. */
  readonly refusals: boolean;
  readonly canProbe: boolean;
}

export const uncoveredTransitions: Check = {
  kind: 'transitions',
  name: 'the transitions that were not covered',
};

export function transitionKey(from: number, { label, to }: SpaceStep): string {
  return `${from} ${to} ${label.key}`;
}

/** Lists the transitions, disabled steps and variables that the runs did not test. */
export function waiveUntested(
  checklist: Checklist,
  { model: { space }, labels, observer, constraints }: DriveContext,
  { taken, probed, abandoned, refusals, canProbe }: Evidence,
  { limit }: BehaviourChoice,
): void {
  const waive = (kind: Check['kind'], name: string, reason: Reason): void => {
    checklist.add({ kind, name });
    checklist.waive({ kind, name }, ...reason);
  };
  waiveExcludedSteps(checklist, space);
  const cause: Reason = limit ?? [abandoned > 0 ? 'nondeterminism' : 'unobserved'];
  const { checks, unbounded }: ExtendedSpace = space;
  if (
    unbounded !== undefined ||
    !everyTransition(space, (from, step) => taken.has(transitionKey(from, step)))
  )
    waive('transitions', uncoveredTransitions.name, cause);
  if (!refusals) waive('transitions', 'the disabled steps', ['option']);
  else if (!canProbe) {
    const reason = `the graph cannot tell them from the steps that ${constraints} excludes; pass the module and its cfg file`;
    waive('transitions', 'the disabled steps', ['constraint', reason]);
  } else if (unbounded !== undefined) {
    const reason = `the model's states cannot be enumerated (${unbounded.reason})`;
    waive('transitions', 'the disabled steps outside a sample', ['unbounded', reason]);
  } else {
    const isProbed = (state: number): boolean => probed.has(state);
    if (!space.initial.every(isProbed) || !everyTransition(space, (_, { to }) => isProbed(to)))
      waive('transitions', 'the disabled steps of some states', cause);
    // A TLC dump lists the next-state relation among its actions, because TLC may label a transition with it.
    const requested = new Set([...labels.map(({ action }) => action), checks?.config?.next ?? 'Next']);
    for (const action of space.actions.keys())
      if (!requested.has(action)) waive('transitions', `the disabled steps of ${action}`, ['no-transition']);
  }
  for (const name of space.variables)
    if (!observer.variables.has(name) || observer.uncompared.has(name))
      waive('comparison', `the value of ${name}`, ['unobserved']);
}

/** Stops at the first transition that fails the test, so it visits no more of the model than the runs did. */
function everyTransition(space: StateSpace, test: (from: number, step: SpaceStep) => boolean): boolean {
  const reached = new Set(space.initial);
  for (const from of reached) {
    for (const step of space.steps(from, anyStep)) {
      if (!test(from, step)) return false;
      reached.add(step.to);
    }
  }
  return true;
}
