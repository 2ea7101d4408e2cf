import { Init, Paxos, Phase1a, Phase1b, Phase2a, Phase2b, V } from '@synod/paxos';
import { single } from '@synod/spec';
import { C, type Value } from '@synod/voting';

const k = Paxos.constants({ Value: ['x', 'y'], Acceptor: ['a'], Quorum: [['a']], Ballot: [0], None: 'none' });

let s = single(Init(k));
s = single(Phase1a(s, 0));
s = single(Phase1b(s, 'a'));
s = single(Phase2a(k, s, 0, 'y'));
s = single(Phase2b(s, 'a'));

export const chosen: readonly Value[] = [...C(k, V(k, s)).chosen];
