import { HistoryError } from '../client-history.js';
import { canonical, type Model } from '../history-model.js';
import { isRecord, unknownOperation } from './model-values.js';

interface LockState {
  /** The highest token that was given; null before the first. */
  readonly token: number | string | null;
  /**
   * `yes`: its holder may have the lock still, for nobody knows when a lease ends. `perhaps`: so may somebody whose token nobody knows,
   * and which is this one at least. `no`: the lock is free.
   */
  readonly held: 'yes' | 'no' | 'perhaps';
}

/**
 * A lock with leases and fencing tokens. When a lease ends, the lock passes on while its holder may still think that it
 * holds it: so any two may hold it at once, and the tokens alone show who came later.
 *
 * - `acquire`: the answer is a token higher than all before, also as `{ token }`; or false if another holds the lock
 * - `release`: the argument is the token. The answer true says that it held the lock until now.
 * - `holds`: the argument is the token, the answer whether it holds the lock
 */
export function lock(): Model<LockState> {
  return {
    name: 'lock',
    init: { token: null, held: 'no' },
    step(state, f, args, answer) {
      if (f === 'acquire' || f === 'lock') return acquired(state, answer);
      const isRelease = f === 'release' || f === 'unlock';
      if (!isRelease && f !== 'holds') throw unknownOperation('lock', f, 'acquire, release and holds');
      const token = tokenOf(args);
      const mayHold = state.held !== 'no' && (token === undefined || isHighest(token, state));
      if (answer === true) {
        if (!mayHold) return undefined;
        return {
          token: token ?? state.token,
          held: isRelease ? 'no' : token === undefined ? state.held : 'yes',
        };
      }
      // Without a token, somebody else may have asked. With one, a lease that is found ended does not come back.
      const isHolder = mayHold && token !== undefined && state.held === 'yes';
      return isHolder && (isRelease || answer === false) ? { ...state, held: 'no' } : state;
    },
    answer(state, f) {
      if (f !== 'acquire' && f !== 'lock') return undefined;
      return state.token === null ? 'any token' : `a token higher than ${state.token}`;
    },
  };
}

function acquired(state: LockState, answer: unknown): LockState | undefined {
  if (answer === undefined) return { token: after(state.token), held: 'perhaps' };
  if (answer === false) return state.held === 'no' ? undefined : state;
  const token = tokenOf(answer);
  if (token === undefined) {
    const message = `"acquire" must answer with a token, a whole number, and has answered ${canonical(answer)}; without tokens, use the model "mutex"`;
    throw new HistoryError('operation', message);
  }
  return state.token === null || BigInt(token) > BigInt(state.token) ? { token, held: 'yes' } : undefined;
}

/** Whether this can be the highest token that was given. */
function isHighest(token: number | string, state: LockState): boolean {
  if (state.token === null) return true;
  const [own, highest] = [BigInt(token), BigInt(state.token)];
  return state.held === 'perhaps' ? own >= highest : own === highest;
}

/** The lowest token that is higher than this one. */
function after(token: LockState['token']): LockState['token'] {
  return token === null ? null : (tokenOf(String(BigInt(token) + 1n)) ?? null);
}

/** The token in arguments or an answer. A large one is a text of digits. */
export function tokenOf(value: unknown): number | string | undefined {
  const token = isRecord(value) ? value['token'] : value;
  if (typeof token === 'number' && Number.isSafeInteger(token)) return token;
  return typeof token === 'string' && /^-?\d+$/.test(token) ? token : undefined;
}

/** A lock that one holds until it releases it: `acquire` and `release`. No lock with a lease is one. */
export function mutex(): Model<boolean> {
  return {
    name: 'mutex',
    init: false,
    step(isHeld, f, _args, answer) {
      if (f === 'acquire' || f === 'lock') {
        if (answer === false) return isHeld ? isHeld : undefined;
        return isHeld ? undefined : true;
      }
      if (f !== 'release' && f !== 'unlock') throw unknownOperation('mutex', f, 'acquire and release');
      if (answer === false) return isHeld ? undefined : isHeld;
      return isHeld ? false : undefined;
    },
    answer: (isHeld, f) => (f === 'acquire' || f === 'lock' ? !isHeld : isHeld),
  };
}
