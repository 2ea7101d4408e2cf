// Finds the remedy for a wrong command line. It runs only after a command has failed, so it cannot reject a valid one.
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { InputError } from '@synod/tla';
import { describeFileError } from '@synod/tla/internal';
import { type Command, CommanderError } from 'commander';
import { findCommandName, summaries } from '../command-table.js';
import { shellQuote } from '../terminal/shell-quote.js';
import { commandForFile, fileRemedy, ownModelRemedy, patternRemedy } from './file-remedy.js';
import { optionRemedy } from './option-remedy.js';

/** By the label of a formula on the command line, and the message for it. */
const formulaRemedies: readonly (readonly [message: RegExp, remedy: string, label?: string])[] = [
  [
    / expected the end of the expression, got `(?:,|[A-Z]\w*)`$/,
    'for several invariants, repeat --invariant',
    '<--invariant>',
  ],
  [
    /^<[-\w]+> .*For a string, write/,
    'put the whole formula in single quotes, so that the shell keeps its double quotes',
  ],
];

const undefinedInEval =
  'to use the names of a module, add --spec FILE.tla. For a string, write double quotes, and put the whole formula in single quotes';

/** By the message for an invalid value. */
const valueRemedies: readonly (readonly [message: RegExp, remedy: string, flag?: string])[] = [
  [/argument '--\w/, 'its value is missing'],
  [/argument 'auto'/, 'omit the option to choose the number automatically', '--workers'],
  [/<n>' argument '\d+[,_ekKmM]/, 'write only digits, as in 1000000'],
  [/<(?:seconds|minutes)>' argument '[\d.]+ ?[a-z]+'/, 'convert it to that unit, and write only the number'],
  [/argument '[A-Z]/, 'to check a definition, use --invariant', '--check'],
];

/** Adds what to write instead to an error that the command line caused. Any other error is returned as it is. */
export async function withUsageRemedy(
  error: unknown,
  synod: Command,
  args: readonly string[],
): Promise<unknown> {
  const command = chosenCommand(synod, args);
  if (error instanceof CommanderError) {
    const remedy = commandForFile(command) ?? (await syntaxRemedy(error, command, args));
    if (remedy === undefined) return error;
    const problem = error.message.replace(/\s*\(Did you mean.*|\.$/, '');
    return new CommanderError(error.exitCode, error.code, `${problem}; ${remedy}`);
  }
  if (!(error instanceof InputError)) return withPathRemedy(error, args);
  if (error.place.line !== undefined) return withFormulaRemedy(error, command);
  const remedy =
    writeRemedy(error) ??
    patternRemedy(command) ??
    (error.code === 'unknown-model' ? (commandForFile(command) ?? ownModelRemedy(command)) : undefined) ??
    fileRemedy(command);
  if (remedy === undefined) return error;
  // The advice about bundled models does not apply to a user's file.
  const problem = error.message.replace(/^(unknown (?:liveness )?model .*?);.*|\.$/, '$1');
  return new InputError(error.code, `${problem}; ${remedy}`, error.place);
}

/** For a path on the command line that the file system rejected. */
function withPathRemedy(error: unknown, args: readonly string[]): unknown {
  if (!(error instanceof Error)) return error;
  const { path }: NodeJS.ErrnoException = error;
  const remedy = path !== undefined && args.includes(path) ? directoryRemedy(error, path) : undefined;
  if (remedy === undefined) return error;
  return new InputError('options', `${describeFileError(error)}; ${remedy}`, { file: path });
}

/** The codes of the errors for an output file that the command line names. */
const writeErrorCodes: ReadonlySet<string> = new Set(['cannot-write', 'report', 'record', 'save']);

function writeRemedy({ code, cause, place: { file } }: InputError): string | undefined {
  if (!writeErrorCodes.has(code) || file === undefined) return undefined;
  return cause instanceof Error ? directoryRemedy(cause, file) : undefined;
}

function directoryRemedy({ code }: NodeJS.ErrnoException, path: string): string | undefined {
  if (code === 'EISDIR') return 'add a file name to the path';
  if (code !== 'ENOENT' || existsSync(dirname(path))) return undefined;
  return `create the directory ${dirname(path)}, or name a file in an existing one`;
}

function withFormulaRemedy(error: InputError, command: Command): InputError {
  const { code, message, place } = error;
  if (command.name() === 'eval' && command.getOptionValue('spec') === undefined) {
    const problem = /^(.* is not defined): (?:declare|define) /.exec(message)?.[1];
    if (problem !== undefined) return new InputError(code, `${problem}: ${undefinedInEval}`, place);
  }
  const remedy = formulaRemedies.find(
    ([pattern, , label = place.file]) => label === place.file && pattern.test(`${place.file} ${message}`),
  )?.[1];
  return remedy === undefined ? error : new InputError(code, `${message}; ${remedy}`, place);
}

/** For a command that has printed its errors itself, as `validate` does for each trace. */
export function printFileRemedy(synod: Command, args: readonly string[]): void {
  const command = chosenCommand(synod, args);
  let remedy = patternRemedy(command);
  if (/^(?:check|validate)$/.test(command.name()))
    remedy ??= fileRemedy(command) ?? flagValueRemedy(command, args);
  if (remedy !== undefined) console.error(`synod: ${remedy}`);
}

/** A command that takes any number of files reads a word after a flag as one more file. */
function flagValueRemedy(command: Command, args: readonly string[]): string | undefined {
  const output = command.args.find((path) => args[args.indexOf(path) - 1] === '--json');
  if (output?.endsWith('.json') && output !== command.args[0] && !existsSync(output))
    return redirectRemedy(output);
  const word = command.args.find((path) => /^[\w,]+$/.test(path) && !existsSync(path));
  if (word === undefined || command.args.length < 2) return undefined;
  const flag = command.options.find(({ long }) => long === args[args.indexOf(word) - 1]);
  return flag?.isBoolean() ? `${flag.long} takes no value: remove ${word}` : undefined;
}

function redirectRemedy(file: string): string {
  return `--json takes no value: to write a file, use > ${shellQuote(file)}`;
}

function chosenCommand(parent: Command, args: readonly string[]): Command {
  const command = parent.commands.find((candidate) => candidate.name() === findCommandName(args));
  return command === undefined ? parent : chosenCommand(command, command.args);
}

function fullName(command: Command): string {
  return command.parent === null ? command.name() : `${fullName(command.parent)} ${command.name()}`;
}

async function syntaxRemedy(
  { code, message }: CommanderError,
  command: Command,
  args: readonly string[],
): Promise<string | undefined> {
  const quoted = /'(.*?)'/.exec(message)?.[1] ?? '';
  const help = message.includes('Did you mean') ? undefined : `see "${fullName(command)} --help"`;
  switch (code) {
    case 'commander.unknownCommand': {
      const module = args.find((argument) => argument.endsWith('.tla'));
      return help && module ? `to model-check it, run "synod check ${shellQuote(module)}"` : help;
    }
    case 'commander.unknownOption':
      if (command.options.some(({ long }) => long === quoted)) return `put it after "${fullName(command)}"`;
      if (command.parent !== null && command.commands.length > 0) return undefined;
      return optionRemedy(quoted, command) ?? (await siblingRemedy(quoted, command)) ?? help;
    case 'commander.excessArguments':
      return excessRemedy(command, args);
    case 'commander.missingArgument':
      return `expected ${command.registeredArguments.find((argument) => argument.name() === quoted)?.description || command.usage()}`;
    case 'commander.optionMissingArgument':
    case 'commander.missingMandatoryOptionValue':
      return `add ${quoted} (${command.options.find(({ flags }) => flags === quoted)?.description ?? help})`;
    case 'commander.invalidArgument':
      return valueRemedies.find(
        ([pattern, , flag = '']) => quoted.startsWith(flag) && pattern.test(message),
      )?.[1];
    default:
      return undefined;
  }
}

/** Names the commands of the same group that have the option. */
async function siblingRemedy(flag: string, command: Command): Promise<string | undefined> {
  const nearMiss = command.options.find(({ long }) => long === `${flag}s` || `${long}s` === flag);
  if (nearMiss !== undefined) return `use ${nearMiss.flags}`;
  const group = Object.values(summaries).find((commands) => command.name() in commands) ?? {};
  const { program } = await import('../program.js');
  const owners = program(() => undefined)
    .commands.filter((other) => other.name() in group && other.options.some(({ long }) => long === flag))
    .filter((other, _, all) => other.name() !== 'check' || all.length === 1)
    .map((other) => `"${fullName(other)}"`);
  if (owners.length === 0) return undefined;
  return `it belongs to ${owners.join(', ')}. Remove it, or see "${fullName(command)} --help"`;
}

function excessRemedy(command: Command, args: readonly string[]): string {
  const extra =
    command.args.find(
      (word, index) => index >= command.registeredArguments.length || /^\d+$|^num=/.test(word),
    ) ?? '';
  const position = args.lastIndexOf(extra);
  const [option, earlier] = [1, 2].map((distance) =>
    command.options.find(({ long }) => long === args[position - distance]),
  );
  if (option?.required === false && !/\.(?:tla|cfg)$/.test(extra)) {
    if (option.long === '--json') return redirectRemedy(extra);
    if (option.long === '--simulate') return '--simulate takes no value: use --walks <n>';
    return `${option.long} takes no value: remove ${shellQuote(extra)}`;
  }
  const misplaced = fileRemedy(command);
  if (misplaced !== undefined) return misplaced;
  if (extra.endsWith('.tla')) return `run the command separately for ${extra}`;
  if (command.name() === 'eval') return 'put the expression in quotes';
  if (earlier?.required === true)
    return `${earlier.long} takes one value: put it in quotes${earlier.description.includes('repeated') ? ', or repeat the option' : ''}`;
  if (/^(?:check|explore)$/.test(command.name()) && /^[A-Z]\w*=./.test(extra))
    return `write \`CONSTANT ${extra.replace('=', ' = ')}\` in the cfg file`;
  return `remove ${shellQuote(extra)}, or see "${fullName(command)} --help" for the option that takes it`;
}
