import type { Command } from 'commander';
import { applyHelpText, type CommandRunner } from '../../terminal/define-command.js';
import { addStoreCommands } from '../client/options.js';

const help = `
Reads and sets a variable that all machines see alike. Exit code 0: it is done. 1: it has no value, or not the expected one. 2: it could not be done, or nobody can tell.
synod var set color blue
synod var get color`;

const commands = `
get <name>  print the value
synod var get color

set <name> <value>  set the value
--absent  only if it has no value yet
synod var set color blue

compare-and-set <name> <expected> <value>  set the value if it is the expected one
synod var compare-and-set color blue green

propose <name> <value>  decide a value for ever, and print it: this one, or one that was proposed before
synod var propose captain ann

query <name>  print the value that was decided
synod var query captain`;

export function addVar(variable: Command, run: CommandRunner): void {
  applyHelpText(variable.helpCommand(false), help);
  addStoreCommands(
    variable,
    run,
    () => import('./handler.js'),
    commands,
    (command) =>
      applyHelpText(command, '--wait-for-store <seconds>  wait so long for a store that is not up yet'),
  );
}
