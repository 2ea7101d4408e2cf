import { InvalidArgumentError } from 'commander';
import { type CommandDefinition, defineCheckingCommand, repeatable } from '../../terminal/define-command.js';
import type { ExploreFlags } from './flags.js';

export const addExplore: CommandDefinition = defineCheckingCommand(
  `
Model-check a TLA+ specification: explore all reachable states, and check the invariants and properties listed in its cfg file. Exit codes: 0 no violation, 1 violation found (a counterexample is printed, by default the shortest), 2 inconclusive or error.
<model>                   a TLA+ module (NAME.tla), or the name of a bundled model
--cfg <file>              cfg file with the constants, invariants and properties (default: NAME.cfg next to NAME.tla) [common]
--constant <name=value>  override a constant of the cfg file, such as N=3 or 'Node={a, b}'; can be repeated [common]
--library <path>          additional directory or jar to search for modules; can be repeated [common]
--invariant <formula>     also check this invariant, a definition's name or an expression; can be repeated
--no-deadlock             allow states without a successor, like CHECK_DEADLOCK FALSE or TLC's -deadlock
--watch                   check again whenever a module or the cfg file is saved, until Ctrl-C [alone]
--check <checks>          comma-separated checks to run: invariants, refinement (the cfg file's PROPERTY entries), or none
--workers <n>             number of threads (default: start with one, and scale up to one per CPU for long searches)
--depth-first             explore the most recently found state first, in one thread, like TLC's StateDeque; useful for trace validation specifications that stop at the first matching behaviour; counterexamples may not be the shortest
--no-memo                 use the plain evaluator, single-threaded and without memoization; slower, for cross-checking a result
--symmetry                enable symmetry reduction over model values; SYMMETRY in the cfg file works without this option
--always-possible <name>  check that a state in which this definition is TRUE is reachable from every state; a non-empty set counts as TRUE [alone]
--without <actions>       with --always-possible: actions that may occur but must not be needed to reach that state, such as crashes [alone]
--unfair                  for each liveness property: show a cycle that would violate it, and the fairness condition that excludes the cycle [alone]
--continue                after a violation, search again without that check; reports each violated invariant and property, and a deadlock
--coverage                print the number of steps that each action took
--conditions              list the conditions of the actions that this model is too small to test, or that are redundant [common]
--until <formula>         instead of checking, find the shortest path to a state in which this definition or expression is TRUE; exit with 0 if there is one, 1 if not [alone]
--limit <n>               stop after this many distinct states
--memory <percent>        percentage of the machine's memory that the states may fill (default: 50)
--timeout <seconds>       stop each search after this many seconds [common]
--engine <name>           synod (the default), or tlc, which keeps its states on disk and so can check a model that exceeds memory; requires Java
--checkpoint <dir>        with --engine tlc: keep the states in this directory, and write checkpoints there [alone]
--checkpoint-every <minutes>  with --checkpoint: time between checkpoints (default: 30) [alone]
--recover                 with --checkpoint: continue from the last checkpoint [alone]
--distributed <address>   with --engine tlc: listen on this IP[:PORT] for "synod tlc-worker", without authentication; properties are not checked [alone]
--json                    print the result as JSON
--junit <file>            write a JUnit XML report to this file
--html <file>             write an HTML report with any counterexample [common]
--save-trace <file>       write the counterexample as a trace, for "synod validate" and "synod drive --replay" [alone]
--simulate                run random walks instead of an exhaustive search; can find violations in very large models, but cannot prove their absence
--duration <seconds>      with --simulate: take guided walks on all cores beside an exhaustive search, for at most this long; pass if neither finds a violation
--walks <n>               with --simulate: number of walks (default: 1000, or no limit with --duration)
--depth <n>               with --simulate: maximum number of states per walk (default: 100)
--seed <n>                with --simulate: random seed (default: 0)
synod explore synod/Tickets.tla
synod explore MCPaxosTiny
synod explore MCPaxosOne --until 'V!chosen'`,
  async ({ project, color }, model: string, options: ParsedFlags) => {
    const { cfgOf } = await import('../open/specification.js');
    const { cfg: _, config: __, watch, ...rest } = options;
    const config = cfgOf(options);
    const flags = { ...rest, ...(config === undefined ? {} : { config }), color };
    if (watch === true) return (await import('./watch.js')).watchCommand(project, model, flags);
    return (await import('./handler.js')).exploreCommand(project, model, flags);
  },
  {
    check: (option) =>
      option.argParser(parseCheck).default({ invariants: true, refinement: true }, 'invariants,refinement'),
    invariant: repeatable,
    engine: (option) => option.choices(['synod', 'tlc']),
  },
);

type ParsedFlags = Omit<ExploreFlags, 'color'> & { readonly cfg?: string; readonly watch?: boolean };

function parseCheck(text: string): ExploreFlags['check'] {
  const names = text === 'none' ? [] : text.split(',').map((name) => name.trim());
  if (names.some((name) => name !== 'invariants' && name !== 'refinement'))
    throw new InvalidArgumentError('Expected none, or a comma-separated list of invariants and refinement.');
  return { invariants: names.includes('invariants'), refinement: names.includes('refinement') };
}
