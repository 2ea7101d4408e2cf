// Single-decree Paxos in plain JavaScript, for three acceptors. It imports nothing from Synod.
import { isDeepStrictEqual } from 'node:util';

const acceptors = ['a1', 'a2', 'a3'];
const quorums = acceptors.map((absent) => acceptors.filter((acceptor) => acceptor !== absent));
const forEachAcceptor = (value) => Object.fromEntries(acceptors.map((acceptor) => [acceptor, value]));

export const initial = {
  maxBal: forEachAcceptor(-1),
  maxVBal: forEachAcceptor(-1),
  maxVal: forEachAcceptor('None'),
  msgs: new Set(),
};

/** An acceptor may answer any of several messages, so an event can have several results. */
export function successors(state, { type, a, b, v }) {
  switch (type) {
    case 'Phase1a':
      return [send(state, { type: '1a', bal: b })];
    case 'Phase1b':
      return sent(state, '1a')
        .filter(({ bal }) => bal > state.maxBal[a])
        .map(({ bal }) => promise(state, a, bal));
    case 'Phase2a':
      return canPropose(state, b, v) ? [send(state, { type: '2a', bal: b, val: v })] : [];
    case 'Phase2b':
      return sent(state, '2a')
        .filter(({ bal }) => bal >= state.maxBal[a])
        .map(({ bal, val }) => vote(state, a, bal, val));
    default:
      return [];
  }
}

function promise(state, acc, bal) {
  const reply = { type: '1b', acc, bal, mbal: state.maxVBal[acc], mval: state.maxVal[acc] };
  return { ...send(state, reply), maxBal: { ...state.maxBal, [acc]: bal } };
}

function canPropose(state, ballot, value) {
  if (sent(state, '2a').some(({ bal }) => bal === ballot)) return false;
  return quorums.some((quorum) => {
    const promises = sent(state, '1b').filter(({ acc, bal }) => bal === ballot && quorum.includes(acc));
    if (promises.length < quorum.length) return false;
    const latest = promises.reduce((best, other) => (other.mbal > best.mbal ? other : best));
    return latest.mbal < 0 || latest.mval === value;
  });
}

function vote(state, acc, bal, val) {
  return {
    ...send(state, { type: '2b', acc, bal, val }),
    maxBal: { ...state.maxBal, [acc]: bal },
    maxVBal: { ...state.maxVBal, [acc]: bal },
    maxVal: { ...state.maxVal, [acc]: val },
  };
}

function sent({ msgs }, type) {
  return [...msgs].filter((message) => message.type === type);
}

function send(state, message) {
  // A Set compares objects by identity, so it would hold the same message twice.
  if (sent(state, message.type).some((other) => isDeepStrictEqual(other, message))) return state;
  return { ...state, msgs: new Set(state.msgs).add(message) };
}
