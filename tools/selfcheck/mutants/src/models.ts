/** The models that mutants run against, with their modules. Models that kill the most mutants per second come first. */
export const mutationModels: readonly { readonly name: string; readonly module: string }[] = [
  { name: 'MCConsensus', module: 'Consensus' },
  { name: 'MCPaxosOne', module: 'Paxos' },
  { name: 'MCVoting', module: 'Voting' },
  { name: 'MCPaxosTiny', module: 'Paxos' },
  { name: 'MCLog', module: 'Log' },
  { name: 'MCMultiPaxosOne', module: 'MultiPaxos' },
  // MultiPaxosLeader extends MultiPaxos, so its model covers the operators of both modules.
  { name: 'MCMultiPaxosLeader', module: 'MultiPaxos' },
  { name: 'MCMultiPaxosLeader', module: 'MultiPaxosLeader' },
  { name: 'MCReplicatedLogAlone', module: 'ReplicatedLog' },
  { name: 'MCReplicatedLogBehind', module: 'ReplicatedLog' },
];
