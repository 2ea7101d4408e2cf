import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { randomNumbers } from '@synod/spec';
import { thousands } from '@synod/tla';
import { type Clients, openClients, underLoad } from './client-load.js';
import { disturb, type Scenario, scenarios } from './cluster-faults.js';
import { tryMembers } from './judge-members.js';
import type { Members } from './trial-members.js';
import {
  countFault,
  type Findings,
  isWell,
  noFindings,
  resultOf,
  type TrialOptions,
  type TrialResult,
} from './trial-report.js';
import { emptyFolder } from './watched-processes.js';

export interface ServiceTrialOptions extends TrialOptions {
  /** The first round has the seed, the next one the seed after it. */
  readonly rounds: number;
  /** Whether files stay although nothing is wrong. */
  readonly keep: boolean;
}

/** A cluster lives for so many rounds: a member that starts again reads its whole trace. */
const life = 20;

/** Every second round has a scenario, in this order. */
const order: readonly Scenario[] = ['paused leader', 'new leader', 'cut-off leader', 'lost answers'];

/**
 * `synod cluster --services`: clients work on all services while members fail, a round at a time, and all is judged that everybody
 * saw and did. It ends after the cluster in which something is wrong.
 */
export async function tryServices(options: ServiceTrialOptions): Promise<TrialResult> {
  const { host, folder, rounds: wanted, seed, keep, signal } = options;
  emptyFolder(folder);
  const began = performance.now();
  const findings = noFindings();
  let rounds = 0;
  // The number of rounds that were over when the last cluster began.
  let earlier = 0;
  while (rounds < wanted && isWell(findings) && !signal.aborted) {
    earlier = rounds;
    const place = join(folder, `from-${seed + rounds}`);
    rounds += await oneCluster(
      { ...options, folder: place, seed: seed + rounds, rounds: wanted - rounds },
      findings,
    );
    if (isWell(findings) && !keep) rmSync(place, { recursive: true, force: true });
  }
  const rows = Array.from(findings.services, ([name, { operations, unknown }]) => [
    name,
    thousands(operations),
    thousands(unknown),
  ]);
  return resultOf({
    title: `${thousands(rounds)} rounds, seed ${seed}`,
    lines: [
      ['faults', Array.from(findings.faults, ([name, count]) => `${name} ${thousands(count)}`).join(', ')],
      ['longest wait', `${(findings.longest / 1000).toFixed(2)} s for a change`],
      ['members', `${thousands(findings.events)} steps were held to ReplicatedLog.tla`],
      ['time', `${((performance.now() - began) / 1000).toFixed(0)} s`],
    ],
    table: host.table(['service', 'calls', 'outcome unknown'], rows),
    stopped: rounds < wanted ? `${rounds} of ${wanted} rounds were made` : undefined,
    isTooLittle: rounds === 0,
    folder,
    ...findings,
    advice: [
      `The same faults again: synod cluster --services --rounds ${rounds - earlier} --seed ${seed + earlier}`,
      'Of the histories, "synod history" explains those of the store, of variables and of locks.',
    ],
  });
}

/** Plays the rounds of one cluster. @returns how many there were */
async function oneCluster(options: ServiceTrialOptions, findings: Findings): Promise<number> {
  const { host, folder, rounds, seed, signal, progress } = options;
  let played = 0;
  // Members take many snapshots, and send them to those that come back.
  const often = { snapshotEvery: 65_536, kept: 20 };
  await tryMembers({ host, folder, program: 'faulty store', ...often }, findings, async (members) => {
    const clients = await openClients(members);
    const isOver = (): boolean => signal.aborted || !isWell(findings) || members.failures.length > 0;
    for (; played < Math.min(rounds, life) && !isOver(); played += 1) {
      progress(`round ${played + 1}, and ${rounds - played - 1} after it`);
      await play({ folder, members, clients, seed: seed + played }, findings);
    }
    await clients.close();
  });
  return played;
}

interface Round {
  readonly folder: string;
  readonly members: Members;
  readonly clients: Clients;
  readonly seed: number;
}

/** Plays one round, which its seed alone decides. */
async function play({ folder, members, clients, seed }: Round, findings: Findings): Promise<void> {
  const scenario = seed % 2 === 0 ? order[(seed / 2) % order.length] : undefined;
  const place = join(folder, `round-${seed}`);
  await underLoad(
    { clients, members, seed, folder: place },
    async (load) => {
      if (scenario === undefined) return disturb(members, randomNumbers(seed), findings);
      countFault(findings, scenario);
      await scenarios[scenario]({ ...load, members, findings });
    },
    findings,
  );
}
