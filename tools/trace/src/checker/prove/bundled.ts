import type { TheoremResult } from '@synod/prover';

/** A theorem that the prover cannot prove yet. It is listed, so that the output does not imply that it was proved. */
export type UnprovedTheorem = Pick<TheoremResult, 'name' | 'statement'> & { readonly reason: string };

interface BundledModule {
  readonly module: string;
  /** Default: all theorems. */
  readonly theorems?: readonly string[];
  readonly open?: readonly UnprovedTheorem[];
}

/** The modules that `synod prove` proves by default. Each module is listed after the module that it refines. */
export const bundledModules: readonly BundledModule[] = [
  { module: 'Consensus' },
  { module: 'Voting' },
  { module: 'Paxos' },
  { module: 'FlexibleVoting' },
  { module: 'FlexiblePaxos' },
  {
    module: 'MultiPaxos',
    theorems: ['Induction', 'Invariance', 'Refinement', 'Liveness'],
    open: [
      {
        name: 'Implementation',
        statement: '(\\E s \\in Slot : \\A t \\in Slot : t <= s) => (Spec => L!Spec)',
        reason: 'The proof that MultiPaxos refines Log is still open. The refinement is only model-checked.',
      },
    ],
  },
];
