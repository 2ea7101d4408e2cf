import { definer, integer, scalar, setOf } from '@synod/spec';
import { at } from '@synod/tla';
import type { Acceptor } from '@synod/voting';
import type { State } from './state.js';

/** Throws for a misspelt acceptor, which Phase1b and Phase2b would look up only once they find a message. */
const lookUpAcceptor = (s: State, a: Acceptor) => at(s.maxBal, a);

export const declarations = {
  name: 'Paxos',
  constants: {
    Value: setOf(scalar),
    Acceptor: setOf(scalar),
    Quorum: setOf(setOf(scalar)),
    Ballot: setOf(integer),
    None: scalar,
  },
  variables: ['maxBal', 'maxVBal', 'maxVal', 'msgs'],
} as const;

/** Defines the functions of Paxos, so that a wrong call or a disabled action explains itself. */
export const define = definer(
  { ...declarations, integers: { b: 'the ballot b' } },
  {
    Phase1b: { needs: 'a 1a message with a ballot above maxBal[a]', check: lookUpAcceptor },
    Phase2a: {
      needs:
        'no 2a message for b yet, and 1b messages for b from a quorum whose highest vote, if any, is for v',
    },
    Phase2b: { needs: 'a 2a message with a ballot of at least maxBal[a]', check: lookUpAcceptor },
  },
);

export const steps = define.steps;
