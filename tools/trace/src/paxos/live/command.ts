import { type CommandDefinition, defineCheckingCommand } from '../../terminal/define-command.js';
import type { LiveOptions } from './handler.js';

export const addLive: CommandDefinition = defineCheckingCommand(
  `
Check liveness: Paxos eventually chooses a value if its actions are weakly fair and, from some point on, no higher ballot is started. Then drop each of these assumptions in turn, and show a counterexample that never chooses a value. The exit code is 1 if a check fails.
[model...]  the models to check (default: all)
--tlc       cross-check with TLC (requires Java)
--json      print the result as JSON
synod live`,
  async ({ project, color }, models: string[], options: LiveOptions) =>
    (await import('./handler.js')).liveCommand(await project(), models, { ...options, color }),
);
