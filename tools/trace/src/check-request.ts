// Parses the options of `synod check`, which also takes those of `explore` and `validate`.
import { existsSync } from 'node:fs';
import { isForBundledModels } from './check-command.js';
import { isCfg, isModule } from './checker/models/find-models.js';
import type { Plan } from './checker/models/plan.js';
import { splitOperands } from './checker/models/split-operands.js';
import type { CheckRequest } from './checker/models/survey.js';
import { commandLine } from './command-line.js';
import { commandLoaders, helpFlags } from './command-table.js';
import { findOption, type GivenOption, scanArguments, usageError } from './terminal/arguments.js';
import { hasTag, type Tag } from './terminal/define-command.js';
import { findOverrides } from './terminal/overridden.js';
import { distinctPaths, isDirectory } from './terminal/patterns.js';

type Name = Plan['command'];

const names: readonly Name[] = ['check', 'explore', 'validate'];

/**
 * @returns only a command if no files are to be checked: for help, an unknown option or the bundled models
 * @throws CommanderError if an option would be lost
 */
export async function parseCheck(args: readonly string[]): Promise<CheckRequest | Pick<Plan, 'command'>> {
  const { synod, define } = commandLine(() => {}, false);
  const commands = synod.commands.filter((one) => names.includes(one.name() as Name));
  for (const one of commands) define(one, await commandLoaders[one.name() as Name]());
  const { command, operands, options } = scanArguments(
    synod,
    args,
    commands.flatMap((one) => one.options),
  );
  const [override] = findOverrides(options);
  if (override !== undefined)
    throw usageError(`${override.by} overrides ${override.dropped}: remove one, or check them separately`);
  const values = (...flags: string[]): string[] =>
    options.filter(({ flag }) => flags.includes(flag)).map(({ value = '' }) => value);
  if (values(...helpFlags).length > 0) return { command: command.name() as Name };
  const given = options.filter(({ option }) => option && !synod.options.includes(option));
  const unknownTo = (name: Name): readonly GivenOption[] =>
    given.filter(({ flag }) => !commands.some((c) => c.name() === name && findOption(c.options, flag)));
  const forFiles = given.find(({ option }) => !isForBundledModels(option));
  const [models, project] = [values('--models'), values('--project').at(-1)];
  if (command.name() === 'validate' && models.length === 0) return { command: 'validate' };
  if (models.length === 0 && (await namesBundledModels(operands, project, forFiles === undefined))) {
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
  return requestOf({ operands, given, values, unknownTo, project });
}

interface Parsed {
  readonly operands: readonly string[];
  readonly given: readonly GivenOption[];
  readonly values: (...flags: string[]) => string[];
  readonly unknownTo: (name: Name) => readonly GivenOption[];
  readonly project: string | undefined;
}

/** Decides which arguments and options are for the models, and which for the traces. */
function requestOf({ operands, given, values, unknownTo, project }: Parsed): CheckRequest {
  const flagWith = (tag: Tag): string | undefined => given.find(({ option }) => hasTag(option, tag))?.flag;
  const [first = ''] = operands;
  const startsWithModel = isModule(first) || isCfg(first);
  const hasTraceEngine = !['synod', 'tlc'].includes(values('--engine').at(-1) ?? 'synod');
  const [cfg, spec] = [values('--cfg', '--config').at(-1), values('--spec').at(-1)];
  // These two select among all files. Another option, such as --strict, must not switch off the models beside the traces.
  const forTraces = unknownTo('explore').filter(({ flag }) => flag !== '--shard' && flag !== '--exclude');
  const common = { spec, project, libraries: values('--library'), exclude: values('--exclude') };
  const models = distinctPaths(values('--models'));
  const maySplit = (forTraces.length > 0 || hasTraceEngine) && values('--no-models', '--follow').length === 0;
  const split =
    models.length > 0
      ? { models, traces: operands }
      : maySplit
        ? splitOperands(operands, values('--map', '--graph', '--tlc-output'))
        : undefined;
  if (split !== undefined) {
    const misfit =
      flagWith('alone') ?? given.find(({ flag }) => ['--no-models', '--tlc'].includes(flag))?.flag;
    if (misfit !== undefined || split.traces.includes('-'))
      throw usageError(
        `${misfit ?? 'standard input'} cannot be used with both models and traces: check them separately`,
      );
    if (split.traces.length === 0)
      throw usageError('--models needs traces: name some, or pass the models to "synod check"');
    const cfgs = values('--spec', '--graph', '--models').length > 0 ? { specCfg: cfg } : { cfg };
    return {
      ...common,
      ...cfgs,
      operands: split.models,
      ownTraces: split.traces,
      isSplit: models.length === 0,
      isMultiModelRun: true,
    };
  }
  const traceFlag = flagWith('selects');
  if (startsWithModel && traceFlag !== undefined)
    throw usageError(`${traceFlag} is for traces: name some, or remove it`);
  return {
    ...common,
    operands,
    cfg,
    tracesOnly: traceFlag ?? (hasTraceEngine && !startsWithModel ? '--engine' : undefined),
    notForModels: forTraces[0]?.flag,
    notForRows: flagWith('alone') ?? (hasTraceEngine ? '--engine' : undefined),
    isMultiModelRun: forTraces.length < unknownTo('explore').length,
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
