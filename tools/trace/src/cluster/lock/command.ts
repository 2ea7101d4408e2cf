import { type CommandDefinition, defineCommand, parseSecondsOrZero } from '../../terminal/define-command.js';
import { addStoreOptions } from '../client/options.js';
import type { LockCommandOptions } from './handler.js';

export const addLock: CommandDefinition = defineCommand(
  `
Waits for a lock, runs a command while it holds it, and ends with the exit code of the command. The variable SYNOD_LOCK_TOKEN has a number that grows with each holder. The lock is kept until everything has ended that the command has begun. If it is lost, all of that is told to end (SIGTERM). Exit code 2: the lock was lost, or was not obtained.
<name>                      the name of the lock
<command...>                after --: the command and its arguments
--wait-for-store <seconds>  wait so long for a store that is not up yet
--ttl <seconds>             the lock is free again after this time, if its holder gives no sign of life
--wait <seconds>            wait no longer than this, or not at all: 0 (default: as long as it takes)
--holder <text>             what "synod locks" shows of this holder, such as its address (default: its process id and host)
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
