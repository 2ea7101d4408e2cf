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
 * Adds the options with which a client finds a store, and proves who it is.
 *
 * @param seconds the time after which it gives up, where nobody gives another one
 */
export function addStoreOptions(command: Command, seconds = 10): Command {
  const timeout = { timeout: (option: Option) => option.default(seconds) };
  return applyHelpText(command.optionsGroup('The store:'), storeHelp, timeout).optionsGroup('Options:');
}

/** The functions that do the work of commands, by their names. */
type Works = Readonly<Record<string, (options: never, ...words: never[]) => Promise<number>>>;

/**
 * Adds commands for clients of a store below another one.
 *
 * @param load loads their work: a function for each, of its name
 * @param help a paragraph for each: its name, arguments and summary, and then what {@link applyHelpText} takes
 * @param more adds the options that all of them have
 */
export function addStoreCommands(
  parent: Command,
  run: CommandRunner,
  load: () => Promise<Works>,
  help: string,
  more: (command: Command) => Command = (command) => command,
  special?: Parameters<typeof applyHelpText>[2],
): void {
  for (const paragraph of help.trim().split('\n\n')) {
    const [head = '', ...lines] = paragraph.split('\n');
    const [call = '', summary = ''] = head.split(/ {2,}/);
    const command = parent
      .command(call)
      .summary(summary)
      .description(`${summary[0]?.toUpperCase()}${summary.slice(1)}.`);
    const name = command.name().replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase());
    const withJson = addStoreOptions(command).option('--json', 'print the result as JSON');
    applyHelpText(more(withJson), lines.join('\n'), special).action((...given: unknown[]) =>
      run(async () => {
        const work = (await load())[name];
        if (work === undefined) throw new Error(`nothing does the work of ${call}`);
        // Commander adds the options and the command to the arguments.
        return work(command.opts<never>(), ...(given.slice(0, -2) as never[]));
      }),
    );
  }
}
