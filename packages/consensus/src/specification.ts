import { type Specification, specification, steps } from '@synod/spec';
import { Init, Inv, Next, TypeOK } from './definitions.js';
import { declarations } from './module.js';
import type { ConsensusVocabulary, Constants, State } from './state.js';

/** The Consensus module as an executable specification. Its only action is Next. */
export const Consensus: Specification<Constants, State, ConsensusVocabulary> = specification<
  Constants,
  State,
  ConsensusVocabulary
>({
  ...declarations,
  Init,
  Next: (k, s) => steps('Next', [], Next(k, s)),
  actions: { Next: { formals: {}, next: Next } },
  invariants: { TypeOK, Inv },
});
