import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { randomNumbers } from '@synod/spec/internal';
import { counted, thousands } from '@synod/tla/internal';
import {
  countFault,
  createFindings,
  ensureEmptyDirectory,
  type FaultTestOptions,
  type FaultTestResult,
  type Findings,
  formatReport,
  hasPassed,
  withCheckedMembers,
} from '@synod/trace/faults/internal';
import { colours, plainTable } from '@synod/trace/internal';
import { createTestCluster, type TestCluster } from '../cluster.js';
import { injectRandomFaults } from '../faults/nemesis.js';
import { type Scenario, scenarios } from '../faults/scenarios.js';
import { type Clients, openClients, runWorkload } from '../workload/clients.js';

export interface ServicesTestOptions extends FaultTestOptions {
  /** The number of rounds. The first uses `seed`, the second `seed + 1`, and so on. */
  readonly rounds: number;
  /** Whether to keep the files even if the test passes. */
  readonly keep: boolean;
}

/** Start a new cluster after this many rounds, because a restarting member reads its whole trace. */
const maxRoundsPerCluster = 20;

/** Every second round runs a scripted scenario, in this order. */
const scenarioOrder: readonly Scenario[] = [
  'paused leader',
  'new leader',
  'partitioned leader',
  'lost responses',
];

/**
 * Runs `selfcheck services`: in each round, clients use all services while faults are injected. Checks the
 * clients' histories and the members' traces, and stops after the first cluster that does not pass.
 */
export async function runServicesTest(options: ServicesTestOptions): Promise<FaultTestResult> {
  const { folder, rounds: requestedRounds, seed, keep, signal } = options;
  ensureEmptyDirectory(folder);
  const startedAt = performance.now();
  const findings = createFindings();
  let rounds = 0;
  // The number of rounds that were complete when the last cluster started.
  let roundsBeforeCluster = 0;
  while (rounds < requestedRounds && hasPassed(findings) && !signal.aborted) {
    roundsBeforeCluster = rounds;
    const dir = join(folder, `from-${seed + rounds}`);
    rounds += await runCluster(
      { ...options, folder: dir, seed: seed + rounds, rounds: requestedRounds - rounds },
      findings,
    );
    if (hasPassed(findings) && !keep) rmSync(dir, { recursive: true, force: true });
  }
  const rows = Array.from(findings.services, ([name, { operations, unknown }]) => [
    name,
    thousands(operations),
    thousands(unknown),
  ]);
  return formatReport({
    title: `${counted(rounds, 'round')}, seed ${seed}`,
    lines: [
      ['faults', Array.from(findings.faults, ([name, count]) => `${name} ${thousands(count)}`).join(', ')],
      ['max latency', `${(findings.maxWriteLatencyMs / 1000).toFixed(2)} s for a write`],
      ['members', `${thousands(findings.events)} steps validated against ReplicatedLog.tla`],
      ['time', `${((performance.now() - startedAt) / 1000).toFixed(0)} s`],
    ],
    table: plainTable(['service', 'operations', 'outcome unknown'], rows, colours(false)),
    interrupted:
      rounds < requestedRounds ? `${rounds} of ${counted(requestedRounds, 'round')} completed` : undefined,
    isIncomplete: rounds === 0,
    folder,
    ...findings,
    advice: [
      `To repeat the same faults: npm run selfcheck -- services --rounds ${rounds - roundsBeforeCluster} --seed ${seed + roundsBeforeCluster}`,
      'Run "synod history" on a saved store, variable or lock history for details.',
    ],
  });
}

/**
 * Starts a cluster and runs up to `maxRoundsPerCluster` rounds on it.
 *
 * @returns the number of rounds completed
 */
async function runCluster(options: ServicesTestOptions, findings: Findings): Promise<number> {
  const { folder, rounds, seed, signal, progress } = options;
  let completed = 0;
  // Snapshot often and retain few log entries, so that restarted members must install snapshots.
  const frequentSnapshots = { snapshotEvery: 65_536, kept: 20 };
  const members = await createTestCluster({ folder, program: 'faulty store', ...frequentSnapshots });
  await withCheckedMembers(members, { findings, progress }, async () => {
    const clients = await openClients(members);
    const shouldStop = (): boolean => signal.aborted || !hasPassed(findings) || members.failures.length > 0;
    for (; completed < Math.min(rounds, maxRoundsPerCluster) && !shouldStop(); completed += 1) {
      progress(`round ${completed + 1}, ${rounds - completed - 1} remaining`);
      await runRound({ folder, members, clients, seed: seed + completed }, findings);
    }
    await clients.close();
  });
  return completed;
}

interface Round {
  readonly folder: string;
  readonly members: TestCluster;
  readonly clients: Clients;
  readonly seed: number;
}

/** Runs one round. Its seed alone determines its faults. */
async function runRound({ folder, members, clients, seed }: Round, findings: Findings): Promise<void> {
  const scenario = seed % 2 === 0 ? scenarioOrder[(seed / 2) % scenarioOrder.length] : undefined;
  const dir = join(folder, `round-${seed}`);
  await runWorkload(
    { clients, members, seed, historyDir: dir },
    async (workload) => {
      if (scenario === undefined) return injectRandomFaults(members, randomNumbers(seed), findings);
      countFault(findings, scenario);
      await scenarios[scenario]({ ...workload, members, findings });
    },
    findings,
  );
}
