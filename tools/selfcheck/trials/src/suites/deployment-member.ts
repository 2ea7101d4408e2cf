// Runs one member of a deployment test. The only argument is a `DeploymentTask` as JSON. The process answers each line on
// standard input with a `DeploymentReport`, except that "snapshot" starts one, and "confirm" confirms the state. It exits
// when that input ends.
import { createInterface } from 'node:readline';
import { pinoLog } from '@synod/runtime';
import { replicate } from '@synod/services';
import { type Journal, journalMachine, type Release } from '../workload/journal.js';

export interface DeploymentTask {
  readonly id: string;
  readonly members: Readonly<Record<string, string>>;
  readonly data: string;
  readonly release: Release;
  /** Whether faulty releases run in this cluster, so that members may differ for a while. */
  readonly mayDiffer: boolean;
}

export interface DeploymentReport {
  /** The result of a linearizable read, unless that failed. */
  readonly journal: Journal | undefined;
  readonly machineVersion: number | undefined;
  readonly migrationFailure: string | undefined;
  readonly unconfirmed: string | undefined;
  readonly snapshot: number;
  readonly leader: string | undefined;
}

// Ctrl-C in a terminal signals the whole process group. The parent decides when this process stops.
process.on('SIGINT', () => {});
try {
  await run(JSON.parse(process.argv[2] ?? '') as DeploymentTask);
  process.stdin.pause().unref();
} catch (error) {
  exitWith(`${Object(error).code}: ${String(error)}`);
}

function exitWith(message: string): never {
  console.error(`synod: ${message.replace(/\s*\n\s*/g, ' ')}`);
  process.exit(2);
}

async function run({ id, members, data, release, mayDiffer }: DeploymentTask): Promise<void> {
  const compareEvery = mayDiffer ? 500 : 100;
  const options = { id, members, data, log: await pinoLog(id, 'warn'), check: false, compareEvery };
  const { startFrom } = release;
  const member = await replicate(() => journalMachine(release), {
    ...options,
    ...(startFrom && { startFrom }),
  });
  if (!mayDiffer)
    member.events.on('different', (divergence) =>
      exitWith(`the members differ: ${JSON.stringify(divergence)}`),
    );
  const answer = async (): Promise<void> => {
    const journal = await member.read().catch(() => undefined);
    const { machineVersion, migrationFailure, unconfirmed, snapshot, leader } = member.status();
    console.log(
      JSON.stringify({
        journal,
        machineVersion,
        migrationFailure,
        unconfirmed,
        snapshot,
        leader,
      } satisfies DeploymentReport),
    );
  };
  const stop = (): void => void member.stop().catch(() => {});
  process.on('SIGTERM', stop);
  createInterface(process.stdin)
    .on('line', (line) => {
      if (line === '"snapshot"') member.takeSnapshot();
      // The next report shows whether it has worked.
      else if (line === '"confirm"') member.confirmState().catch(() => {});
      else void answer();
    })
    .on('close', stop);
  console.log(`${id} is ready at ${members[id]}`);
  await member.stopped;
}
