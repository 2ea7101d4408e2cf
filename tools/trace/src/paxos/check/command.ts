import { type CommandDefinition, defineCheckingCommand } from '../../terminal/define-command.js';
import type { CheckOptions } from './handler.js';

export const addCheck: CommandDefinition = defineCheckingCommand(
  `
Check the transcriptions (line-by-line translations to TypeScript) against the Paxos specifications. A specification and its transcription must both have the same states and transitions as TLC's state graph. Exit codes: 0 conforms, 1 diverges (the first divergence is printed), 2 inconclusive or error.
[model...]      the models to check; see "synod models" (default: the Paxos models, except the largest)
--tlc           run TLC instead of using its bundled results (requires Java) (formerly --live)
--fresh         ignore cached results and check everything again
--json          print the result as JSON
--junit <file>  write a JUnit XML report
synod check
synod check MCPaxosTiny --json`,
  async ({ project, color }, models: string[], options: CheckOptions) => {
    const { checkCommand } = await import('./handler.js');
    return checkCommand(await project(), models, { ...options, color });
  },
);
