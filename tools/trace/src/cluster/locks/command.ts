import type { Command } from 'commander';
import { applyHelpText, type CommandRunner } from '../../terminal/define-command.js';
import { addStoreCommands } from '../client/options.js';

const help = `
Shows the locks of "synod lock" and of programs, and breaks them. An election is a lock, too: whoever holds it leads. Exit code 0: it is done. 1: nobody holds the lock. 2: it could not be done, or nobody can tell.
synod locks list
synod locks leader shop --follow
synod locks break backup`;

const commands = `
list [name]  print who holds each lock, or one of them, and who waits for it
synod locks list backup

leader <name>  print what the holder of a lock says of itself, such as its address
--follow  also print each later one, until you press Ctrl-C; an empty line if there is none
synod locks leader shop

break <name> [token]  take a lock away from its holder, or only from the one with this token
synod locks break backup`;

export function addLocks(locks: Command, run: CommandRunner): void {
  applyHelpText(locks.helpCommand(false), help);
  addStoreCommands(locks, run, () => import('./handler.js'), commands);
}
