import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { StoreOptions } from '../client/connect.js';
import { addStoreOptions } from '../client/options.js';

export const addBackup: CommandDefinition = defineCommand(
  `
Writes all data of a running store, or of another replicated state, to a file. Every change that was acknowledged before is in it. The store goes on working meanwhile. Until the backup is complete, the file has another name. Exit code 2: there is no backup.
<file>  the name of the backup; an older backup of that name is replaced
--json  print the result as JSON
synod backup shop.backup --config synod.json`,
  async (_, file: string, options: StoreOptions) =>
    (await import('./handler.js')).backupCommand(file, options),
  {},
  addStoreOptions,
);
