import { type CommandDefinition, defineCommand, parseSecondsOrZero } from '../../terminal/define-command.js';
import { addStoreOptions } from '../client/options.js';
import type { LockCommandOptions } from './handler.js';

export const addLock: CommandDefinition = defineCommand(
  `
Acquire a lock, run a command while holding it, and exit with the command's exit code. SYNOD_LOCK_TOKEN is set to a fencing token, which increases with each holder. The lock is held until the command and all its descendants have exited. If the lock is lost, they are sent SIGTERM. The exit code is 2 if the lock was lost or not acquired.
<name>                      the lock name
<command...>                the command and its arguments, after --
--wait-for-store <seconds>  how long to wait for the store to start (default: 0)
--ttl <seconds>             release the lock if its holder sends no keep-alive for this long
--wait <seconds>            how long to wait for the lock; 0 fails immediately if it is held (default: no limit)
--holder <text>             holder description shown by "synod locks", such as an address (default: process ID and host name)
synod lock backup -- sh backup.sh
synod lock shop --holder 10.0.0.1:8080 -- node server.js`,
  async (_, name: string, command: string[], options: LockCommandOptions) =>
    (await import('./handler.js')).lockCommand(name, command, options),
  {
    ttl: (option) => option.default(10),
    wait: (option) => option.argParser(parseSecondsOrZero),
  },
  addStoreOptions,
);
