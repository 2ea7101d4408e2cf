import {
  type CommandDefinition,
  defineCommand,
  parsePositiveInteger,
} from '../../terminal/define-command.js';
import type { WorkerFlags } from './handler.js';

export const addTlcWorker: CommandDefinition = defineCommand(
  `
Add this machine to a run of "synod explore --engine tlc --distributed", until that run ends. The server sends the specification, and reports the result. The protocol has no authentication: use it only on a network that you trust. Requires a JDK.
<server>          the server's IP[:PORT]
--bind <address>  the IP address of this machine on which to listen for the server (required)
--workers <n>     number of threads (default: one per CPU)
--wait <seconds>  exit with 2 if no server answers within this time (default: no limit)
synod tlc-worker 10.0.0.1 --bind 10.0.0.2`,
  async (_, server: string, flags: WorkerFlags) =>
    (await import('./handler.js')).tlcWorkerCommand(server, flags),
  { workers: (option) => option.argParser(parsePositiveInteger) },
);
