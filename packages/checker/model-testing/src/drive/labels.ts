import type { RemarkOptions } from '@synod/checklist/internal';
import type { Label } from '@synod/spec';
import { labelKey } from '@synod/spec/internal';
import {
  type ExtendedSpace,
  type LabelledStates,
  type Model,
  type NextLabels,
  type OutsideEvents,
  outsideEvents,
  type SpaceStep,
  type StateSpace,
} from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { describeUnlabelled, labelledExportAdvice, spaceName } from '@synod/trace-validation/internal';

/** The steps that a test requests. */
export interface Requests {
  readonly labels: readonly Label[];
  /** Those of `labels` that no known state enables. */
  readonly neverEnabled: ReadonlySet<Label>;
  readonly outside: OutsideEvents;
  /** Undefined if the model is only a graph, which does not show what Next ranges over. */
  readonly unenumerated: NextLabels['unenumerated'] | undefined;
  /** All states of the model, or a sample. */
  readonly states: () => LabelledStates;
}

/**
 * Lists the labels that Next ranges over, enabled or not. A model without a complete graph has only a sample.
 *
 * @throws InputError if the transitions lack action names or parameters
 */
export function requestsOf(model: Model, options: RemarkOptions): Requests {
  const space: ExtendedSpace = model.space;
  assertFullyLabelled(space);
  const sample = space.unbounded && sampleGraph(space);
  const enabled = sample?.labels ?? graphLabels(space);
  const states = (): LabelledStates => sample ?? model.graph();
  const next = space.nextLabels?.(states());
  const keys = new Set(enabled.map(({ key }) => key));
  // A part of Next without a name of its own is no operation that a program could be asked to reject.
  const unnamed = new Set([space.checks?.nextName ?? 'Next', space.checks?.config?.specification]);
  const outside = outsideEvents(next, space.checks?.config, options);
  const all = [...(next?.labels ?? []), ...outside.sent];
  const others = all.filter(({ action, key }) => !keys.has(key) && !unnamed.has(action));
  return {
    labels: [enabled, others].flatMap((labels) =>
      sample === undefined ? labels : firstOfEachAction(labels),
    ),
    neverEnabled: new Set(others),
    outside,
    unenumerated: next?.unenumerated,
    states,
  };
}

/** Whether a known state enables some step of an action. */
export function isEverEnabled({ labels, neverEnabled }: Requests, action: string): boolean {
  return labels.some((label) => label.action === action && !neverEnabled.has(label));
}

function graphLabels(space: StateSpace): readonly Label[] {
  const labels = new Map<string, Label>();
  for (const action of space.actions.keys()) {
    for (const parameters of space.parameters({ action, parameters: [] })) {
      const key = labelKey(action, parameters);
      labels.set(key, { action, parameters, key });
    }
  }
  if (labels.size > 0) return [...labels.values()];
  const message = `cannot drive an implementation: the transitions of ${spaceName(space)} have no action labels. Run TLC with -dump dot,actionlabels.`;
  throw new InputError('no-actions', message);
}

/** Every disabled label is requested in every new state, so a sample must stay small. */
const [maxSampledStates, maxLabelsPerAction] = [1000, 50];

const sampleQuery = { action: undefined, parameters: [], some: true } as const;

/** The labels of the transitions nearest to the initial states, and to `start`. */
export function sampleLabels(space: StateSpace, start?: number): readonly Label[] {
  return firstOfEachAction(sampleGraph(space, start).labels);
}

function firstOfEachAction(labels: readonly Label[]): readonly Label[] {
  const byAction = new Map<string, Label[]>();
  for (const label of labels) byAction.getOrInsertComputed(label.action, () => []).push(label);
  return [...byAction.values()].flatMap((group) => group.slice(0, maxLabelsPerAction));
}

function sampleGraph(space: StateSpace, start?: number): LabelledStates {
  const labels = new Map<string, Label>();
  const reached = new Set([...(start === undefined ? [] : [start]), ...space.initial]);
  let expanded = 0;
  for (const state of reached) {
    if (++expanded > maxSampledStates || reached.size > 50 * maxSampledStates + space.initial.length) break;
    for (const { label, to } of sampledSteps(space, state)) {
      labels.set(label.key, label);
      reached.add(to);
    }
  }
  const states = [...reached].slice(0, maxSampledStates);
  return {
    size: states.length,
    variables: space.variables,
    values: (index) => space.values(states[index] as number),
    labels: [...labels.values()],
  };
}

/** The transitions from a state, or a sample if there are too many. */
export function sampledSteps(space: StateSpace, state: number): readonly SpaceStep[] {
  try {
    return Array.from(space.steps(state, sampleQuery));
  } catch (error) {
    // The test itself may never reach this state.
    if (error instanceof InputError) return [];
    throw error;
  }
}

/** An implementation can perform a step only if its action and parameters are known. */
export function assertFullyLabelled(space: StateSpace): void {
  const { coarse: coarseLabels, actions } = space;
  if (coarseLabels !== undefined) {
    const message = `cannot drive an implementation without action labels: ${describeUnlabelled(spaceName(space), coarseLabels)}. ${labelledExportAdvice}.`;
    throw new InputError('no-actions', message);
  }
  const withoutParameters = [...actions].find(
    ([, { arity, formals = [] }]) => arity === undefined && formals.length > 0,
  );
  if (withoutParameters === undefined) return;
  const [name, { formals = [] }] = withoutParameters;
  const message = `cannot drive an implementation: ${name} needs ${formals.join(', ')}, but the transitions of ${spaceName(space)} have no parameters. Export the graph with "synod export --spec MODULE.tla", which includes them.`;
  throw new InputError('no-parameters', message);
}

/**
 * If the labels have no parameters and the actions' arities are unknown, a step may have been requested without its
 * parameters. A failure is then reported as an input error, because the implementation may be correct.
 *
 * @param message the failure that would otherwise be reported
 * @throws InputError if the arity of an action is unknown
 */
export function assertAritiesKnown(space: StateSpace, message: string): void {
  if (![...space.actions.values()].some(({ arity, formals }) => arity === undefined && formals === undefined))
    return;
  const explanation = `${message}. However, the request may have lacked parameters, because the transitions of ${spaceName(space)} have none. Pass the module with --spec to check whether its actions take any.`;
  throw new InputError('no-parameters', explanation);
}
