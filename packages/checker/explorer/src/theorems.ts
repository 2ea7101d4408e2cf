// The invariants that theorems claim are searched like any other, but their authors had no reason to make them evaluable.
import type { Check, Checklist } from '@synod/checklist/internal';
import { exploreEngine, type PathState } from '@synod/compiler/explore/internal';
import { describeFormula, newEngine, obstacleTo } from '@synod/compiler/internal';
import { claimKey, fileWriter, type Job, type Request } from './job.js';
import type { PhaseResults } from './phases.js';

/** A claim gets about a second for this many states. */
const trialStates = 500;
const maxWork = 4e8;

/** The first states of a depth-first search, whose values grow sooner than those of a breadth-first one. */
export async function trialStatesOf(job: Job): Promise<readonly PathState[]> {
  const { claims, model, deadline, options, host } = job;
  if (claims.every(({ obstacle }) => obstacle !== undefined) || fileWriter(job) !== undefined) return [];
  const { forSearch: _, ...engine } = newEngine(model);
  const states: PathState[] = [];
  const holds = (words: Int32Array, at: number): boolean =>
    states.push(engine.decode(words, at)) < trialStates;
  const invariants = [{ name: 'the trial', holds }];
  const unreduced = {
    ...engine,
    invariants,
    view: undefined,
    representative: undefined,
    possibilities: undefined,
  };
  const check = { properties: false, deadlock: false };
  const stop = { deadline, ...(options.signal && { signal: options.signal }) };
  await host.aroundSearch((onInterrupt) =>
    exploreEngine(unreduced, { ...stop, onInterrupt, check, depthFirst: true }),
  );
  return states;
}

/** The request without the claims that cannot be evaluated in these states. Undefined if there are none. */
export function withoutUnevaluable(
  request: Request,
  job: Job,
  states: readonly PathState[],
): Request | undefined {
  const found = job.claims.flatMap((claim) => {
    const cause = claim.obstacle === undefined && obstacleTo(claim.body, states, job.model.lowered, maxWork);
    return cause
      ? [[claimKey(claim), `${describeFormula(claim)} cannot be evaluated: ${cause}`] as const]
      : [];
  });
  return found.length === 0
    ? undefined
    : { ...request, obstacles: new Map([...(request.obstacles ?? []), ...found]) };
}

export function listClaims(
  checklist: Checklist,
  { claims, violated = [] }: Job,
  { doubts = [] }: PhaseResults,
): void {
  const isPartial = doubts.some(({ waiver }) => waiver === 'beyond-cross-check');
  for (const { kind, name } of violated) if (kind === 'invariant') checklist.add({ kind, name });
  for (const { name, theorem, obstacle } of claims) {
    const check: Check = { kind: 'theorem', name: `the theorem on line ${theorem.line} of ${theorem.file}` };
    if (obstacle === undefined && !isPartial) checklist.add({ kind: 'invariant', name });
    else
      checklist.remark(
        check,
        'unevaluated-assumption',
        obstacle ?? `TLC did not check ${name}; list it under INVARIANT`,
      );
  }
}
