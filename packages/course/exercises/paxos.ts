// This transcription of Paxos.tla has three bugs, each on one line. Fix
// them. Try reading first. Then make any change, and the
// grader shows a shortest run to the next difference.

import type { Acceptor, Ballot, Constants, State, Value } from './types.js';

export function* Phase1a(k: Constants, s: State, b: Ballot): Iterable<State> {
  yield { ...s, msgs: [...s.msgs, { type: '1a', bal: b }] };
}

export function* Phase1b(k: Constants, s: State, a: Acceptor): Iterable<State> {
  for (const m of s.msgs) {
    if (m.type !== '1a' || m.bal <= s.maxBal[a]) continue;
    yield {
      ...s,
      maxBal: { ...s.maxBal, [a]: m.bal },
      msgs: [...s.msgs, { type: '1b', acc: a, bal: m.bal, mbal: s.maxBal[a], mval: s.maxVal[a] }],
    };
  }
}

export function* Phase2a(k: Constants, s: State, b: Ballot, v: Value): Iterable<State> {
  if (s.msgs.some((m) => m.type === '2a' && m.bal === b)) return;
  for (const Q of k.Quorum) {
    const Q1b = s.msgs.filter((m) => m.type === '1b').filter((m) => Q.includes(m.acc) && m.bal === b);
    const Q1bv = Q1b.filter((m) => m.mbal >= 0);
    if (!Q.every((a) => Q1b.some((m) => m.acc === a))) continue;
    if (Q1bv.length === 0 || Q1bv.some((m) => m.mval === v && Q1bv.some((mm) => m.mbal >= mm.mbal)))
      yield { ...s, msgs: [...s.msgs, { type: '2a', bal: b, val: v }] };
  }
}

export function* Phase2b(k: Constants, s: State, a: Acceptor): Iterable<State> {
  for (const m of s.msgs) {
    if (m.type !== '2a' || m.bal < s.maxBal[a]) continue;
    yield {
      ...s,
      maxVBal: { ...s.maxVBal, [a]: m.bal },
      maxVal: { ...s.maxVal, [a]: m.val },
      msgs: [...s.msgs, { type: '2b', acc: a, bal: m.bal, val: m.val }],
    };
  }
}
