interface BundledModule {
  readonly module: string;
  /** Default: all theorems. */
  readonly theorems?: readonly string[];
}

/** The modules that `synod prove` proves by default. Each module is listed after the module that it refines. */
export const bundledModules: readonly BundledModule[] = [
  { module: 'Consensus' },
  { module: 'Voting' },
  { module: 'Paxos' },
  { module: 'FlexibleVoting' },
  { module: 'FlexiblePaxos' },
  { module: 'ObservedPaxosProof' },
  // Its theorem Implementation needs lemmas, so MultiPaxosProof restates and proves it.
  { module: 'MultiPaxos', theorems: ['Induction', 'Invariance', 'Refinement', 'Liveness'] },
  { module: 'MultiPaxosProof' },
  { module: 'ReplicatedLogProof' },
];
