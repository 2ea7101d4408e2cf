// Checks a model that is already loaded. The web UI runs this too, so nothing that it imports may need Node.
import type { Conclusion } from '@synod/checklist/internal';
import { listChecks } from './checks.js';
import { compile, type Request } from './job.js';
import { type PhaseResults, type Phases, runPhases } from './phases.js';
import type { CheckResult } from './result.js';
import { compileTimeoutResult, toResult } from './verdict.js';

/** The result of a check, with the additional details that the command line and the web UI show. */
export interface LoadedRun {
  readonly conclusion: Conclusion;
  readonly result: CheckResult;
  /** Undefined if the deadline passed during compilation. */
  readonly search:
    | (Pick<PhaseResults['search'], 'generated' | 'left' | 'uncounted' | 'externalEngine'> &
        Pick<PhaseResults, 'outcome'> & { readonly hasVariables: boolean })
    | undefined;
}

/** The verdict for a display: a run that passes only by a waiver such as `no-states` is shown as inconclusive. */
export function strictVerdict({ conclusion, result }: LoadedRun): Conclusion['verdict'] {
  return conclusion.verdict === 'passed' && result.verdict !== 'holds' ? 'inconclusive' : conclusion.verdict;
}

/** @throws InputError if the model is invalid or unsupported, or an option names a definition that it lacks */
export async function checkLoadedModel(request: Request, phases: Phases = runPhases): Promise<LoadedRun> {
  const job = compile(request);
  if (job === undefined) return { ...compileTimeoutResult(request), search: undefined };
  const { assumptions = [], variables } = job.model.engine;
  const checklist = listChecks(job, assumptions);
  const results = await phases(job);
  const search = { ...results.search, outcome: results.outcome, hasVariables: variables.length > 0 };
  return { ...(await toResult(checklist, job, results)), search };
}
