import type { Option } from 'commander';
import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';

/** The help for the options that both commands share. */
const clientHelp = `
--config <file>      the JSON cluster configuration that the nodes were started with (required)
--instance <name>    Paxos instance; each name is a separate decision
--node <name>        contact only this node (default: try each in turn)
--timeout <seconds>  request timeout
--json               print the result as JSON`;

const defaults = {
  instance: (option: Option) => option.default(defaultInstance),
  timeout: (option: Option) => option.default(10),
};

export const addPropose: CommandDefinition = defineCommand(
  `
Propose a value to a running cluster and print the chosen value, which may be another client's proposal. Exit codes: 0 value chosen, 2 error or unknown outcome.
<value>  the value to propose
synod propose --config cluster.json blue${clientHelp}`,
  async (_, value: string, options: ClientCommandOptions) =>
    (await import('./propose.js')).proposeCommand(value, options),
  defaults,
);

export const addQuery: CommandDefinition = defineCommand(
  `
Print the value that a running cluster has chosen. Exit codes: 0 value chosen, 1 no value known to be chosen yet, 2 no node reachable or error.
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
