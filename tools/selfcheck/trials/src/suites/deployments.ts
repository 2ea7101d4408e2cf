import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { backUp } from '@synod/services';
import { randomNumbers } from '@synod/spec/internal';
import { counted, thousands } from '@synod/tla/internal';
import {
  countFault,
  createFindings,
  ensureEmptyDirectory,
  eventually,
  type FaultTestOptions,
  type FaultTestResult,
  formatReport,
  freePorts,
  type Processes,
  startProcess,
  superviseProcesses,
} from '@synod/trace/faults/internal';
import {
  type DeploymentContext,
  deployments,
  faultyDeployments,
  fullStops,
  nextVersion,
  restart,
} from '../faults/deployments.js';
import { journalProblem, type Payments, type Release, startPayments } from '../workload/journal.js';
import type { DeploymentReport, DeploymentTask } from './deployment-member.js';

const timeoutMs = 60_000;
const firstRelease: Release = { machineVersion: 1, wording: 'declined', bonus: 0 };

/** The number of further commands that must be acknowledged before each check. */
const commandsPerCheck = 100;

/** The journal grows with each round, and with it the time that a round takes. */
const fullStopsPerCluster = 10;

/** A faulty release reaches `count` members of a cluster. Short runs leave out the partial deployment, to save time. */
const faultScopes = [
  { count: 1, size: 1 },
  { count: 1, size: 3 },
  { count: 3, size: 3 },
];

interface Run extends FaultTestOptions {
  readonly findings: ReturnType<typeof createFindings>;
  acknowledged: number;
}

interface ClusterSetup extends Pick<DeploymentTask, 'mayDiffer'> {
  readonly folder: string;
  readonly size: number;
  readonly seed?: number;
}

interface Cluster extends DeploymentContext {
  readonly payments: Payments;
  readonly begin: (step: string, deployment: string) => void;
}

interface Members extends Processes<Release> {
  readonly ids: readonly string[];
  readonly addresses: readonly string[];
  readonly ask: (id: string) => Promise<DeploymentReport | undefined>;
}

/**
 * Runs `selfcheck deployments`: each round deploys another release of an application under load. No acknowledged
 * command may change or be lost, and no member may report a divergence. Faulty releases follow, in clusters of their own.
 * With `onlyFullStops`, each round is a full stop, and no faulty releases follow.
 */
export async function runDeploymentTest(
  options: FaultTestOptions & { readonly rounds: number; readonly onlyFullStops?: boolean | undefined },
): Promise<FaultTestResult> {
  const { folder, rounds, seed, signal, onlyFullStops = false } = options;
  ensureEmptyDirectory(folder);
  const findings = createFindings();
  const run: Run = { ...options, findings, acknowledged: 0 };
  const kinds = Object.entries(onlyFullStops ? fullStops : deployments);
  const roundsPerCluster = onlyFullStops ? fullStopsPerCluster : rounds;
  let completed = 0;
  const deployRounds = async (context: Cluster): Promise<void> => {
    const end = Math.min(rounds, completed + roundsPerCluster);
    const { ids, random, verify, begin } = context;
    for (let release = firstRelease; completed < end && !signal.aborted; completed += 1) {
      const [name, deploy] = kinds[completed % kinds.length] as (typeof kinds)[number];
      begin(`round ${completed + 1}`, name);
      const first = Math.floor(random() * ids.length);
      release = await deploy({ ...context, ids: [...ids.slice(first), ...ids.slice(0, first)] }, release);
      await verify(release);
    }
  };
  for (let from = 0; from === completed && from < rounds; from += roundsPerCluster) {
    if (signal.aborted || findings.failures.length > 0) break;
    const setup = { folder: join(folder, `from-round-${from + 1}`), size: 3, mayDiffer: false };
    await withCluster(run, { ...setup, seed: seed + from }, deployRounds);
  }
  const isShort = rounds <= kinds.length;
  const scopes = faultScopes.filter(({ count, size }) => count === size || !isShort);
  // These clusters spend much of their time waiting for elections, so they run together.
  if (completed === rounds && !onlyFullStops)
    await Promise.all(scopes.map((scope) => deployFaults(run, scope, isShort)));
  return formatReport({
    title: `${counted(completed, 'round')}, seed ${seed}`,
    lines: [
      ['deployments', Array.from(findings.faults, ([name, count]) => `${name} ${count}`).join(', ')],
      ['commands', `${thousands(run.acknowledged)} acknowledged`],
    ],
    interrupted:
      completed < rounds || signal.aborted
        ? `${completed} of ${counted(rounds, 'round')} completed`
        : undefined,
    isIncomplete: completed === 0,
    folder,
    ...findings,
  });
}

function deployFaults(
  run: Run,
  { count, size }: (typeof faultScopes)[number],
  isShort: boolean,
): Promise<void> {
  const folder = join(run.folder, `faulty-${count}-of-${size}`);
  return withCluster(run, { folder, size, mayDiffer: true }, async (context) => {
    const { members, ids, payments, until, verify, begin } = context;
    // Without an ordinary snapshot, a member would replay its whole log and never depend on `restore`.
    for (const id of ids) members.tell(id, 'snapshot');
    for (const id of ids) await until(id, 'takes no snapshot', ({ snapshot }) => snapshot > 0);
    for (const load of ['idle', 'under load'])
      for (const [name, deploy] of Object.entries(faultyDeployments)) {
        if (run.signal.aborted) return;
        // They are found and recovered like the forgotten field, which does run under load.
        if (isShort && load !== 'idle' && name.startsWith('swapped columns')) continue;
        begin(`${count} of ${counted(size, 'member')}, ${load}`, name);
        const work = (): Promise<void> => deploy(context, ids.slice(0, count), firstRelease);
        await (load === 'idle' ? payments.whileIdle(work) : work());
        await verify(firstRelease);
      }
    // The same deployment without its fault needs no operator.
    begin(counted(size, 'member'), 'corrected version');
    await restart(context, ids, nextVersion(firstRelease));
    await verify(nextVersion(firstRelease));
  });
}

/** Runs deployments on a new cluster under load, and records what fails. */
async function withCluster(
  run: Run,
  setup: ClusterSetup,
  work: (cluster: Cluster) => Promise<void>,
): Promise<void> {
  const { findings, progress } = run;
  const { seed = run.seed } = setup;
  const members = await createMembers(setup);
  const { ids } = members;
  let payments: Payments | undefined;
  let current = 'the first start';
  const begin: Cluster['begin'] = (step, deployment) => {
    current = `${step}: ${deployment}`;
    progress(current);
    countFault(findings, deployment);
  };
  try {
    await Promise.all(ids.map((id) => members.start(id)));
    // The clusters for faulty releases share the CPU, so each gets a lighter load.
    payments = await startPayments(members.addresses, timeoutMs, setup.mayDiffer ? 40 : 1);
    const checks = createChecks(members, payments, join(setup.folder, 'backup'));
    await checks.verify(firstRelease);
    await work({ members, ids, random: randomNumbers(seed), timeoutMs, payments, begin, ...checks });
  } catch (error) {
    findings.failures.push(`${current}: ${error instanceof Error ? error.message : String(error)}`);
  } finally {
    await payments?.stop();
    await members.stop();
  }
  findings.failures.push(...members.failures);
  run.acknowledged += payments?.acknowledged.size ?? 0;
}

async function createMembers({ folder, size, mayDiffer }: ClusterSetup): Promise<Members> {
  const ids = Array.from({ length: size }, (_, i) => `a${i + 1}`);
  const ports = await freePorts(ids.length);
  const members = Object.fromEntries(ids.map((id, i) => [id, `127.0.0.1:${ports[i]}`]));
  const waiting = new Map<string, (report: DeploymentReport | undefined) => void>();
  const processes = superviseProcesses<Release>((id, release = firstRelease) => {
    const task: DeploymentTask = { id, members, data: join(folder, id), release, mayDiffer };
    const child = startProcess(new URL('./deployment-member.js', import.meta.url), task);
    child.onSaid = (line) => {
      if (line.startsWith('{')) waiting.get(id)?.(JSON.parse(line) as DeploymentReport);
    };
    void child.exited.then(() => waiting.get(id)?.(undefined));
    return child;
  });
  return {
    ...processes,
    ids,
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

function createChecks(
  members: Members,
  payments: Payments,
  backupFile: string,
): Pick<DeploymentContext, 'verify' | 'until'> {
  const expectSoon = async <T>(failure: string, poll: () => Promise<T | undefined>): Promise<T> => {
    const value = await eventually(() => {
      if (members.failures.length > 0) throw new Error('a member has exited.');
      return poll();
    }, timeoutMs);
    if (value === undefined) throw new Error(failure);
    return value;
  };
  const until: DeploymentContext['until'] = async (id, failure, isMet) => {
    await expectSoon(`${id} ${failure}.`, async () => {
      const report = await members.ask(id);
      return report && isMet(report) ? report : undefined;
    });
  };
  const verify: DeploymentContext['verify'] = async ({ machineVersion }) => {
    const target = payments.acknowledged.size + commandsPerCheck;
    await expectSoon(
      'no commands are acknowledged.',
      async () => payments.acknowledged.size >= target || undefined,
    );
    // A backup makes the members compare their states.
    await expectSoon('backups fail.', () => backUp(members.addresses, backupFile).catch(() => undefined));
    const acknowledged = new Map(payments.acknowledged);
    for (const id of members.ids) {
      const journal = await expectSoon(`${id} serves no reads under version ${machineVersion}.`, async () => {
        const report = await members.ask(id);
        if (report?.unconfirmed !== undefined)
          throw new Error(`${id} doubts its state: ${report.unconfirmed}.`);
        return report?.machineVersion === machineVersion ? report.journal : undefined;
      });
      const problem = journalProblem(journal, acknowledged);
      if (problem !== undefined) throw new Error(`on ${id}, ${problem}.`);
    }
  };
  return { verify, until };
}
