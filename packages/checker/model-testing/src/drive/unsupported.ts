import { fallsThrough } from './fall-through.js';
import type { DriveContext, RunOutcome } from './run.js';

/** Each one may cost a restart or a timeout. After this many, no never-enabled step of the action is requested. */
const maxUnsupportedPerAction = 10;

/**
 * An adapter may have no code for a step that the model never takes. Unless the test is strict, an error or a fall-through
 * there is neither a failure nor a rejection, and the step is not requested again.
 *
 * @returns whether the run ended in such a step
 */
export function excuseUnsupported(context: DriveContext, run: RunOutcome): boolean {
  const { strict, neverEnabled, unsupported } = context;
  const label = run.failed?.label;
  if (strict || label === undefined) return false;
  const hasThrown = run.failed?.isUnsupported === true;
  if (!hasThrown && !fallsThrough(context, run)) return false;
  const reason = hasThrown
    ? `the implementation threw instead of rejecting ${label.key}`
    : `the adapter has no branch for ${label.action}; return false for an action that it does not know`;
  unsupported.set(label, reason);
  const siblings = [...neverEnabled].filter(({ action }) => action === label.action);
  if (siblings.filter((sibling) => unsupported.has(sibling)).length >= maxUnsupportedPerAction)
    for (const sibling of siblings) unsupported.set(sibling, unsupported.get(sibling) ?? reason);
  return true;
}
