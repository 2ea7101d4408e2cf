import type { LogLevel } from '@synod/runtime';
import type { ElectionSettings, StoreSettings } from '@synod/services';
import type { Command } from 'commander';
import { applyHelpText, type CommandRunner } from '../../terminal/define-command.js';
import { logLevels } from '../log-levels.js';
import { parseBytes, parseMilliseconds, parseRetention, type SettingsFlags } from './settings.js';

const help = `
Runs one member of a replicated key-value store, with locks and variables, until it is told to stop. "synod kv" talks to it. Exit code 2: it cannot start, or cannot go on.
--config <file>        the members, and their data: a JSON file, the same on every machine
--id <name>            which member this is (default: the one with an address of this machine)
--etcd <address>       also answer etcd's clients there, such as 127.0.0.1:2379; with --dev, at the next two ports, too
--etcd-progress <seconds>  tell quiet watches of etcd's clients so often how far the store is (default: 3)
--heartbeat-interval <ms>  the interval between the leader's heartbeats, in milliseconds (default: 50)
--election-timeout <ms>    the time without a heartbeat before an election, in milliseconds (default: 6 heartbeat intervals)
--quota-backend-bytes <bytes>  the size limit of the store (default: 1073741824)
--max-request-bytes <bytes>    the size limit of a request (default: 1572864)
--max-txn-ops <n>      the maximum number of operations in a transaction (default: 128)
--auto-compaction-retention <time>  how long to keep history, such as 30m; 0 leaves compaction to clients (default: at least 10m)
--dev                  run three members on this machine, to try things
--data <folder>        with --dev: keep their data there (default: it is removed at the end)
--log-level <level>    how much to log (default: info; with --dev only who leads)
--log-format <format>  text: sentences for people; json: lines for programs (default: text on a terminal, otherwise json)
synod serve --dev
synod serve --dev --etcd 127.0.0.1:2379
synod serve --config synod.json --id a1`;

export function addServe(serve: Command, run: CommandRunner): void {
  applyHelpText(serve, help, {
    'log-level': (option) => option.choices(logLevels),
    'log-format': (option) => option.choices(logFormats),
    'heartbeat-interval': (option) => option.argParser(parseMilliseconds),
    'election-timeout': (option) => option.argParser(parseMilliseconds),
    'quota-backend-bytes': (option) => option.argParser(parseBytes),
    'max-request-bytes': (option) => option.argParser(parseBytes),
    'auto-compaction-retention': (option) => option.argParser(parseRetention),
  }).action((options: ServeCommandOptions) =>
    run(async () => {
      const program = serve.parent?.version() ?? '';
      return (await import('./handler.js')).serveCommand({ ...options, program });
    }),
  );
}

/** The format of the server log. */
export type LogFormat = 'text' | 'json';

export const logFormats: readonly LogFormat[] = ['text', 'json'];

/** These flags override the configuration file. */
export interface EtcdOptions {
  readonly etcd?: string;
  readonly etcdProgress?: number;
}

export interface ServeCommandOptions extends EtcdOptions, SettingsFlags {
  readonly config?: string;
  readonly id?: string;
  readonly logLevel?: LogLevel;
  readonly logFormat?: LogFormat;
  readonly program?: string;
  readonly dev?: boolean;
  readonly data?: string;
}

/** The options of one member process. */
export interface ServerOptions extends EtcdOptions, StoreSettings, ElectionSettings {
  readonly config: string;
  readonly id?: string;
  readonly logLevel: LogLevel;
  readonly logFormat: LogFormat;
  readonly program?: string;
  /** Stop when standard input closes, so that the member never outlives its parent. */
  readonly withParent?: boolean;
}
