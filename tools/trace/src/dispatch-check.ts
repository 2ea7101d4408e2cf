import type { Command } from 'commander';
import { parseCheck } from './check-request.js';
import { type Plan, planCheck } from './checker/models/plan.js';
import { findFiles } from './checker/models/survey.js';
import { findCommandName } from './command-table.js';

/** What `synod check` is to do, and the arguments of the command that does it. It is plain data, for another thread. */
export interface Dispatch {
  readonly args: readonly string[];
  readonly plan: Plan | undefined;
}

/** @throws CommanderError or InputError if the options and the files do not fit together */
export async function dispatchCheck(args: readonly string[]): Promise<Dispatch> {
  const request = await parseCheck(args);
  const plan = 'command' in request ? undefined : planCheck(request, await findFiles(request));
  const { command } = plan ?? (request as Pick<Plan, 'command'>);
  const typed = findCommandName(args);
  const position = args.findIndex((word, index) => word === typed && args[index - 1] !== '--project');
  return { args: args.toSpliced(position, 1, command), plan };
}

/** Hands the plan to the handler of the command that runs. */
export function passPlan(synod: Command, { plan }: Dispatch): void {
  synod.hook('preAction', (_, command) => {
    if (command.name() === 'check') command.setOptionValue('plan', plan);
    else if (['explore', 'validate'].includes(command.name()))
      command.setOptionValue('leftOut', plan?.leftOut);
  });
}
