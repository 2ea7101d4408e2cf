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
--services             test the store, locks and write-once variables for --rounds rounds (default: 20) under kills, pauses, partitions, disk faults and clock faults, and check every response
--lifecycle <minutes>  run a lifecycle test of this length: upgrade, kill, pause and replace each member, fill a disk and restore a backup, all under client load; report the write latency during each event
--upgrade-from <dir>   with --lifecycle: a built clone of the earlier version to upgrade from
--deployments          deploy releases of an application under load for --rounds rounds (default: 20), with rollbacks, full stops and kills, then faulty releases, and check that no acknowledged command changes
--soak <n>             run a soak test: fill three members to a quota of n MiB and overwrite every key twice, with large and then with small values, while the leader is killed and restarted; check that no member exits, loses a write or uses too much memory
--seed <n>             with --rounds, --log, --services, --lifecycle, --deployments or --soak: the random seed
--decision-timeout <seconds>  with --rounds: time allowed for choosing a value once all nodes are up
synod cluster
synod cluster --propose A,B
synod cluster --log --commands 100000
synod cluster --services --rounds 200`,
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
