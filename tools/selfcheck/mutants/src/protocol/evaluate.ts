import { setTimeout as delay } from 'node:timers/promises';
import * as deployedRoles from '@synod/roles';
import { deployedLog, type Protocol } from '@synod/simulator';
import { notEvaluated, rethrowUnlessFromMutant } from '../errors.js';
import { checks } from '../services/checks.js';
import { CheckFailure, type ServiceInternals } from '../services/internals.js';
import type { Mistake } from './bug.js';
import { equivalenceChecks } from './equivalence-checks.js';
import { loadReplica, loadRoles, loadServices, withCompaction } from './patch.js';
import { type Bounds, type Trial, testLog, testPaxos } from './simulate.js';
import type { GuardsOf } from './validate-paxos.js';

/** A job for a worker: test one seeded bug. */
export interface Task {
  readonly bug: Pick<Mistake, 'id' | 'patches' | 'scenario'>;
  readonly bounds: Bounds;
}

/** The result of testing one seeded bug. */
export interface BugEvaluation {
  readonly trial: Trial;
  /**
   * For an undetectable bug with a witness: the number of cases compared with the production code, and the first that
   * differs.
   */
  readonly witness?: { readonly tried: number; readonly difference?: string };
}

/**
 * Applies a seeded bug and runs its scenario.
 *
 * @throws InputError if a patch does not apply, or a check cannot be run
 */
export async function evaluateBug(
  { bug, bounds }: Task,
  guards?: GuardsOf,
  scratch?: string,
): Promise<BugEvaluation> {
  const { id, scenario } = bug;
  if (scenario.check !== undefined)
    return { trial: await runServiceCheck(await loadServices(bug, scratch), scenario.check) };
  if (scenario.log === true) {
    const { openReplica, asksToTakePartInLog } = await loadReplica(bug, scratch);
    const protocol = { ...deployedLog, openReplica, asksToTakePartInLog };
    return { trial: testLog(protocol, scenario, bounds) };
  }
  const roles = await loadRoles(bug, scratch);
  const protocol: Protocol = scenario.compacted === true ? withCompaction(roles) : roles;
  const trial = testPaxos(protocol, scenario, bounds, guards);
  // The simulator turns any exception into a crash, and a node that always crashes makes no progress.
  const crash = trial.violations.crash?.sentence;
  if (crash?.endsWith(' is not defined') === true) throw notEvaluated(`the patch of ${id} is invalid`, crash);
  const witness = equivalenceChecks.get(id);
  return witness === undefined ? { trial } : { trial, witness: witness(roles, deployedRoles) };
}

/** The time limit for a check of the services. */
const checkTimeoutMs = 20_000;

/**
 * Runs one check of the services. Only a failed assertion, or an error that the service returns to a client, kills the
 * bug.
 */
async function runServiceCheck(internals: ServiceInternals, name: string): Promise<Trial> {
  const check = Object.hasOwn(checks, name) ? checks[name] : undefined;
  if (check === undefined) throw notEvaluated(`cannot run the check "${name}"`, 'no such check');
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
    const isFinding =
      error instanceof CheckFailure || (error instanceof Error && error.name === 'ServiceError');
    if (!isFinding) throw notEvaluated(`cannot run the check "${name}"`, error);
    return { runs: 1, violations: { answer: { seed: 1, sentence: error.message } } };
  } finally {
    cancelTimeout.abort();
  }
}
