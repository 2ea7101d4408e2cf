import type { TheoremResult } from '@synod/prover';

/** A theorem that the prover cannot prove yet. It is listed, so that the output does not imply that it was proved. */
export type UnprovedTheorem = Pick<TheoremResult, 'name' | 'statement'> & { readonly reason: string };

interface BundledModule {
  readonly module: string;
  /** Default: all theorems. */
  readonly theorems?: readonly string[];
  readonly open?: readonly UnprovedTheorem[];
}

const modelCheckedOnly = (name: string, property: string): UnprovedTheorem => ({
  name,
  statement: `Spec => ${property}`,
  reason: "This conjunct of ReplicatedLog's theorem has no proof yet. It is only model-checked.",
});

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
  {
    module: 'ReplicatedLogProof',
    open: [
      modelCheckedOnly('RefinesVoting', 'VotingInEachSlot'),
      modelCheckedOnly('RefinesExecutedLog', 'E!SpecOne'),
      modelCheckedOnly('RefinesMultiPaxos', 'M!Spec'),
    ],
  },
];
