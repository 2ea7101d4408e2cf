import type { SpaceStep, StateSpace } from '@synod/state-space/internal';
import { type JsonValues, paramsJson, stateJson } from '../behaviour/to-trace.js';
import type { NativeAdapter } from './adapter.js';
import { sampledSteps } from './labels.js';

const maxStates = 1000;

/** Each probe costs a reset, and the steps of its path. */
const maxProbes = 50;

/**
 * Whether an implementation accepts an action somewhere near a state. An adapter that does not know an action usually
 * rejects it, just as a guard would.
 */
export async function acceptsAction(
  adapter: NativeAdapter,
  space: StateSpace,
  start: number,
  action: string,
): Promise<boolean> {
  const follows = async (path: readonly SpaceStep[]): Promise<boolean> => {
    await adapter.reset(stateJson(space, start));
    for (const { label, to } of path) {
      const parameters = paramsJson(space, label) as JsonValues;
      if ((await adapter.step(label.action, parameters, stateJson(space, to))) === false) return false;
    }
    return true;
  };
  try {
    for (const path of pathsTo(action, space, start)) if (await follows(path)) return true;
  } catch {
    // A crash outside the counterexample does not change the outcome of its replay.
  }
  return false;
}

/** Shortest paths that end with the action, spread over both states and parameters. */
function pathsTo(action: string, space: StateSpace, start: number): readonly (readonly SpaceStep[])[] {
  const paths = new Map<number, readonly SpaceStep[]>([[start, []]]);
  const found: { readonly path: readonly SpaceStep[]; readonly rank: number }[] = [];
  let sources = 0;
  for (const [state, path] of paths) {
    const steps = sampledSteps(space, state);
    const matching = steps.filter(({ label }) => label.action === action).slice(0, maxProbes);
    found.push(...matching.map((step, index) => ({ path: [...path, step], rank: sources + index })));
    if (matching.length > 0 && ++sources === maxProbes) break;
    for (const step of steps) {
      if (step.label.action !== action && !paths.has(step.to) && paths.size < maxStates)
        paths.set(step.to, [...path, step]);
    }
  }
  return found
    .toSorted((a, b) => a.rank - b.rank)
    .slice(0, maxProbes)
    .map(({ path }) => path);
}
