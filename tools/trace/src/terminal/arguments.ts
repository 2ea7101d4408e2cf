// Commander keeps only the last value of each option, and takes any word for a value. This reads what the user typed.
import { resolve } from 'node:path';
import { type Command, CommanderError, type Option } from 'commander';

/** One occurrence of an option. `option` is undefined if the command does not have it. */
interface GivenOption {
  readonly flag: string;
  readonly option: Option | undefined;
  readonly value?: string | undefined;
  /** Whether the value is a word of its own, unlike that of `--flag=value`. */
  readonly isSeparate?: boolean;
}

/** The options that name something to check. A second value would silently replace the first. */
const selectingOptions = new Set(
  'cfg config spec model graph map object replay always-possible until'.split(' '),
);

/** @throws CommanderError if an option, or the value of one, would be lost */
export function rejectLostOptions(root: Command, args: readonly string[]): void {
  let command = root;
  const known = [...root.options];
  const operands: string[] = [];
  const options: GivenOption[] = [];
  const rest = [...args];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const subcommand = command.commands.find((candidate) => candidate.name() === word);
    if (subcommand !== undefined && operands.length === 0) {
      command = subcommand;
      known.push(...subcommand.options);
    } else if (word === '--') operands.push(...rest.splice(0));
    else if (word === '-' || !word.startsWith('-')) operands.push(word);
    else {
      const flag = flagOf(word);
      const option = findOption(known, flag);
      if (flag !== word) options.push({ flag, option, value: word.slice(flag.length + 1) });
      else if (option?.required === true)
        options.push({ flag, option, value: rest.shift(), isSeparate: true });
      else options.push({ flag, option });
    }
  }
  // An option of the root may precede the command whose option it swallows, so this waits until all are known.
  for (const given of options) rejectSwallowedOption(given, known);
  for (const given of options) rejectOverriddenOption(given, options);
}

const flagOf = (word: string): string => word.split('=', 1)[0] ?? word;

function findOption(options: readonly Option[], flag: string): Option | undefined {
  return options.find(({ long, short }) => flag === long || flag === short);
}

/** The shell drops an unset variable, so `--junit $UNSET --together` would lose `--together`. */
function rejectSwallowedOption(
  { flag, option, value, isSeparate }: GivenOption,
  known: readonly Option[],
): void {
  if (isSeparate !== true || value === undefined) return;
  const isOption = ['--', '-h', '--help'].includes(value) || findOption(known, flagOf(value)) !== undefined;
  if (!isOption) return;
  const expected = option?.flags.endsWith('<file>') === true ? 'a file name' : 'a value';
  const found = value === '--' ? value : `the option ${value}`;
  throw usageError(
    `${flag} needs ${expected}, but is followed by ${found}. If that is the value, write ${flag}=${value}`,
  );
}

function rejectOverriddenOption(
  { flag, option, value = '' }: GivenOption,
  all: readonly GivenOption[],
): void {
  if (option === undefined || !selectingOptions.has(option.name())) return;
  const last = all.findLast((other) => other.option === option)?.value ?? '';
  if (resolve(last) !== resolve(value))
    throw usageError(
      `${flag} ${last} overrides ${flag} ${value}: remove one, or run the command once for each`,
    );
}

export const usageError = (message: string): CommanderError => new CommanderError(2, 'synod.usage', message);

/** Whether an argument names a TypeScript or JavaScript module. */
export function isCodeFile(argument: string): boolean {
  return /\.m?[jt]s$/.test(argument);
}
