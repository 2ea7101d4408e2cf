import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';

export const addTlc: CommandDefinition = defineCommand(
  `
Run TLC in the current directory, passing through its arguments, output and exit code. Requires Java.
[arguments...]  arguments for TLC
synod tlc -config synod/Tickets.cfg synod/Tickets.tla`,
  async (_, args: string[]) => (await import('./handler.js')).tlcCommand(args),
  {},
  (command) => command.allowUnknownOption().helpOption('--help', "show this help; use -help for TLC's help"),
);
