// Decides which arguments and options of `synod check` are for the models, and which for the traces.
import { type Command } from 'commander';
import { usageError } from '../../terminal/arguments.js';
import { distinctPaths } from '../../terminal/patterns.js';
import type { ExploreFlags } from '../explore/flags.js';
import { isCfg, isModule } from '../models/find-models.js';
import type { Plan } from '../models/plan.js';
import { splitOperands } from '../models/split-operands.js';
import type { CheckRequest } from '../models/survey.js';
import type { ValidateOptions } from '../validate/options.js';
import { headings } from './help.js';
import type { Task } from './task.js';

export type CheckOptions = Omit<ValidateOptions, 'engine'> & {
  readonly engine?: ExploreFlags['engine'] | ValidateOptions['engine'];
  readonly watch?: boolean;
  readonly project?: string;
};

/** These say which traces are meant, so the modules beside them are their specifications. */
const selecting = new Set('--spec --model --graph --map --together --per-directory --follow'.split(' '));

/** These need a report of their own, and not a row. */
const alone = new Set(
  '--watch --until --always-possible --without --unfair --save-trace --checkpoint --checkpoint-every --recover --distributed --follow'.split(
    ' ',
  ),
);

function givenFlags(command: Command, heading: string): readonly string[] {
  return command.options
    .filter((option) => option.helpGroupHeading === heading)
    .filter((option) => command.getOptionValueSource(option.attributeName()) === 'cli')
    .filter((option) => option.negate === (command.getOptionValue(option.attributeName()) === false))
    .map(({ long = '' }) => long);
}

/**
 * @returns undefined if the user asks for only the traces
 * @throws CommanderError if an option would be lost
 */
export function requestOf(command: Command, options: CheckOptions): CheckRequest | undefined {
  const { args: operands } = command;
  const {
    cfg,
    spec,
    graph,
    engine = 'synod',
    models = command.name() === 'validate' ? false : undefined,
  } = options;
  const forModels = givenFlags(command, headings.models);
  // That option also applies to the traces that lie among the models.
  const traceFlags = givenFlags(command, headings.traces).filter((flag) => flag !== '--separately');
  const forTraces = [...traceFlags, ...(engine === 'synod' || engine === 'tlc' ? [] : ['--engine'])];
  const notForRows = [...forModels, ...forTraces].find((flag) => alone.has(flag));
  const common = {
    spec,
    project: options.project,
    libraries: options.library ?? [],
    exclude: options.exclude ?? [],
    notForTraces: forModels[0],
  };
  if (models === false) {
    if (forModels.length > 0) throw usageError(`${forModels[0]} is for models: remove it, or --no-models`);
    return undefined;
  }
  const optionFiles = [options.map, graph, options.tlcOutput].filter((file) => file !== undefined);
  const maySplit = forTraces.length > 0 && options.follow !== true;
  const split = models
    ? { models: distinctPaths(models), traces: operands }
    : maySplit && splitOperands(operands, optionFiles);
  if (split) {
    if (notForRows !== undefined || split.traces.includes('-'))
      throw usageError(
        `${notForRows ?? 'standard input'} cannot be used with both models and traces: check them separately`,
      );
    const cfgs = (spec ?? graph ?? models) === undefined ? { cfg } : { specCfg: cfg };
    return {
      ...common,
      ...cfgs,
      operands: split.models,
      ownTraces: split.traces,
      isSplit: !models,
      isMultiModelRun: true,
    };
  }
  const tracesOnly = forTraces.find((flag) => selecting.has(flag) || flag === '--engine');
  if (tracesOnly !== undefined && (isModule(operands[0] ?? '') || isCfg(operands[0] ?? '')))
    throw usageError(`${tracesOnly} is for traces: name some, or remove it`);
  return {
    ...common,
    operands,
    cfg,
    tracesOnly,
    modelsOnly: command.name() === 'explore',
    notForModels: forTraces[0],
    notForRows,
    isMultiModelRun: (options.shard ?? options.exclude) !== undefined,
  };
}

/** Gives each kind of input only its own options, because an engine refuses one that it would ignore. */
export function divideOptions(
  command: Command,
  { cfg, engine, exclude, shard, watch: _, project: __, ...rest }: CheckOptions,
  { runs, leftOut }: Plan,
): Pick<Task, 'forModels' | 'forTraces'> {
  const without = (heading: string): object => {
    const others = command.options.filter((option) => option.helpGroupHeading === heading);
    const names = new Set(others.map((option) => option.attributeName()));
    return { leftOut, ...Object.fromEntries(Object.entries(rest).filter(([name]) => !names.has(name))) };
  };
  // Among models, --cfg is for the modules that the arguments name.
  const isCfgOfTraces = runs === 'traces' || (rest.spec ?? rest.graph ?? rest.models) !== undefined;
  return {
    forModels: {
      check: { invariants: true, refinement: true },
      ...without(headings.traces),
      config: cfg,
      engine: engine === 'tlc' ? engine : undefined,
    } as ExploreFlags,
    forTraces: {
      ...without(headings.models),
      exclude,
      shard,
      cfg: isCfgOfTraces ? cfg : undefined,
      engine: engine === 'synod' ? undefined : engine,
    } as ValidateOptions,
  };
}
