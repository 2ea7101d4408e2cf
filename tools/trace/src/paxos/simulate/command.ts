import type { Command } from 'commander';
import { applyHelpText, type CommandRunner } from '../../terminal/define-command.js';
import type { SimulateOptions } from './options.js';

const help = `
Runs a simulated cluster of Paxos nodes with random faults, many times, and checks each run against the specification. A run that fails is made shorter, and saved. Exit code 0: all runs conform. 1: one does not. 2: it could not find out, and says why.
--seeds <range>         which runs: each number is one run, the same each time. A range A..B, or one number
--faults <names>        which faults may happen: names separated by commas, all or none
--log                   simulate nodes that keep a replicated log, and not nodes that choose one value
--nodes <n>             how many nodes (default: 3)
--learning <way>        which nodes are told of votes: all, one (distinguished), or some (set) (default: all)
--model <name>          stay within the bounds of this model, and check against what TLC found for it
--coverage              with --model: count which of its states and steps the runs reach
--min-states <percent>  with --coverage: exit code 1 if fewer states were reached
--mapping               compare the whole state of the cluster with the specification after each step
--record <folder>       write the log of each run into this folder
--replay <file>         repeat a run that was saved
--save <file>           where to save a run that fails (default: simulate-SEED.schedule.ndjson)
--savings               measure the messages and message delays that each optimisation of Paxos saves
--workers <n>           how many threads (default: one for each processor)
--json                  print the result as JSON
synod simulate --seeds 1..100 --nodes 5
synod simulate --log --seeds 1..10000
synod simulate --replay simulate-7.schedule.ndjson`;

export function addSimulate(simulate: Command, run: CommandRunner): void {
  applyHelpText(simulate, help, {
    seeds: (option) => option.default('1..1000'),
    faults: (option) => option.default('all'),
    learning: (option) => option.choices(['all', 'distinguished', 'set']),
  }).action((options: Omit<SimulateOptions, 'color'>) =>
    run(async ({ project, color }) => {
      if (options.savings !== true)
        return (await import('./handler.js')).simulateCommand(project, { ...options, color });
      const isOnCommandLine = (name: string): boolean => simulate.getOptionValueSource(name) === 'cli';
      const specified = simulate.options.filter((option) => isOnCommandLine(option.attributeName()));
      const flags = specified.map(({ long }) => long ?? '');
      return (await import('./savings.js')).savingsCommand(flags, color);
    }),
  );
}
