import { single } from '@synod/spec';
import { C, IncreaseMaxBal, Init, type Value, VoteFor, Voting } from '@synod/voting';

const k = Voting.constants({ Value: ['x', 'y'], Acceptor: ['a', 'b'], Quorum: [['a', 'b']], Ballot: [0] });

let s = single(Init(k));
for (const a of k.Acceptor) s = single(IncreaseMaxBal(s, a, 0));
for (const a of k.Acceptor) s = single(VoteFor(k, s, a, 0, 'y'));

export const chosen: readonly Value[] = [...C(k, s).chosen];
