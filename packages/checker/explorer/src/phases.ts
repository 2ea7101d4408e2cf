import type { Ending } from '@synod/compiler/explore';
import type { Job } from './job.js';
import type { LivenessResult, LivenessViolation } from './liveness/check.js';
import type { PostconditionResult } from './postcondition.js';
import type { AlwaysPossibleResult } from './result.js';
import { hasTemporalProperties, type Search, searchStates } from './search.js';

/** The raw results of all phases of a check. */
export interface PhaseResults {
  readonly search: Search;
  /** The liveness violation, if one was found; otherwise how the search ended. */
  readonly outcome: Ending | LivenessViolation;
  readonly liveness: LivenessResult | undefined;
  /** The result of checking that a goal is reachable from every reachable state (AG EF), if requested. */
  readonly alwaysPossible: AlwaysPossibleResult | undefined;
  readonly postconditions: readonly PostconditionResult[];
  readonly durationMs: number;
}

/** Gathers the evidence for a verdict. Another engine, such as TLC, replaces {@link runPhases}. */
export type Phases = (job: Job) => Promise<PhaseResults>;

/** Runs the phases of a check in order. Each optional phase is imported on demand, to keep start-up short. */
export async function runPhases(job: Job): Promise<PhaseResults> {
  const goal = job.options.alwaysPossible;
  // Prepare this check first, so that an invalid goal name is rejected before a long search.
  const checkGoal = goal && (await import('./always-possible.js')).prepareAlwaysPossible(job, goal);
  const search = await searchStates(job);
  const alwaysPossible = checkGoal?.(search.ending);
  const liveness =
    search.liveness ??
    (hasTemporalProperties(job.model)
      ? (await import('./liveness/check.js')).checkTemporalProperties(job, search)
      : undefined);
  const outcome = liveness?.violation ?? search.ending;
  const durationMs = performance.now() - job.startTime;
  const postconditions =
    (job.config.postconditions ?? []).length === 0
      ? []
      : (await import('./postcondition.js')).checkPostconditions(job, search, outcome, durationMs);
  return { search, outcome, liveness, alwaysPossible, postconditions, durationMs };
}

/** The reason why the search had no state to check. Undefined if it had one, or needed none because it only checks assumptions. */
export function noStatesReason(
  { model, config, options }: Job,
  { search }: PhaseResults,
): string | undefined {
  const { ending: outcome, distinct, generated } = search;
  // `walked` means that a random simulation finished.
  if (distinct > 0 || (outcome.type !== 'complete' && outcome.type !== 'walked')) return undefined;
  if (generated > 0) return 'CONSTRAINT excludes every initial state';
  if (model.lowered.variables.length > 0) return 'there is no initial state';
  const needsStates =
    outcome.type === 'walked' ||
    options.until !== undefined ||
    config.invariants.length > 0 ||
    config.properties.length > 0;
  return needsStates ? 'the module has no variables and no states' : undefined;
}

/** The first postcondition that is false. Later ones are not evaluated. */
export function violatedPostcondition({ postconditions }: PhaseResults): PostconditionResult | undefined {
  return postconditions.find(({ verdict }) => verdict === 'violated');
}
