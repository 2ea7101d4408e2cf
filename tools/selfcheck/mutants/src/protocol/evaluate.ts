import { setTimeout as delay } from 'node:timers/promises';
import * as productionRoles from '@synod/roles/internal';
import { type Protocol, productionLogProtocol } from '@synod/simulator';
import { notEvaluatedError, rethrowUnlessFromMutant } from '../errors.js';
import { checks } from '../services/checks.js';
import { CheckFailure, type ServiceInternals } from '../services/internals.js';
import type { SeededBug } from './bug.js';
import { equivalenceChecks } from './equivalence-checks.js';
import { loadReplica, loadRoles, loadServices, withCompaction } from './patch.js';
import { type RunLimits, type SimulationResult, testLog, testPaxos } from './simulate.js';
import type { GuardsOf } from './validate-paxos.js';

/** A job for a worker: test one seeded bug. */
export interface Task {
  readonly bug: Pick<SeededBug, 'id' | 'patches' | 'scenario'>;
  readonly limits: RunLimits;
}

/** The result of testing one seeded bug. */
export interface BugEvaluation {
  /** The result of simulating the bug's scenario. */
  readonly trial: SimulationResult;
  /**
   * The result of the equivalence check, for a bug that is expected to survive: the number of cases in which the
   * patched and the production code were compared, and the first difference, if any.
   */
  readonly witness?: { readonly tried: number; readonly difference?: string };
}

/**
 * Applies a seeded bug and runs its scenario.
 *
 * @param guards creates an evaluator for the TLA+ guards, to explain why a trace is rejected
 * @throws InputError if a patch does not apply, or a check cannot be run
 */
export async function evaluateBug(
  { bug, limits }: Task,
  guards?: GuardsOf,
  scratch?: string,
): Promise<BugEvaluation> {
  const { id, scenario } = bug;
  if (scenario.check !== undefined)
    return { trial: await runServiceCheck(await loadServices(bug, scratch), scenario.check) };
  if (scenario.log === true) {
    const { openReplica, requiresLogVoter } = await loadReplica(bug, scratch);
    const protocol = { ...productionLogProtocol, openReplica, requiresLogVoter: requiresLogVoter };
    return { trial: testLog(protocol, scenario, limits) };
  }
  const roles = await loadRoles(bug, scratch);
  const protocol: Protocol = scenario.compacted === true ? withCompaction(roles) : roles;
  const result = testPaxos(protocol, scenario, limits, guards);
  // The simulator turns any exception into a crash, and a node that always crashes makes no progress.
  const crash = result.violations.crash?.sentence;
  if (crash?.endsWith(' is not defined') === true)
    throw notEvaluatedError(`the patch of ${id} is invalid`, crash);
  const equivalenceCheck = equivalenceChecks.get(id);
  return { trial: result, ...(equivalenceCheck && { witness: equivalenceCheck(roles, productionRoles) }) };
}

/** The timeout for one service check (see services/checks.ts). */
const checkTimeoutMs = 20_000;

/**
 * Runs one service check. Only a failed assertion, or an error that the service returns to a client, counts as
 * detecting the bug.
 */
async function runServiceCheck(internals: ServiceInternals, name: string): Promise<SimulationResult> {
  const check = Object.hasOwn(checks, name) ? checks[name] : undefined;
  if (check === undefined) throw notEvaluatedError(`cannot run the check "${name}"`, 'no such check');
  const cancelTimeout = new AbortController();
  const timeout = async (): Promise<never> => {
    await delay(checkTimeoutMs, undefined, { signal: cancelTimeout.signal });
    throw new Error(`timed out after ${checkTimeoutMs / 1000} s`);
  };
  try {
    await Promise.race([check(internals), timeout()]);
    return { runs: 1, violations: {} };
  } catch (error) {
    rethrowUnlessFromMutant(error);
    // Compare by name, because each copy of the services has its own ServiceError class.
    const isViolation =
      error instanceof CheckFailure || (error instanceof Error && error.name === 'ServiceError');
    if (!isViolation) throw notEvaluatedError(`cannot run the check "${name}"`, error);
    return { runs: 1, violations: { answer: { seed: 1, sentence: error.message } } };
  } finally {
    cancelTimeout.abort();
  }
}
