import { type Conclusion, doubts, isAllowance, isDeniable, warnings } from '@synod/checklist/internal';
import type { Project } from '@synod/models/internal';
import { type Command, InvalidArgumentError, Option } from 'commander';
import { finishCheck } from './conclusion.js';

/** Options that apply to every command. */
export interface GlobalOptions {
  readonly color: boolean;
  /** Opens the directory with the bundled models. Most commands do not need it. */
  readonly project: () => Promise<Project>;
}

/** Runs a command's handler and sets the process exit code to its result. */
export type CommandRunner = (handler: (global: GlobalOptions) => Promise<number>) => Promise<void>;

/** Registers a command's description, options and handler. */
export type CommandDefinition = (command: Command, run: CommandRunner) => void;

/**
 * Defines a command's description, arguments, options and examples from its help text, one per line. An option's line
 * also determines its parsing: the value's placeholder selects the parser, "(required)" makes the option mandatory,
 * and "(hidden)" omits it from the help.
 *
 * @param overrides adjustments by option name, for settings that the help text cannot express
 */
export function applyHelpText(
  command: Command,
  help: string,
  overrides: Readonly<Record<string, (option: Option) => Option>> = {},
): Command {
  const examples: string[] = [];
  for (const line of help.trim().split('\n')) {
    const [term = '', description = ''] = line.split(/ {2,}/);
    if (term.startsWith('-')) {
      const option = createOption(term, description);
      command.addOption(overrides[option.name()]?.(option) ?? option);
      // TLC calls this option `-config`, so accept that name too.
      if (term === '--cfg <file>')
        command.addOption(new Option('--config <file>', 'alias of --cfg').hideHelp());
    } else if (/^[<[]/.test(term)) command.argument(term, description);
    else if (/^(?:synod|source|npm) /.test(term)) examples.push(`  ${term}`);
    else command.description(term);
  }
  if (examples.length === 0) return command;
  return command.addHelpText(
    'after',
    ['', examples.length === 1 ? 'Example:' : 'Examples:', ...examples].join('\n'),
  );
}

/**
 * Defines a command from its help text and handler.
 *
 * @param handler receives the global options, the arguments and the command's options
 * @param prepare configures the command before the help text is applied
 */
export function defineCommand(
  help: string,
  handler: (global: GlobalOptions, ...args: never[]) => Promise<number>,
  overrides?: Parameters<typeof applyHelpText>[2],
  prepare: (command: Command) => Command = (command) => command,
): CommandDefinition {
  return (command, run) => {
    // Commander passes the command itself as an extra last argument.
    applyHelpText(prepare(command), help, overrides).action((...args: unknown[]) =>
      run((global) => handler(global, ...(args.slice(0, -1) as never[]))),
    );
  };
}

export const remarkHelp = `--allow <doubts>  accept these comma-separated doubts, which otherwise give exit code 2; 'NAME CHECK' accepts one for a single check
--deny <warnings>  exit with 2 for these comma-separated warnings, or with "suspicious" for any warning`;

/** Defines a command that gives a verdict. Its handler cannot choose an exit code: that follows from the conclusion. */
export function defineCheckingCommand(
  help: string,
  handler: (global: GlobalOptions, ...args: never[]) => Promise<Conclusion>,
  overrides?: Parameters<typeof applyHelpText>[2],
  prepare?: (command: Command) => Command,
): CommandDefinition {
  return defineCommand(
    `${help.trim()}\n${remarkHelp}`,
    async (...args) => finishCheck(await handler(...args)),
    overrides,
    prepare,
  );
}

/** Value parsers, keyed by the placeholder in the help text. */
const parsers: Readonly<Record<string, (text: string, previous: unknown) => unknown>> = {
  n: parseInteger,
  seconds: parseSeconds,
  minutes: parseMinutes,
  percent: parsePercentOption,
  port: parsePort,
  'i/n': parseShard,
  actions: parseList,
  constants: parseList,
  doubts: (text, previous = []) => [...(previous as readonly string[]), ...parseAllowances(text)],
  warnings: (text, previous = []) => [...(previous as readonly string[]), ...parseDenials(text)],
  // A comma between parentheses separates parameters.
  events: (text, previous = []) => [...(previous as readonly string[]), ...text.split(/,(?![^(]*\))/)],
  'name=value': (text, previous = []) => [...(previous as readonly string[]), text],
  path: (path, previous = []) => [...(previous as readonly string[]), path],
};

function createOption(flags: string, description: string): Option {
  const option = new Option(flags, description.replace(/ \((?:required|hidden)\)$/, ''))
    .makeOptionMandatory(description.endsWith(' (required)'))
    .hideHelp(description.endsWith(' (hidden)'));
  const parser = parsers[/<([a-z/=]+)>/.exec(flags)?.[1] ?? ''];
  if (parser !== undefined) option.argParser(parser);
  return option;
}

/** The options that turn a module into a model. */
export const moduleHelp = `
--cfg <file>         TLC cfg file (default: NAME.cfg next to NAME.tla; no default for a TLC dump)
--constant <name=value>  override a constant of the cfg file, such as N=3 or 'Node={a, b}'; can be repeated
--library <path>     additional directory or jar to search for modules; can be repeated`;

export const specificationHelp = `
--spec <file>        TLA+ module (NAME.tla)
--model <name>       bundled model; "synod models" lists them
--fresh              with --model: reload the model instead of using the cache
--events <events>    the actions that the program knows, such as 'Fail, Assign(ticket, agent)'; can be repeated
--graph <file>       state graph exported by TLC: a dump, an export directory or a state graph file
--tlc-output <file>  with --graph: TLC's console output, used to determine whether the graph is complete
--variables <names>  with --graph: comma-separated variable names, in order, if the graph does not name them`;

/** Adds the options that select a specification, which are the same for every command. */
export function addSpecification(command: Command): Command {
  return applyHelpText(
    command.optionsGroup('Specification options:'),
    specificationHelp + moduleHelp,
  ).optionsGroup('Options:');
}

/** Collects the values of an option that is given several times. */
export function repeatable(option: Option): Option {
  return option.argParser<readonly string[] | undefined>((value, previous = []) => [...previous, value]);
}

function parseList(text: string): readonly string[] {
  return text.split(',').map((name) => name.trim());
}

function parseAllowances(text: string): readonly string[] {
  const allowances = parseList(text).map((allowance) => allowance.replaceAll(/\s+/g, ' '));
  if (allowances.every(isAllowance)) return allowances;
  throw new InvalidArgumentError(`Expected any of ${Object.keys(doubts).toSorted().join(', ')}.`);
}

function parseDenials(text: string): readonly string[] {
  const names = parseList(text);
  if (names.every(isDeniable)) return names;
  throw new InvalidArgumentError(
    `Expected suspicious, or any of ${Object.keys(warnings).toSorted().join(', ')}. A doubt gives exit code 2 without this option.`,
  );
}

function parseInteger(text: string): number {
  if (/^\d{1,9}$/.test(text)) return Number(text);
  throw new InvalidArgumentError('Expected a non-negative integer.');
}

function parseShard(text: string): { readonly index: number; readonly count: number } {
  const [, index = 0, count = 0] = /^(\d{1,9})\/(\d{1,9})$/.exec(text)?.map(Number) ?? [];
  if (index >= 1 && index <= count) return { index, count };
  throw new InvalidArgumentError('Expected I/N with I from 1 to N, such as 2/4.');
}

function parseSeconds(text: string): number {
  return parseDuration(text, 'seconds');
}

/** Parses a non-negative number of seconds. */
export function parseSecondsOrZero(text: string): number {
  return Number(text) === 0 && text.trim() !== '' ? 0 : parseSeconds(text);
}

function parseMinutes(text: string): number {
  return parseDuration(text, 'minutes');
}

function parseDuration(text: string, unit: string): number {
  const time = Number(text);
  if (text.trim() !== '' && Number.isFinite(time) && time > 0) return time;
  throw new InvalidArgumentError(`Expected a positive number of ${unit}.`);
}

function parsePort(text: string): number {
  const number = Number(text);
  if (/^\d{1,5}$/.test(text) && number >= 1 && number <= 65_535) return number;
  throw new InvalidArgumentError('Expected a port number from 1 to 65535.');
}

function parsePercentOption(text: string): number {
  const value = readPercent(text);
  if (value !== undefined) return value;
  throw new InvalidArgumentError('Expected a percentage from 0 to 100, such as 95 or 99.5.');
}

/** Parses a positive integer. */
export function parsePositiveInteger(text: string): number {
  if (/^[1-9]\d{0,8}$/.test(text)) return Number(text);
  throw new InvalidArgumentError('Expected a positive integer.');
}

/** Parses `95` or `99.5`. Returns undefined unless the text is a number from 0 to 100. */
export function readPercent(text: string): number | undefined {
  const isPercent = /^\d{1,3}(?:\.\d{1,9})?$/.test(text) && Number(text) <= 100;
  return isPercent ? Number(text) : undefined;
}
