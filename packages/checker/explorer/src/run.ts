// Checks a model that is already loaded. The web UI runs this too, so nothing that it imports may need Node.
import type { Conclusion } from '@synod/checklist/internal';
import { evaluatedFormulas, isTlcGet, usedBuiltins, withTermination } from '@synod/compiler/internal';
import { listChecks } from './checks.js';
import { canContinue, stoppedBetweenSearches, withViolations } from './continue.js';
import { compile, type Job, type Request } from './job.js';
import { type PhaseResults, type Phases, runPhases, type StopCause, stoppedResults } from './phases.js';
import type { CheckResult, FoundViolation } from './result.js';
import { confirmSearch, isReduced, recordSources, type Search } from './search.js';
import { listClaims, trialStatesOf, withoutUnevaluable } from './theorems.js';
import { compileTimeoutResult, stopMessages, toResult } from './verdict.js';

/** The result of a check, with the additional details that the command line and the web UI show. */
export interface LoadedRun {
  readonly conclusion: Conclusion;
  readonly result: CheckResult;
  /** Undefined if the deadline passed during compilation. */
  readonly search:
    | (Pick<
        PhaseResults['search'],
        'generated' | 'left' | 'uncounted' | 'externalEngine' | 'usedLearnedDeltas'
      > &
        Pick<PhaseResults, 'outcome'> & {
          readonly hasVariables: boolean;
          /** The names of the built-in operators that the model uses. */
          readonly builtins: readonly string[];
          /** Whether it uses a feature that TLC 2.18 lacks. */
          readonly needsNewerTlc: boolean;
        })
    | undefined;
}

/** Concludes a run from the evidence so far, as if it had just been stopped. */
export type Snapshot = (cause: StopCause) => Promise<LoadedRun>;

/**
 * @param onSnapshot lets a caller keep a result for the case that this process dies. It must not reject.
 * @throws InputError if the model is invalid or unsupported, or an option names a definition that it lacks
 */
export async function checkLoadedModel(
  written: Request,
  phases: Phases = runPhases,
  onSnapshot?: (snapshot: Snapshot, canSkip: boolean) => Promise<void>,
): Promise<LoadedRun> {
  const { source, host } = written;
  const config =
    host.checksOnlyCfg === true ? source.config : withTermination(source.modules, source.root, source.config);
  const request = { ...written, source: { ...source, config } };
  let run = await searchOnce(request, [], phases, onSnapshot);
  if (run === undefined) return { ...compileTimeoutResult(request), search: undefined };
  while (needsNextSearch(request, run)) {
    if (request.options.signal?.aborted === true) return stopped(run, 'aborted');
    const next = await searchOnce(request, run.result.violations ?? [], phases, onSnapshot);
    if (next === undefined) return stopped(run, 'timeout');
    run = next;
  }
  return run;
}

function needsNextSearch({ options }: Request, { search }: LoadedRun): boolean {
  return options.continueAfterViolation === true && search !== undefined && canContinue(search.outcome);
}

function stopped(run: LoadedRun, reason: keyof typeof stopMessages): LoadedRun {
  return { ...run, result: stoppedBetweenSearches(run.result, stopMessages[reason]) };
}

/**
 * The result refers to neither the compiled model nor the state graph, so that their memory is free for the next search.
 *
 * @returns undefined if the deadline passed before the model was compiled
 */
async function searchOnce(
  request: Request,
  earlier: readonly FoundViolation[],
  phases: Phases,
  onSnapshot: Parameters<typeof checkLoadedModel>[2],
): Promise<LoadedRun | undefined> {
  const job = compile({ ...request, violated: earlier.map(({ violation }) => violation) });
  if (job === undefined) return undefined;
  const reduced =
    request.obstacles === undefined && withoutUnevaluable(request, job, await trialStatesOf(job));
  if (reduced) return searchOnce(reduced, earlier, phases, onSnapshot);
  const snapshotOf =
    (search: Search): Snapshot =>
    async (cause) => {
      const options = cause === 'interrupt' ? { ...job.options, signal: AbortSignal.abort() } : job.options;
      const results = stoppedResults(job, search, cause);
      const run = await conclude({ ...job, options, isSnapshot: true }, results, earlier);
      return needsNextSearch(job, run) ? stopped(run, cause === 'memory' ? 'memory' : 'aborted') : run;
    };
  const found = await phases(
    job,
    onSnapshot && ((search, canSkip) => onSnapshot(snapshotOf(search), canSkip)),
  );
  const results = await confirmed(job, found, (search) => onSnapshot?.(snapshotOf(search), false));
  const { outcome } = results;
  const retry = outcome.type === 'error' && withoutUnevaluable(request, job, outcome.path.slice(-1));
  if (retry) return searchOnce(retry, earlier, phases, onSnapshot);
  const logs =
    recordSources(job).length === 0 ? undefined : (await import('./log-match.js')).matchLogs(job, results);
  return conclude(job, { ...results, logs }, earlier);
}

/** A reduction is the user's claim, so a pass under it is confirmed by a search without it. */
async function confirmed(
  job: Job,
  results: PhaseResults,
  onSearch: (search: Search) => unknown,
): Promise<PhaseResults> {
  const { outcome, search: first } = results;
  const isPass = outcome.type === 'complete' && (first.left ?? 0) === 0;
  if (!isPass || !isReduced(job.model) || first.reductions !== undefined) return results;
  await onSearch(first);
  const search = await confirmSearch(job, first);
  const isAborted = search.hiddenBy === undefined && job.options.signal?.aborted === true;
  await onSearch(search);
  return isAborted
    ? stoppedResults(job, search, 'interrupt')
    : { ...results, search, outcome: search.ending, durationMs: performance.now() - job.startTime };
}

async function conclude(
  job: Job,
  results: PhaseResults,
  earlier: readonly FoundViolation[],
): Promise<LoadedRun> {
  const { assumptions = [], variables } = job.model.engine;
  const isStopped = results.outcome.type === 'cancelled' || results.outcome.type === 'memory';
  const checklist = listChecks(job, assumptions, isStopped);
  listClaims(checklist, job, results);
  const { conclusion, result } = await toResult(checklist, job, results);
  const { generated, left, uncounted, externalEngine, usedLearnedDeltas } = results.search;
  return {
    conclusion,
    result: job.options.continueAfterViolation === true ? withViolations(result, earlier) : result,
    search: {
      generated,
      ...(left !== undefined && { left }),
      ...(uncounted && { uncounted }),
      ...(externalEngine !== undefined && { externalEngine }),
      ...(usedLearnedDeltas && { usedLearnedDeltas }),
      outcome: results.outcome,
      hasVariables: variables.length > 0,
      builtins: usedBuiltins(job.model.lowered).map(({ name }) => name),
      needsNewerTlc: evaluatedFormulas(job.model.lowered).some(
        (formula) => formula.op === 'compose' || isTlcGet(formula, ['config', 'stats', 'spec']),
      ),
    },
  };
}
