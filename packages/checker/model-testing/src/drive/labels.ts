import { type Label, labelKey } from '@synod/spec';
import type { StateSpace } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { describeUnlabelled, labelledExportAdvice, spaceName } from '@synod/trace-validation/internal';

/**
 * Lists all possible labels: those of a graph or, for a TypeScript specification, each action with each parameter
 * tuple.
 *
 * @throws InputError if the transitions lack action names or parameters
 */
export function allLabels(space: StateSpace): readonly Label[] {
  assertFullyLabelled(space);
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

/** An implementation can perform a step only if its action and parameters are known. */
function assertFullyLabelled(space: StateSpace): void {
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
