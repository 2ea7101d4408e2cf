// Plans the work of `synod check`, and chooses where it runs.
import { existsSync } from 'node:fs';
import type { Command } from 'commander';
import { usageError } from '../../terminal/arguments.js';
import { exitCodeOf } from '../../terminal/conclusion.js';
import { isDirectory, isPattern } from '../../terminal/patterns.js';
import { namedFds } from '../../terminal/supervisor.js';
import { isCfg, isModule } from '../models/find-models.js';
import { type Plan, planCheck, wholePlan } from '../models/plan.js';
import { findFiles } from '../models/survey.js';
import { type CheckOptions, divideOptions, requestOf } from './request.js';
import { projectOpener, runTask, type Task } from './task.js';

/** @returns the exit code */
export async function startCheck(command: Command): Promise<number> {
  const { config, mayIsolate, ...given } = command.optsWithGlobals<
    CheckOptions & { readonly mayIsolate?: boolean }
  >();
  if (config !== undefined && config !== (given.cfg ?? config))
    throw usageError('--config is an alias of --cfg: specify only one');
  const options = { ...given, ...(config !== undefined && { cfg: config }) };
  const plan = await planOf(command, options);
  const { project } = options;
  const task: Task = {
    command: command.name(),
    operands: command.args,
    project,
    plan,
    ...divideOptions(command, options, plan),
  };
  if (options.watch === true) {
    const { watchCommand } = await import('../explore/watch.js');
    return exitCodeOf(await watchCommand(task));
  }
  if (mayIsolate !== true) return runTask(task);
  command.parent?.setOptionValue('isIsolated', true);
  // A supervised process has another standard error, so it would open the wrong file for /dev/stderr.
  if (plan.runs === 'model' && !namedFds().includes(2))
    return (await import('../../supervise.js')).supervise({ task });
  return (await import('../../run-in-thread.js')).runInThread(task);
}

async function planOf(command: Command, options: CheckOptions): Promise<Plan> {
  const [first = '', ...others] = command.args;
  const isBundled = async (): Promise<boolean> =>
    /^\w+$/.test(first) && (await projectOpener(options.project)()).models.some(({ name }) => name === first);
  const name = command.name();
  if (name === 'check' && !existsSync(first) && (await isBundled()))
    throw usageError(
      `${first} is a bundled model: compare its code with TLC with "synod conform ${first}", or search it with "synod explore ${first}"`,
    );
  // A bundled model keeps its meaning beside a directory of that name, such as that of its export.
  const isName = others.length === 0 && !isModule(first) && !isCfg(first) && !isPattern(first);
  if (name === 'explore' && isName && (!isDirectory(first) || (await isBundled()))) return wholePlan('model');
  const request = requestOf(command, options);
  return request === undefined ? wholePlan('traces') : planCheck(request, await findFiles(request));
}
