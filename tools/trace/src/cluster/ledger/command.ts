import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';

export const addLedger: CommandDefinition = defineCommand(
  `
Prints what a node, or a member of a store, has on its disk: its promises and its votes. Exit code 2: the files are damaged. With --verify, and for a backup, it prints only whether the files are whole. Then exit code 0 means that they are, 1 that something is damaged, and 2 that they could not be read.
[folder]       the folder that was given to the node with --data; or a backup's file
--verify       check every byte that the node needs, and print no records (formerly --check)
--trial        a test instead: crash after every byte that is written, and damage every byte. Exit code 1: a promise was forgotten
--every-value  with --trial: change each byte to every other value, not to a few
--json         print the result as JSON
synod ledger n1
synod ledger shop.backup`,
  async ({ color }, folder: string | undefined, options: Omit<LedgerOptions, 'color'>) =>
    (await import('./handler.js')).ledgerCommand(folder, { ...options, color }),
  {},
  // Commander cannot express an option that replaces an argument.
  (command) => command.usage('[options] <folder>\n       synod ledger --trial [options]'),
);

export interface LedgerOptions {
  readonly trial?: boolean;
  readonly everyValue?: boolean;
  readonly check?: boolean;
  readonly json?: boolean;
  readonly color: boolean;
}
