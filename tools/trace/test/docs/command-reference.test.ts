import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { expect, it } from 'vitest';
import { program } from '../../src/program.js';
import { root } from '../synod.js';

/** Fixed, so that the page does not depend on the terminal that runs the test. */
const helpWidth = 110;

/** The text above this line is edited in the page itself. */
const marker =
  '<!-- The rest of this page is generated. To update: npx vitest run tools/trace/test/docs/command-reference.test.ts -u -->';

const footer = 'Generated from the help. See also the [command reference](../commands.md).';

/** The subcommands that the help lists, without commander's implicit `help`. */
function subcommands(command: Command): readonly Command[] {
  const visible = command.createHelp().visibleCommands(command);
  return command.commands.filter((subcommand) => visible.includes(subcommand));
}

function helpBlock(command: Command): string {
  let help = '';
  command
    .configureOutput({ getOutHelpWidth: () => helpWidth, writeOut: (text) => (help += text) })
    .outputHelp();
  // The manual's path differs from one installation to the next.
  return `\`\`\`text\n${help.replace(/^Manual: .*$/m, '').trimEnd()}\n\`\`\``;
}

const connectionOptions = /^Connection options:\n(?:.+\n)+/m;
/** With its heading, if the command has no other option. */
const helpOption = /^Options:\n  -h, --help .*\n\n|^  -h, --help .*\n/m;
const wordsOf = (text: string): string => text.replaceAll(/\s+/g, ' ');

/**
 * Returns the heading and the help of a command, followed by those of its subcommands.
 *
 * @param shared the connection options that commands.md lists. A command whose own differ keeps them
 */
function sections(command: Command, parents: readonly string[], shared: string): readonly string[] {
  const path = [...parents, command.name()];
  return [
    `${'#'.repeat(path.length - 1)} ${path.join(' ')}`,
    helpBlock(command)
      .replace(helpOption, '')
      .replace(connectionOptions, (own) =>
        wordsOf(own) === wordsOf(shared) ? 'Connection options: see the command reference\n' : own,
      ),
    ...subcommands(command).flatMap((subcommand) => sections(subcommand, path, shared)),
  ];
}

it('docs/reference/commands.md matches the help of every command (update it with vitest -u)', async () => {
  const synod = program(() => {}, true);
  const commands = subcommands(synod);
  const groups = [...new Set(commands.map((command) => command.helpGroup()))].map((group) => {
    const links = commands
      .filter((command) => command.helpGroup() === group)
      .map((command) => `[\`${command.name()}\`](commands/${command.name()}.md)`);
    return `| ${group.replace(/:$/, '')} | ${links.join(', ')} |`;
  });
  const file = join(root, 'docs/reference/commands.md');
  const text = readFileSync(file, 'utf8');
  expect(text).toContain(marker);
  const lock = commands.find((command) => command.name() === 'lock') as Command;
  const [shared = ''] = connectionOptions.exec(helpBlock(lock)) ?? [];
  const page = [
    text.slice(0, text.indexOf(marker)) + marker,
    'Each page has the output of `synod COMMAND --help`.',
    ['| Group | Commands |', '|---|---|', ...groups].join('\n'),
    "The store's client commands share these options:",
    `\`\`\`text\n${shared}\`\`\``,
    '### synod',
    helpBlock(synod),
  ];
  await expect(`${page.join('\n\n')}\n`).toMatchFileSnapshot(file);
  const dir = join(root, 'docs/reference/commands');
  for (const command of commands) {
    const parts = [...sections(command, ['synod'], shared), footer];
    await expect(`${parts.join('\n\n')}\n`).toMatchFileSnapshot(join(dir, `${command.name()}.md`));
  }
  expect(
    readdirSync(dir).filter((name) => !commands.some((command) => name === `${command.name()}.md`)),
  ).toEqual([]);
});
