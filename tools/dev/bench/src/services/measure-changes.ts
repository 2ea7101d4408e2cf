import { once } from 'node:events';
import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Contestant, type Server, startCluster, startServer, stopCluster } from '../log/contestant.js';
import { type Finding, verdict } from '../log/log-table.js';
import { startLoad } from '../log/measure-load.js';
import { summary } from '../measure/measure-process.js';

/** For each time that the leader was told to stop, or stood still, the longest that a write took then, in milliseconds. */
export interface ChangeFigures {
  readonly stopped: readonly number[];
  readonly paused: readonly number[];
}

/** A write: when it began, and when it was answered, in milliseconds. */
export interface Write {
  readonly begun: number;
  readonly answered: number;
}

export interface ChangePlan {
  readonly times: number;
  readonly folder: string;
  readonly signal: AbortSignal;
}

/** The longest that a write should take, in milliseconds. */
const longest = { stopped: 100, paused: 1000 };

/** Writes count that began so long after the change, or before it and had no answer. */
const counted = 500;
/** The members have so long for everything that a change brings with it. */
const rest = 1500;

/** Has the leader stop, and then another one stand still, while a client puts a key every 5 ms. */
export async function measureChanges(
  synod: Contestant,
  { times, folder, signal }: ChangePlan,
  tell: (text: string) => void,
): Promise<ChangeFigures> {
  const cluster = await startCluster(synod, await mkdtemp(join(folder, 'changes-')), signal);
  const servers = [...cluster.servers];
  const load = startLoad(synod.load, signal, {
    endpoints: cluster.leader.address,
    interval: 0.005,
    seconds: 86_400,
  });
  const writes: Write[] = [];
  createInterface({ input: load.stdout }).on('line', (line) => {
    const [, begun = 0, answered = 0] = line.split(' ').map(Number);
    writes.push({ begun, answered });
  });
  /** Waits for a write that began after this time. @throws Error if the client has ended */
  const written = async (after: number): Promise<void> => {
    while (!writes.some(({ begun }) => begun > after)) {
      if (load.exitCode !== null) throw new Error('the client has ended; what it wrote is above');
      await sleep(50, undefined, { signal });
    }
  };
  const change = async (how: 'SIGTERM' | 'SIGSTOP'): Promise<number> => {
    await sleep(rest);
    const at = await leaderAmong(servers, synod, signal);
    const { process: leader, log, address } = servers[at] as Server;
    const gone = how === 'SIGTERM' ? once(leader, 'exit') : undefined;
    const begun = Date.now();
    leader.kill(how);
    await written(begun + counted);
    await sleep(rest);
    if (how === 'SIGSTOP') leader.kill('SIGCONT');
    else {
      await gone;
      const [program = '', ...args] = leader.spawnargs;
      const again = { address, log, process: startServer(log, program, ...args) };
      servers[at] = again;
      // Without it, the next change would leave no majority.
      while (!(await isThere(again, synod))) await sleep(50, undefined, { signal });
    }
    return longestAt(begun, writes.splice(0));
  };
  const figures = { stopped: [] as number[], paused: [] as number[] };
  try {
    await written(0);
    for (let time = 1; time <= times; time += 1) {
      tell(`synod: the leader is stopped and paused, time ${time}`);
      figures.stopped.push(await change('SIGTERM'));
      figures.paused.push(await change('SIGSTOP'));
    }
    return figures;
  } finally {
    load.kill('SIGKILL');
    await stopCluster({ servers });
  }
}

function isThere(server: Server, contestant: Contestant): Promise<boolean> {
  return contestant.leads(server).then(
    () => true,
    () => false,
  );
}

async function leaderAmong(
  servers: readonly Server[],
  contestant: Contestant,
  signal: AbortSignal,
): Promise<number> {
  for (;;) {
    for (const [at, server] of servers.entries())
      if (await contestant.leads(server).catch(() => false)) return at;
    await sleep(50, undefined, { signal });
  }
}

/** The longest that a write took which waited at some time, or began soon after it. */
export function longestAt(time: number, writes: readonly Write[]): number {
  const met = writes.filter(({ begun, answered }) => answered >= time && begun < time + counted);
  return Math.max(0, ...met.map(({ begun, answered }) => answered - begun));
}

/** The sentence about these changes. */
export function changesText({ stopped, paused }: ChangeFigures): Finding {
  const [stop, pause] = [summary(stopped), summary(paused)];
  const met = stop.median < longest.stopped && pause.median < longest.paused;
  const shown = ({ median, least, most }: typeof stop): string =>
    `${median.toFixed(0)} ms (${least.toFixed(0)}–${most.toFixed(0)})`;
  return {
    met,
    text: `When the leader is told to stop, the slowest write takes ${shown(stop)}; when it stands still, ${shown(pause)}. Wanted: under ${longest.stopped} ms and under ${longest.paused} ms, ${verdict(met)}.`,
  };
}
