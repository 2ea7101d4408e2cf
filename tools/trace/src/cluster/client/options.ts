import type { Command, Option } from 'commander';
import { applyHelpText, type CommandRunner } from '../../terminal/define-command.js';

const storeHelp = `
--endpoints <addresses>  comma-separated member addresses; one is enough (default: SYNOD_ENDPOINTS, or the addresses of "synod serve --dev")
--config <file>          read the addresses from the members' configuration file, instead of --endpoints
--tls-ca <file>          trusted CA certificates
--tls-cert <file>        client certificate
--tls-key <file>         private key of the client certificate
--timeout <seconds>      request timeout`;

/**
 * Adds the options with which a client locates a store and authenticates.
 *
 * @param defaultTimeoutSeconds the default of `--timeout`
 */
export function addStoreOptions(command: Command, defaultTimeoutSeconds = 10): Command {
  const timeout = { timeout: (option: Option) => option.default(defaultTimeoutSeconds) };
  return applyHelpText(command.optionsGroup('Connection options:'), storeHelp, timeout).optionsGroup(
    'Options:',
  );
}

/** Subcommand handlers, by name. */
type Handlers = Readonly<Record<string, (options: never, ...args: never[]) => Promise<number>>>;

/**
 * Adds subcommands that connect to a store.
 *
 * @param load loads a module that exports one handler per subcommand, under the subcommand's name
 * @param help one paragraph per subcommand: its name, arguments and summary, followed by text for {@link applyHelpText}
 * @param addCommonOptions adds the options that all the subcommands share
 */
export function addStoreCommands(
  parent: Command,
  run: CommandRunner,
  load: () => Promise<Handlers>,
  help: string,
  addCommonOptions: (command: Command) => Command = (command) => command,
  customize?: Parameters<typeof applyHelpText>[2],
): void {
  for (const paragraph of help.trim().split('\n\n')) {
    const [head = '', ...lines] = paragraph.split('\n');
    const [usage = '', summary = ''] = head.split(/ {2,}/);
    const command = parent
      .command(usage)
      .summary(summary)
      .description(`${summary[0]?.toUpperCase()}${summary.slice(1)}.`);
    const name = command.name().replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase());
    const withJson = addStoreOptions(command).option('--json', 'print the result as JSON');
    applyHelpText(addCommonOptions(withJson), lines.join('\n'), customize).action((...args: unknown[]) =>
      run(async () => {
        const handler = (await load())[name];
        if (handler === undefined) throw new Error(`no handler for ${usage}`);
        // Commander appends the options and the command to the arguments.
        return handler(command.opts<never>(), ...(args.slice(0, -2) as never[]));
      }),
    );
  }
}
