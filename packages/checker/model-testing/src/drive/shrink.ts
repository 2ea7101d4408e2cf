import type { Label } from '@synod/spec';
import { shrinkCandidates } from '../behaviour/shrink.js';
import type { DriveContext, Plan, RunFailure, RunOutcome } from './run.js';
import { knowsDisabledSteps, runPlan } from './run.js';

/** The maximum number of runs spent on shrinking. */
const maxShrinkRuns = 5000;

export interface FailedRun extends RunOutcome {
  readonly failed: RunFailure;
}

/** The result of shrinking: the shortest run found that reproduces the original failure. */
export interface ShrunkFailure {
  readonly run: FailedRun;
  /** A remark about reproducing the failure; undefined if it reproduces normally. */
  readonly remark?: string;
  /** The steps to report, if those of the run's plan do not reproduce the failure by themselves. */
  readonly labels?: readonly Label[];
}

const needsProbesRemark =
  'The failure reproduces only if the disabled steps are also attempted, and rejected, in every state along the way.';
const flakyRemark =
  'The failure did not reproduce with the same steps: the implementation depends on something else, such as time, randomness or state that survives a reset.';

/**
 * Reproduces a failure, then shrinks the failing run. A shorter run is accepted only if it fails with the same kind of
 * failure, at a step of the same action.
 *
 * @param shrink whether to shrink at all
 */
export async function reproduceAndShrink(
  context: DriveContext,
  failedRun: FailedRun,
  shrink: boolean,
): Promise<ShrunkFailure> {
  const { kind, label, plan } = failedRun.failed;
  let best = failedRun;
  const rerun = async (candidatePlan: Plan, probe: boolean): Promise<FailedRun | undefined> => {
    const { behaviour } = candidatePlan;
    const run = await runPlan(context, probe ? { behaviour } : candidatePlan, probe ? new Set() : undefined);
    const { failed } = run;
    if (failed?.kind !== kind || failed.label?.action !== label?.action) return undefined;
    best = { ...run, failed };
    return best;
  };
  try {
    // A probe attempts a disabled step, to check that the implementation rejects it.
    const needsProbes = (await rerun(plan, false)) === undefined;
    if (needsProbes && (!knowsDisabledSteps(context) || (await rerun(plan, true)) === undefined))
      return { run: failedRun, remark: flakyRemark };
    const run = shrink
      ? await shrinkRun(context, best, (candidatePlan) => rerun(candidatePlan, needsProbes))
      : best;
    return { run, ...(needsProbes ? { remark: needsProbesRemark } : {}) };
  } catch (error) {
    // The failure is established, whatever happens in later runs.
    const cause = error instanceof Error ? error.message : String(error);
    return { run: best, remark: `Reproducing and shrinking the failure stopped early: ${cause}` };
  }
}

/** Shrinks greedily: continues from the first failing candidate until no candidate fails. */
async function shrinkRun(
  { model }: DriveContext,
  first: FailedRun,
  rerun: (candidatePlan: Plan) => Promise<FailedRun | undefined>,
): Promise<FailedRun> {
  let best = first;
  let runs = 0;
  for (let shorter: FailedRun | undefined = first; shorter !== undefined;) {
    shorter = undefined;
    const { behaviour, disabledStep } = best.failed.plan;
    for (const candidate of shrinkCandidates(model.space, behaviour)) {
      if (++runs > maxShrinkRuns) return best;
      shorter = await rerun({
        behaviour: candidate,
        ...(disabledStep === undefined ? {} : { disabledStep }),
      });
      if (shorter === undefined) continue;
      best = shorter;
      break;
    }
  }
  return best;
}
