import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { RestoreCommandOptions } from './handler.js';

export const addRestore: CommandDefinition = defineCommand(
  `
Restore a backup into the data directory of the first member of a new cluster. Add the other members once it is running. The new cluster rejects the members and client sessions of the old one: all sessions are closed, locks are released, and keys with a lease are deleted. Exit codes: 0 success, 2 error (nothing was written).
<file>           the backup file
--config <file>  the new cluster's configuration, as for "synod serve" (required)
--id <name>      the first member (default: the member with a local address)
--json           print the result as JSON
synod restore shop.backup --config synod.json --id a1`,
  async (_, file: string, options: RestoreCommandOptions) =>
    (await import('./handler.js')).restoreCommand(file, options),
);
