import { InvalidArgumentError } from 'commander';
import { type CommandDefinition, defineCheckingCommand, repeatable } from '../../terminal/define-command.js';
import type { ProveFlags } from './flags.js';

export const addProve: CommandDefinition = defineCheckingCommand(
  `
Prove the safety theorems of a TLA+ specification for all values of its constants, with the Z3 solver. Liveness theorems are not attempted. Exit codes: 0 proved, 1 a proof fails (a counterexample is printed), 2 unknown or error.
[file]               a TLA+ module (NAME.tla) (default: the bundled Consensus, Voting and Paxos modules and their variants)
--invariant <name>   prove this invariant instead of the module's theorems; can be repeated, and each proof can use the earlier ones
--spec <name>        with --invariant: the definition of the specification (default: Spec)
--theorem <name>     prove only this theorem; can be repeated
--infer              search for conjuncts that make an invariant inductive, and print them
--cfg <file>         cfg file of a small model, for cross-checking the theorems and for --infer (default: NAME.cfg next to NAME.tla)
--constant <name=value>  override a constant of the cfg file, such as N=3 or 'Node={a, b}'; can be repeated
--library <path>     additional directory or jar to search for modules; can be repeated
--rounds <n>         rounds of solver strategies, from 1 to 5; each has four times the resource limit of the previous one (default: 2)
--record             write the successful strategies to NAME.proof.json, so that later runs try them first
--emit-smt <dir>     write the queries on which the proofs rest as SMT-LIB files, with an index.json, for another solver to check
--timeout <seconds>  stop after this many seconds
--json               print the result as JSON
--junit <file>       write a JUnit XML report to this file
synod prove
synod prove --timeout 600 --json`,
  async ({ project, color }, file: string | undefined, options: ParsedFlags) => {
    const { proveCommand } = await import('./handler.js');
    const { cfgOf } = await import('../open/specification.js');
    return proveCommand(project, file, { ...options, cfg: cfgOf(options), color });
  },
  { invariant: repeatable, theorem: repeatable, rounds: (option) => option.argParser(parseRounds) },
);

type ParsedFlags = Omit<ProveFlags, 'color' | 'cfg'> & { readonly cfg?: string; readonly config?: string };

function parseRounds(text: string): number {
  if (/^[1-5]$/.test(text)) return Number(text);
  throw new InvalidArgumentError('Expected an integer from 1 to 5.');
}
