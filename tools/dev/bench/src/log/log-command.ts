import { tmpdir } from 'node:os';
import { Command, InvalidArgumentError } from 'commander';
import { logMarks, type Marks } from '../output/performance-page.js';
import type { Contestant } from './contestant.js';
import { findEtcd } from './etcd-contestant.js';
import { type Finding, type Goals, loadHeads, loadRow, outageText, protocolRow } from './log-table.js';
import { inFolder, report, tell } from './print-report.js';
import { runLog, type Work } from './run-log.js';
import { synod } from './synod-contestant.js';

/** The options of all commands that measure servers beside etcd. */
export interface ServerOptions {
  readonly clients: readonly number[];
  readonly runs: number;
  readonly seconds: number;
  readonly warmUp: number;
  readonly folder: string;
  readonly etcd: boolean;
  readonly json?: string;
  readonly write: boolean;
}

const number = (text: string): number => {
  const value = Number(text);
  if (!(value > 0 && value < 10_000)) throw new InvalidArgumentError('it is a number above 0.');
  return value;
};

export const count = (text: string): number => {
  if (!/^[1-9]\d{0,3}$/.test(text)) throw new InvalidArgumentError('it is a whole number from 1 to 9999.');
  return Number(text);
};

const counts = (text: string): readonly number[] => text.split(',').map(count);

/** A command that measures three members of ours beside three servers of etcd. */
export function serverCommand(name: string, description: string, warmUp: number): Command {
  return new Command(name)
    .description(`${description} beside three servers of etcd, turn about.`)
    .option('--clients <list>', 'numbers of clients', counts, [1, 16, 64, 256])
    .option('--runs <n>', 'how often everything is measured', count, 3)
    .option('--seconds <n>', 'the time that counts, of each measurement', number, 4)
    .option('--warm-up <n>', 'the seconds before it, in which Node compiles code', number, warmUp)
    .option('--folder <folder>', 'a folder on the disk to measure with', tmpdir())
    .option('--etcd', 'beside etcd, where Go can build it', true)
    .option('--no-etcd', 'Synod alone')
    .option('--json <file>', 'also as JSON, with every run')
    .option('--write', 'put the table into docs/performance.md', false)
    .exitOverride();
}

export const logGoals: Goals = {
  loads: {
    put: [
      [64, 3],
      [16, 2],
      [1, 0.9],
    ],
    get: [],
  },
  outage: 1,
};

/** The command `bench log`. @param root the folder of the repository */
export function logCommand(root: string): Command {
  const heads = loadHeads(['commands a second', 'a command'], ['puts a second', 'a put']);
  return serverCommand('log', 'Measures three members of a replicated log', 2).action(
    async (options: ServerOptions) => {
      const works = options.clients.map((clients) => ({ name: String(clients), clients }));
      const table = { heads, goals: logGoals, marks: logMarks, works };
      process.exitCode = await benchServers(root, options, table, () => ({ synod }));
    },
  );
}

/** Everything that a table has before anything is measured. */
interface ServerTable {
  readonly heads: readonly string[];
  readonly goals: Goals;
  readonly marks: Marks;
  readonly works: readonly Work[];
}

/** Our servers, and what is measured of them alone after the loads. */
interface OwnServers {
  readonly synod: Contestant;
  readonly certificates?: string | undefined;
  /** The same servers for the clients of etcd. */
  readonly forClientsOf?: (etcd: Contestant) => Contestant;
  readonly alone?: () => Promise<{ readonly findings: readonly Finding[]; readonly more: object }>;
}

/** Measures all loads, and tells what came of it. @returns the exit code: 1 if something that is wanted is not met */
export async function benchServers(
  root: string,
  { etcd: beside, folder: parent, json, write, clients: _, ...plan }: ServerOptions,
  { heads, goals, marks, works }: ServerTable,
  start: (folder: string, signal: AbortSignal) => OwnServers | Promise<OwnServers>,
): Promise<number> {
  const [results, measured] = await inFolder(parent, async (folder, signal) => {
    const { synod: ours, certificates, forClientsOf, alone } = await start(folder, signal);
    const etcd = beside ? findEtcd(tell, certificates) : [];
    const contestants = [ours, ...etcd, ...etcd.flatMap((one) => forClientsOf?.(one) ?? [])];
    const runs = await runLog(contestants, { ...plan, works, folder, signal }, tell);
    return [runs, await alone?.()] as const;
  });
  const own = results.find(({ name }) => name === 'synod') as (typeof results)[number];
  const other = results.find(({ name }) => name === 'etcd');
  const rows = works.map((work) => loadRow(work, goals, own, other));
  const through = results.find(({ name }) => name === 'synod-etcd');
  if (through !== undefined) rows.push(...works.map((work) => protocolRow(work, through, other)));
  const findings = [outageText(own, other, goals, through), ...(measured?.findings ?? [])];
  const text = findings.map((finding) => finding.text).join('\n\n');
  await report({ heads, rows, text, results, more: measured?.more ?? {} }, { json, write, root, marks });
  return [...findings, ...rows].every(({ met }) => met !== false) ? 0 : 1;
}
