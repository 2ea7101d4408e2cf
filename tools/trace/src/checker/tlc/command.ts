import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';

export const addTlc: CommandDefinition = defineCommand(
  `
Runs TLC in the current folder, with its own arguments, output and exit code (needs Java).
[arguments...]  as TLC takes them
synod tlc -config synod/Tickets.cfg synod/Tickets.tla`,
  async (_, args: string[]) => (await import('./handler.js')).tlcCommand(args),
  {},
  (command) =>
    command.allowUnknownOption().helpOption('--help', 'show this help; with -help, TLC shows its own'),
);
