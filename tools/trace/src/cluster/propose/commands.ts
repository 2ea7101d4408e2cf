import type { Option } from 'commander';
import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';

/** The help for the options that both commands share. */
const clientHelp = `
--config <file>      which nodes the cluster has: the JSON file that they were started with (required)
--instance <name>    which decision is meant; a cluster makes one for each name
--node <name>        ask only this node (default: one after the other)
--timeout <seconds>  give up after this time
--json               print the result as JSON`;

const defaults = {
  instance: (option: Option) => option.default(defaultInstance),
  timeout: (option: Option) => option.default(10),
};

export const addPropose: CommandDefinition = defineCommand(
  `
Proposes a value to a running cluster, and prints the value that was chosen: this one, or one that somebody else proposed. Exit code 2: no node could say.
<value>  the value
synod propose --config cluster.json blue${clientHelp}`,
  async (_, value: string, options: ClientCommandOptions) =>
    (await import('./propose.js')).proposeCommand(value, options),
  defaults,
);

export const addQuery: CommandDefinition = defineCommand(
  `
Asks a running cluster which value was chosen. Exit code 0: the value is printed. 1: no choice is known yet. 2: no node answers.
synod query --config cluster.json${clientHelp}`,
  async (_, options: ClientCommandOptions) => (await import('./query.js')).queryCommand(options),
  defaults,
);

/** The options of `synod propose` and `synod query`. */
export interface ClientCommandOptions {
  readonly config: string;
  readonly instance: string;
  readonly node?: string;
  readonly timeout: number;
  readonly json?: boolean;
}

export const defaultInstance = 'default';
