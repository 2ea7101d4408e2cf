// Accounts for every requested check: it passed, it is the violated one, or it is reported as unchecked.
import type { Config } from '@synod/tla';
import { type Findings, whyNoStates } from './findings.js';
import { enabledConfig, type Job, type Request } from './job.js';
import type { Check, IncompleteCheck, ResultDetails, Violation } from './result.js';

type Accounting = Pick<ResultDetails, 'passed' | 'unchecked'>;

/** The checks that a cfg file requests, in the order of the file within each kind. */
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
export function accountForChecks(job: Job, findings: Findings, violation: Violation | undefined): Accounting {
  const undecided = undecidedChecks(findings);
  const passed: Check[] = [];
  const partial: IncompleteCheck[] = [];
  for (const check of requestedChecks(job)) {
    if (includes(undecided, check) || isViolated(check, violation, findings)) continue;
    const reason = whyPartial(check, job, findings);
    if (reason === undefined) passed.push(check);
    else partial.push({ ...check, status: 'partial', reason });
  }
  return { passed, unchecked: [...partial, ...undecided, ...skippedChecks(job)] };
}

/** Classifies the checks when the search never started. */
export function accountForNoSearch(request: Request, reason: string): Accounting {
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

function undecidedChecks({ liveness, postconditions, alwaysPossible }: Findings): readonly IncompleteCheck[] {
  return [
    ...toUndecided('property', liveness?.undecided ?? []),
    ...toUndecided('postcondition', postconditions),
    ...toUndecided('always-possible', alwaysPossible === undefined ? [] : [alwaysPossible]),
  ];
}

/** A phase gives a reason only for the results that it could not decide. */
function toUndecided(
  kind: Check['kind'],
  results: readonly { readonly name: string; readonly reason?: string }[],
): readonly IncompleteCheck[] {
  return results.flatMap(({ name, reason }) =>
    reason === undefined ? [] : [{ kind, name, status: 'undecided', reason }],
  );
}

function isViolated({ kind, name }: Check, violation: Violation | undefined, findings: Findings): boolean {
  if (kind === 'always-possible') return findings.alwaysPossible?.verdict === 'violated';
  if (kind === 'deadlock') return violation?.kind === 'deadlock';
  return violation?.name === name && kind === (violation.kind === 'liveness' ? 'property' : violation.kind);
}

/** Why a check that did not fail has not passed either. Undefined if it has passed. */
function whyPartial({ kind, name }: Check, job: Job, findings: Findings): string | undefined {
  const { search, liveness } = findings;
  if (search.ending.type === 'assumption') return 'an assumption is false';
  // This check builds its own state graph, so it does not depend on how far the main search got.
  if (kind === 'always-possible') return undefined;
  const noStates = whyNoStates(job, findings);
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
