import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { RestoreCommandOptions } from './handler.js';

export const addRestore: CommandDefinition = defineCommand(
  `
Writes the data folder of the first member of a new cluster, which begins with the state of a backup. The others are added when it runs. No member and no client of the old cluster can take part: all its sessions have ended, locks are free, and keys with a lease are gone. Exit code 2: nothing was written.
<file>           the backup
--config <file>  the members of the new cluster, and their data, as for "synod serve" (required)
--id <name>      which member is the first (default: the one with an address of this machine)
--json           print the result as JSON
synod restore shop.backup --config synod.json --id a1`,
  async (_, file: string, options: RestoreCommandOptions) =>
    (await import('./handler.js')).restoreCommand(file, options),
);
