import { type CommandDefinition, defineCheckingCommand } from '../../terminal/define-command.js';
import type { ConformOptions } from './handler.js';

export const addConform: CommandDefinition = defineCheckingCommand(
  `
Compare Synod's own TypeScript versions of the Paxos specifications with their TLA+, and with TLC's state graphs. Exit codes: 0 they conform, 1 they diverge (the report shows where and why), 2 inconclusive or error.
[model...]           bundled models from "synod models" (default: the Paxos models, except the largest)
--json               print the result as JSON
--junit <file>       write a JUnit XML report
--tlc                run TLC instead of using its bundled results (requires Java)
--fresh              ignore cached results and check everything again
synod conform
synod conform MCPaxosTiny --json`,
  async ({ project, color }, models: string[], options: Omit<ConformOptions, 'color'>) =>
    (await import('./handler.js')).conformCommand(await project(), models, { ...options, color }),
);
