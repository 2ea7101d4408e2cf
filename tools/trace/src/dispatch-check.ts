import { type Command } from 'commander';
import { namesBundledModels } from './check-command.js';
import { commandLine } from './command-line.js';
import { commandLoaders, findCommandName } from './command-table.js';
import { findOption, type ScannedArguments, scanArguments, usageError } from './terminal/arguments.js';
import { findOverrides } from './terminal/overridden.js';

const targets = {
  check: ['check'],
  explore: ['explore'],
  validate: ['validate', '--strict', '--invariants'],
} as const;

/** These say how to read traces. Another option, such as --strict, must not switch off the models beside them. */
const selectsTraces = /^--(?:spec|model|graph|map|together|per-directory|follow)$/;

/**
 * Rewrites the arguments of `synod check FILE…` to those of the command that checks one module, or traces. Any other
 * arguments are returned as they are.
 *
 * @throws CommanderError if an option would be lost
 */
export async function dispatchCheck(args: readonly string[]): Promise<readonly string[]> {
  if (findCommandName(args) !== 'check') return args;
  const { synod, define } = commandLine(() => {}, false);
  const commands = synod.commands.filter((command) => command.name() in targets);
  for (const command of commands)
    define(command, await commandLoaders[command.name() as keyof typeof targets]());
  const scanned = scanArguments(
    synod,
    args,
    commands.flatMap(({ options }) => options),
  );
  const [override] = findOverrides(scanned.options);
  if (override !== undefined)
    throw usageError(`${override.by} overrides ${override.dropped}: remove one, or check them separately`);
  const position = args.findIndex((word, index) => word === 'check' && args[index - 1] !== '--project');
  return args.toSpliced(position, 1, ...targets[await targetOf(scanned, synod)]);
}

async function targetOf(
  { command, operands, options }: ScannedArguments,
  synod: Command,
): Promise<keyof typeof targets> {
  if (options.some(({ flag }) => flag === '--help' || flag === '-h')) return 'check';
  const valueOf = (...flags: string[]): string | undefined =>
    options.findLast(({ flag }) => flags.includes(flag))?.value;
  const given = options
    .filter(({ flag, option }) => option && findOption(synod.options, flag) === undefined)
    .map(({ flag }) => flag);
  const forFiles = given.find((flag) => !/^--(?:tlc|live|fresh|json|junit|deny)$/.test(flag));
  const openProject = async () => (await import('@synod/models/internal')).openProject(valueOf('--project'));
  if (await namesBundledModels(operands, openProject, forFiles === undefined)) {
    if (forFiles === undefined) return 'check';
    throw usageError(`${forFiles} does not apply to the bundled models: remove it, or name your own files`);
  }
  const single = /\.(?:tla|cfg)$/i.test(operands[0] ?? '') ? 'explore' : 'validate';
  const forModels = synod.commands.find((other) => other.name() === 'explore')?.options ?? [];
  const foreign = given.find((flag) => flag !== '--shard' && findOption(forModels, flag) === undefined);
  const hasTraceEngine = !/^(?:synod|tlc)$/.test(valueOf('--engine') ?? 'synod');
  const isForTraces = hasTraceEngine || given.some((flag) => selectsTraces.test(flag));
  if (single === 'explore' ? foreign !== undefined : isForTraces) return single;
  const { needsRows } = await import('./checker/models/select.js');
  const isSharded = single === 'explore' && given.includes('--shard');
  if (!isSharded && !needsRows(operands, valueOf('--cfg', '--config'))) return single;
  if (foreign !== undefined)
    throw usageError(
      `${foreign} does not apply to models: remove it, or add --spec to check only the traces`,
    );
  const unsupported = given.find((flag) => findOption(command.options, flag) === undefined);
  if (unsupported === undefined) return 'check';
  throw usageError(
    `${unsupported} needs a single module that expects no violation: use "synod explore FILE.tla ${unsupported}"`,
  );
}
