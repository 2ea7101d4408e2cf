// Every option of every command: none may be lost without a word.
import type { Command, Option } from 'commander';
import { describe, expect, it } from 'vitest';
import { reportRequest } from '../src/checker/reports/request.js';
import { program } from '../src/program.js';

const leaves = (command: Command, path: readonly string[] = []): readonly (readonly [string, Command])[] =>
  command.commands.flatMap((child) =>
    child.commands.length > 0
      ? leaves(child, [...path, child.name()])
      : [[[...path, child.name()].join(' '), child] as const],
  );

const root = program(() => {}, true);
const commands = leaves(root);
const valued = (command: Command): readonly Option[] => command.options.filter(({ required }) => required);
const flagsOf = ({ options }: Command): readonly string[] =>
  options.flatMap(({ long, short }) => [long, short].filter((flag) => flag !== undefined));

/** Parses a command line without running the command, and returns its options. */
async function parse(args: readonly string[]): Promise<Record<string, unknown>> {
  const synod = program(() => {});
  let options = {};
  for (const [, command] of leaves(synod)) {
    for (const option of command.options) option.makeOptionMandatory(false);
    for (const argument of command.registeredArguments) argument.argOptional();
    command.action(() => void (options = command.opts()));
  }
  await synod.parseAsync(args, { from: 'user' });
  return options;
}

describe.each(commands)('synod %s', (name, command) => {
  const words = name.split(' ');

  it('refuses any of its options as the value of another', () => {
    const values = [...flagsOf(command), ...flagsOf(root), '--help', '-h', '--', '--project=dir'];
    for (const flag of [...valued(command).map(({ long }) => long ?? ''), '--project'])
      for (const value of values)
        expect(() => root.parseOptions([...words, flag, value, 'file'])).toThrow(
          new RegExp(`^${flag} needs .* followed by .*${value}`),
        );
  });

  const selecting = valued(command).filter(({ long }) =>
    /^--(?:cfg|config|spec|map|graph|model)$/.test(long ?? ''),
  );
  it.each(selecting.map((option) => option.long ?? ''))('refuses a second %s', async (flag) => {
    await expect(parse([...words, flag, 'a', `${flag}=b`])).rejects.toThrow(`${flag} b overrides ${flag} a`);
    expect(await parse([...words, flag, './a', `${flag}=a`])).toHaveProperty(flag.slice(2), 'a');
  });

  it('has its report files replaced on every exit', () => {
    const flags = flagsOf(command)
      .filter((flag) => flag === '--junit' || flag === '--html')
      .toSorted()
      .toReversed();
    const request = reportRequest([...words, ...flags.flatMap((flag) => [flag, 'file'])]);
    expect((request?.files ?? []).map(({ flag }) => flag)).toEqual(flags);
  });
});

it('takes an odd value after an equals sign, or if it is no option', async () => {
  expect(await parse(['validate', 't', '--map=--json'])).toMatchObject({ map: '--json' });
  expect(await parse(['history', 'h', '--initial', '-1'])).toMatchObject({ initial: '-1' });
  expect(await parse(['drive', '--', 'app', '--spec', '--json'])).not.toHaveProperty('json');
});

it('refuses an option of the command as the value of --project before it', async () => {
  await expect(parse(['--project', '--json', 'validate', 't'])).rejects.toThrow('--project needs a value');
});
