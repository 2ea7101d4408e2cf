import type { LogLevel, Moment } from '@synod/runtime';
import { InvalidArgumentError, type Option } from 'commander';
import { type Add, described } from '../../terminal/command-parts.js';

export const addNode: Add = described(
  `
Runs one node of a cluster until it is told to stop. Exit code 2: it cannot start, or cannot go on.
--config <file>       which nodes the cluster has: a JSON file, the same on every node (required)
--id <name>           which of these nodes this is (required)
--data <folder>       where it stores its data: a folder that no other node uses (required)
--listen <host:port>  where it listens, if that is not the address in the configuration
--trace <folder>      log its steps in this folder, for "synod validate"
--metrics <port>      serve metrics for Prometheus at http://127.0.0.1:PORT/metrics
--log-level <level>   how much to log; debug has every step
--die-after <moment:n>  for trials: kill itself (hidden)
--with-parent  stop when standard input ends (hidden)
synod node --config cluster.json --id n1 --data n1`,
  async (_, options: NodeCommandOptions) => (await import('./run-node.js')).runNode(options),
  {
    'log-level': (option) => option.choices(logLevels).default('info'),
    'die-after': (option) => option.argParser(parseDieAfter),
  },
);

/** The options for clients of a cluster. */
const client = `
--config <file>      which nodes the cluster has: the JSON file that they were started with (required)
--instance <name>    which decision is meant; a cluster makes one for each name
--node <name>        ask only this node (default: one after the other)
--timeout <seconds>  give up after this time
--json               print the result as JSON`;

const usual = {
  instance: (option: Option) => option.default(defaultInstance),
  timeout: (option: Option) => option.default(10),
};

export const addPropose: Add = described(
  `
Proposes a value to a running cluster, and prints the value that was chosen: this one, or one that somebody else proposed. Exit code 2: no node could say.
<value>  the value
synod propose --config cluster.json blue${client}`,
  async (_, value: string, options: ClientCommandOptions) =>
    (await import('./client-command.js')).proposeCommand(value, options),
  usual,
);

export const addQuery: Add = described(
  `
Asks a running cluster which value was chosen. Exit code 0: the value is printed. 1: no choice is known yet. 2: no node answers.
synod query --config cluster.json${client}`,
  async (_, options: ClientCommandOptions) => (await import('./client-command.js')).queryCommand(options),
  usual,
);

export interface NodeCommandOptions {
  readonly config: string;
  readonly id: string;
  readonly data: string;
  readonly listen?: string;
  readonly trace?: string;
  readonly metrics?: number;
  readonly logLevel?: LogLevel;
  /** For trials: it kills itself when it comes to a moment for the n-th time. */
  readonly dieAfter?: DieAfter;
  /** Stops when standard input ends: so it never outlives whoever started it. */
  readonly withParent?: boolean;
}

export interface DieAfter {
  readonly moment: Moment;
  readonly times: number;
}

export const logLevels = ['debug', 'info', 'warn', 'error', 'silent'] as const;

/** The options of `synod propose` and `synod query`. */
export interface ClientCommandOptions {
  readonly config: string;
  readonly instance: string;
  readonly node?: string;
  readonly timeout: number;
  readonly json?: boolean;
}

export const defaultInstance = 'default';

/** Reads `ledger:3`. */
export function parseDieAfter(text: string): DieAfter {
  const [, moment, times] = /^(ledger|trace|send):([1-9]\d{0,8})$/.exec(text) ?? [];
  if (moment === undefined) throw new InvalidArgumentError('it must be ledger:N, trace:N or send:N.');
  return { moment: moment as Moment, times: Number(times) };
}
