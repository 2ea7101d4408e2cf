import type { Command } from 'commander';
import { applyHelpText, type CommandRunner } from '../../terminal/define-command.js';
import { addStoreCommands } from '../client/options.js';
import type { ForceOptions } from './force.js';

const help = `
Shows and changes the members of a store, or of any replicated log, while it runs. Exit code 0: it is done. 1: it is refused, and the members stay as they are. 2: it could not be done, or nobody can tell.
synod member list
synod member add a4 10.0.0.4:7501
synod member replace a3`;

const commands = `
list  print the members, and whether each of them is well
synod member list --json

add <id> <address>  add a member: a server that was started with an empty folder, and waits at this address
synod member add a4 10.0.0.4:7501

remove <id>  take a member away; its server ends
synod member remove a3

replace <id> [address]  replace a member whose disk is lost by a server with an empty folder, or change its address
synod member replace a3`;

const forceHelp = `
Lets one member go on alone, as a new cluster, after a majority was lost for good. It says first what may be lost, and asks. Run it on the machine of that member, while its server does not run.
--config <file>  the configuration with which the server was started (required)
--id <name>      the member that is left (default: the one with an address of this machine)
--yes            do it without a question
--json           print the result as JSON
synod member force --config synod.json --id a1`;

export function addMember(member: Command, run: CommandRunner): void {
  applyHelpText(member.helpCommand(false), help);
  addStoreCommands(member, run, () => import('./handler.js'), commands);
  const force = member
    .command('force')
    .summary('after a majority is lost for good: go on with one member that is left');
  applyHelpText(force, forceHelp).action((options: ForceOptions) =>
    run(async () => (await import('./force.js')).force(options)),
  );
}
