import type { NativeAdapter } from './adapter.js';
import { type DriveContext, type RunOutcome, runPlan } from './run.js';

const unknownAction = 'SynodUnknownAction';

/**
 * Whether a failure shows only that the adapter has no branch for an action. The generated types omit an action that no
 * state enables, so a correct adapter may ignore it, or take it for the action of its last branch. The run is repeated
 * under other names to tell that from a program that implements the forbidden action.
 */
export async function fallsThrough(context: DriveContext, { failed }: RunOutcome): Promise<boolean> {
  const { adapter, labels, neverEnabled } = context;
  if (failed?.kind !== 'not-allowed' || failed.label === undefined || !neverEnabled.has(failed.label))
    return false;
  const { action } = failed.label;
  const known = new Set(labels.filter((label) => !neverEnabled.has(label)).map((label) => label.action));
  if (known.has(action)) return false;
  /** @param name replaces the action. Without it, the request is accepted and nothing is done */
  const outcomeAs = async (name?: string): Promise<string | undefined> => {
    const renaming: NativeAdapter = {
      reset: (initial) => adapter.reset(initial),
      observe: () => adapter.observe(),
      step(requested, params, expected) {
        if (requested !== action) return adapter.step(requested, params, expected);
        return name === undefined || adapter.step(name, params, expected);
      },
    };
    const control = { ...context, adapter: renaming, onStep: () => {} };
    // A program may answer a made-up request with anything.
    const run = await runPlan(control, failed.plan, undefined).catch(() => undefined);
    return run?.failed && `${run.failed.message} ${run.trace.at(-1)}`;
  };
  const outcome = await outcomeAs(action);
  if (outcome === undefined) return false;
  for (const name of [undefined, ...known])
    if ((await outcomeAs(name)) === outcome) return (await outcomeAs(unknownAction)) === outcome;
  return false;
}
