import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { resolve as absolute, join } from 'node:path';
import type { logText, NodeLogLine } from '@synod/runtime';
import type { ElectionSettings, StoreSettings } from '@synod/services';
import { untilInterrupted } from '@synod/signals/internal';
import { InputError } from '@synod/tla';
import { writeCluster } from '../local/nodes.js';
import { listen } from '../local/ports.js';
import { type Child, startProcess, stopChildren } from '../local/processes.js';
import { withUserErrors } from '../user-errors.js';
import type { ServeCommandOptions, ServerOptions } from './command.js';

type DevOptions = Pick<ServeCommandOptions, 'data' | 'logLevel' | 'program' | 'etcd' | 'etcdProgress'> &
  Pick<ServerOptions, 'logFormat'> & { readonly settings: StoreSettings & ElectionSettings };

/** A line of a member's log, as JSON has it. */
type Line = Readonly<Record<string, string | number>>;

/**
 * `synod serve --dev`: three members of a store on this machine, each a process of its own, until somebody interrupts it.
 * It starts none of them again, so that one can try what happens.
 */
export function runDev(options: DevOptions): Promise<0> {
  const { data } = options;
  return withUserErrors(() =>
    untilInterrupted(async (signal) => {
      const folder = data ?? mkdtempSync(join(tmpdir(), 'synod-dev-'));
      try {
        return await run(await devCluster(folder), options, signal);
      } finally {
        if (data === undefined) rmSync(folder, { recursive: true, force: true });
      }
    }),
  );
}

async function run(
  cluster: DevCluster,
  { logLevel, logFormat, program, etcd, etcdProgress, settings }: DevOptions,
  signal: AbortSignal,
): Promise<0> {
  const { config, members } = cluster;
  const runtime = await import('@synod/runtime');
  const shown = (line: Line): string =>
    logFormat === 'json' ? JSON.stringify(line) : runtime.logText(...asLogged(line));
  const told = teller(logLevel === undefined ? undefined : (line) => console.error(shown(line)));
  const etcdAt = etcdAddresses(etcd, runtime);
  const children = Object.keys(members).map((id, at) => {
    const options: ServerOptions & { readonly id: string } = {
      ...settings,
      config,
      id,
      logLevel: logLevel ?? 'info',
      // They are read here.
      logFormat: 'json',
      ...(program !== undefined && { program }),
      ...(etcdAt[at] !== undefined && { etcd: etcdAt[at] }),
      ...(etcdProgress !== undefined && { etcdProgress }),
    };
    return startProcess(new URL('./server-process.js', import.meta.url), options, (line) =>
      told(line as Line),
    );
  });
  try {
    await Promise.all(children.map(({ ready }) => ready));
    for (const line of introduction(cluster, children, etcdAt)) console.log(line);
    for (const [at, child] of children.entries())
      void tellEnd(
        child,
        `--config ${config} --id ${child.id}${etcdAt[at] ? ` --etcd ${etcdAt[at]}` : ''}${electionFlags(settings)}`,
        signal,
      );
    await new Promise<void>((resolve) => {
      if (signal.aborted) resolve();
      signal.addEventListener('abort', () => resolve(), { once: true });
    });
    return 0;
  } finally {
    await stopChildren(children);
  }
}

/** The addresses of etcd's protocol for all members: the given one, and the next ports. @throws InputError */
function etcdAddresses(
  first: string | undefined,
  { parseAddress, addressText }: typeof import('@synod/runtime'),
): readonly string[] {
  if (first === undefined) return [];
  const address = parseAddress(first);
  if (address === undefined || address.port + ids.length > 65_536)
    throw new InputError(
      'options',
      `--etcd ${first} is not HOST:PORT with two more ports after it, such as 127.0.0.1:2379.`,
    );
  return ids.map((_, at) => addressText({ ...address, port: address.port + at }));
}

/** Where npx found the program, the shell does not. */
const synod = process.env['npm_lifecycle_event'] === 'npx' ? 'npx synod' : 'synod';

function introduction(
  { config, members, isDefault }: DevCluster,
  children: readonly Child[],
  etcdAt: readonly string[],
): readonly string[] {
  const where = isDefault ? '' : ` --config ${config}`;
  const [, second] = children;
  return [
    'Three members of a store run on this machine:',
    ...children.map(({ id, pid }) => `  ${id} at ${members[id]}, process ${pid}`),
    'From another terminal:',
    `  ${synod} kv put greeting hello${where}`,
    `  ${synod} kv get greeting${where}`,
    ...(etcdAt.length === 0 ? [] : [`  etcdctl --endpoints ${etcdAt.join(',')} get greeting`]),
    `  kill -9 ${second?.pid}`,
    'Ctrl-C stops them.',
  ];
}

/** Unlike the store's settings, these are not replicated: a member that is restarted by hand needs them again. */
function electionFlags({ heartbeatIntervalMs, electionTimeoutMs }: ElectionSettings): string {
  const flags = { 'heartbeat-interval': heartbeatIntervalMs, 'election-timeout': electionTimeoutMs };
  return Object.entries(flags)
    .flatMap(([name, value]) => (value === undefined ? [] : [` --${name} ${value}`]))
    .join('');
}

/** Says when a member has ended, and how it can be started again. */
async function tellEnd(child: Child, options: string, signal: AbortSignal): Promise<void> {
  const { code, signal: by } = await child.exited;
  if (signal.aborted) return;
  const words = child.lastWords().replace(/^synod: /, '');
  const how = by === null ? `exit code ${code}` : by;
  console.log(`${child.id} has ended (${words === '' ? how : words}). To start it again:`);
  console.log(`  ${synod} serve ${options}`);
}

/** Says who leads, once for all members; and shows their logs, if somebody asked for them. */
function teller(show: ((line: Line) => void) | undefined): (line: Line) => void {
  let last = -1;
  return (line) => {
    const { event, ballot, leader } = line;
    show?.(line);
    if (event !== 'leader' || typeof ballot !== 'number' || ballot <= last || leader === 'nobody') return;
    last = ballot;
    console.log(`${String(leader)} leads.`);
  };
}

/** The line as it was logged: the arguments of `logText`. */
function asLogged({ node, level, event, msg, time, peer, ...fields }: Line): Parameters<typeof logText> {
  const logged = {
    level: levels[Number(level)] ?? 'info',
    event: String(event),
    fields: { ...fields, ...(peer !== undefined && { node: peer }) },
    ...(msg !== event && { message: String(msg) }),
  };
  return [String(node), logged, new Date(time ?? 0)];
}

/** The numbers that pino gives to levels. */
const levels: Readonly<Record<number, NodeLogLine['level']>> = {
  20: 'debug',
  30: 'info',
  40: 'warn',
  50: 'error',
};

/** The members of a store on this machine, and the file that says so. */
export interface DevCluster {
  readonly config: string;
  readonly members: Readonly<Record<string, string>>;
  /** Whether clients look for the members at these addresses by themselves. */
  readonly isDefault: boolean;
}

const name = 'dev';
const ids = ['a1', 'a2', 'a3'];

/** The port of the first member. Clients look there if they are told nothing else. */
const firstPort = 7501;
/** How far health and metrics are from the port of a member: see `memberConfiguration`. */
const httpDistance = 100;
const attempts = 9;

/**
 * Writes the configuration of three members at 127.0.0.1. What a folder has of earlier runs stays.
 *
 * @throws InputError if the folder or no port can be used
 */
async function devCluster(folder: string): Promise<DevCluster> {
  // Somebody may start a member again from another folder.
  const config = absolute(folder, 'synod.json');
  const first = await freePort();
  const members = Object.fromEntries(ids.map((id, at) => [id, `127.0.0.1:${first + at}`]));
  await writeCluster(folder, config, 'synod serve --dev', { cluster: name, members, data: '{id}' });
  return { config, members, isDefault: first === firstPort };
}

/** The first of three ports that are free, and those of their metrics, too. */
async function freePort(): Promise<number> {
  for (let at = 0; at < attempts; at += 1) {
    const first = firstPort + 10 * at;
    const ports = ids.flatMap((_, member) => [first + member, first + member + httpDistance]);
    const free = await Promise.all(ports.map(isFree));
    if (free.every(Boolean)) return first;
  }
  const last = firstPort + 10 * (attempts - 1);
  throw new InputError(
    'address-in-use',
    `other programs listen at the ports from ${firstPort} to ${last}: end some of them.`,
  );
}

/** Whether nobody listens at a port. Somebody may take it before it is used: then a member says so. */
async function isFree(port: number): Promise<boolean> {
  const server = await listen(port).catch(() => undefined);
  if (server !== undefined) await once(server.close(), 'close');
  return server !== undefined;
}
