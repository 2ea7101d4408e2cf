import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { LiveOptions } from './handler.js';

export const addLive: CommandDefinition = defineCommand(
  `
Checks that Paxos chooses a value in the end, if no possible step waits for ever and nobody begins a higher ballot (round of voting). Then it leaves out one of these conditions after the other, and shows for each a run that never decides. Exit code 1: a check fails.
[model...]  the models to check (default: all that there are)
--tlc       let TLC check the same (needs Java)
--json      print the result as JSON
synod live`,
  async ({ project, color }, models: string[], options: LiveOptions) =>
    (await import('./handler.js')).liveCommand(await project(), models, { ...options, color }),
);
