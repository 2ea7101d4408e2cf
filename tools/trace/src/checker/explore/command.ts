import { InvalidArgumentError } from 'commander';
import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { ExploreFlags } from './flags.js';

export const addExplore: CommandDefinition = defineCommand(
  `
Finds every state that a specification can reach, and checks there what its cfg file asks for. Exit code 0: all of it holds. 1: something does not, and the shortest way there is shown. 2: it could not find out, and says why.
<model>                   a specification of your own (NAME.tla), or a model that comes with synod
--cfg <file>              the cfg file: constants, and what is to be checked (default: NAME.cfg beside NAME.tla)
--library <path>          a folder or jar with modules that are not beside the specification; may be given several times
--check <what>            what to check: invariants, refinement (properties), both with a comma between them, or none
--tier <tier>             changes nothing any more (hidden)
--workers <n>             how many threads (default: one at first, and one for each processor after three seconds)
--no-memo                 use the plain evaluator, in one thread and without memoization: slower, for cross-checking a result
--symmetry                count states as one if they differ only by swapped model values; SYMMETRY in the cfg file works without this option
--always-possible <name>  check that a definition can become TRUE again from every state; a set counts as TRUE when it has elements
--without <actions>       with --always-possible: actions that may happen, but are not needed on the way, such as crashes
--unfair                  for properties with <>, ~> or fairness: show a loop that would violate each, and the fairness condition that rules it out
--until <name>            look for the shortest way to a state where a definition is TRUE, and check nothing. Exit code 0: there is one. 1: there is none
--limit <n>               give up when there are more states than this
--timeout <seconds>       give up after this time
--json                    print the result as JSON
--html <file>             write a page that shows the specification, and how it fails if it does
--simulate                walk at random instead of finding all states: finds mistakes in models that are too large, and never says that there are none
--walks <n>               with --simulate: how many walks (default: 1000)
--depth <n>               with --simulate: how many states each has at the most (default: 100)
--seed <n>                with --simulate: another number gives other walks (default: 0)
synod explore synod/Tickets.tla
synod explore MCPaxosTiny
synod explore MCPaxosOne --until 'V!chosen'`,
  async ({ project, color }, model: string, options: ParsedFlags) => {
    const { exploreCommand } = await import('./handler.js');
    const { cfgOf } = await import('../open/specification.js');
    const { cfg: _, config: __, ...others } = options;
    const config = cfgOf(options);
    return exploreCommand(project, model, { ...others, ...(config === undefined ? {} : { config }), color });
  },
  {
    check: (option) =>
      option.argParser(parseCheck).default({ invariants: true, refinement: true }, 'invariants,refinement'),
    tier: (option) => option.choices(['packed', 'values']),
  },
);

type ParsedFlags = Omit<ExploreFlags, 'color'> & { readonly cfg?: string };

function parseCheck(text: string): ExploreFlags['check'] {
  const names = text === 'none' ? [] : text.split(',').map((name) => name.trim());
  if (names.some((name) => name !== 'invariants' && name !== 'refinement'))
    throw new InvalidArgumentError('it must be invariants, refinement, both, or none.');
  return { invariants: names.includes('invariants'), refinement: names.includes('refinement') };
}
