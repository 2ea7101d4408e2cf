import { definer } from '@synod/spec/internal';

export const declarations = {
  name: 'Voting',
  constantNames: ['Value', 'Acceptor', 'Quorum', 'Ballot'],
  variables: ['votes', 'maxBal'],
} as const;

/** Defines the functions of Voting, so that a wrong call or a disabled action explains itself. */
export const define = definer(declarations, {
  IncreaseMaxBal: { needs: 'b > maxBal[a]' },
  VoteFor: {
    needs: 'b >= maxBal[a], no vote in b by a or for another value, and a quorum that shows v safe at b',
  },
});
