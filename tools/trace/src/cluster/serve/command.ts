import type { LogLevel } from '@synod/runtime';
import type { StoreSettings } from '@synod/services';
import type { ElectionSettings } from '@synod/services/internal';
import type { Command } from 'commander';
import { applyHelpText, type CommandRunner } from '../../terminal/define-command.js';
import { logLevels } from '../log-levels.js';
import { parseBytes, parseMilliseconds, parseRetention, type SettingsFlags } from './settings.js';

const help = `
Run one member of a replicated key-value store with locks and variables, until it is stopped. Use "synod kv" as a client. The exit code is 2 if the member fails to start or hits a fatal error.
--config <file>        JSON configuration with the members and their data directories, identical on every machine
--id <name>            this member's ID (default: the member with a local address)
--insecure             listen on an address other than loopback without certificates; anyone who can reach it can read and write
--etcd <address>       also serve the etcd API on this address, such as 127.0.0.1:2379; with --dev, the other two members use the next two ports
--etcd-progress <seconds>  interval between progress notifications on idle etcd watches (default: 3)
--heartbeat-interval <ms>  interval between the leader's heartbeats, in milliseconds (default: 50)
--election-timeout <ms>    time without a heartbeat before an election, in milliseconds (default: 6 heartbeat intervals)
--quota-backend-bytes <bytes>  maximum size of the store (default: 1073741824)
--max-request-bytes <bytes>    maximum size of a request (default: 1572864)
--max-txn-ops <n>      maximum number of operations in a transaction (default: 128)
--auto-compaction-retention <time>  how long to keep history, such as 30m; 0 leaves compaction to clients (default: at least 10m)
--trace <dir>          record a trace in this directory, to check with "synod validate --together"
--trace-max-bytes <bytes>  size limit of each member's trace; the oldest files are deleted (default: 268435456)
--dev                  run a local three-member cluster for development
--data <dir>           with --dev: data directory (default: a temporary directory, removed on exit)
--log-level <level>    log level (default: info; --dev prints only leader changes)
--log-format <format>  human-readable text, or JSON lines (default: text on a terminal, otherwise json)
synod serve --dev
synod serve --dev --etcd 127.0.0.1:2379
synod serve --dev --trace traces
synod serve --config synod.json --id a1`;

export function addServe(serve: Command, run: CommandRunner): void {
  applyHelpText(serve, help, {
    'log-level': (option) => option.choices(logLevels),
    'log-format': (option) => option.choices(logFormats),
    'heartbeat-interval': (option) => option.argParser(parseMilliseconds),
    'election-timeout': (option) => option.argParser(parseMilliseconds),
    'quota-backend-bytes': (option) => option.argParser(parseBytes),
    'trace-max-bytes': (option) => option.argParser(parseBytes),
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

const logFormats: readonly LogFormat[] = ['text', 'json'];

/** The etcd API flags, which override the configuration file. */
export interface EtcdOptions {
  readonly etcd?: string;
  readonly etcdProgress?: number;
}

/** The tracing flags, which override the configuration file. */
export interface TraceOptions {
  readonly trace?: string;
  readonly traceMaxBytes?: number;
}

export interface ServeCommandOptions extends EtcdOptions, TraceOptions, SettingsFlags {
  readonly config?: string;
  readonly id?: string;
  readonly logLevel?: LogLevel;
  readonly logFormat?: LogFormat;
  /** The version of synod, which the member reports in its status. */
  readonly program?: string;
  readonly dev?: boolean;
  readonly insecure?: boolean;
  readonly data?: string;
}

/** The options of one member process. */
export interface ServerOptions extends EtcdOptions, TraceOptions, StoreSettings, ElectionSettings {
  readonly config: string;
  readonly id?: string;
  readonly insecure?: boolean;
  readonly logLevel: LogLevel;
  readonly logFormat: LogFormat;
  /** The version of synod, which the member reports in its status. */
  readonly program?: string;
  /** Exit with the parent process: stop when standard input closes. Named after `synod node --with-parent`. */
  readonly withParent?: boolean;
}
