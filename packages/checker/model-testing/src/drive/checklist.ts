// What a model-based test without a failure has left untested.
import type { Check, Checklist, Remark } from '@synod/checklist/internal';
import {
  type ExtendedSpace,
  isCompiledModel,
  listDroppedGuards,
  listUnsentValues,
  type SpaceStep,
  type StateSpace,
} from '@synod/state-space/internal';
import { anyStep } from '@synod/trace-validation/internal';
import { listExcludedSteps } from '../graph-policy.js';
import { type DriveContext, transitionKey } from './run.js';

type Reason = readonly [waiver: Remark, reason?: string | undefined];

/** How the behaviours of a test were chosen. */
export interface BehaviourChoice {
  /** Why they may omit transitions. Undefined if they cover all. */
  readonly limit?: Reason | undefined;
  /** Whether the user chose them, for example to reproduce a failure. One without a step then tests its initial state. */
  readonly isReplay?: boolean;
  /** Whether more runs may follow. Counting the transitions after each would take too long. */
  readonly isPartial?: boolean;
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

/** Lists the transitions, disabled steps and variables that the runs did not test. */
export function listUntested(
  checklist: Checklist,
  context: DriveContext,
  { taken, probed, abandoned, refusals, canProbe }: Evidence,
  { limit, isPartial = false }: BehaviourChoice,
): void {
  const { model, constraints } = context;
  const { space } = model;
  listExcludedSteps(checklist, space);
  const { unbounded }: ExtendedSpace = space;
  const cause: Reason = limit ?? [
    'nondeterminism',
    describeAvoided(context, taken) ??
      (abandoned === 0 ? 'the reported state does not tell which transition was taken' : undefined),
  ];
  if (
    isPartial ||
    unbounded !== undefined ||
    !everyTransition(space, (from, step) => taken.has(transitionKey(from, step)))
  )
    note(checklist, 'transitions', 'the transitions that were not covered', cause);
  if (!refusals) note(checklist, 'transitions', 'the disabled steps', ['option']);
  else if (!canProbe) {
    const reason = `the graph cannot tell them from the steps that ${constraints} excludes; pass the module and its cfg file`;
    note(checklist, 'transitions', 'the disabled steps', ['excluded', reason]);
  } else if (unbounded !== undefined) {
    const reason = `the model's states cannot be enumerated (${unbounded.reason})`;
    note(checklist, 'transitions', 'the disabled steps outside a sample', ['unbounded', reason]);
  } else if (!isPartial) {
    const isProbed = (state: number): boolean => probed.has(state);
    if (!space.initial.every(isProbed) || !everyTransition(space, (_, { to }) => isProbed(to)))
      note(checklist, 'transitions', 'the disabled steps of some states', cause);
  }
  if (refusals && canProbe) listUnrequested(checklist, context);
  listNeverEnabled(checklist, context);
  listDroppedGuards(checklist, space, 'innermost');
}

/** Names the actions with an outcome that was requested but never seen, and not those that merely lie behind one. */
function describeAvoided({ model, avoided }: DriveContext, taken: ReadonlySet<string>): string | undefined {
  const unseen = [...avoided].filter(([key]) => !taken.has(key));
  const { unbounded }: ExtendedSpace = model.space;
  if (unseen.length === 0 || unbounded !== undefined) return undefined;
  const actions = [...new Set(unseen.map(([, action]) => action))].join(', ');
  const all = new Set<string>();
  everyTransition(model.space, (from, step) => all.add(transitionKey(from, step)).size > 0);
  return `some outcomes of ${actions} were never seen, and ${all.size - taken.size} of ${all.size} transitions are left out. The adapter can steer its mock by "expected", the third argument of step`;
}

/** Lists the never-enabled steps that the implementation was not shown to reject. */
function listUnrequested(checklist: Checklist, context: DriveContext): void {
  const { model, unenumerated } = context;
  listUnsentValues(checklist, model.space, 'innermost', context);
  if (unenumerated === undefined)
    note(checklist, 'transitions', 'the steps that no state enables', ['no-module']);
  for (const { action, reason } of unenumerated ?? [])
    note(checklist, 'transitions', `the steps of ${action} that no state enables`, [
      'no-transition',
      `cannot enumerate its parameters: ${reason}`,
    ]);
}

/** Lists the actions that no state enables, unless `listUnrequested` already names them. */
function listNeverEnabled(
  checklist: Checklist,
  { model, labels, neverEnabled, unenumerated = [] }: DriveContext,
): void {
  const { unbounded, checks }: ExtendedSpace = model.space;
  // A state outside the sample may enable them.
  if (unbounded !== undefined) return;
  // An action has no label at all if its range is always empty. The last call of a path is Next.
  const paths = isCompiledModel(model) ? (checks?.events?.paths('innermost') ?? []) : [];
  const named = paths.filter(({ calls, event }) => event.action !== calls.at(-1)?.action);
  const actions = new Set([...neverEnabled, ...named.map(({ event }) => event)].map(({ action }) => action));
  const enabled = labels.filter((label) => !neverEnabled.has(label));
  for (const { action } of [...enabled, ...unenumerated]) actions.delete(action);
  for (const action of actions)
    note(checklist, 'transitions', `the effect of ${action}`, ['uncompared-action', 'no state enables it']);
}

/** Records that a search of the program's states has skipped some. */
export function listVariants(checklist: Checklist): void {
  const reason =
    'some snapshots also occur with another order of a Set, a Map or keys. Sort them if no step can depend on that';
  note(checklist, 'transitions', 'the other variants of the states', ['state-variants', reason]);
}

function note(checklist: Checklist, kind: Check['kind'], name: string, reason: Reason): void {
  checklist.remark({ kind, name }, ...reason);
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
