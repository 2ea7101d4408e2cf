import { readConstants, type Specification, scalar, setOf, steps } from '@synod/spec';
import { Init, Inv, Next, TypeOK } from './definitions.js';
import { declarations } from './module.js';
import type { ConsensusVocabulary, Constants, State } from './state.js';

/** The Consensus module as an executable specification. Its only action is Next. */
export const Consensus: Specification<Constants, State, ConsensusVocabulary> = {
  ...declarations,
  constants: (assignment) => readConstants('Consensus', { Value: setOf(scalar) }, assignment) as Constants,
  Init,
  Next: (k, s) => steps('Next', [], Next(k, s)),
  actions: { Next: { formals: {}, next: Next } },
  operators: {
    TypeOK: { formals: {}, value: TypeOK },
    Inv: { formals: {}, value: Inv },
  },
  invariants: ['TypeOK', 'Inv'],
  refinements: [],
};
