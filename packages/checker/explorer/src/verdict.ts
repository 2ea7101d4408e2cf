// Derives the verdict and the result of a check from the results of its phases.
import { type Checklist, type Conclusion, describeCheck, uncheckedLines } from '@synod/checklist/internal';
import { formatError } from '@synod/tla';
import { thousands } from '@synod/tla/internal';
import { actionCoverage } from './action-coverage.js';
import { bestEffort } from './best-effort.js';
import {
  type Decision,
  decideChecks,
  decideWithoutSearch,
  isCoveredByResult,
  unmatchedRecord,
} from './checks.js';
import { conditionsResult } from './conditions.js';
import { type Job, type Request, searchRestrictions, symmetryName } from './job.js';
import { deadActions } from './left-out.js';
import { describeMemoryLimit } from './memory-limit.js';
import { noStatesReason, type PhaseResults, violatedPostcondition } from './phases.js';
import { isPossible, possibilityOf } from './possibilities.js';
import type { CheckResult, InconclusiveReason, ResultDetails, UnfairLoop, Violation } from './result.js';
import type { Trace } from './trace.js';

type Details = Omit<ResultDetails, 'message'>;

/** The conclusion of a check, and the result that presents it. */
export interface Concluded {
  readonly conclusion: Conclusion;
  readonly result: CheckResult;
}

/** Concludes the checklist and builds the result, including its traces. */
export async function toResult(checklist: Checklist, job: Job, results: PhaseResults): Promise<Concluded> {
  const violation = violationOf(job, results) ?? unmatchedRecord(checklist, job, results);
  const decision = decideChecks(checklist, job, results, violation);
  return { conclusion: decision.conclusion, result: await resultOf(job, results, decision, violation) };
}

async function resultOf(
  job: Job,
  results: PhaseResults,
  decision: Decision,
  violation: Violation | undefined,
): Promise<CheckResult> {
  const { outcome, search } = results;
  const details = await detailsOf(job, results, decision, violation);
  const withModelName = (text: string): string => `${details.model}: ${text}`;
  if (violation !== undefined) {
    const counterexample = await counterexampleOf(job, results, violation);
    return {
      verdict: 'violated',
      message: withModelName(
        [violationMessage(job, violation, counterexample), ...hiddenNote(results)].join('; '),
      ),
      violation,
      counterexample,
      ...details,
    };
  }
  if (decision.conclusion.verdict === 'passed') {
    if (outcome.type !== 'reached')
      return { verdict: 'holds', message: withModelName(`no violation in ${extentOf(results)}`), ...details };
    const witness = await traceOf(job, results);
    return { verdict: 'holds', message: withModelName(`${outcome.name} is reachable`), witness, ...details };
  }
  if (outcome.type === 'error') {
    const { error } = outcome;
    const errorTrace = await traceOf(job, results);
    return {
      verdict: 'inconclusive',
      reason: 'error',
      message: withModelName(formatError(error)),
      error,
      errorTrace,
      ...details,
    };
  }
  const reason = inconclusiveReason(job, results);
  const message = withModelName(inconclusiveMessage(reason, decision.conclusion));
  // An evaluation outside the search, as of an ASSUME, is not monitored, so only an allocation can have failed.
  const memoryLimit = search.memoryLimit ?? (reason === 'memory' ? { kind: 'allocation' } : undefined);
  return { verdict: 'inconclusive', reason, message, ...details, ...(memoryLimit && { memoryLimit }) };
}

function extentOf({ outcome, search: { timed, distinct, left = 0 } }: PhaseResults): string {
  const states = `${thousands(distinct)} states`;
  if (outcome.type !== 'walked')
    return left > 0 ? `${states}, after which the model stopped the search` : states;
  return `${timed === undefined ? states : `${thousands(timed.steps)} steps`} of random walks, which are not exhaustive`;
}

/** The warnings that do not merely repeat why something was not checked. */
export function otherWarnings({ result, conclusion }: Concluded): readonly string[] {
  return result.warnings.filter((warning) => !conclusion.unchecked.some(({ reason }) => reason === warning));
}

/** Reports the remarks, for most of which `unchecked` has no kind, in `warnings` and `message`. */
export function withUnlistedChecks({ result, conclusion }: Concluded): CheckResult {
  const remarks = conclusion.unchecked.filter(
    ({ kind, status, waiver }) => kind === 'translation' || status === 'waived' || waiver !== undefined,
  );
  const unlisted = remarks.filter((check) => check.waiver !== undefined || !isCoveredByResult(check));
  const limit = result.memoryLimit ? [`the limit is ${describeMemoryLimit(result.memoryLimit)}`] : [];
  const message = [result.message, ...(result.verdict === 'holds' ? uncheckedLines(remarks) : limit)].join(
    '; ',
  );
  return {
    ...result,
    message,
    warnings: [...otherWarnings({ result, conclusion }), ...uncheckedLines(unlisted)],
  };
}

/** The result when the deadline passed before the search could start. */
export function compileTimeoutResult(request: Request): Concluded {
  const cause = 'timed out while compiling the model';
  const decision = decideWithoutSearch(request, cause);
  const details = detailsWithoutSearch(request, decision);
  const message = `${details.model}: ${cause}`;
  const result: CheckResult = { verdict: 'inconclusive', reason: 'timeout', message, ...details };
  return { conclusion: decision.conclusion, result };
}

/** Every result starts from these fields, so that the field of an option is present however the run ends. */
function detailsWithoutSearch(request: Request, { passed, unchecked }: Decision): Details {
  const durationMs = performance.now() - request.startTime;
  return {
    model: request.source.root,
    stats: { states: 0, generated: 0, depth: 0, walks: undefined, workers: 1, stateBytes: 0, durationMs },
    passed,
    unchecked,
    warnings: [],
    ignored: [],
    symmetry: symmetryName(request),
    alwaysPossible: undefined,
    unfairLoops: [],
    ...(request.options.coverage === true && { coverage: [] }),
    ...(request.options.conditions === true && {
      conditions: { total: 0, untested: [], undecided: 0, reason: 'the model was not compiled' },
    }),
  };
}

function violationOf(job: Job, results: PhaseResults): Violation | undefined {
  const { until } = job.options;
  const { outcome, search, alwaysPossible } = results;
  switch (outcome.type) {
    case 'assumption':
    case 'invariant':
    case 'liveness':
      return { kind: outcome.type, name: outcome.name };
    case 'property':
      return { kind: 'property', name: outcome.name, part: outcome.part };
    case 'deadlock':
      return { kind: 'deadlock' };
    case 'error':
      if (outcome.assertion === undefined) return undefined;
      return { kind: 'assertion', message: outcome.assertion, error: outcome.error };
    case 'complete': {
      if (until !== undefined) {
        // `until` is a reachability goal. `search.left` counts the states left unexplored by `TLCSet("exit", TRUE)`.
        const isDecided = (search.left ?? 0) === 0 && noStatesReason(job, results) === undefined;
        return isDecided ? { kind: 'unreachable', name: until } : undefined;
      }
      const impossible = job.config.possible?.find((name) => isPossible(name, job, search) === false);
      if (impossible !== undefined) return { kind: 'unreachable', name: impossible };
      const postcondition = violatedPostcondition(results);
      if (postcondition !== undefined) return { kind: 'postcondition', name: postcondition.name };
      return alwaysPossible?.verdict === 'violated'
        ? { kind: 'dead-end', name: alwaysPossible.name }
        : undefined;
    }
    case 'walked': {
      const postcondition = violatedPostcondition(results);
      return postcondition && { kind: 'postcondition', name: postcondition.name };
    }
    case 'reached':
    case 'limit':
    case 'memory':
    case 'cancelled':
      return undefined;
  }
}

type StopReason = Exclude<InconclusiveReason, 'error'>;

/** Names the reason why a check that found no violation or error does not hold. */
function inconclusiveReason(job: Job, results: PhaseResults): StopReason {
  const { outcome } = results;
  if (outcome.type === 'cancelled') return job.options.signal?.aborted === true ? 'aborted' : 'timeout';
  if (outcome.type === 'limit') return 'max-states';
  if (outcome.type === 'memory') return 'memory';
  if (noStatesReason(job, results) !== undefined) return 'no-initial-state';
  if (job.options.until === undefined || outcome.type === 'reached') return 'undecided';
  return outcome.type === 'walked' ? 'simulated' : 'exit';
}

async function detailsOf(
  job: Job,
  results: PhaseResults,
  decision: Decision,
  violation: Violation | undefined,
): Promise<Details> {
  const { search, alwaysPossible, durationMs } = results;
  const { model } = job;
  const coverage = actionCoverage(model.engine, search);
  const neverTaken = coverage.filter((action) => action.steps === 0).map(({ name }) => name);
  return {
    ...detailsWithoutSearch(job, decision),
    stats: {
      states: search.distinct,
      generated: search.uncounted === undefined ? search.generated : undefined,
      depth: search.depth,
      walks: search.walks,
      ...(search.timed && { simulation: { ...search.timed, neverTaken } }),
      ...(results.logs && { records: results.logs.records }),
      workers: search.threads,
      stateBytes: search.bytes,
      durationMs,
    },
    warnings: warningsOf(job, results, violation),
    ignored: model.ignored.filter((name) => possibilityOf({ kind: 'cfg', name }) === undefined),
    alwaysPossible,
    unfairLoops: await unfairLoopsOf(job, results),
    ...(job.options.coverage === true && { coverage }),
    ...(job.options.conditions === true && { conditions: conditionsResult(job, results.judgements) }),
  };
}

function hiddenNote({ search: { hiddenBy } }: PhaseResults): readonly string[] {
  return hiddenBy === undefined
    ? []
    : [`${hiddenBy} hid this behaviour, which a search without the reduction found`];
}

function warningsOf(job: Job, results: PhaseResults, violation: Violation | undefined): readonly string[] {
  const { search, liveness, postconditions } = results;
  const restrictions = searchRestrictions(job, results.search.unreduced !== undefined);
  const { theorem } =
    job.claims.find(({ name }) => violation?.kind === 'invariant' && name === violation.name) ?? {};
  // A failed run lists no doubts, but this one often explains the violation.
  const dead = violation?.kind === 'liveness' ? deadActions(job, search) : [];
  return [
    ...job.model.warnings,
    ...logWarnings(results),
    ...hiddenNote(results),
    ...(theorem ? [`the theorem on line ${theorem.line} of ${theorem.file} claims this invariant`] : []),
    ...(violation?.kind === 'unmatched'
      ? ['if only a prefix of the log has to match, add to the cfg file: \\* synod: allow unmatched-records']
      : []),
    ...(search.warnings ?? []),
    ...dead.map((doubt) => `${describeCheck(doubt)}: ${doubt.reason}`),
    ...(liveness?.isConstrained === true
      ? ['liveness properties were checked only within the constraints']
      : []),
    ...(violation?.kind === 'unreachable' && restrictions !== undefined
      ? [`${violation.name} may be reachable without ${restrictions}`]
      : []),
    ...((search.left ?? 0) > 0 && postconditions.length > 0
      ? ['TLCSet("exit", TRUE) left states unexplored, so POSTCONDITION covers only part of the model']
      : []),
  ];
}

async function counterexampleOf(job: Job, results: PhaseResults, { kind }: Violation): Promise<Trace> {
  if (kind === 'unreachable') return { steps: [], falseConditions: [] };
  const deadEnd = kind === 'dead-end' ? results.alwaysPossible?.counterexample : undefined;
  return deadEnd ?? traceOf(job, results);
}

/** Imported on demand: explaining a trace needs the interpreter, which a passing check does not load. */
async function traceOf(job: Job, results: PhaseResults): Promise<Trace> {
  return (await import('./counterexample.js')).explainOutcome(job, results);
}

async function unfairLoopsOf(job: Job, { liveness }: PhaseResults): Promise<readonly UnfairLoop[]> {
  if (liveness === undefined || liveness.unfairLassos.length === 0) return [];
  const { lassoTrace } = await import('./counterexample.js');
  const attempt = bestEffort(job.deadline);
  return liveness.unfairLassos.map(({ lasso, excludedBy, alsoNeeded }) => ({
    name: lasso.name,
    trace: lassoTrace(job, lasso, attempt),
    excludedBy,
    alsoNeeded,
  }));
}

function violationMessage(job: Job, violation: Violation, { disabledActions }: Trace): string {
  switch (violation.kind) {
    case 'deadlock':
      return `deadlock reached${disabledActions ? ' (if the model may stop, add CHECK_DEADLOCK FALSE to the cfg file)' : ''}`;
    case 'assertion':
      return `assertion failed: ${violation.message}`;
    case 'dead-end':
      return `${violation.name} can become unreachable`;
    case 'unreachable': {
      const restrictions = searchRestrictions(job);
      return `${violation.name} is unreachable${restrictions === undefined ? '' : ` under ${restrictions}`}`;
    }
    case 'unmatched':
      return `no step matches the record ${violation.name}`;
    case 'liveness':
      return `liveness property ${violation.name} is violated`;
    case 'assumption':
      // An unnamed ASSUME is already called "the assumption on line N".
      return `${violation.name.includes(' ') ? '' : 'assumption '}${violation.name} is violated`;
    case 'invariant':
    case 'property':
    case 'postcondition':
      return `${violation.kind} ${violation.name} is violated`;
  }
}

export const stopMessages = {
  aborted: 'the search was aborted',
  timeout: 'the search timed out',
  memory: 'the search ran out of memory',
} as const;

function inconclusiveMessage(reason: StopReason, { unchecked }: Conclusion): string {
  const open = uncheckedLines(unchecked.filter(({ status }) => status === 'undecided')).join('; ');
  return {
    ...stopMessages,
    'max-states': 'the model has more states than the state limit',
    undecided: open,
    'no-initial-state': open,
    simulated: 'no random walk reached the goal, but they are not exhaustive',
    exit: 'TLCSet("exit", TRUE) stopped the search before it reached the goal',
  }[reason];
}

/** The reasons why a trace specification may have rejected a valid trace. */
function logWarnings({ logs, outcome }: PhaseResults): readonly string[] {
  if (logs === undefined) return [];
  if (logs.isDeadBranch === true)
    return [
      'another behaviour matches more records, so the trace may be valid: accept it with a POSTCONDITION, which tolerates dead branches',
    ];
  return outcome.type === 'deadlock' && logs.records.matched === logs.records.total
    ? ['the deadlock is at the end of the log: to accept the trace, add a step that stutters there']
    : [];
}
