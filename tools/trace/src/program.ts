import type { Command } from 'commander';
import { type CommandLine, commandLine } from './command-line.js';
import { commandLoaders } from './command-table.js';

const definitions = new Map(
  await Promise.all(
    Object.entries(commandLoaders).map(async ([name, load]) => [name, await load()] as const),
  ),
);

/**
 * Builds the CLI with all commands defined, for callers that inspect the options or run several commands. A command's
 * handler is loaded when the command runs.
 *
 * @param finish called with the exit code of the command that ran
 * @param listAll whether the help also lists the advanced commands
 */
export function program(finish: (exitCode: number) => void, listAll: boolean = false): Command {
  return defineAllCommands(commandLine(finish, listAll));
}

export function defineAllCommands({ synod, define }: CommandLine): Command {
  for (const command of synod.commands) {
    const definition = definitions.get(command.name());
    if (definition !== undefined) define(command, definition);
  }
  return synod;
}
