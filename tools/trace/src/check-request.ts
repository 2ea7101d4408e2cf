// Parses the options of `synod check`, which also takes those of `explore` and `validate`, before any file is read.
import { existsSync } from 'node:fs';
import { isCfg, isModule } from './checker/models/find-models.js';
import type { Plan } from './checker/models/plan.js';
import type { CheckRequest } from './checker/models/survey.js';
import { commandLine } from './command-line.js';
import { commandLoaders, helpFlags } from './command-table.js';
import { findOption, type GivenOption, scanArguments, usageError } from './terminal/arguments.js';
import { findOverrides } from './terminal/overridden.js';
import { isDirectory } from './terminal/patterns.js';

type Name = Plan['command'];

const names: readonly Name[] = ['check', 'explore', 'validate'];
const forBundledModels = new Set(['tlc', 'fresh', 'json', 'junit', 'deny']);
const forSeveralFiles = new Set(['shard', 'exclude']);

/** These say how to read traces. Another option, such as --strict, must not switch off the models beside them. */
const forTracesAlone = new Set(['spec', 'model', 'graph', 'map', 'together', 'per-directory', 'follow']);

const isIn = (set: ReadonlySet<string>, { option }: GivenOption): boolean => set.has(option?.name() ?? '');

/**
 * @returns only a command if no files are to be checked: for help, an unknown option or the bundled models
 * @throws CommanderError if an option would be lost
 */
export async function parseCheck(args: readonly string[]): Promise<CheckRequest | Pick<Plan, 'command'>> {
  const { synod, define } = commandLine(() => {}, false);
  const commands = synod.commands.filter((command) => names.includes(command.name() as Name));
  for (const command of commands) define(command, await commandLoaders[command.name() as Name]());
  const { operands, options } = scanArguments(
    synod,
    args,
    commands.flatMap((command) => command.options),
  );
  const [override] = findOverrides(options);
  if (override !== undefined)
    throw usageError(`${override.by} overrides ${override.dropped}: remove one, or check them separately`);
  const values = (...flags: string[]): string[] =>
    options.filter(({ flag }) => flags.includes(flag)).map(({ value = '' }) => value);
  if (values(...helpFlags).length > 0) return { command: 'check' };
  const given = options.filter(({ option }) => option && !synod.options.includes(option));
  const unknownTo = (name: Name): readonly GivenOption[] =>
    given.filter(({ flag }) => !commands.some((c) => c.name() === name && findOption(c.options, flag)));
  const forFiles = given.find((option) => !isIn(forBundledModels, option));
  if (await namesBundledModels(operands, values('--project').at(-1), forFiles === undefined)) {
    if (forFiles === undefined) return { command: 'check' };
    throw usageError(
      `${forFiles.flag} does not apply to the bundled models: remove it, or name your own files`,
    );
  }
  const [first = ''] = operands;
  const startsWithModel = isModule(first) || isCfg(first);
  if (options.some(({ option }) => option === undefined)) {
    // A command that has all other options reports it.
    const likely: Name = startsWithModel ? 'explore' : isDirectory(first) ? 'check' : 'validate';
    return { command: [likely, ...names].find((name) => unknownTo(name).length === 0) ?? likely };
  }
  const [, walks] = /^(?:num=)?(\d+)(?:,|$)/.exec(operands.find((word) => !existsSync(word)) ?? '') ?? [];
  if (walks !== undefined && values('--simulate').length > 0)
    throw usageError(`--simulate takes no value: use --walks ${walks}`);
  const hasTraceEngine = !['synod', 'tlc'].includes(values('--engine').at(-1) ?? 'synod');
  const traceFlag = given.find((option) => isIn(forTracesAlone, option))?.flag;
  if (startsWithModel && traceFlag !== undefined)
    throw usageError(`${traceFlag} is for traces alone: remove it, or ${first}`);
  return {
    operands,
    cfg: values('--cfg', '--config').at(-1),
    spec: values('--spec').at(-1),
    libraries: values('--library'),
    exclude: values('--exclude'),
    tracesOnly: traceFlag ?? (hasTraceEngine && !startsWithModel ? '--engine' : undefined),
    notForModels: unknownTo('explore').find((option) => !isIn(forSeveralFiles, option))?.flag,
    notForRows: unknownTo('check')[0]?.flag,
    isMultiModelRun: given.some((option) => isIn(forSeveralFiles, option)),
  };
}

/** @param mayBeMisspelt whether a capitalized word that is no file counts too, so that its error suggests a model */
async function namesBundledModels(
  operands: readonly string[],
  project: string | undefined,
  mayBeMisspelt: boolean,
): Promise<boolean> {
  if (operands.some((word) => word === '-' || /[./\\*?[]/.test(word))) return false;
  if (mayBeMisspelt && operands.every((word) => /^[A-Z]/.test(word) && !existsSync(word))) return true;
  // A bundled model keeps its meaning beside a directory of that name, such as that of its export.
  const { models } = await (await import('@synod/models/internal')).openProject(project);
  return models.some(({ name }) => name === operands[0]);
}
