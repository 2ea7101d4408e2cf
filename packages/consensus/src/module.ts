import { definer, scalar, setOf } from '@synod/spec';

export const declarations = {
  name: 'Consensus',
  constants: { Value: setOf(scalar) },
  variables: ['chosen'],
} as const;

/** Defines the functions of Consensus, so that a wrong call or a disabled action explains itself. */
export const define = definer(declarations, { Next: { needs: 'chosen = {}' } });
