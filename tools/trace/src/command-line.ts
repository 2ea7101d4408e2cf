import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Command, CommanderError, Help, type Option } from 'commander';
import { furtherCommands, summaries } from './command-table.js';
import type { CommandDefinition, CommandRunner } from './terminal/define-command.js';

/** The first words of the help. Who reads them knows neither this project nor TLA+. */
const description = `Checks that programs do what their TLA+ specifications say.

A specification (NAME.tla) says which steps a system may take. A cfg file (NAME.cfg) gives it small constants, so that all of its states can be tried: together they are a model. A trace is a program's log of the steps that it took. TLC is the checker that most people use for TLA+; it needs Java, and few commands need it.`;

/** The command line, of whose commands only the names and summaries are known at first. */
export interface CommandLine {
  readonly synod: Command;
  /** Gives a command its options and its work. */
  readonly define: (command: Command, add: CommandDefinition) => void;
}

/**
 * @param finish is given the exit code of the command that was run
 * @param listsAll whether its help lists the commands that few need, too
 * @param explains whether it has the commands that are about others
 */
export function commandLine(
  finish: (exitCode: number) => void,
  listsAll: boolean,
  explains: boolean = true,
): CommandLine {
  const synod = new Command('synod')
    .description(description)
    .option(
      '--project <folder>',
      'use the models of this clone of synod instead of those that come with the program',
    )
    .version(version(), '-v, --version', 'print the version')
    .option('--no-color', 'no colours, even on a terminal')
    .showSuggestionAfterError()
    .exitOverride()
    .configureOutput({ outputError: () => {} })
    .helpOption('-h, --help', 'show this help')
    .configureHelp({
      subcommandTerm: (command) => command.name(),
      minWidthToWrap: 20,
      optionDescription,
      ...(listsAll ? {} : { formatHelp: shortHelp }),
    });
  for (const [heading, group] of Object.entries(summaries)) {
    if (heading === 'Help:' && !explains) continue;
    synod.commandsGroup(heading);
    for (const [name, summary] of Object.entries(group))
      synod.command(name, { hidden: summary === '' }).summary(summary);
  }
  if (explains) synod.helpCommand('help [command]', 'explain a command, with an example');
  synod.addHelpText(
    'after',
    () =>
      `${listsAll ? '' : '\nThere are more commands: "synod help --all" lists them.\n'}
In a project where synod is installed, write "npx synod".
In a clone of synod, write "./synod".

Example:
  synod validate synod/trace.ndjson --spec synod/Tickets.tla${manual()}`,
  );

  const run: CommandRunner = async (work) => {
    const { color, project } = synod.opts<{ readonly project?: string; readonly color: boolean }>();
    const open = async () => {
      const { openProject } = await import('@synod/models/internal');
      return openProject(project);
    };
    finish(await work({ color, project: open }));
  };
  const define = (command: Command, add: CommandDefinition): void => {
    add(command, run);
    if (command.commands.length > 0) command.exitOverride(explainOrder(command));
  };
  return { synod, define };
}

/** Says of an option whether a command cannot do without it. */
const optionDescription = (option: Option): string =>
  `${new Help().optionDescription(option)}${option.mandatory ? ' (required)' : ''}`;

/** Only the order is wrong with `synod kv --config FILE get KEY`, which other programs take. */
function explainOrder({ commands: own }: Command): (error: CommanderError) => never {
  return ({ exitCode, code, message }) => {
    const order = `: options stand behind a command, which is ${own.map((one) => one.name()).join(', ')}`;
    throw new CommanderError(exitCode, code, code === 'commander.unknownOption' ? message + order : message);
  };
}

/** Help that leaves out the commands that few need. They are proposed all the same to who mistypes one. */
function shortHelp(command: Command, helper: Help): string {
  const all = helper.visibleCommands(command);
  const few = command.parent === null ? all.filter((one) => !furtherCommands.has(one.name())) : all;
  return Help.prototype.formatHelp.call(
    helper,
    command,
    Object.assign(helper, { visibleCommands: () => few }),
  );
}

function version(): string {
  const manifest: unknown = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8'));
  return (manifest as { readonly version: string }).version;
}

/** Where the documentation is, if it was installed with the program. */
function manual(): string {
  let folder = dirname(fileURLToPath(import.meta.url));
  for (let above = dirname(folder); above !== folder; folder = above, above = dirname(folder)) {
    const page = join(folder, 'docs', 'README.md');
    if (existsSync(page) && existsSync(join(folder, 'specs', 'models.json'))) return `\n\nManual: ${page}`;
  }
  return '';
}
