import type { Command } from 'commander';
import { applyHelpText, type CommandRunner } from '../../terminal/define-command.js';
import { addStoreCommands } from '../client/options.js';

const help = `
List or break the locks held by "synod lock" and by client programs. An election is also a lock, whose holder is the leader. Exit codes: 0 success, 1 lock not held, 2 error or unknown outcome.
synod locks list
synod locks leader shop --follow
synod locks break backup`;

const commands = `
list [name]  print the holder and the waiters of every lock, or of one lock
synod locks list backup

leader <name>  print the description of a lock's holder, such as an elected leader's address
--follow  also print each new holder, or an empty line if there is none, until you press Ctrl-C
synod locks leader shop

break <name> [token]  force the release of a lock; if a fencing token is given, it must be the current holder's
synod locks break backup`;

export function addLocks(locks: Command, run: CommandRunner): void {
  applyHelpText(locks.helpCommand(false), help);
  addStoreCommands(locks, run, () => import('./handler.js'), commands);
}
