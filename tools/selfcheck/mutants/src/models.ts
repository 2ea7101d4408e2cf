/**
 * The default models of `npm run conform`, with their modules. Mutants run against them in this order, so those that
 * kill the most mutants per second come first.
 */
export const mutationModels: readonly { readonly name: string; readonly module: string }[] = [
  { name: 'MCConsensus', module: 'Consensus' },
  { name: 'MCPaxosOne', module: 'Paxos' },
  { name: 'MCPaxosSampled', module: 'Paxos' },
  { name: 'MCVoting', module: 'Voting' },
  { name: 'MCVotingInductive', module: 'Voting' },
  { name: 'MCPaxosTiny', module: 'Paxos' },
  { name: 'MCLog', module: 'Log' },
  { name: 'MCLogByOne', module: 'Log' },
  { name: 'MCMultiPaxosOne', module: 'MultiPaxos' },
  { name: 'MCMultiPaxosSampled', module: 'MultiPaxos' },
  // MultiPaxosLeader extends MultiPaxos, so its models cover the operators of both modules.
  { name: 'MCMultiPaxosLeader', module: 'MultiPaxos' },
  { name: 'MCMultiPaxosLeader', module: 'MultiPaxosLeader' },
  { name: 'MCMultiPaxosLeaderSampled', module: 'MultiPaxos' },
  { name: 'MCMultiPaxosLeaderSampled', module: 'MultiPaxosLeader' },
  { name: 'MCReplicatedLogAlone', module: 'ReplicatedLog' },
  { name: 'MCReplicatedLogBehind', module: 'ReplicatedLog' },
  { name: 'MCReplicatedLogSampled', module: 'ReplicatedLog' },
];
