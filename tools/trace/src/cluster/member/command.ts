import type { Command } from 'commander';
import { applyHelpText, type CommandRunner } from '../../terminal/define-command.js';
import { addStoreCommands } from '../client/options.js';
import type { ForceOptions } from './force.js';

const help = `
List or change the members of a running store, or of any replicated log. Exit codes: 0 success, 1 change rejected (membership unchanged), 2 error or unknown outcome.
synod member list
synod member add a4 10.0.0.4:7501
synod member replace a3`;

const commands = `
list  list the members and the state of each
synod member list --json

add <id> <address>  add the server at this address as a member; it must be running, with an empty data directory
synod member add a4 10.0.0.4:7501

remove <id>  remove a member and shut down its server
synod member remove a3

replace <id> [address]  replace a member after disk loss (the new server needs an empty data directory), or change a member's address
synod member replace a3

confirm <id>  confirm a member's state after you have checked its data; this allows a version switch, and deletes the snapshots kept for a rollback
synod member confirm a1`;

const forceHelp = `
Force a new single-member cluster after a majority is permanently lost. The command reports what may be lost and asks for confirmation. Run it on the surviving member's machine, with its server stopped.
--config <file>  the server's configuration file (required)
--id <name>      the surviving member (default: the member with a local address)
--yes            skip the confirmation prompt
--json           print the result as JSON
synod member force --config synod.json --id a1`;

export function addMember(member: Command, run: CommandRunner): void {
  applyHelpText(member.helpCommand(false), help);
  addStoreCommands(member, run, () => import('./handler.js'), commands);
  const force = member
    .command('force')
    .summary('force a new cluster from one surviving member after a majority is permanently lost');
  applyHelpText(force, forceHelp).action((options: ForceOptions) =>
    run(async () => (await import('./force.js')).force(options)),
  );
}
