import { setTimeout as delay } from 'node:timers/promises';
import * as deployedRoles from '@synod/roles';
import { deployedLog, type Protocol } from '@synod/simulator';
import { notEvaluated, rethrowUnlessFromMutant } from '../mutant-errors.js';
import { checks } from '../services/service-checks.js';
import { Noticed, type Parts } from '../services/service-parts.js';
import { compacting, loadReplica, loadRoles, loadServices } from './load-copy.js';
import type { Mistake } from './mistake.js';
import { witnesses } from './mistakes/hidden-witnesses.js';
import type { GuardsOf } from './paxos-disagreement.js';
import { type Bounds, type Trial, tryLog, tryProtocol } from './try-protocol.js';

/** A question to a worker: is this mistake caught? */
export interface Task {
  readonly mistake: Pick<Mistake, 'id' | 'patches' | 'scenario'>;
  readonly bounds: Bounds;
}

/** The answer of a worker. */
export interface Judgement {
  readonly trial: Trial;
  /** How the mistake differs from the deployed code where its proof says that it does not, if it has a witness that tries. */
  readonly witness?: { readonly tried: number; readonly difference?: string };
}

/**
 * Answers a task.
 *
 * @throws InputError if a patch does not fit, or a check cannot be run
 */
export async function judge(
  { mistake, bounds }: Task,
  guards?: GuardsOf,
  scratch?: string,
): Promise<Judgement> {
  const { id, scenario } = mistake;
  if (scenario.check !== undefined)
    return { trial: await tryServices(await loadServices(mistake, scratch), scenario.check) };
  if (scenario.log === true) {
    const { openReplica, asksToTakePartInLog } = await loadReplica(mistake, scratch);
    const protocol = { ...deployedLog, openReplica, asksToTakePartInLog };
    return { trial: tryLog(protocol, scenario, bounds) };
  }
  const roles = await loadRoles(mistake, scratch);
  const protocol: Protocol = scenario.compacted === true ? compacting(roles) : roles;
  const trial = tryProtocol(protocol, scenario, bounds, guards);
  // The simulator turns any exception into a crash, and a node that always crashes makes no progress.
  const crash = trial.violations.crash?.sentence;
  if (crash?.endsWith(' is not defined') === true) throw notEvaluated(`the patch of ${id} is invalid`, crash);
  const witness = witnesses.get(id);
  return witness === undefined ? { trial } : { trial, witness: witness(roles, deployedRoles) };
}

/** The time limit for a check, in milliseconds. */
const patience = 20_000;

/** Runs one check of the services. Only a failed claim, or an error that the service returns to a client, is a catch. */
async function tryServices(parts: Parts, name: string): Promise<Trial> {
  const check = Object.hasOwn(checks, name) ? checks[name] : undefined;
  if (check === undefined) throw notEvaluated(`cannot run the check "${name}"`, 'there is no such check');
  const late = new AbortController();
  const isLate = async (): Promise<never> => {
    await delay(patience, undefined, { signal: late.signal });
    throw new Error(`nothing happened for ${patience / 1000} s`);
  };
  try {
    await Promise.race([check(parts), isLate()]);
    return { runs: 1, violations: {} };
  } catch (error) {
    rethrowUnlessFromMutant(error);
    // Each copy of the services has its own class ServiceError.
    const isFinding = error instanceof Noticed || (error instanceof Error && error.name === 'ServiceError');
    if (!isFinding) throw notEvaluated(`cannot run the check "${name}"`, error);
    return { runs: 1, violations: { answer: { seed: 1, sentence: error.message } } };
  } finally {
    late.abort();
  }
}
