import { definer, integer, scalar, setOf } from '@synod/spec';

export const declarations = {
  name: 'Voting',
  constants: {
    Value: setOf(scalar),
    Acceptor: setOf(scalar),
    Quorum: setOf(setOf(scalar)),
    Ballot: setOf(integer),
  },
  variables: ['votes', 'maxBal'],
} as const;

/** Defines the functions of Voting, so that a wrong call or a disabled action explains itself. */
export const define = definer(
  { ...declarations, integers: { b: 'the ballot b' } },
  {
    IncreaseMaxBal: { needs: 'b > maxBal[a]' },
    VoteFor: {
      needs: 'b >= maxBal[a], no vote in b by a or for another value, and a quorum that shows v safe at b',
    },
  },
);

export const steps = define.steps;
