// The work of `synod check`, once its command line is parsed and its files are known.
import type { Conclusion } from '@synod/checklist/internal';
import type { Project } from '@synod/models/internal';
import type { Command } from 'commander';
import { finishCheck } from '../../terminal/conclusion.js';
import type { ExploreFlags } from '../explore/flags.js';
import type { Plan } from '../models/plan.js';
import { prepareReports } from '../reports/request.js';
import type { ValidateOptions } from '../validate/options.js';

/** It is plain data, so that another thread or process can run it. */
export interface Task {
  readonly command: string;
  readonly operands: readonly string[];
  readonly project: string | undefined;
  readonly plan: Plan;
  readonly forModels: ExploreFlags;
  readonly forTraces: ValidateOptions;
}

export function projectOpener(project: string | undefined): () => Promise<Project> {
  return async () => (await import('@synod/models/internal')).openProject(project);
}

async function conclude({ operands, project, plan, forModels, forTraces }: Task): Promise<Conclusion> {
  switch (plan.runs) {
    case 'model':
      return (await import('../explore/handler.js')).exploreCommand(
        projectOpener(project),
        operands[0] ?? '',
        forModels,
      );
    case 'traces':
      return (await import('../validate/handler.js')).validateCommand(
        projectOpener(project),
        operands,
        forTraces,
      );
    case 'rows':
      return (await import('../models/handler.js')).checkModelsCommand(plan, forModels, forTraces);
  }
}

/** @returns the exit code */
export async function runTask(task: Task): Promise<number> {
  return finishCheck(await conclude(task));
}

/** Runs a task that was planned elsewhere. The remedies for its errors read the command, so that gets its values back. */
export async function resumeTask(task: Task, synod: Command): Promise<number> {
  await prepareReports(process.argv.slice(2));
  const command = synod.commands.find((one) => one.name() === task.command) as Command;
  command.args = [...task.operands];
  const values = { cfg: task.forModels.config, ...task.forTraces };
  for (const [name, value] of Object.entries(values)) command.setOptionValue(name, value);
  return runTask(task);
}
