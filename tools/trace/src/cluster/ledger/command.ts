import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';

export const addLedger: CommandDefinition = defineCommand(
  `
Print the promises and votes in the write-ahead log (WAL) of a node or member. Exit codes: 0 success, 2 corrupt or unreadable. With --verify, or for a backup, only check integrity: 0 intact, 1 corrupt, 2 unreadable.
[path]         the data directory of a node or member, or a backup file
--verify       verify every byte needed for recovery, without printing records
--crash-test   test the storage layer instead: crash after each byte written, and corrupt each byte; exit code 1 if acknowledged data is lost or recovery fails
--every-value  with --crash-test: try all 255 corruptions of each byte instead of a sample
--json         print the result as JSON
synod ledger n1
synod ledger shop.backup`,
  async ({ color }, dir: string | undefined, options: Omit<LedgerOptions, 'color'>) =>
    (await import('./handler.js')).ledgerCommand(dir, { ...options, color }),
  {},
  // Commander cannot generate a usage line in which an option replaces an argument.
  (command) => command.usage('[options] <path>\n       synod ledger --crash-test [options]'),
);

export interface LedgerOptions {
  readonly crashTest?: boolean;
  readonly everyValue?: boolean;
  readonly verify?: boolean;
  readonly json?: boolean;
  readonly color: boolean;
}
