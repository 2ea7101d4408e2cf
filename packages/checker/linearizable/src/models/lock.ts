import { HistoryError } from '../history.js';
import type { Model } from '../model.js';
import { trusted } from '../observe-model.js';
import { canonical, isRecord, unknownOperation } from '../values.js';
import { conditionalResult, unreadResult } from './result-use.js';

type LockState = {
  /** The highest token issued; null if none has been issued. */
  readonly token: number | string | null;
  /**
   * `yes`: the holder of `token` may still hold the lock, because lease expiry is not observed. `perhaps`: the holder
   * may be a client with an unknown token that is at least `token`. `no`: the lock is free.
   */
  readonly held: 'yes' | 'no' | 'perhaps';
};

/**
 * A lock with leases and fencing tokens. When a lease expires, the lock can be acquired again although the previous holder
 * may not have noticed. Two clients may then appear to hold the lock at once, and only the tokens show which acquired it later.
 *
 * - `acquire`: returns a token higher than all earlier ones (bare or as `{ token }`), or false if the lock is held
 * - `release`: takes the token. A result of true means that the token's owner still held the lock
 * - `holds`: takes the token, and returns whether its owner holds the lock
 */
export function lock(): Model<LockState> {
  return trusted({
    name: 'lock',
    init: { token: null, held: 'no' },
    step(state, f, args, result) {
      if (f === 'acquire' || f === 'lock') return acquire(state, result);
      const isRelease = f === 'release' || f === 'unlock';
      if (!isRelease && f !== 'holds') throw unknownOperation('lock', f, 'acquire, release and holds');
      const token = tokenOf(args);
      const mayHold = state.held !== 'no' && (token === undefined || isHighest(token, state));
      if (result === true) {
        if (!mayHold) return undefined;
        return {
          token: token ?? state.token,
          held: isRelease ? 'no' : token === undefined ? state.held : 'yes',
        };
      }
      // Without a token, the caller may not be the holder. With the holder's token, a result of false shows that the
      // lease has expired, so the lock is free from then on.
      const isHolder = mayHold && token !== undefined && state.held === 'yes';
      return isHolder && (isRelease || result === false) ? { ...state, held: 'no' } : state;
    },
    resultUse(f, args, result) {
      if (f === 'acquire' || f === 'lock') return 'compared';
      if (args !== null && tokenOf(args) === undefined) return 'ignored';
      if (typeof result === 'boolean') return 'compared';
      return f === 'holds' ? 'ignored' : unreadResult(args, result);
    },
    answer(state, f) {
      if (f !== 'acquire' && f !== 'lock') return undefined;
      return state.token === null ? 'any token' : `a token greater than ${state.token}`;
    },
  });
}

function acquire(state: LockState, result: unknown): LockState | undefined {
  if (result === undefined) return { token: nextToken(state.token), held: 'perhaps' };
  if (result === false) return state.held === 'no' ? undefined : state;
  const token = tokenOf(result);
  if (token === undefined) {
    const message = `"acquire" must return an integer token, got ${canonical(result)}; for locks without tokens, use the "mutex" model`;
    throw new HistoryError('operation', message);
  }
  return state.token === null || BigInt(token) > BigInt(state.token) ? { token, held: 'yes' } : undefined;
}

/** Whether `token` can be the highest token issued. */
function isHighest(token: number | string, state: LockState): boolean {
  if (state.token === null) return true;
  const [candidate, highest] = [BigInt(token), BigInt(state.token)];
  return state.held === 'perhaps' ? candidate >= highest : candidate === highest;
}

/** The next higher token. */
function nextToken(token: LockState['token']): LockState['token'] {
  return token === null ? null : (tokenOf(String(BigInt(token) + 1n)) ?? null);
}

/** Extracts the token from an operation's arguments or result. A large token is a string of digits. */
export function tokenOf(value: unknown): number | string | undefined {
  const token = isRecord(value) ? value['token'] : value;
  if (typeof token === 'number' && Number.isSafeInteger(token)) return token;
  return typeof token === 'string' && /^-?\d+$/.test(token) ? token : undefined;
}

/**
 * A lock that is held until it is released, with `acquire` and `release`. A lock with leases does not satisfy this
 * model.
 */
export function mutex(): Model<boolean> {
  return trusted({
    name: 'mutex',
    init: false,
    step(isHeld, f, _args, result) {
      if (f === 'acquire' || f === 'lock') {
        if (result === false) return isHeld ? isHeld : undefined;
        return isHeld ? undefined : true;
      }
      if (f !== 'release' && f !== 'unlock') throw unknownOperation('mutex', f, 'acquire and release');
      if (result === false) return isHeld ? undefined : isHeld;
      return isHeld ? false : undefined;
    },
    resultUse: (_f, args, result) => conditionalResult(args, result),
    answer: (isHeld, f) => (f === 'acquire' || f === 'lock' ? !isHeld : isHeld),
  });
}
