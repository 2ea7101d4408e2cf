import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import { addStoreOptions } from '../client/options.js';
import type { BackupCommandOptions } from './handler.js';

export const addBackup: CommandDefinition = defineCommand(
  `
Back up a running store, or any other replicated state machine, to a file. The backup includes every write acknowledged before it started, and the store stays available. The file is written under a temporary name until it is complete. Exit codes: 0 success, 2 no backup was written.
<file>  the file to write; an earlier backup of the same cluster is replaced, and any other is kept as FILE.kept-*
--unverified-from <member>  take this member's state without comparing it with the others, for example during a dispute; the backup is marked as unverified, and replaces no file
--json  print the result as JSON
synod backup shop.backup --config synod.json`,
  async (_, file: string, options: BackupCommandOptions) =>
    (await import('./handler.js')).backupCommand(file, options),
  {},
  addStoreOptions,
);
