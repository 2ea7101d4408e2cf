// Starts the processes of distributed TLC, each bound to one address.
import { writeFile } from 'node:fs/promises';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { untilInterrupted } from '@synod/signals/internal';
import { InputError } from '@synod/tla';
import { type ProcessRequest, runProcess } from '../child-process.js';
import type { Tlc } from '../find.js';
import { type RunTlcRequest, runJava } from '../run.js';
import { type Address, bracketed, requireBindable } from './address.js';
import { launcherSource, noServerExitCode } from './launcher.js';

/** How often the server reports its progress. */
const reportIntervalMs = 5000;

/** The bundled modules define folds recursively, which overflows Java's default stack. */
export const stackOption = '-Xss64m';

/** Runs the server, with the arguments of `TLCServer`. `Print` writes to `userFile`. */
export async function runServer(
  request: RunTlcRequest & Pick<ProcessRequest, 'onSpawn'>,
  address: Address,
  userFile: string,
): Promise<number> {
  await Promise.all([requireCompiler(request.tlc), requireBindable(address)]);
  return runJava(request, async (scratch) => [
    `-Dtlc2.tool.distributed.TLCServer.report=${reportIntervalMs}`,
    ...(await launcher(scratch, address)),
    'server',
    userFile,
  ]);
}

/**
 * Runs a worker until the server has finished, passing its output through. The server calls it back at `host`.
 *
 * @returns Java's exit code, which says nothing about the model
 * @throws InputError `address` if the server is unreachable for `waitSeconds`
 */
export async function runWorker(
  tlc: Pick<Tlc, 'jar' | 'java'>,
  { server, host, threads }: { readonly server: Address; readonly host: string; readonly threads: number },
  waitSeconds: number = Number.POSITIVE_INFINITY,
): Promise<number> {
  await Promise.all([requireCompiler(tlc), requireBindable({ host, port: 0 })]);
  // A worker that survives a lack of memory has cached successors that it never delivered.
  const java = [
    stackOption,
    '-XX:+ExitOnOutOfMemoryError',
    `-Dtlc2.tool.distributed.TLCWorker.threadCount=${threads}`,
    `-Dsynod.waitSeconds=${waitSeconds}`,
  ];
  const args = ['worker', bracketed(server.host)];
  const exitCode = await untilInterrupted((signal) =>
    runJava({ tlc, java, arguments: args, cwd: process.cwd(), stdio: 'inherit', signal }, (scratch) =>
      launcher(scratch, { host, port: server.port }),
    ),
  );
  if (exitCode !== noServerExitCode) return exitCode;
  const message = `no server answered at ${bracketed(server.host)}:${server.port} for ${waitSeconds} s: its run may have ended; if it has yet to start, raise --wait`;
  throw new InputError('address', message);
}

/** The options and the program for a process that listens on `host`. `port` is the server's. */
async function launcher(scratch: string, { host, port }: Address): Promise<readonly string[]> {
  const [source, hosts] = [join(scratch, 'Launcher.java'), join(scratch, 'hosts')];
  await writeFile(source, launcherSource);
  // TLC looks up the name of its machine, which need not be in DNS.
  await writeFile(hosts, `${host} ${hostname()}\n`);
  return [
    `-Djdk.net.hosts.file=${hosts}`,
    `-Djava.rmi.server.hostname=${host}`,
    `-Dtlc2.tool.distributed.TLCServer.port=${port}`,
    // A worker reads its own port from these packages, and the port is part of its name.
    '--add-opens=java.rmi/sun.rmi.server=ALL-UNNAMED',
    '--add-opens=java.rmi/sun.rmi.transport=ALL-UNNAMED',
    source,
  ];
}

/** @throws InputError `no-java` if Java cannot compile the launcher */
async function requireCompiler({ java }: Pick<Tlc, 'java'>): Promise<void> {
  const modules: string[] = [];
  const request = {
    command: java,
    arguments: ['--list-modules'],
    cwd: process.cwd(),
    environment: process.env,
  };
  await runProcess({ ...request, stdio: 'pipe', onLine: (line) => modules.push(line) });
  if (modules.some((line) => /^jdk\.compiler(?:@|$)/.test(line))) return;
  throw new InputError(
    'no-java',
    `distributed TLC requires a JDK to bind its sockets to one address, and ${java} has no compiler: install JDK 11 or later, or set JAVA_HOME`,
  );
}
