import { setTimeout as delay } from 'node:timers/promises';
import { LogError } from '@synod/log';
import { randomNumbers } from '@synod/spec/internal';
import { counted, thousands } from '@synod/tla/internal';
import { type Outcomes, withCheckedMembers } from './check-members.js';
import { createMembers, type Members } from './members.js';
import { killAndPauseUntil } from './nemesis.js';
import { createFindings, type FaultTestOptions, type FaultTestResult, formatReport } from './report.js';
import { ensureEmptyDirectory } from './supervisor.js';

export interface LogTestOptions extends FaultTestOptions {
  readonly nodes: number;
  /** The number of acknowledged commands after which the test ends. */
  readonly commands: number;
}

/** The number of concurrent clients. */
const clientCount = 256;

/**
 * Runs `synod cluster --log`: clients propose commands while members are killed, paused and restarted. Afterwards all
 * members must have the same log, with every acknowledged command at its index.
 */
export async function runLogTest(options: LogTestOptions): Promise<FaultTestResult> {
  const { folder, nodes, commands, seed, progress } = options;
  ensureEmptyDirectory(folder);
  const findings = createFindings();
  const { failures } = findings;
  let [outcomes, seconds] = [noOutcomes, 0];
  // Snapshot often and retain few log entries, so that restarted members must install snapshots.
  const frequentSnapshots = { snapshotEvery: 131_072, kept: 5 };
  const members = await createMembers({ folder, count: nodes, ...frequentSnapshots });
  const { length, traces } = await withCheckedMembers(members, { findings, progress }, async () => {
    const startedAt = performance.now();
    const stopNemesis = new AbortController();
    const nemesis = killAndPauseUntil(stopNemesis.signal, members, randomNumbers(seed), findings);
    try {
      outcomes = await propose(members, options);
    } finally {
      stopNemesis.abort();
    }
    seconds = (performance.now() - startedAt) / 1000;
    await nemesis;
    return outcomes;
  });
  const { executed, rejected, unknown } = outcomes;
  const faultCount = (fault: string): string => thousands(findings.faults.get(fault) ?? 0);
  const rate = thousands(Math.round(executed.size / seconds));
  const logsVerdict =
    failures.length === 0
      ? 'identical on all members, with every acknowledged command at its index'
      : 'see below';
  const tracesVerdict = traces.failure === undefined ? 'conform' : 'do not conform';
  return formatReport({
    title: `${counted(executed.size, 'command')}, seed ${seed}`,
    lines: [
      ['members', `${faultCount('kill')} killed and restarted, ${faultCount('pause')} paused`],
      [
        'clients',
        `${counted(rejected.size, 'command')} rejected, ${thousands(unknown)} with unknown outcome; ${rate} executed per second`,
      ],
      ['log', `${thousands(length)} commands, ${logsVerdict}`],
      [
        'traces',
        `${thousands(traces.events)} events ${tracesVerdict} to ReplicatedLog.tla, checked in ${traces.seconds.toFixed(1)} s`,
      ],
      ['time', `${seconds.toFixed(0)} s`],
    ],
    interrupted:
      executed.size < commands
        ? `${thousands(executed.size)} of ${thousands(commands)} commands executed`
        : undefined,
    folder,
    ...findings,
  });
}

interface LogOutcomes extends Outcomes {
  /** The number of commands whose outcome is unknown. */
  readonly unknown: number;
}

const noOutcomes: LogOutcomes = { executed: new Map(), rejected: new Set(), unknown: 0 };

/** Sends commands to all members until enough are acknowledged or a member exits unexpectedly. */
async function propose(
  members: Members,
  { commands, signal, progress }: LogTestOptions,
): Promise<LogOutcomes> {
  const { ids } = members;
  const executed = new Map<string, number>();
  const rejected = new Set<string>();
  let [proposed, unknown] = [0, 0];
  const runClient = async (): Promise<void> => {
    // Clients rotate through the members, and never wait for one that is down.
    while (executed.size < commands && !signal.aborted && members.failures.length === 0) {
      proposed += 1;
      const command = `c${proposed}`;
      const client = await members.client(ids[proposed % ids.length] ?? '');
      try {
        if (client !== undefined) {
          executed.set(command, await client.propose(command));
          progress(`${executed.size} of ${commands} commands`);
          continue;
        }
      } catch (error) {
        if (!(error instanceof LogError)) throw error;
        if (error.code === 'not-executed') rejected.add(command);
        else unknown += 1;
      }
      await delay(20);
    }
  };
  await Promise.all(Array.from({ length: clientCount }, runClient));
  return { executed, rejected, unknown };
}
