import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { backUp } from '@synod/services';
import { randomNumbers } from '@synod/spec';
import { counted, thousands } from '@synod/tla';
import { deployments } from '../faults/deployments.js';
import { ensureEmptyDirectory, eventually, type Processes, superviseProcesses } from '../processes.js';
import {
  countFault,
  createFindings,
  type FaultTestOptions,
  type FaultTestResult,
  formatReport,
} from '../report.js';
import { journalProblem, type Payments, type Release, startPayments } from '../workload/journal.js';
import type { DeploymentReport, DeploymentTask } from './deployment-member.js';

const ids = ['a1', 'a2', 'a3'];
const timeoutMs = 60_000;
const firstRelease: Release = { machineVersion: 1, wording: 'declined', bonus: 0 };

/** The number of further commands that must be acknowledged before each check. */
const commandsPerCheck = 100;

interface Members extends Processes<Release> {
  readonly addresses: readonly string[];
  readonly ask: (id: string) => Promise<DeploymentReport | undefined>;
}

/**
 * Runs `synod cluster --deployments`: each round deploys another release of an application under load. No acknowledged
 * command may change or be lost, and no member may report a divergence.
 */
export async function runDeploymentTest(
  options: FaultTestOptions & { readonly rounds: number },
): Promise<FaultTestResult> {
  const { folder, rounds, seed, signal, progress } = options;
  ensureEmptyDirectory(folder);
  const findings = createFindings();
  const random = randomNumbers(seed);
  const members = await createMembers(options);
  const kinds = Object.entries(deployments);
  let payments: Payments | undefined;
  let release = firstRelease;
  let completed = 0;
  try {
    await Promise.all(ids.map((id) => members.start(id)));
    payments = await startPayments(members.addresses, timeoutMs);
    const verify = createVerifier(members, payments, join(folder, 'backup'));
    await verify(release);
    for (; completed < rounds && !signal.aborted; completed += 1) {
      const [name, deploy] = kinds[completed % kinds.length] as (typeof kinds)[number];
      progress(`round ${completed + 1}: ${name}`);
      countFault(findings, name);
      const first = Math.floor(random() * ids.length);
      const order = [...ids.slice(first), ...ids.slice(0, first)];
      release = await deploy({ members, ids: order, random, timeoutMs, verify }, release);
      await verify(release);
    }
  } catch (error) {
    findings.failures.push(
      `round ${completed + 1}: ${error instanceof Error ? error.message : String(error)}`,
    );
  } finally {
    await payments?.stop();
    await members.stop();
  }
  findings.failures.push(...members.failures);
  return formatReport({
    title: `${counted(completed, 'round')}, seed ${seed}`,
    lines: [
      ['deployments', Array.from(findings.faults, ([name, count]) => `${name} ${count}`).join(', ')],
      ['commands', `${thousands(payments?.acknowledged.size ?? 0)} acknowledged`],
    ],
    interrupted: completed < rounds ? `${completed} of ${counted(rounds, 'round')} completed` : undefined,
    isIncomplete: completed === 0,
    folder,
    ...findings,
  });
}

async function createMembers({ host, folder }: FaultTestOptions): Promise<Members> {
  const ports = await host.freePorts(ids.length);
  const members = Object.fromEntries(ids.map((id, i) => [id, `127.0.0.1:${ports[i]}`]));
  const waiting = new Map<string, (report: DeploymentReport | undefined) => void>();
  const processes = superviseProcesses<Release>(host, (id, release = firstRelease) => {
    const task: DeploymentTask = { id, members, data: join(folder, id), release };
    const child = host.startProcess(new URL('./deployment-member.js', import.meta.url), task);
    child.onSaid = (line) => {
      if (line.startsWith('{')) waiting.get(id)?.(JSON.parse(line) as DeploymentReport);
    };
    void child.exited.then(() => waiting.get(id)?.(undefined));
    return child;
  });
  return {
    ...processes,
    addresses: Object.values(members),
    ask(id) {
      const answer = new Promise<DeploymentReport | undefined>((resolve) => {
        waiting.set(id, resolve);
      });
      processes.tell(id, 'report');
      return Promise.race([answer, delay(timeoutMs, undefined, { ref: false })]);
    },
  };
}

function createVerifier(
  members: Members,
  payments: Payments,
  backupFile: string,
): (release: Release) => Promise<void> {
  const expectSoon = async <T>(failure: string, poll: () => Promise<T | undefined>): Promise<T> => {
    const value = await eventually(() => {
      if (members.failures.length > 0) throw new Error('a member has exited.');
      return poll();
    }, timeoutMs);
    if (value === undefined) throw new Error(failure);
    return value;
  };
  return async ({ machineVersion }) => {
    const target = payments.acknowledged.size + commandsPerCheck;
    await expectSoon(
      'no commands are acknowledged.',
      async () => payments.acknowledged.size >= target || undefined,
    );
    // A backup makes the members compare their states.
    await expectSoon('backups fail.', () => backUp(members.addresses, backupFile).catch(() => undefined));
    const acknowledged = new Map(payments.acknowledged);
    for (const id of ids) {
      const journal = await expectSoon(`${id} serves no reads under version ${machineVersion}.`, async () => {
        const report = await members.ask(id);
        return report?.machineVersion === machineVersion ? report.journal : undefined;
      });
      const problem = journalProblem(journal, acknowledged);
      if (problem !== undefined) throw new Error(`on ${id}, ${problem}.`);
    }
  };
}
