import { InvalidArgumentError } from 'commander';
import { type CommandDefinition, defineCommand } from '../../terminal/define-command.js';
import type { ClusterCommandOptions } from './handler.js';

export const addCluster: CommandDefinition = defineCommand(
  `
Starts a cluster of Paxos nodes on this machine, and shows what they do until you press Ctrl-C. It also says how to propose a value from another terminal.
--nodes <n>         how many nodes
--data <folder>     keep their files there (default: a temporary folder, removed at the end)
--propose <values>  propose these values, separated by commas; end when one is chosen
--rounds <n>        a test: choose this many values while nodes are killed and started again, and check all that they did
--log               a test of the replicated log: clients propose commands while members are killed and started again, and all that they did is checked
--commands <n>      with --log: how many commands are to be executed (default: 10000)
--services          a test of the services; --rounds says how many rounds (default: 20): clients use the store, locks and names while members are killed, stopped and cut off, and disks and clocks go wrong; all answers are checked
--life <minutes>    a test of what happens to a store in years, within this time: clients use it while each member is upgraded, killed, stopped and replaced, a disk fills, and a backup is restored; it shows how long a write had to wait each time
--earlier <folder>  with --life: a built clone of an earlier version, from which members are upgraded
--soak <n>          run a soak test: fill three members to a quota of n MiB and overwrite every key twice, with large and then with small values, while the leader is killed and restarted; check that no member exits, loses a write or uses too much memory
--seed <n>          with --rounds, --log, --services, --life or --soak: the seed of all random choices
--bound <seconds>   with --rounds: how long a choice may take once all nodes are up
synod cluster
synod cluster --propose A,B
synod cluster --log --commands 100000
synod cluster --services --rounds 200`,
  async (_, options: ClusterCommandOptions) => (await import('./handler.js')).clusterCommand(options),
  {
    nodes: (option) => option.argParser(parseNodeCount).default(3),
    bound: (option) => option.default(10),
  },
);

function parseNodeCount(text: string): number {
  if (/^[1-9]$/.test(text)) return Number(text);
  throw new InvalidArgumentError('it must be a whole number from 1 to 9.');
}
