import type { Command } from 'commander';
import { applyHelpText, type CommandRunner } from '../../terminal/define-command.js';
import { addStoreCommands } from '../client/options.js';

const help = `
Read and write a replicated variable. Exit codes: 0 success, 1 variable unset or comparison failed, 2 error or unknown outcome.
synod var set color blue
synod var get color`;

const commands = `
get <name>  print a variable's value
synod var get color

set <name> <value>  set a variable's value
--absent  set the value only if the variable is unset
synod var set color blue

compare-and-set <name> <expected> <value>  set the value if it currently equals the expected value
synod var compare-and-set color blue green

propose <name> <value>  propose a write-once value and print the chosen value, which may be an earlier proposal
synod var propose captain ann

query <name>  print the chosen value of a write-once variable
synod var query captain`;

export function addVar(variable: Command, run: CommandRunner): void {
  applyHelpText(variable.helpCommand(false), help);
  addStoreCommands(
    variable,
    run,
    () => import('./handler.js'),
    commands,
    (command) =>
      applyHelpText(
        command,
        '--wait-for-store <seconds>  how long to wait for the store to start (default: 0)',
      ),
  );
}
