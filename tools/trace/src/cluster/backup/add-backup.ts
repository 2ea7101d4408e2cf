import { type Add, described } from '../../terminal/command-parts.js';
import { addStoreOptions } from '../client/store-options.js';
import type { StoreOptions } from '../client/with-store.js';
import type { RestoreCommandOptions } from './restore-command.js';

export const addBackup: Add = described(
  `
Writes all data of a running store, or of another replicated state, to a file. Every change that was acknowledged before is in it. The store goes on working meanwhile. Until the backup is complete, the file has another name. Exit code 2: there is no backup.
<file>  the name of the backup; an older backup of that name is replaced
--json  print the result as JSON
synod backup shop.backup --config synod.json`,
  async (_, file: string, options: StoreOptions) =>
    (await import('./backup-command.js')).backupCommand(file, options),
  {},
  addStoreOptions,
);

export const addRestore: Add = described(
  `
Writes the data folder of the first member of a new cluster, which begins with the state of a backup. The others are added when it runs. No member and no client of the old cluster can take part: all its sessions have ended, locks are free, and keys with a lease are gone. Exit code 2: nothing was written.
<file>           the backup
--config <file>  the members of the new cluster, and their data, as for "synod serve" (required)
--id <name>      which member is the first (default: the one with an address of this machine)
--json           print the result as JSON
synod restore shop.backup --config synod.json --id a1`,
  async (_, file: string, options: RestoreCommandOptions) =>
    (await import('./restore-command.js')).restoreCommand(file, options),
);
