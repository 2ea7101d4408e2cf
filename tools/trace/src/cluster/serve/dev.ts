import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve as resolvePath } from 'node:path';
import { isatty } from 'node:tty';
import type { NodeLogLine } from '@synod/runtime';
import type { formatLogLine } from '@synod/runtime/internal';
import type { StoreSettings } from '@synod/services';
import type { ElectionSettings } from '@synod/services/internal';
import { untilInterrupted } from '@synod/signals/internal';
import { InputError } from '@synod/tla';
import { synodCommand } from '../../terminal/synod-command.js';
import { writeClusterConfig } from '../local/nodes.js';
import { listen } from '../local/ports.js';
import { type Child, startProcess, stopChildren } from '../local/processes.js';
import { withUserErrors } from '../user-errors.js';
import type { ServeCommandOptions, ServerOptions, TraceOptions } from './command.js';

type DevOptions = Pick<ServeCommandOptions, 'data' | 'logLevel' | 'program' | 'etcd' | 'etcdProgress'> &
  TraceOptions &
  Pick<ServerOptions, 'logFormat' | 'insecure'> & { readonly settings: StoreSettings & ElectionSettings };

/** A parsed JSON line of a member's server log. */
type JsonLogLine = Readonly<Record<string, string | number>>;

/**
 * Runs `synod serve --dev`: three member processes on this machine, until interrupted. Members that exit are not
 * restarted, so that users can experiment with failures.
 */
export async function runDev(options: DevOptions): Promise<0> {
  const { data, trace, traceMaxBytes } = options;
  // A member that is still starting may not handle SIGHUP yet.
  const readyMembers: Child[] = [];
  const hadTerminal = isatty(1);
  const onSighup = (): void => {
    // A development cluster must not outlive its terminal.
    if (hadTerminal && !isatty(1)) process.kill(process.pid, 'SIGTERM');
    else for (const member of readyMembers) member.signal('SIGHUP');
  };
  const work = async (signal: AbortSignal): Promise<0> => {
    // An invalid or exposed address is refused before any data is written.
    await etcdAddresses(options.etcd, options.insecure);
    const dir = data ?? mkdtempSync(join(tmpdir(), 'synod-dev-'));
    try {
      const cluster = await createDevCluster(dir, { trace, traceMaxBytes });
      if (data === undefined && trace !== undefined) rejectEarlierTraces(trace);
      return await run(cluster, options, signal, (children) => readyMembers.push(...children));
    } finally {
      if (data === undefined) rmSync(dir, { recursive: true, force: true });
    }
  };
  process.on('SIGHUP', onSighup);
  try {
    return await withUserErrors(() => untilInterrupted(work, undefined, ['SIGINT', 'SIGTERM']));
  } finally {
    process.off('SIGHUP', onSighup);
  }
}

/** A cluster with temporary data is new, so its traces cannot be validated together with an earlier cluster's. */
function rejectEarlierTraces(directory: string): void {
  if (!existsSync(directory) || !statSync(directory).isDirectory()) return;
  if (!readdirSync(directory).some((name) => /\.c\d+\.\d{6,}\.ndjson$/.test(name))) return;
  const message = `${directory} contains the traces of an earlier cluster, and --dev without --data starts a new one. Delete them, or use another directory.`;
  throw new InputError('options', message);
}

async function run(
  cluster: DevCluster,
  { data, logLevel, logFormat, program, etcd, etcdProgress, insecure = false, settings }: DevOptions,
  signal: AbortSignal,
  onReady: (children: readonly Child[]) => void,
): Promise<0> {
  const { config, members } = cluster;
  const runtime = await import('@synod/runtime/internal');
  const format = (line: JsonLogLine): string =>
    logFormat === 'json' ? JSON.stringify(line) : runtime.formatLogLine(...toFormatArgs(line));
  const onLogLine = leaderAnnouncer(
    logLevel === undefined ? undefined : (line) => console.error(format(line)),
  );
  const etcdEndpoints = await etcdAddresses(etcd, insecure);
  const children = Object.keys(members).map((id, index) => {
    const options: ServerOptions & { readonly id: string } = {
      ...settings,
      config,
      id,
      insecure,
      logLevel: logLevel ?? 'info',
      // This process parses the members' logs.
      logFormat: 'json',
      ...(program !== undefined && { program }),
      ...(etcdEndpoints[index] !== undefined && { etcd: etcdEndpoints[index] }),
      ...(etcdProgress !== undefined && { etcdProgress }),
    };
    return startProcess(new URL('./server-process.js', import.meta.url), options, (line) =>
      onLogLine(line as JsonLogLine),
    );
  });
  try {
    await Promise.all(children.map(({ ready }) => ready));
    onReady(children);
    for (const line of startupBanner(cluster, children, etcdEndpoints, data)) console.log(line);
    for (const [index, child] of children.entries())
      void reportExit(
        child,
        `--config ${config} --id ${child.id}${etcdEndpoints[index] ? ` --etcd ${etcdEndpoints[index]}` : ''}${insecure ? ' --insecure' : ''}${electionFlags(settings)}`,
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

/** Returns each member's etcd address, on consecutive ports starting at `first`. @throws InputError */
async function etcdAddresses(first: string | undefined, insecure?: boolean): Promise<readonly string[]> {
  if (first === undefined) return [];
  const { parseAddress, formatAddress, rejectExposedPort } = await import('@synod/runtime/internal');
  const address = parseAddress(first);
  if (address === undefined || address.port + ids.length > 65_536)
    throw new InputError(
      'options',
      `invalid --etcd ${first}: expected HOST:PORT, such as 127.0.0.1:2379. The port must be at most 65533, because the other members use the next two.`,
    );
  await rejectExposedPort(address, { insecure });
  return ids.map((_, index) => formatAddress({ ...address, port: address.port + index }));
}

function startupBanner(
  { config, members, usesDefaultPorts }: DevCluster,
  children: readonly Child[],
  etcdEndpoints: readonly string[],
  data: string | undefined,
): readonly string[] {
  const configFlag = usesDefaultPorts ? '' : ` --config ${config}`;
  const [, second] = children;
  const synod = synodCommand(process.cwd());
  return [
    'Started a local three-member cluster:',
    ...children.map(({ id, pid }) => `  ${id} at ${members[id]}, process ${pid}`),
    data === undefined
      ? 'Its data is temporary. To keep it, use --data DIRECTORY.'
      : `Its data is in ${data}.`,
    'From another terminal:',
    `  ${synod} kv put greeting hello${configFlag}`,
    `  ${synod} kv get greeting${configFlag}`,
    ...(etcdEndpoints.length === 0 ? [] : [`  etcdctl --endpoints ${etcdEndpoints.join(',')} get greeting`]),
    `  kill -9 ${second?.pid}`,
    'Press Ctrl-C to stop the cluster.',
  ];
}

/** Formats the election flags for a manual restart. They must be repeated because, unlike the store's settings, they are not replicated. */
function electionFlags({ heartbeatIntervalMs, electionTimeoutMs }: ElectionSettings): string {
  const flags = { 'heartbeat-interval': heartbeatIntervalMs, 'election-timeout': electionTimeoutMs };
  return Object.entries(flags)
    .flatMap(([flag, value]) => (value === undefined ? [] : [` --${flag} ${value}`]))
    .join('');
}

/** Reports when a member exits, and prints the command that restarts it. */
async function reportExit(child: Child, options: string, signal: AbortSignal): Promise<void> {
  const { code, signal: exitSignal } = await child.exited;
  if (signal.aborted) return;
  const { lastWords: lastStderrLine } = child;
  const message = lastStderrLine().replace(/^synod: /, '');
  const cause = exitSignal === null ? `exit code ${code}` : exitSignal;
  console.log(`${child.id} exited (${message === '' ? cause : message}). To restart it:`);
  console.log(`  ${synodCommand(process.cwd())} serve ${options}`);
}

/** Returns a log handler that announces each new leader once, and passes every line to `printLine`, if given. */
function leaderAnnouncer(printLine: ((line: JsonLogLine) => void) | undefined): (line: JsonLogLine) => void {
  let lastBallot = -1;
  return (line) => {
    const { event, ballot, leader } = line;
    printLine?.(line);
    // A member that has no leader logs the placeholder "nobody".
    if (event !== 'leader' || typeof ballot !== 'number' || ballot <= lastBallot || leader === 'nobody')
      return;
    lastBallot = ballot;
    console.log(`${String(leader)} is the leader.`);
  };
}

/** Converts a JSON log line back to the arguments of `formatLogLine`. */
function toFormatArgs({
  node,
  level,
  event,
  msg,
  time,
  peer,
  ...fields
}: JsonLogLine): Parameters<typeof formatLogLine> {
  const logged = {
    level: levels[Number(level)] ?? 'info',
    event: String(event),
    fields: { ...fields, ...(peer !== undefined && { node: peer }) },
    ...(msg !== event && { message: String(msg) }),
  };
  return [String(node), logged, new Date(time ?? 0)];
}

/** pino's numeric log levels. */
const levels: Readonly<Record<number, NodeLogLine['level']>> = {
  20: 'debug',
  30: 'info',
  40: 'warn',
  50: 'error',
};

/** The members of the development cluster, and its configuration file. */
export interface DevCluster {
  readonly config: string;
  readonly members: Readonly<Record<string, string>>;
  /** Whether the members use the addresses that clients connect to by default. */
  readonly usesDefaultPorts: boolean;
}

const clusterName = 'dev';
const ids = ['a1', 'a2', 'a3'];

/** The first member's preferred port. Clients connect to it by default. */
const firstPort = 7501;
/** The offset of the health and metrics port from a member's port. See `memberConfiguration`. */
const httpPortOffset = 100;
const maxAttempts = 9;

/**
 * Writes the configuration of three members on 127.0.0.1. Data from earlier runs in the directory is kept.
 *
 * @throws InputError if the directory is unusable, or no ports are free
 */
async function createDevCluster(
  dir: string,
  tracing: Readonly<Record<keyof TraceOptions, unknown>>,
): Promise<DevCluster> {
  // The path is absolute because the user may restart a member from another directory.
  const config = resolvePath(dir, 'synod.json');
  const first = await findFreePorts();
  const members = Object.fromEntries(ids.map((id, index) => [id, `127.0.0.1:${first + index}`]));
  await writeClusterConfig(dir, config, 'synod serve --dev', {
    cluster: clusterName,
    members,
    data: '{id}',
    // The trace options go in the file, so that a manually restarted member continues its trace.
    ...tracing,
  });
  return { config, members, usesDefaultPorts: first === firstPort };
}

/** Finds three consecutive free ports whose metrics ports are also free, and returns the first. */
async function findFreePorts(): Promise<number> {
  for (let index = 0; index < maxAttempts; index += 1) {
    const first = firstPort + 10 * index;
    const ports = ids.flatMap((_, member) => [first + member, first + member + httpPortOffset]);
    const free = await Promise.all(ports.map(isFree));
    if (free.every(Boolean)) return first;
  }
  const last = firstPort + 10 * (maxAttempts - 1);
  throw new InputError(
    'address-in-use',
    `not enough free ports from ${firstPort} to ${last}. Stop some of the programs that use them.`,
  );
}

/** Whether a port is free. If another process takes it before the member binds it, the member fails to start. */
async function isFree(port: number): Promise<boolean> {
  const server = await listen(port).catch(() => undefined);
  if (server !== undefined) await once(server.close(), 'close');
  return server !== undefined;
}
