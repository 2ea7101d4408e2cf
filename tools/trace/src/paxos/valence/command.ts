import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';

export const addValence: CommandDefinition = defineCommand(
  `
For an algorithm that should decide one value: finds the states in which several values can still be decided, and those in which the next step of one process determines the value. If that process has crashed, the others wait for ever.
<model>                a specification of your own (NAME.tla), or a model that comes with synod
--cfg <file>           the cfg file with the constants (default: NAME.cfg beside NAME.tla)
--decided <name>       a definition: the set of the decisions made so far (default: Answers, chosen or V!chosen)
--process <constants>  the constants that are sets of processes, or the parameters that name a process (default: Acceptor, Ballot, Node, Process, Proposer and Server, if there are any)
--crash <actions>      the steps that are crashes (default: Crash)
--limit <n>            give up when there are more states than this (default: 3000000)
--json                 print the result as JSON
synod valence Majority
synod valence Majority --decided Answers --process Node`,
  async ({ project, color }, model: string, flags: ValenceFlags) => {
    const { valenceCommand } = await import('./handler.js');
    const { cfgOf } = await import('../../checker/open/specification.js');
    const { process: processes, crash: crashes, decided, limit: maxStates, json = false } = flags;
    const options = { cfg: cfgOf(flags), decided, processes, crashes, maxStates };
    return valenceCommand(project, model, options, { json, color });
  },
);

interface ValenceFlags {
  readonly cfg?: string;
  readonly config?: string;
  readonly decided?: string;
  readonly process?: readonly string[];
  readonly crash?: readonly string[];
  readonly limit?: number;
  readonly json?: boolean;
}
