import { definer } from '@synod/spec/internal';

export const declarations = { name: 'Consensus', constantNames: ['Value'], variables: ['chosen'] } as const;

/** Defines the functions of Consensus, so that a wrong call or a disabled action explains itself. */
export const define = definer(declarations, { Next: { needs: 'chosen = {}' } });
