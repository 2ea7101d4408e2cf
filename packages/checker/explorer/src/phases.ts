import type { Conjunct, PathState } from '@synod/compiler';
import type { Ending } from '@synod/compiler/explore/internal';
import { type Judgements, judgeConditions } from './conditions.js';
import type { Doubt, Job } from './job.js';
import type { LivenessResult, LivenessViolation } from './liveness/check.js';
import type { PostconditionResult } from './postcondition.js';
import type { AlwaysPossibleResult } from './result.js';
import { hasTemporalProperties, notStarted, type Search, searchStates } from './search.js';
import type { UnmatchedLine } from './trace.js';

/** The raw results of all phases of a check. */
export interface PhaseResults {
  readonly search: Search;
  /** The liveness violation, if one was found; otherwise how the search ended. */
  readonly outcome: Ending | LivenessViolation;
  readonly liveness: LivenessResult | undefined;
  /** The result of checking that a goal is reachable from every reachable state (AG EF), if requested. */
  readonly alwaysPossible: AlwaysPossibleResult | undefined;
  readonly postconditions: readonly PostconditionResult[];
  readonly judgements?: Judgements;
  /** What another engine leaves in doubt. */
  readonly doubts?: readonly Doubt[];
  readonly durationMs: number;
  readonly logs?: LogMatch | undefined;
}

interface StuckRecord {
  readonly record: UnmatchedLine;
  readonly conjuncts: readonly Conjunct[];
}

/** How far a trace specification got in its logs. */
export interface LogMatch {
  readonly records: { readonly matched: number; readonly total: number };
  /** The record that no step matches, a behaviour that leads up to it, and the next records of the other logs. */
  readonly mismatch?:
    | (StuckRecord & { readonly path: readonly PathState[]; readonly others: readonly StuckRecord[] })
    | undefined;
  /** Whether another behaviour gets further than the counterexample. */
  readonly isDeadBranch?: boolean;
  readonly lastMatched?: UnmatchedLine | undefined;
  readonly nextRecords?: readonly UnmatchedLine[];
}

/** Gathers the evidence for a verdict. Another engine, such as TLC, replaces {@link runPhases}. */
export type Phases = (
  job: Job,
  onProgress?: (search: Search, canSkip: boolean) => Promise<void>,
) => Promise<PhaseResults>;

/**
 * Runs the phases of a check in order. Each optional phase is imported on demand, to keep start-up short.
 *
 * @param onProgress receives the search so far: before it starts, while it runs (`canSkip`), and before a later phase. It must not reject.
 */
export async function runPhases(job: Job, onProgress?: Parameters<Phases>[1]): Promise<PhaseResults> {
  await onProgress?.(notStarted, false);
  const goal = job.options.alwaysPossible;
  // Prepare this check first, so that an invalid goal name is rejected before a long search.
  const checkGoal = goal && (await import('./always-possible.js')).prepareAlwaysPossible(job, goal);
  const search = await searchStates(job, (soFar) => void onProgress?.(soFar, true));
  // With VIEW, SYMMETRY or `depthFirst`, a second search builds the graph for liveness, and the signal stops that too.
  const lacksGraph = hasTemporalProperties(job.model) && search.graph === undefined;
  if (search.ending.type === 'complete' && lacksGraph && job.options.signal?.aborted === true)
    return stoppedResults(job, search, 'interrupt');
  const hasLaterPhase =
    goal !== undefined ||
    job.options.conditions === true ||
    hasTemporalProperties(job.model) ||
    (job.config.postconditions ?? []).length > 0;
  const hasNoFinding = ['complete', 'walked', 'limit', 'memory', 'cancelled'].includes(search.ending.type);
  if (violationIn(search) !== undefined || (hasLaterPhase && hasNoFinding)) await onProgress?.(search, false);
  const alwaysPossible = checkGoal?.(search.ending);
  const liveness = search.liveness ?? (await checkLiveness(job, search));
  if (liveness?.violation !== undefined) await onProgress?.({ ...search, liveness }, false);
  const outcome = liveness?.violation ?? search.ending;
  const durationMs = performance.now() - job.startTime;
  const postconditions =
    (job.config.postconditions ?? []).length === 0
      ? []
      : (await import('./postcondition.js')).checkPostconditions(job, search, outcome, durationMs);
  const results = { search, outcome, liveness, alwaysPossible, postconditions, durationMs };
  if (job.options.conditions !== true || outcome.type !== 'complete') return results;
  const judgements = await judgeConditions(job, search);
  return { ...results, judgements, durationMs: performance.now() - job.startTime };
}

async function checkLiveness(job: Job, search: Search): Promise<LivenessResult | undefined> {
  if (!hasTemporalProperties(job.model)) return undefined;
  const violated =
    search.partialGraph && (await import('./liveness/stopped-search.js')).checkStoppedSearch(job, search);
  return violated ?? (await import('./liveness/check.js')).checkTemporalProperties(job, search);
}

/** The counterexample that the search has found. It must outlive the phases that follow, and its own explanation. */
function violationIn({ ending, liveness }: Search): PhaseResults['outcome'] | undefined {
  const isViolated =
    ending.type === 'error'
      ? ending.assertion !== undefined
      : ['invariant', 'property', 'deadlock'].includes(ending.type);
  return liveness?.violation ?? (isViolated ? ending : undefined);
}

/** What can end a run without notice. */
export type StopCause = 'memory' | 'interrupt';

/** The results of a run that ends with this search, before any later phase has decided something. */
export function stoppedResults(job: Job, search: Search, cause: StopCause): PhaseResults {
  const outcome = violationIn(search) ?? ({ type: cause === 'memory' ? 'memory' : 'cancelled' } as const);
  const isComplete = search.ending.type === 'complete';
  const reason = isComplete
    ? { memory: 'out of memory', interrupt: 'interrupted' }[cause]
    : 'not all states were explored';
  const open = { verdict: 'inconclusive', reason } as const;
  const goal = job.options.alwaysPossible;
  const undecided = job.model.unchecked.map(({ name }) => ({ name, reason }));
  return {
    search,
    outcome,
    liveness: { violation: undefined, held: [], undecided, unfairLassos: [], isConstrained: false },
    alwaysPossible: goal && { name: goal.name, without: goal.without ?? [], deadEnds: 0, ...open },
    postconditions: (job.config.postconditions ?? []).map((name) => ({ name, ...open })),
    durationMs: performance.now() - job.startTime,
  };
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
