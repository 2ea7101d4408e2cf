import type { Project } from '@synod/models/internal';
import { type Command, InvalidArgumentError, Option } from 'commander';

/** The options that stand before every command. */
export interface GlobalOptions {
  readonly color: boolean;
  /** Opens the folder with the bundled models. Most commands do without it. */
  readonly project: () => Promise<Project>;
}

/** Does the work of a command; its exit code becomes the program's. */
export type CommandRunner = (work: (global: GlobalOptions) => Promise<number>) => Promise<void>;

/** Gives a command its description, its options and its work. */
export type CommandDefinition = (command: Command, run: CommandRunner) => void;

/**
 * Gives a command its description, arguments, options and examples, from a text that reads as its help does: a line for each. The
 * help of an option also says how it is read: by the name of its value, by "(required)" and "(hidden)", and by the name that it had in earlier
 * versions, which goes on working.
 *
 * @param special changes options by their names, for what the text cannot say
 */
export function applyHelpText(
  command: Command,
  help: string,
  special: Readonly<Record<string, (option: Option) => Option>> = {},
): Command {
  const examples: string[] = [];
  for (const line of help.trim().split('\n')) {
    const [term = '', about = ''] = line.split(/ {2,}/);
    if (term.startsWith('-')) {
      const option = optionOf(term, about);
      command.addOption(special[option.name()]?.(option) ?? option);
      // TLC calls it so.
      if (term === '--cfg <file>')
        command.addOption(new Option('--config <file>', 'another name of --cfg').hideHelp());
    } else if (/^[<[]/.test(term)) command.argument(term, about);
    else if (/^(?:synod|source) /.test(term)) examples.push(`  ${term}`);
    else command.description(term);
  }
  if (examples.length === 0) return command;
  return command.addHelpText(
    'after',
    ['', examples.length === 1 ? 'Example:' : 'Examples:', ...examples].join('\n'),
  );
}

/**
 * A command that is described by its help.
 *
 * @param work is given the arguments and the options
 * @param prepare adds what comes before the options of the text
 */
export function defineCommand(
  help: string,
  work: (global: GlobalOptions, ...given: never[]) => Promise<number>,
  special?: Parameters<typeof applyHelpText>[2],
  prepare: (command: Command) => Command = (command) => command,
): CommandDefinition {
  return (command, run) => {
    // Commander adds the command to the arguments and the options.
    applyHelpText(prepare(command), help, special).action((...given: unknown[]) =>
      run((global) => work(global, ...(given.slice(0, -1) as never[]))),
    );
  };
}

/** The readers of values, by the names that the help has for these. */
const readers: Readonly<Record<string, (text: string, before: unknown) => unknown>> = {
  n: wholeNumber,
  seconds: positive,
  minutes,
  percent,
  port,
  actions: names,
  constants: names,
  path: (path, before = []) => [...(before as readonly string[]), path],
};

function optionOf(flags: string, about: string): Option {
  const earlier = /\(formerly --(\w+)\)$/.exec(about)?.[1];
  const option = new Option(
    earlier === undefined ? flags : `--${earlier}, ${flags}`,
    about.replace(/ \((?:required|hidden)\)$/, ''),
  )
    .makeOptionMandatory(about.endsWith(' (required)'))
    .hideHelp(about.endsWith(' (hidden)'));
  const read = readers[/<([a-z]+)>/.exec(flags)?.[1] ?? ''];
  if (read !== undefined) option.argParser(read);
  // The help shows the new name alone; the value keeps the earlier one.
  return earlier === undefined ? option : Object.assign(option, { flags, attributeName: () => earlier });
}

const specification = `
--spec <file>        a specification of your own: its TLA+ module, NAME.tla
--model <name>       one that comes with synod: "synod models" lists them
--fresh              with --model: read it again, even if it has not changed since the last time
--cfg <file>         the constants of --spec, as TLC reads them (default: NAME.cfg beside NAME.tla; for a dump of TLC, name it)
--library <path>     a folder or jar with modules that are not beside the specification; may be given several times
--graph <file>       the states and steps that TLC has exported: a dump, a folder or a state graph
--tlc-output <file>  with --graph: a file with what TLC printed; it shows whether the graph is complete (formerly --log)
--variables <names>  with --graph: the variables in their order, separated by commas, if the graph does not name them`;

/** Says which specification is meant, in the same words for each command. */
export function addSpecification(command: Command): Command {
  return applyHelpText(command.optionsGroup('The specification:'), specification).optionsGroup('Options:');
}

/** Names with commas between them. */
function names(text: string): readonly string[] {
  return text.split(',').map((name) => name.trim());
}

function wholeNumber(text: string): number {
  if (/^\d{1,9}$/.test(text)) return Number(text);
  throw new InvalidArgumentError('it must be a whole number.');
}

function positive(text: string): number {
  return timeIn(text, 'seconds');
}

/** A time, or 0 for none. */
export function parseSecondsOrZero(text: string): number {
  return Number(text) === 0 && text.trim() !== '' ? 0 : positive(text);
}

function minutes(text: string): number {
  return timeIn(text, 'minutes');
}

function timeIn(text: string, unit: string): number {
  const time = Number(text);
  if (text.trim() !== '' && Number.isFinite(time) && time > 0) return time;
  throw new InvalidArgumentError(`it must be a number of ${unit}.`);
}

function port(text: string): number {
  const number = Number(text);
  if (/^\d{1,5}$/.test(text) && number >= 1 && number <= 65_535) return number;
  throw new InvalidArgumentError('it must be a port: a whole number from 1 to 65535.');
}

function percent(text: string): number {
  const read = readPercent(text);
  if (read !== undefined) return read;
  throw new InvalidArgumentError('it must be a percentage from 0 to 100, such as 95 or 99.5.');
}

/** A count of things, of which there must be one. */
export function atLeastOne(text: string): number {
  if (/^[1-9]\d{0,8}$/.test(text)) return Number(text);
  throw new InvalidArgumentError('it must be a whole number from 1 up.');
}

/** Reads `95` or `99.5`; undefined if it is not a number from 0 to 100. */
export function readPercent(text: string): number | undefined {
  const isPercent = /^\d{1,3}(?:\.\d{1,9})?$/.test(text) && Number(text) <= 100;
  return isPercent ? Number(text) : undefined;
}
