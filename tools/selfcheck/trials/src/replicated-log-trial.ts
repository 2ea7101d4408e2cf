import { setTimeout as delay } from 'node:timers/promises';
import { LogError } from '@synod/log';
import { randomNumbers } from '@synod/spec';
import { thousands } from '@synod/tla';
import { disturbUntil } from './cluster-faults.js';
import { type Answers, tryMembers } from './judge-members.js';
import type { Members } from './trial-members.js';
import { noFindings, resultOf, type TrialOptions, type TrialResult } from './trial-report.js';
import { emptyFolder } from './watched-processes.js';

export interface LogTrialOptions extends TrialOptions {
  readonly nodes: number;
  /** The number of commands that are to be acknowledged. */
  readonly commands: number;
}

/** The number of clients that propose at the same time. */
const clients = 256;

/**
 * `synod cluster --log`: clients propose commands while members are killed and come back. Then all members must have one log,
 * with every acknowledged command at its index.
 */
export async function tryLog(options: LogTrialOptions): Promise<TrialResult> {
  const { host, folder, nodes, commands, seed } = options;
  emptyFolder(folder);
  const findings = noFindings();
  const { failures } = findings;
  let [answers, seconds] = [noAnswers, 0];
  // Members take many snapshots, and send them to those that come back.
  const often = { snapshotEvery: 131_072, kept: 5 };
  const { length, traces } = await tryMembers(
    { host, folder, program: 'log', count: nodes, ...often },
    findings,
    async (members) => {
      const began = performance.now();
      const enough = new AbortController();
      const disturbed = disturbUntil(enough.signal, members, randomNumbers(seed), findings);
      try {
        answers = await propose(members, options);
      } finally {
        enough.abort();
      }
      seconds = (performance.now() - began) / 1000;
      await disturbed;
      return answers;
    },
  );
  const { executed, refused, unknown } = answers;
  const times = (fault: string): string => thousands(findings.faults.get(fault) ?? 0);
  const rate = thousands(Math.round(executed.size / seconds));
  const equal =
    failures.length === 0 ? 'the same on every member, each acknowledged one at its index' : 'see below';
  const conform = traces.failure === undefined ? 'conform' : 'do not conform';
  return resultOf({
    title: `${thousands(executed.size)} commands, seed ${seed}`,
    lines: [
      [
        'members',
        `${times('kill')} times one was killed and came back, ${times('pause')} times one stood still`,
      ],
      [
        'clients',
        `${thousands(refused.size)} commands were refused, and of ${thousands(unknown)} nobody could tell; ${rate} a second were executed`,
      ],
      ['log', `${thousands(length)} commands, ${equal}`],
      [
        'traces',
        `${thousands(traces.events)} events ${conform} to ReplicatedLog.tla, checked in ${traces.seconds.toFixed(1)} s`,
      ],
      ['time', `${seconds.toFixed(0)} s`],
    ],
    stopped:
      executed.size < commands
        ? `${thousands(executed.size)} of ${thousands(commands)} commands were executed`
        : undefined,
    folder,
    ...findings,
  });
}

interface LogAnswers extends Answers {
  /** The number of commands of which nobody could tell. */
  readonly unknown: number;
}

const noAnswers: LogAnswers = { executed: new Map(), refused: new Set(), unknown: 0 };

/** Lets clients propose commands at all members, until enough of them are acknowledged, or a member has ended by itself. */
async function propose(
  members: Members,
  { commands, signal, progress }: LogTrialOptions,
): Promise<LogAnswers> {
  const { ids } = members;
  const executed = new Map<string, number>();
  const refused = new Set<string>();
  let [begun, unknown] = [0, 0];
  const one = async (): Promise<void> => {
    // A client asks one member after the other, and never waits for one that is down.
    while (executed.size < commands && !signal.aborted && members.failures.length === 0) {
      begun += 1;
      const command = `c${begun}`;
      const client = await members.client(ids[begun % ids.length] ?? '');
      try {
        if (client !== undefined) {
          executed.set(command, await client.propose(command));
          progress(`${executed.size} of ${commands} commands`);
          continue;
        }
      } catch (error) {
        if (!(error instanceof LogError)) throw error;
        if (error.code === 'not-executed') refused.add(command);
        else unknown += 1;
      }
      await delay(20);
    }
  };
  await Promise.all(Array.from({ length: clients }, one));
  return { executed, refused, unknown };
}
