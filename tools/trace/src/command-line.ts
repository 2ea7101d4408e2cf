import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Command, CommanderError, Help, type Option, type ParseOptionsResult } from 'commander';
import { prepareReports } from './checker/reports/request.js';
import { commonCommands, findCommandName, summaries, versionFlags } from './command-table.js';
import { rejectLostOptions } from './terminal/arguments.js';
import type { CommandDefinition, CommandRunner } from './terminal/define-command.js';

/** The introduction of the help, written for readers who know neither this project nor TLA+. */
const description = `Check programs against TLA+ specifications, and run a replicated store built on Paxos.

A specification (NAME.tla) defines the steps that a system may take. A cfg file (NAME.cfg) gives its constants small values, so that every state can be explored; together they form a model. A trace is a recorded execution of a program. TLC is the standard TLA+ model checker; it requires Java, and only a few commands use it.`;

const invocationHint = `
In a project, run "node_modules/.bin/synod".
In a clone of synod, run "./synod".
`;

const examples = `
Examples:
  synod init
  synod check synod/Tickets.tla
  synod check synod/trace.ndjson --spec synod/Tickets.tla`;

/** Looks at the whole command line before commander parses it, so that no option vanishes. */
class RootCommand extends Command {
  #args: readonly string[] = [];

  constructor(name: string) {
    super(name);
    this.hook('preAction', async (_, command) => {
      // An isolated task does this itself, once a signal can be reported.
      const isIsolated =
        this.getOptionValue('mayIsolate') === true && /^(?:check|explore)$/.test(command.name());
      if (!isIsolated) await prepareReports(this.#args);
    });
    this.on('option:version', () => this.#rejectOtherMeanings());
  }

  override parseOptions(args: string[]): ParseOptionsResult {
    this.#args = [...args];
    rejectLostOptions(this, args);
    return super.parseOptions(args);
  }

  /** Commander would print the version and exit with 0 without a check for TLC's `-view`, and for `-v` as in "verbose". */
  #rejectOtherMeanings(): void {
    const flag = this.#args.find((word) => word.startsWith('-v') || word === '--version') ?? '--version';
    const hasCommand = findCommandName(this.#args) !== undefined;
    if (versionFlags.includes(flag) || (flag === '-v' && !hasCommand)) return;
    throw new CommanderError(2, 'commander.unknownOption', `unknown option '${flag}'`);
  }
}

/** The root command. Initially its subcommands have only a name and a summary. */
export interface CommandLine {
  readonly synod: Command;
  /** Adds the options and the action to a subcommand. */
  readonly define: (command: Command, add: CommandDefinition) => void;
}

/**
 * @param finish called with the exit code of the command that ran
 * @param listAll whether the help also lists the advanced commands
 * @param withHelpCommands whether to include the help and completion commands
 */
export function commandLine(
  finish: (exitCode: number) => void,
  listAll: boolean,
  withHelpCommands: boolean = true,
): CommandLine {
  const line = rootCommand('synod', finish);
  const synod = line.synod.description(description);
  if (!listAll) synod.configureHelp({ ...synod.configureHelp(), formatHelp: shortHelp });
  for (const [heading, group] of Object.entries(summaries)) {
    if (heading === 'Help:' && !withHelpCommands) continue;
    synod.commandsGroup(heading);
    for (const [name, summary] of Object.entries(group))
      synod.command(name, { hidden: summary === '' }).summary(summary);
  }
  if (withHelpCommands) synod.helpCommand('help [command]', 'show the help for a command');
  synod.addHelpText('after', () => `${listAll ? invocationHint : ''}${examples}${manualHint()}`);
  return line;
}

/** A root command with the global options, and no subcommands. */
export function rootCommand(name: string, finish: (exitCode: number) => void): CommandLine {
  const synod = new RootCommand(name)
    .option('--project <dir>', 'use the models in this clone of synod instead of the bundled ones')
    .version(version(), '-v, --version', 'print the version')
    .option('--no-color', 'disable coloured output')
    .showSuggestionAfterError()
    .exitOverride()
    .configureOutput({ outputError: () => {} })
    .helpOption('-h, --help', 'show this help')
    .configureHelp({
      subcommandTerm: (command) => command.name(),
      minWidthToWrap: 20,
      optionDescription,
    });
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
    if (command.commands.length > 0) command.exitOverride(addOptionOrderHint(command));
  };
  return { synod, define };
}

/** Marks mandatory options as required. */
const optionDescription = (option: Option): string =>
  `${new Help().optionDescription(option)}${option.mandatory ? ' (required)' : ''}`;

/** Adds a hint if an option precedes the subcommand (`synod kv --config FILE get KEY`), which other CLIs allow. */
function addOptionOrderHint({ commands: subcommands }: Command): (error: CommanderError) => never {
  return ({ exitCode, code, message }) => {
    const hint = `; options must follow a subcommand (${subcommands.map((subcommand) => subcommand.name()).join(', ')})`;
    throw new CommanderError(exitCode, code, code === 'commander.unknownOption' ? message + hint : message);
  };
}

/** Lists only the common commands. The others are still suggested when a command is mistyped. */
function shortHelp(command: Command, helper: Help): string {
  if (command.parent !== null) return Help.prototype.formatHelp.call(helper, command, helper);
  const rows = command.commands
    .filter((subcommand) => commonCommands.has(subcommand.name()))
    .map((subcommand) => helper.formatItem(subcommand.name(), 8, subcommand.summary(), helper));
  return `Usage: ${helper.commandUsage(command)}
Check that a program does what its TLA+ specification says.

${rows.join('\n')}

Run "synod help COMMAND" for options, or "synod help --all" for all commands.
`;
}

function version(): string {
  const manifest: unknown = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8'));
  return (manifest as { readonly version: string }).version;
}

/** A pointer to the manual, if it was installed with the program. */
function manualHint(): string {
  let dir = dirname(fileURLToPath(import.meta.url));
  for (let parent = dirname(dir); parent !== dir; dir = parent, parent = dirname(dir)) {
    const page = join(dir, 'docs', 'README.md');
    if (existsSync(page) && existsSync(join(dir, 'specs', 'models.json'))) return `\n\nManual: ${page}`;
  }
  return '';
}
