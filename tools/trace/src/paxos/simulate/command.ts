import type { Command } from 'commander';
import { finishCheck } from '../../terminal/conclusion.js';
import { applyHelpText, type CommandRunner, remarkHelp } from '../../terminal/define-command.js';
import type { SimulateOptions } from './options.js';

const help = `
Run deterministic simulations of a Paxos cluster with random faults, and check each run against the specification. A failing run is shrunk and saved. Exit codes: 0 all runs conform, 1 a run fails, 2 inconclusive or error.
--seeds <range>         a seed, or a range A..B; each seed is one reproducible run
--shard <i/n>           run only the i-th of n parts of the seeds, such as 2/4, in one job of a CI matrix
--faults <names>        faults to inject: comma-separated names, all or none
--log                   simulate a replicated log instead of single-decree Paxos
--nodes <n>             number of nodes (default: 3)
--learning <mode>       which learners receive the votes: all, one (distinguished) or a subset (set) (default: all)
--model <name>          stay within this model's bounds, and check against its TLC state graph
--coverage              with --model: report the state and transition coverage of the runs
--min-states <percent>  with --coverage: exit with code 1 if state coverage is below this threshold
--mapping               check the refinement mapping: compare the full cluster state with the specification after each step
--record <dir>          write each run's trace to this directory
--replay <file>         replay a saved schedule (a run's sequence of simulator events)
--save <file>           where to save a failing run's schedule (default: simulate-SEED.schedule.ndjson)
--savings               measure the messages and message delays that each Paxos optimisation saves
--workers <n>           number of threads (default: one per CPU)
--json                  print the result as JSON
synod simulate --seeds 1..100 --nodes 5
synod simulate --log --seeds 1..10000
synod simulate --replay simulate-7.schedule.ndjson`;

export function addSimulate(simulate: Command, run: CommandRunner): void {
  applyHelpText(simulate, `${help}\n${remarkHelp}`, {
    seeds: (option) => option.default('1..1000'),
    faults: (option) => option.default('all'),
    learning: (option) => option.choices(['all', 'distinguished', 'set']),
  }).action((options: Omit<SimulateOptions, 'color'>) =>
    run(async ({ project, color }) => {
      // `--savings` checks nothing, so this command cannot use `defineCheckingCommand`.
      if (options.savings !== true)
        return finishCheck(
          await (await import('./handler.js')).simulateCommand(project, { ...options, color }),
        );
      const isOnCommandLine = (name: string): boolean => simulate.getOptionValueSource(name) === 'cli';
      const specified = simulate.options.filter((option) => isOnCommandLine(option.attributeName()));
      const flags = specified.map(({ long }) => long ?? '');
      return (await import('./savings.js')).savingsCommand(flags, color);
    }),
  );
}
