import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';

export const addLedger: CommandDefinition = defineCommand(
  `
Print the promises and votes in the write-ahead log (WAL) of a node or member. Exit codes: 0 success, 2 corrupt or unreadable. With --verify, or for a backup, only check integrity: 0 intact, 1 corrupt, 2 unreadable.
<path>    the data directory of a node or member, or a backup file
--verify  verify every byte needed for recovery, without printing records
--json    print the result as JSON
synod ledger n1
synod ledger shop.backup`,
  async (_, path: string, options: LedgerOptions) =>
    (await import('./handler.js')).ledgerCommand(path, options),
);

export interface LedgerOptions {
  readonly verify?: boolean;
  readonly json?: boolean;
}
