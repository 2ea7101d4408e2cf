import { setFlagsFromString } from 'node:v8';
import { started, untilStopped } from '../until-stopped.js';
import { isUserError, ownMember, withUserErrors } from '../user-errors.js';
import type { ServerOptions } from './command.js';

/**
 * Lets the heap grow to four times what is in use. A store has its keys and values elsewhere, and its heap stays small, so that
 * Node searched all of it after every 8 MB of messages. On a busy machine, each search held up requests for 10 to 40 ms.
 */
const heapGrowth = '--heap-growing-percent=300';

/**
 * `synod serve --config FILE`: one member of a store, until it is told to stop.
 *
 * @returns the exit code: 0 when it was told to stop, or taken away from the members
 * @throws InputError if it cannot be started, or cannot go on
 */
export function runServer({
  config,
  id,
  logLevel,
  logFormat,
  program,
  withParent,
  ...overrides
}: ServerOptions): Promise<0> {
  setFlagsFromString(heapGrowth);
  // Other commands end when their output cannot be written. A member has only a notice to print.
  process.stdout.removeAllListeners('error').on('error', () => {});
  return withUserErrors<0>(async () => {
    const [services, { pinoLog, textLog }] = await Promise.all([
      import('@synod/services'),
      import('@synod/runtime'),
    ]);
    const configuration = await ownMember(config, id);
    const { cluster, members, http } = configuration;
    const log = await (logFormat === 'text' ? textLog : pinoLog)(configuration.id, logLevel);
    const own = { ...configuration, ...overrides, ...(program !== undefined && { program }) };
    const serving = services.serveStore(own, (line) => {
      // Whoever started it has something to do now.
      if (line.event === 'joining') console.log(`${line.message} --config ${config}`);
      log(line);
    });
    const member = await started(serving, withParent === true);
    const address = members[configuration.id];
    const forEtcd = member.etcd === undefined ? '' : `, and for etcd's clients at ${member.etcd}`;
    console.log(
      `${configuration.id} of ${cluster} is ready at ${address}${forEtcd}; http://${http} has /health, /ready and /metrics`,
    );
    try {
      await untilStopped(member, withParent === true);
    } catch (error) {
      if (!isUserError(error) || error.code !== 'removed') throw error;
      // Somebody wanted it so: whatever starts servers again after a failure must not do it.
      console.log(error.message);
    }
    return 0;
  }).finally(exitDespiteUnreadLog);
}

/** Log lines that nobody reads would keep the process alive after the member has stopped. */
function exitDespiteUnreadLog(): void {
  if (process.stderr.writableLength > 0) setTimeout(() => process.exit(), 1000).unref();
}
