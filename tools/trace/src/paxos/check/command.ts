import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { CheckOptions } from './handler.js';

export const addCheck: CommandDefinition = defineCommand(
  `
Compares the specifications of Paxos with the TypeScript code written from them. Both must have the same states and the same steps, and so must the results of TLC. Exit code 0: they are the same. 1: they differ, and the first difference is shown. 2: it could not find out, and says why.
[model...]      the models to check; "synod models" lists them (default: those of Paxos, except the largest)
--tlc           run TLC now, instead of reading the results that come with synod (needs Java) (formerly --live)
--fresh         check everything again, also what has not changed since the last time
--json          print the result as JSON
--junit <file>  write a report for CI servers (JUnit XML)
synod check
synod check MCPaxosTiny --json`,
  async ({ project, color }, models: string[], options: CheckOptions) => {
    const { checkCommand } = await import('./handler.js');
    return checkCommand(await project(), models, { ...options, color });
  },
);
