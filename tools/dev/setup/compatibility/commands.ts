// The commands of the CLI, with their options and arguments, including hidden ones.
import type * as Trace from '@synod/trace';
import { importPackage } from './clone.js';
import { type Names, sortedSet } from './releases.js';

type Command = ReturnType<typeof Trace.program>;

/** Lists the options and arguments that each command accepts, keyed by its full name and by each alias. */
export async function readCommands(root: string): Promise<Names> {
  const { program } = await importPackage(root, 'trace');
  const visit = (command: Command, prefix: string): readonly (readonly [string, readonly string[]])[] =>
    [command.name(), ...command.aliases()].flatMap((name) => [
      [prefix + name, sortedSet([...optionsOf(command), ...argumentsOf(command)])] as const,
      ...command.commands.flatMap((subcommand) => visit(subcommand, `${prefix}${name} `)),
    ]);
  return Object.fromEntries(
    visit(
      program(() => {}),
      '',
    ),
  );
}

function optionsOf({ options }: Command): readonly string[] {
  const hasMandatory = options.some(({ mandatory }) => mandatory);
  const accepted = options.flatMap(({ long, short, required, optional, variadic, mandatory, argChoices }) => {
    const flags = [long, short].filter((flag) => flag !== undefined);
    return flags.flatMap((flag) => [
      ...(required ? [] : [flag]),
      ...(required || optional ? [`${flag} VALUE`] : []),
      ...(variadic ? [`${flag} VALUE...`] : []),
      ...(argChoices ?? []).map((choice) => `${flag} ${choice}`),
      ...(hasMandatory && !mandatory ? [`without ${flag}`] : []),
    ]);
  });
  return hasMandatory ? accepted : [...accepted, 'without options'];
}

/** Arguments are described by position, because their names appear only in the help. */
function argumentsOf({ registeredArguments: all }: Command): readonly string[] {
  const required = all.filter((argument) => argument.required).length;
  const counts = Array.from(
    { length: all.length - required + 1 },
    (_, extra) => `arguments: ${required + extra}`,
  );
  return [
    ...counts,
    ...(all.at(-1)?.variadic ? ['arguments: any number'] : []),
    ...all.flatMap(({ argChoices = [] }, index) =>
      argChoices.map((choice) => `argument ${index + 1}: ${choice}`),
    ),
  ];
}
