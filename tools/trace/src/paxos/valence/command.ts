import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';

export const addValence: CommandDefinition = defineCommand(
  `
Analyse the valence of a consensus algorithm: find the bivalent states, from which several values can still be decided, and the critical states, in which one process's next step determines the value. Also check whether the other processes can decide without that one.
<model>                a specification (NAME.tla) or a bundled model
--cfg <file>           the cfg file with the constants (default: NAME.cfg next to NAME.tla)
--constant <name=value>  override a constant of the cfg file, such as N=3 or 'Node={a, b}'; can be repeated
--decided <name>       the definition that gives the set of decided values (default: Answers, chosen or V!chosen)
--process <constants>  the constants that are sets of processes, or the action parameters that identify a process (default: Acceptor, Ballot, Node, Process, Proposer and Server, where defined)
--crash <actions>      the actions that model crashes (default: Crash)
--limit <n>            stop after this many states (default: 3000000)
--json                 print the result as JSON
synod valence Majority
synod valence Majority --decided Answers --process Node`,
  async ({ project, color }, model: string, flags: ValenceFlags) => {
    const { valenceCommand } = await import('./handler.js');
    const { cfgOf } = await import('../../checker/open/specification.js');
    const { process: processes, crash: crashes, decided, limit: maxStates, json = false } = flags;
    const options = { cfg: cfgOf(flags), constant: flags.constant, decided, processes, crashes, maxStates };
    return valenceCommand(project, model, options, { json, color });
  },
);

interface ValenceFlags {
  readonly cfg?: string;
  readonly config?: string;
  readonly constant?: readonly string[];
  readonly decided?: string;
  readonly process?: readonly string[];
  readonly crash?: readonly string[];
  readonly limit?: number;
  readonly json?: boolean;
}
