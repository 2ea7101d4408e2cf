import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { StoreOptions } from '../client/connect.js';
import { addStoreOptions } from '../client/options.js';

export const addBackup: CommandDefinition = defineCommand(
  `
Back up a running store, or any other replicated state machine, to a file. The backup includes every write acknowledged before it started, and the store stays available. The file is written under a temporary name until it is complete. Exit codes: 0 success, 2 no backup was written.
<file>  the file to write; an existing backup is replaced
--json  print the result as JSON
synod backup shop.backup --config synod.json`,
  async (_, file: string, options: StoreOptions) =>
    (await import('./handler.js')).backupCommand(file, options),
  {},
  addStoreOptions,
);
