import type { Command, Option } from 'commander';
import { applyHelpText, type CommandRunner } from '../../terminal/define-command.js';

const storeHelp = `
--endpoints <addresses>  the addresses of its members, separated by commas; one is enough (default: SYNOD_ENDPOINTS, or those of "synod serve --dev")
--config <file>          instead of --endpoints: the configuration file of its members
--tls-ca <file>          the certificates of the authorities that are trusted
--tls-cert <file>        the certificate of this client
--tls-key <file>         the key of that certificate
--timeout <seconds>      give up after this time`;

/**
 * Adds the options with which a client locates a store and authenticates.
 *
 * @param defaultTimeoutSeconds the default of `--timeout`
 */
export function addStoreOptions(command: Command, defaultTimeoutSeconds = 10): Command {
  const timeout = { timeout: (option: Option) => option.default(defaultTimeoutSeconds) };
  return applyHelpText(command.optionsGroup('The store:'), storeHelp, timeout).optionsGroup('Options:');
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
        if (handler === undefined) throw new Error(`nothing does the work of ${usage}`);
        // Commander appends the options and the command to the arguments.
        return handler(command.opts<never>(), ...(args.slice(0, -2) as never[]));
      }),
    );
  }
}
