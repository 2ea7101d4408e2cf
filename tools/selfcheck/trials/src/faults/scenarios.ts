import { setTimeout as delay } from 'node:timers/promises';
import { type Findings } from '@synod/trace/faults/internal';
import type { TestCluster } from '../cluster.js';
import { injectFault } from './nemesis.js';

/** A scripted sequence of faults, as opposed to a random one. */
export type Scenario = 'paused leader' | 'partitioned leader' | 'new leader' | 'lost responses';

/** The workload operations that scenarios use. */
export interface Workload {
  /**
   * Resolves when a write that started after this call is acknowledged.
   *
   * @throws if no write succeeds in time
   */
  readonly awaitWrite: () => Promise<void>;
  /** Reads several keys from one member repeatedly for the given time. */
  readonly readFrom: (member: string, durationMs: number) => Promise<void>;
}

interface ScenarioOptions extends Workload {
  readonly members: TestCluster;
  readonly findings: Findings;
}

/** Reads from a deposed leader, which must not return stale data. */
async function readFromDeposedLeader(
  { members, readFrom, awaitWrite }: ScenarioOptions,
  inject: (id: string) => void,
  heal: (id: string) => void,
): Promise<void> {
  const oldLeader = await members.leader();
  inject(oldLeader);
  let reads: Promise<void> | undefined;
  try {
    await members.leader(oldLeader);
    await awaitWrite();
    // The reads queue up, and are the first input that the old leader handles when it resumes.
    reads = readFrom(oldLeader, 500);
    await delay(50);
  } finally {
    heal(oldLeader);
  }
  await reads;
}

export const scenarios: Readonly<Record<Scenario, (options: ScenarioOptions) => Promise<void>>> = {
  'paused leader': (options) =>
    readFromDeposedLeader(
      options,
      (id) => options.members.signal(id, 'SIGSTOP'),
      (id) => options.members.signal(id, 'SIGCONT'),
    ),
  'partitioned leader': (options) => {
    const { members } = options;
    const peers = (id: string): readonly string[] => members.ids.filter((other) => other !== id);
    const partitionFrom = (id: string, others: readonly string[]): void =>
      members.trouble(id, { losesFrom: others, losesTo: others });
    return readFromDeposedLeader(
      options,
      (id) => partitionFrom(id, peers(id)),
      (id) => partitionFrom(id, []),
    );
  },
  /**
   * Reads from the followers as soon as the leader is killed. The new leader must not respond before it has caught up.
   */
  async 'new leader'({ members, findings, readFrom, awaitWrite }) {
    const id = await members.leader();
    await awaitWrite();
    const peers = members.ids.filter((other) => other !== id);
    await Promise.all([
      injectFault('kill', { members, id, durationMs: 900 }, findings),
      ...peers.map((other) => readFrom(other, 1000)),
    ]);
  },
  /** Kills the leader twice while commands are in flight. Clients retry, and each command must execute exactly once. */
  async 'lost responses'({ members, findings }) {
    for (let kills = 0; kills < 2; kills += 1)
      await injectFault('kill', { members, id: await members.leader(), durationMs: 300 }, findings);
  },
};
