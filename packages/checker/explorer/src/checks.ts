// Decides each check on the checklist from the evidence that the phases left.
import {
  allowanceFor,
  allowancesOf,
  type Checklist,
  type Conclusion,
  type Evidence,
  type Check as ListedCheck,
  type Remark,
  reasonFor,
  settle,
} from '@synod/checklist/internal';
import { checklistFor, innermostConjuncts, terminationOption } from '@synod/compiler/internal';
import { mayAbandonLog } from './abandoned-log.js';
import { conditionsResult } from './conditions.js';
import { doubtsAbout } from './doubts.js';
import { type Doubt, enabledConfig, isAlreadyViolated, type Job, type Request } from './job.js';
import { noStatesReason, type PhaseResults } from './phases.js';
import { explorePolicy } from './policy.js';
import { isPossible, possibilityOf } from './possibilities.js';
import type { Check, IncompleteCheck, ResultDetails, Violation } from './result.js';

/** The conclusion of a run, and its checks in the form that `checkModel` returns. */
export interface Decision extends Pick<ResultDetails, 'passed' | 'unchecked'> {
  readonly conclusion: Conclusion;
}

/** Without a remark, an incomplete check makes the run inconclusive. */
type Incomplete = Pick<IncompleteCheck, 'status' | 'reason'> & { readonly waiver?: Remark };

type Outcome =
  | { readonly status: 'passed'; readonly examined: number; readonly unit?: Evidence['unit'] }
  | { readonly status: 'violated' }
  | Incomplete;

/** Every state can be expanded without an evaluation error or a failed `Assert`, whatever the cfg file lists. */
const stateSpace: ListedCheck = { kind: 'search', name: 'the state space' };

const theLog: ListedCheck = { kind: 'trace', name: 'the log' };

const violated: Outcome = { status: 'violated' };
const undecided = (reason: string): Incomplete => ({ status: 'undecided', reason });
const partial = (reason: string): Incomplete => ({ status: 'partial', reason });
const notRun = undecided('the checker did not run it');

/**
 * Lists the checks of the model and those that the options add.
 *
 * @param isStopped whether the run has no time left to evaluate the ASSUMEs of instances. It cannot pass then.
 */
export function listChecks(
  { source: { modules, root, config }, options: { until, check, alwaysPossible, conditions }, host }: Request,
  assumptions: readonly { readonly name: string }[],
  isStopped: boolean,
): Checklist {
  const checklist = checklistFor(
    { modules, root: isStopped ? undefined : root, config, assumptions },
    explorePolicy,
  );
  if (!isStopped && until === undefined && check?.properties !== false && host.checksOnlyCfg !== true)
    checklist.addUnchecked(terminationOption(modules, root, config));
  if (alwaysPossible !== undefined) checklist.add({ kind: 'always-possible', name: alwaysPossible.name });
  checklist.add(until === undefined ? stateSpace : { kind: 'reachability', name: until });
  if (conditions === true) checklist.add({ kind: 'comparison', name: 'the conditions of the actions' });
  return checklist;
}

/** Decides the checks after all phases have run. */
export function decideChecks(
  checklist: Checklist,
  job: Job,
  results: PhaseResults,
  violation: Violation | undefined,
): Decision {
  // An assertion is not a check of its own, and `until` does not list the state space.
  if (violation?.kind === 'assertion') {
    checklist.add(stateSpace);
    checklist.fail(stateSpace);
  }
  if (violation?.kind === 'unmatched') {
    checklist.add(theLog);
    checklist.fail(theLog);
  } else if (violation === undefined) listUnmatchedRecords(checklist, job, results);
  const isInterrupted = results.outcome.type === 'cancelled' && job.options.signal?.aborted === true;
  const doubts = doubtsAbout(job, results);
  const decide = (check: ListedCheck): Outcome => {
    const outcome = outcomeOf(check, job, results);
    const doubt = doubts.find(({ kind, name }) => kind === check.kind && name === check.name);
    return outcome.status === 'passed' && doubt
      ? { ...partial(doubt.reason), waiver: doubt.waiver }
      : outcome;
  };
  const { search } = results;
  const { check, simulate, until } = job.options;
  const isNarrowed = (simulate ?? until ?? search.left ?? search.externalEngine) !== undefined;
  const isWhole = !isNarrowed && check?.invariants !== false && check?.properties !== false;
  return record(checklist, job, decide, { isInterrupted, isWhole, doubts });
}

/** A trace specification that gets stuck satisfies its invariants, whatever the rest of the log says. */
export function unmatchedRecord(
  { allowed }: Checklist,
  { options: { allow = [], deny } }: Job,
  { logs, outcome }: PhaseResults,
): Violation | undefined {
  if (logs?.mismatch === undefined || outcome.type !== 'complete') return undefined;
  const allowance = allowanceFor(theLog, 'unmatched-records', { allow: [...allowed, ...allow], deny });
  const { log, index } = logs.mismatch.record;
  return allowance === undefined ? { kind: 'unmatched', name: `${log}[${index}]` } : undefined;
}

/** Lists a log that is empty, or whose unmatched record is allowed or could not be found. */
function listUnmatchedRecords(checklist: Checklist, job: Job, { logs, outcome, search }: PhaseResults): void {
  const remark = (reason: string): void => checklist.remark(theLog, 'unmatched-records', reason);
  if (logs === undefined) {
    if ((outcome.type === 'complete' || outcome.type === 'walked') && mayAbandonLog(job))
      remark(
        'no cursor shows how much of it is consumed: index it as in Log[l], or add a check that fails if records remain',
      );
    return;
  }
  const { matched, total } = logs.records;
  if (total === 0) remark('it has no records: check its file, and any filter on it');
  else if (logs.mismatch !== undefined) {
    const { log, index, file, line } = logs.mismatch.record;
    const place = file === undefined ? '' : ` at ${file}:${line}`;
    const [cause] = innermostConjuncts(logs.mismatch.conjuncts);
    const why =
      cause === undefined ? '' : ` (false: ${cause.text} at ${cause.place.file}:${cause.place.line})`;
    remark(`no step matches ${log}[${index}]${place}${why}`);
  } else if (matched < total && outcome.type === 'complete' && (search.left ?? 0) === 0)
    remark(`only ${matched} of its ${total} records were seen to match`);
  else if (matched < total && outcome.type === 'walked')
    remark(`the best walk matched only ${matched} of its ${total} records: search it without a simulation`);
}

/** Decides the checks when the search never started. */
export function decideWithoutSearch(request: Request, reason: string): Decision {
  return record(listChecks(request, [], true), request, () => undecided(reason), {});
}

const publicKinds: Readonly<Record<Check['kind'], true>> = {
  invariant: true,
  property: true,
  postcondition: true,
  deadlock: true,
  'always-possible': true,
};

/** Whether `checkModel` lists this kind of check. Its callers may switch over the kinds, so there can be no new ones. */
function isPublic(check: ListedCheck): check is Check {
  return Object.hasOwn(publicKinds, check.kind);
}

/** Whether the `unchecked` of `checkModel` already says what is left of this check. */
export const isCoveredByResult = (check: ListedCheck): boolean =>
  isPublic(check) || check.name === stateSpace.name;

interface Findings {
  readonly isInterrupted?: boolean;
  /** Whether the run has looked for every doubt that the cfg file may allow. */
  readonly isWhole?: boolean;
  readonly doubts?: readonly Doubt[];
}

function record(
  checklist: Checklist,
  request: Request,
  decide: (check: ListedCheck) => Outcome,
  { isInterrupted = false, isWhole = false, doubts = [] }: Findings,
): Decision {
  const incomplete: IncompleteCheck[] = [];
  for (const check of checklist.pending()) {
    const outcome = skipped(check, request) ?? decide(check);
    if (outcome.status === 'passed')
      checklist.pass(check, { unit: outcome.unit ?? 'states', count: outcome.examined });
    else if (outcome.status === 'violated') checklist.fail(check);
    else {
      const { status, reason, waiver } = outcome;
      if (waiver === undefined) checklist.leaveUndecided(check, reason);
      else checklist.remark(check, waiver, reason);
      if (isPublic(check)) incomplete.push({ ...check, status, reason });
    }
  }
  for (const doubt of doubts) checklist.remark(doubt, doubt.waiver, doubt.reason);
  const { allow = [], deny } = request.options;
  const judged = [
    ...(request.host.sharesAllowances === true ? [] : allow),
    ...(isWhole ? allowancesOf('model', checklist.allowed) : []),
  ];
  const conclusion = settle(checklist.conclude({ isInterrupted, allow, deny }), { allow, deny }, judged);
  const unchecked = ['partial', 'undecided', 'skipped'].flatMap((status) =>
    incomplete.filter((check) => check.status === status),
  );
  return { conclusion, passed: conclusion.passed.filter(isPublic), unchecked };
}

/** The remark of a check that an option disables. */
function skipped(check: ListedCheck, request: Request): Incomplete | undefined {
  const {
    invariants,
    properties,
    postconditions = [],
    possible = [],
    checkDeadlock,
  } = enabledConfig(request);
  const isEnabled: Partial<Record<ListedCheck['kind'], boolean>> = {
    invariant: invariants.length > 0 || !request.source.config.invariants.includes(check.name),
    property: properties.length > 0,
    postcondition: postconditions.length > 0,
    deadlock: checkDeadlock,
    cfg: possibilityOf(check) === undefined || possible.length > 0,
  };
  if (isEnabled[check.kind] !== false) return undefined;
  const option = request.host.optionName(request.options.until === undefined ? 'check' : 'until');
  return { status: 'skipped', waiver: 'option', reason: `disabled by the ${option} option` };
}

function outcomeOf({ kind, name }: ListedCheck, job: Job, results: PhaseResults): Outcome {
  if (isAlreadyViolated(job, kind, name)) return violated;
  const { ending } = results.search;
  const isNamed = (item: { readonly name: string }): boolean => item.name === name;
  switch (kind) {
    case 'assumption':
      return assumptionOutcome(name, job, results);
    case 'search':
      return ['assumption', 'invariant', 'property', 'deadlock'].includes(ending.type)
        ? violated
        : inAllStates(job, results);
    case 'invariant':
      if (ending.type === 'invariant' && isNamed(ending)) return violated;
      return job.model.engine.invariants.some(isNamed) ? inAllStates(job, results) : notRun;
    case 'deadlock':
      return ending.type === 'deadlock' ? violated : inAllStates(job, results);
    case 'property':
      return propertyOutcome(name, job, results);
    case 'postcondition':
      return phaseOutcome(results.postconditions.find(isNamed), inAllStates(job, results));
    case 'always-possible':
      // This check builds its own state graph, so it does not depend on how far the main search got.
      return phaseOutcome(
        results.alwaysPossible,
        ending.type === 'assumption' ? inAllStates(job, results) : { status: 'passed', examined: 1 },
      );
    case 'cfg':
      return possibilityOutcome({ kind, name }, job, results);
    case 'comparison':
      return conditionsOutcome(job, results);
    case 'reachability':
      return goalOutcome(job, results);
    default:
      return notRun;
  }
}

/** The outcome of a check that the search evaluated in each of its states, and that did not fail. */
function inAllStates(job: Job, results: PhaseResults): Outcome {
  const { ending, distinct, left = 0 } = results.search;
  if (ending.type === 'assumption') return partial('an assumption is false');
  const noStates = noStatesReason(job, results);
  if (noStates !== undefined) return { ...partial(noStates), waiver: 'no-states' };
  if (ending.type === 'walked') return { ...partial(reasonFor('simulation')), waiver: 'simulation' };
  if (ending.type !== 'complete') return partial('not all states were explored');
  if (left > 0) return { ...partial(reasonFor('exit')), waiver: 'exit' };
  // A module without variables is evaluated once, without a state.
  return { status: 'passed', examined: job.model.engine.variables.length === 0 ? 1 : distinct };
}

/** The search evaluates the assumptions in order, before it generates a state. */
function assumptionOutcome(name: string, job: Job, { search: { ending, generated } }: PhaseResults): Outcome {
  if (ending.type === 'cancelled' && generated === 0) return partial('not all states were explored');
  const last =
    ending.type === 'assumption' ? ending.name : ending.type === 'error' ? ending.assumption : undefined;
  if (name === last) return ending.type === 'assumption' ? violated : undecided('it cannot be evaluated');
  const names = (job.model.engine.assumptions ?? []).map((assumption) => assumption.name);
  return last === undefined || names.lastIndexOf(name) < names.indexOf(last)
    ? { status: 'passed', examined: 1 }
    : undecided('an earlier assumption stopped the run');
}

/** The search checks the safety part of a property, and the liveness phase the rest. */
function propertyOutcome(name: string, job: Job, results: PhaseResults): Outcome {
  const { outcome, search, liveness } = results;
  const isNamed = (item: { readonly name: string }): boolean => item.name === name;
  if ((outcome.type === 'property' || outcome.type === 'liveness') && isNamed(outcome)) return violated;
  if (!job.model.engine.properties.some(isNamed)) return notRun;
  const open = liveness?.undecided.find(isNamed);
  if (open !== undefined) return undecided(open.reason);
  const safety = inAllStates(job, results);
  if (safety.status !== 'passed' || search.judged?.includes(name) === true) return safety;
  if (!job.model.unchecked.some(isNamed)) return byAbstractSteps(name, job, results) ?? safety;
  if (liveness?.held.includes(name) === true) return byFairBehaviours(name, results) ?? safety;
  return outcome.type === 'liveness' ? partial('the liveness check stopped at another violation') : notRun;
}

/** Undefined unless the property is a refinement whose abstract steps were sought. One of each specification is enough. */
function byAbstractSteps(
  property: string,
  { probes }: Job,
  { search: { witnessed } }: PhaseResults,
): Outcome | undefined {
  const own = probes.filter(({ role, check }) => role === 'abstract step' && check.name === property);
  if (own.length === 0 || witnessed === undefined) return undefined;
  return {
    status: 'passed',
    unit: 'abstract steps',
    examined: own.filter(({ name }) => witnessed.has(name)).length,
  };
}

/** Undefined if it is not known whether there is a fair behaviour, which `doubtsAbout` lists. */
function byFairBehaviours(name: string, { liveness }: PhaseResults): Outcome | undefined {
  const fair = liveness?.fairBehaviours?.get(name);
  return fair && { status: 'passed', unit: 'fair behaviours', examined: fair.unsatisfiable ? 0 : 1 };
}

/** The outcome of a check that has a phase of its own. */
function phaseOutcome(
  result: { readonly verdict: 'holds' | 'violated' | 'inconclusive'; readonly reason?: string } | undefined,
  ifHolds: Outcome,
): Outcome {
  if (result?.verdict === 'holds') return ifHolds;
  if (result?.verdict === 'violated') return violated;
  return result?.reason === undefined ? notRun : undecided(result.reason);
}

function possibilityOutcome(check: ListedCheck, job: Job, { search }: PhaseResults): Outcome {
  const name = possibilityOf(check);
  if (name === undefined) return notRun;
  const found = isPossible(name, job, search);
  if (typeof found === 'string') return undecided(found);
  return found ? { status: 'passed', examined: 1 } : violated;
}

/** A run that was stopped is inconclusive. What more time would not decide is waived, like an untested condition. */
function conditionsOutcome(job: Job, results: PhaseResults): Outcome {
  const search = inAllStates(job, results);
  const { total, undecided: count, reason } = conditionsResult(job, results.judgements);
  if (search.status !== 'passed' || reason === undefined) return search;
  const open = undecided(`${count} of ${total} are undecided: ${reason}`);
  return results.judgements?.length === total ? { ...open, waiver: 'untested-condition' } : open;
}

/** No remark applies to the goal of `until`: a search that misses it has refuted it, or has not decided it. */
function goalOutcome(job: Job, results: PhaseResults): Outcome {
  const { ending, left = 0 } = results.search;
  if (ending.type === 'reached') return { status: 'passed', examined: ending.path.length };
  if (ending.type === 'complete' && left === 0 && noStatesReason(job, results) === undefined) return violated;
  const outcome = inAllStates(job, results);
  return 'reason' in outcome ? partial(outcome.reason) : notRun;
}
