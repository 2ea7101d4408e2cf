import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';

export const addMutants: CommandDefinition = defineCommand(
  `
Puts mistakes into copies of the code, one at a time, and shows which check notices each of them. Exit code 1: a mistake goes unnoticed.
--only <text...>  only mistakes whose name contains this text, or one of several
--list            list the mistakes, and try none
--protocol        mistakes in the Paxos implementation, tried in simulated clusters, instead of those in the code of the specifications
--seeds <number>  with --protocol: how many runs to try for each mistake (default: 2000)
--markdown        with --protocol and --list: print the list as Markdown
--json            print the result as JSON
synod mutants --only Phase2b
synod mutants --protocol --list`,
  async ({ project, color }, options: Omit<MutantsOptions, 'color'>) =>
    (await import('./handler.js')).mutantsCommand(await project(), { ...options, color }),
);

export interface MutantsOptions {
  readonly json?: boolean;
  readonly only?: readonly string[];
  readonly list?: boolean;
  readonly protocol?: boolean;
  readonly seeds?: string;
  readonly markdown?: boolean;
  readonly color: boolean;
}
