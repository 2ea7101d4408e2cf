import { InvalidArgumentError } from 'commander';
import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { ClusterCommandOptions } from './handler.js';

export const addCluster: CommandDefinition = defineCommand(
  `
Start a local Paxos cluster and print each node's steps until you press Ctrl-C, or run a fault-injection test. The output shows how to propose a value from another terminal.
--nodes <n>            number of nodes
--data <dir>           data directory (default: a temporary directory, removed on exit)
--propose <values>     propose these comma-separated values, and exit when one is chosen
--rounds <n>           test single-decree Paxos: choose this many values while nodes are killed and restarted, then validate their traces
--log                  test the replicated log: propose commands while members are killed and restarted, then validate the members' traces
--commands <n>         with --log: number of commands to execute (default: 10000)
--seed <n>             with --rounds or --log: the random seed
--decision-timeout <seconds>  with --rounds: time allowed for choosing a value once all nodes are up
synod cluster
synod cluster --propose A,B
synod cluster --log --commands 100000`,
  async (_, options: ClusterCommandOptions) => (await import('./handler.js')).clusterCommand(options),
  {
    nodes: (option) => option.argParser(parseNodeCount).default(3),
    'decision-timeout': (option) => option.default(10),
  },
);

function parseNodeCount(text: string): number {
  if (/^[1-9]$/.test(text)) return Number(text);
  throw new InvalidArgumentError('Expected an integer from 1 to 9.');
}
