import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';

export const addTlc: CommandDefinition = defineCommand(
  `
Run TLC in the current directory, passing through its arguments, output and exit code. TLC also finds the bundled community modules. Requires Java.
[arguments...]    arguments for TLC
--library <path>  additional directory or jar to search for modules and Java overrides; can be repeated
synod tlc -config synod/Tickets.cfg synod/Tickets.tla`,
  async (_, args: string[], { library }: { readonly library?: readonly string[] }) =>
    (await import('./handler.js')).tlcCommand(args, library),
  {},
  (command) => command.allowUnknownOption().helpOption('--help', "show this help; use -help for TLC's help"),
);
