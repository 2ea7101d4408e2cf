// The parts of the manual that only the site has, because elsewhere `--help` and the editor show them.
import { program } from '@synod/trace/internal';
import { code, read } from './declarations.js';

type Command = ReturnType<typeof program>;

/** Fixed, so that the pages do not depend on the terminal that builds them. */
const helpWidth = 100;

const extended = (path: string, text: string): [string, string] => [path, `${read(path)}\n${text}\n`];

/** The Markdown of the pages that are generated or extended, by their path in the repository. */
export function generatedPages(): ReadonlyMap<string, string> {
  const synod = program(() => {}, true);
  const commands = subcommands(synod);
  return new Map([
    extended('docs/reference/commands.md', `${commandTable(commands)}\n\n${helpBlock(synod)}`),
    ...commands.map((command): [string, string] => [
      `docs/reference/commands/${command.name()}.md`,
      helpSections(command, ['synod']),
    ]),
  ]);
}

/** The subcommands that the help lists, without commander's implicit `help`. */
function subcommands(command: Command): readonly Command[] {
  const visible = command.createHelp().visibleCommands(command);
  return command.commands.filter((subcommand) => visible.includes(subcommand));
}

function commandTable(commands: readonly Command[]): string {
  const rows = [...new Set(commands.map((command) => command.helpGroup()))].map((group) => {
    const links = commands
      .filter((command) => command.helpGroup() === group)
      .map((command) => `[${code(command.name())}](commands/${command.name()}.md)`);
    return `| ${group.replace(/:$/, '')} | ${links.join(', ')} |`;
  });
  return ['| Group | Commands |', '|---|---|', ...rows].join('\n');
}

function helpBlock(command: Command): string {
  let help = '';
  command
    .configureOutput({
      getOutHelpWidth: () => helpWidth,
      getOutHasColors: () => false,
      writeOut: (text) => (help += text),
    })
    .outputHelp();
  // The manual's path differs from one installation to the next.
  return `\`\`\`text\n${help.replace(/^Manual: .*$/m, '').trimEnd()}\n\`\`\``;
}

/** The heading and the help of a command, followed by those of its subcommands. */
function helpSections(command: Command, parents: readonly string[]): string {
  const path = [...parents, command.name()];
  return [
    `${'#'.repeat(parents.length)} ${path.join(' ')}`,
    helpBlock(command),
    ...subcommands(command).map((subcommand) => helpSections(subcommand, path)),
  ].join('\n\n');
}
