// Classifies every requested check as passed, violated or unchecked.
import type { Config } from '@synod/tla';
import { enabledConfig, type Job, type Request } from './job.js';
import { noStatesReason, type PhaseResults } from './phases.js';
import type { Check, IncompleteCheck, ResultDetails, Violation } from './result.js';

type CheckStatuses = Pick<ResultDetails, 'passed' | 'unchecked'>;

/** The checks that a cfg file requests, grouped by kind and in file order within each kind. */
export function listChecks({
  invariants,
  properties,
  postconditions = [],
  checkDeadlock,
}: Config): readonly Check[] {
  return [
    ...toChecks('invariant', invariants),
    ...toChecks('property', properties),
    ...toChecks('postcondition', postconditions),
    ...toChecks('deadlock', checkDeadlock ? ['deadlock'] : []),
  ];
}

function toChecks(kind: Check['kind'], names: readonly string[]): readonly Check[] {
  return names.map((name) => ({ kind, name }));
}

/** Classifies the checks after all phases have run. */
export function classifyChecks(
  job: Job,
  results: PhaseResults,
  violation: Violation | undefined,
): CheckStatuses {
  const undecided = undecidedChecks(results);
  const passed: Check[] = [];
  const partial: IncompleteCheck[] = [];
  for (const check of requestedChecks(job)) {
    if (includes(undecided, check) || isViolated(check, violation, results)) continue;
    const reason = partialReason(check, job, results);
    if (reason === undefined) passed.push(check);
    else partial.push({ ...check, status: 'partial', reason });
  }
  return { passed, unchecked: [...partial, ...undecided, ...skippedChecks(job)] };
}

/** Classifies the checks when the search never started. */
export function classifyWithoutSearch(request: Request, reason: string): CheckStatuses {
  const undecided = requestedChecks(request).map(
    (check): IncompleteCheck => ({ ...check, status: 'undecided', reason }),
  );
  return { passed: [], unchecked: [...undecided, ...skippedChecks(request)] };
}

function requestedChecks(request: Request): readonly Check[] {
  const goal = request.options.alwaysPossible;
  const checks = listChecks(enabledConfig(request));
  return goal === undefined ? checks : [...checks, { kind: 'always-possible', name: goal.name }];
}

function skippedChecks(request: Request): readonly IncompleteCheck[] {
  const enabled = listChecks(enabledConfig(request));
  const reason = `disabled by the ${request.options.until === undefined ? 'check' : 'until'} option`;
  return listChecks(request.source.config)
    .filter((check) => !includes(enabled, check))
    .map((check) => ({ ...check, status: 'skipped', reason }));
}

function undecidedChecks({
  liveness,
  postconditions,
  alwaysPossible,
}: PhaseResults): readonly IncompleteCheck[] {
  return [
    ...toUndecided('property', liveness?.undecided ?? []),
    ...toUndecided('postcondition', postconditions),
    ...toUndecided('always-possible', alwaysPossible === undefined ? [] : [alwaysPossible]),
  ];
}

/** A result has a `reason` only if it is undecided. */
function toUndecided(
  kind: Check['kind'],
  results: readonly { readonly name: string; readonly reason?: string }[],
): readonly IncompleteCheck[] {
  return results.flatMap(({ name, reason }) =>
    reason === undefined ? [] : [{ kind, name, status: 'undecided', reason }],
  );
}

function isViolated({ kind, name }: Check, violation: Violation | undefined, results: PhaseResults): boolean {
  if (kind === 'always-possible') return results.alwaysPossible?.verdict === 'violated';
  if (kind === 'deadlock') return violation?.kind === 'deadlock';
  return violation?.name === name && kind === (violation.kind === 'liveness' ? 'property' : violation.kind);
}

/** The reason why a check that found no violation is nevertheless incomplete. Undefined if the check passed. */
function partialReason({ kind, name }: Check, job: Job, results: PhaseResults): string | undefined {
  const { search, liveness } = results;
  if (search.ending.type === 'assumption') return 'an assumption is false';
  // This check builds its own state graph, so it does not depend on how far the main search got.
  if (kind === 'always-possible') return undefined;
  const noStates = noStatesReason(job, results);
  if (noStates !== undefined) return noStates;
  if (search.ending.type !== 'complete' || (search.left ?? 0) > 0) return 'not all states were explored';
  const isTemporal = kind === 'property' && job.model.unchecked.some((property) => property.name === name);
  return isTemporal && liveness?.violation !== undefined
    ? 'the liveness check stopped at another violation'
    : undefined;
}

function includes(checks: readonly Check[], { kind, name }: Check): boolean {
  return checks.some((check) => check.kind === kind && check.name === name);
}
