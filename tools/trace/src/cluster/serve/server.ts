import { setFlagsFromString } from 'node:v8';
import type { NodeLog } from '@synod/runtime';
import { reloadOnSighup } from '../reload-on-sighup.js';
import { untilStarted, untilStopped } from '../until-stopped.js';
import { isUserError, readMemberConfig, withUserErrors } from '../user-errors.js';
import type { ServerOptions } from './command.js';

/**
 * Lets the heap grow to four times its live size. The store keeps keys and values off the heap, so the heap stays
 * small, and by default V8 ran a full GC after every 8 MB of messages. On a busy machine, each GC delayed requests by
 * 10 to 40 ms.
 */
const heapGrowthFlag = '--heap-growing-percent=300';

/**
 * Runs `synod serve --config FILE`: one member of a store, until it is stopped.
 *
 * @returns the exit code: 0 after a requested shutdown, or after the member is removed from the cluster
 * @throws InputError if the member cannot start, or fails
 */
export function runServer(options: ServerOptions): Promise<0> {
  return reloadOnSighup((logTo) => serve(options, logTo));
}

function serve(
  { config, id, logLevel, logFormat, program, withParent, ...overrides }: ServerOptions,
  logTo: (log: NodeLog) => void,
): Promise<0> {
  setFlagsFromString(heapGrowthFlag);
  // Other commands exit when standard output fails. A member prints only a notice there, so it keeps running.
  process.stdout.removeAllListeners('error').on('error', () => {});
  return withUserErrors<0>(async () => {
    const [services, { unavailableReason }, { pinoLog }, { textLog }] = await Promise.all([
      import('@synod/services'),
      import('@synod/services/internal'),
      import('@synod/runtime'),
      import('@synod/runtime/internal'),
    ]);
    const configuration = await readMemberConfig(config, id);
    const { cluster, members, http } = configuration;
    const log = await (logFormat === 'text' ? textLog : pinoLog)(configuration.id, logLevel);
    logTo(log);
    const merged = { ...configuration, ...overrides, ...(program !== undefined && { program }) };
    const starting = services.serveStore(merged, (line) => {
      // The operator must now add this member to the cluster.
      if (line.event === 'joining') console.log(`${line.message} --config ${config}`);
      log(line);
    });
    const member = await untilStarted(starting, withParent === true);
    const address = members[configuration.id];
    const etcdNote = member.etcd === undefined ? '' : `; etcd API at ${member.etcd}`;
    const reason = unavailableReason(member.status());
    const waitNote = reason === undefined ? '' : `; /ready answers 503 for now, because ${reason}`;
    console.log(
      `${configuration.id} of ${cluster} is ready at ${address}${etcdNote}; http://${http} serves /health, /ready and /metrics${waitNote}`,
    );
    try {
      await untilStopped(member, withParent === true);
    } catch (error) {
      if (!isUserError(error) || error.code !== 'removed') throw error;
      // The removal was deliberate, so exit with 0 to keep a supervisor from restarting the member.
      console.log(error.message);
    }
    return 0;
  }).finally(forceExitIfStderrBlocked);
}

/** Log output that is blocked on a full stderr pipe would keep the process alive after the member has stopped. */
function forceExitIfStderrBlocked(): void {
  if (process.stderr.writableLength > 0) setTimeout(() => process.exit(), 1000).unref();
}
