import type { LogLevel, Moment } from '@synod/runtime';
import { InvalidArgumentError } from 'commander';
import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import { logLevels } from '../log-levels.js';

export const addNode: CommandDefinition = defineCommand(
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
  async (_, options: NodeCommandOptions) => (await import('./handler.js')).runNode(options),
  {
    'log-level': (option) => option.choices(logLevels).default('info'),
    'die-after': (option) => option.argParser(parseDieAfter),
  },
);

export interface NodeCommandOptions {
  readonly config: string;
  readonly id: string;
  readonly data: string;
  readonly listen?: string;
  readonly trace?: string;
  readonly metrics?: number;
  readonly logLevel?: LogLevel;
  /** For fault injection: the node kills itself the nth time that it reaches a crash point. */
  readonly dieAfter?: DieAfter;
  /** Stop when standard input closes, so that the node never outlives its parent. */
  readonly withParent?: boolean;
}

export interface DieAfter {
  readonly moment: Moment;
  readonly times: number;
}

/** Parses a value such as `ledger:3`. */
export function parseDieAfter(text: string): DieAfter {
  const [, moment, times] = /^(ledger|trace|send):([1-9]\d{0,8})$/.exec(text) ?? [];
  if (moment === undefined) throw new InvalidArgumentError('it must be ledger:N, trace:N or send:N.');
  return { moment: moment as Moment, times: Number(times) };
}
