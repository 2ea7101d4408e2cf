import type { ChildProcess } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { connectLog } from '@synod/log';
import { thousands } from '@synod/tla';
import { type Contestant, type Server, startCluster, stopCluster } from '../log/contestant.js';
import { type Finding, verdict } from '../log/log-table.js';
import { startLoad } from '../log/measure-load.js';
import { tlsOptions } from '../sides/stops-and-certificates.js';

/** The longest times that requests took, in milliseconds: before members wrote their state down, and meanwhile. */
export interface SnapshotFigures {
  readonly keys: number;
  /** The time that all members needed, one after the other, for both of their snapshots, in seconds. */
  readonly seconds: number;
  readonly before: Longest;
  readonly during: Longest;
}

interface Longest {
  readonly get: number;
  readonly put: number;
  /** The longest that a member stood still, and that it worked meanwhile: for the rest it waited, mostly for a processor. */
  readonly stop: number;
  readonly work: number;
  /** The longest that the client stood still, for whatever reason: it cannot tell how long its requests took then. */
  readonly client: number;
}

/** Something that took so long: a request, or a stop. */
interface Took {
  readonly what: string;
  readonly begun: number;
  readonly time: number;
  /** The part of a stop in which the process worked. */
  readonly work: number;
}

export interface SnapshotPlan {
  readonly keys: number;
  /** Requests are sent for twice as many seconds before any of them count, and for as long before the snapshot. */
  readonly warmUp: number;
  readonly folder: string;
  readonly certificates: string | undefined;
  readonly signal: AbortSignal;
}

/** No request should take longer while a snapshot is written, in milliseconds. */
const longestStop = 50;

/** A read and a put begin every so many seconds: often enough to notice such a stop, and too seldom to cause one. */
const pause = 0.02;

/** Each member writes so many: the second one takes the place of a large file, which goes off the disk. */
const snapshotsEach = 2;

/** Fills a store, has all members write it down, and reads and writes keys meanwhile. */
export async function measureSnapshot(
  synod: Contestant,
  { keys, warmUp, folder, certificates, signal }: SnapshotPlan,
  tell: (text: string) => void,
): Promise<SnapshotFigures> {
  tell(`synod: ${thousands(keys)} keys, and a snapshot of them`);
  const cluster = await startCluster(synod, await mkdtemp(join(folder, 'snapshot-')), signal);
  const { servers, leader } = cluster;
  let probing: ChildProcess | undefined;
  try {
    const filling = startLoad(synod.load, signal, { endpoints: leader.address, fill: keys });
    for await (const line of createInterface({ input: filling.stdout })) tell(line);
    const options = tlsOptions(certificates);
    const probes = startLoad(synod.load, signal, { endpoints: leader.address, probe: pause });
    probing = probes;
    const took: Took[] = [];
    createInterface({ input: probes.stdout }).on('line', (line) => took.push(readTook(line)));
    while (took.length === 0) await sleep(100);
    const calm = 2000 * warmUp;
    await sleep(2 * calm);
    const begun = Date.now();
    // As they do by themselves, they write one after the other.
    for (const server of Array.from({ length: snapshotsEach }, () => servers).flat()) {
      const earlier = await snapshotOf(server, options);
      server.process.kill('SIGUSR2');
      while ((await snapshotOf(server, options)) === earlier) await sleep(100);
    }
    const written = Date.now();
    // The last of the old ones goes off the disk meanwhile.
    await sleep(1000);
    const ended = Date.now();
    // Requests that have begun until then are answered.
    await sleep(1000);
    const stops = servers.flatMap(({ log }) => stopsIn(log));
    const before = longestWithin(took, stops, begun - calm, begun);
    const during = longestWithin(took, stops, begun, ended);
    return { keys, seconds: (written - begun) / 1000, before, during };
  } finally {
    probing?.kill('SIGKILL');
    await stopCluster(cluster);
  }
}

function readTook(line: string): Took {
  const [what = '', begun, time, work = 0] = line.split(' ');
  return { what, begun: Number(begun), time: Number(time), work: Number(work) };
}

/** The stops that a member has written into its log. */
function stopsIn(log: string): readonly Took[] {
  const lines = readFileSync(log, 'utf8').split('\n');
  return lines.filter((line) => line.startsWith('stop ')).map(readTook);
}

export function longestWithin(
  took: readonly Took[],
  stops: readonly Took[],
  from: number,
  to: number,
): Longest {
  const longest = (all: readonly Took[], what: string): number =>
    all.reduce(
      (most, one) =>
        one.what === what && one.begun >= from && one.begun < to ? Math.max(most, one.time) : most,
      0,
    );
  return {
    get: longest(took, 'get'),
    put: longest(took, 'put'),
    stop: longest(stops, 'stop'),
    work: longest(
      stops.map((stop) => ({ ...stop, time: stop.work })),
      'stop',
    ),
    client: longest(took, 'stop'),
  };
}

/** The slots that are in the latest snapshot of a member. */
async function snapshotOf({ address }: Server, options: ReturnType<typeof tlsOptions>): Promise<number> {
  const client = await connectLog(address, options);
  try {
    return (await client.status()).snapshot;
  } finally {
    await client.close();
  }
}

/** The sentence about the snapshot. */
export function snapshotText({ keys, seconds, before, during }: SnapshotFigures): Finding {
  const met = Math.max(during.get, during.put) <= longestStop;
  return {
    met,
    text: `While three members write down ${thousands(keys)} keys twice, one after the other (${seconds.toFixed(1)} s), the slowest request takes ${times(during)}; before that, ${times(before)}. Wanted: at most ${longestStop} ms, ${verdict(met)}. Meanwhile ${stopText(during)}; before that, ${stopText(before)}.`,
  };
}

const times = ({ get, put }: Longest): string =>
  `${get.toFixed(0)} ms to read, ${put.toFixed(0)} ms to write`;

const stopText = ({ stop, work, client }: Longest): string =>
  `members stood still for at most ${stop.toFixed(0)} ms, in which they worked for at most ${work.toFixed(0)} ms, and their client for ${client.toFixed(0)} ms`;
