import type { CrashPoint, LogLevel } from '@synod/runtime';
import { InvalidArgumentError } from 'commander';
import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import { logLevels } from '../log-levels.js';

export const addNode: CommandDefinition = defineCommand(
  `
Run one node of a single-decree Paxos cluster until it is stopped. The exit code is 2 if the node fails to start or hits a fatal error.
--config <file>       JSON cluster configuration, identical on every node (required)
--id <name>           this node's ID in the configuration (required)
--data <dir>          data directory, not shared with any other node (required)
--listen <host:port>  listen address, if different from the address in the configuration
--insecure            listen on an address other than loopback without certificates; anyone who can reach it can read and write
--trace <dir>         write a trace to this directory, for "synod validate"
--metrics <port>      serve Prometheus metrics at http://127.0.0.1:PORT/metrics
--log-level <level>   log level; at debug, every step is logged
--die-after <point:n>  for fault injection: crash the nth time that this point is reached (hidden)
--with-parent  exit when standard input closes (hidden)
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
  readonly insecure?: boolean;
  readonly trace?: string;
  readonly metrics?: number;
  readonly logLevel?: LogLevel;
  /** For fault injection: the node kills itself the nth time that it reaches a crash point. */
  readonly dieAfter?: DieAfter;
  /** Exit with the parent process: stop when standard input closes. Named after `synod node --with-parent`. */
  readonly withParent?: boolean;
}

export interface DieAfter {
  /** Where to crash. */
  readonly moment: CrashPoint;
  /** The node crashes when it has reached that point this many times. */
  readonly times: number;
}

/** Parses the value of `--die-after`, such as `ledger:3` (crash after the third WAL sync). */
function parseDieAfter(text: string): DieAfter {
  const [, point, times] = /^(ledger|trace|send):([1-9]\d{0,8})$/.exec(text) ?? [];
  if (point === undefined) throw new InvalidArgumentError('Expected ledger:N, trace:N or send:N.');
  return { moment: point as CrashPoint, times: Number(times) };
}
