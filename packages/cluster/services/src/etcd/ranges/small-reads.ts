import { hasCode } from '../../protocol/errors.js';
import type { RangeReply, StoreResult } from '../../store/commands.js';
import { changeAfter } from '../../store/history.js';
import { countItems } from '../../store/key-index.js';
import type { Range, Transaction } from '../../store/parse-command.js';
import { checkReadable, queryRange, type ResultBudget } from '../../store/range.js';
import { runOperation } from '../../store/run-operation.js';
import type { State } from '../../store/state.js';

/**
 * A read within these limits is served synchronously, and never waits for the budget that large reads share. `keys`
 * limits the keys returned, and `visits` the entries scanned.
 */
export const smallReadLimits = { keys: 1000, visits: 10_000, bytes: 1_048_576 } as const;

/** Whether the ranges stay within the key limits of `smallReadLimits`. Single-key reads are exempt, because `maxTxnOps` bounds them. */
export function isWithinKeyLimits(
  { live, tombstones, history, revision }: State,
  ranges: readonly Range[],
): boolean {
  let [keys, visits] = [0, 0];
  for (const range of ranges) {
    if (range.interval.to === undefined) continue;
    const isHistorical = range.revision !== 0 && range.revision < revision;
    const deleted = isHistorical ? countItems(tombstones, range.interval) : 0;
    const candidates = countItems(live, range.interval) + deleted;
    if (isHistorical)
      visits += deleted + Math.min(candidates, history.end - changeAfter(history, range.revision));
    if (!range.countOnly) keys += Math.min(candidates, range.limit || Infinity);
    if (!range.countOnly && (range.sort !== 'key' || range.bounds.length > 0)) visits += candidates;
    if (keys > smallReadLimits.keys || visits > smallReadLimits.visits) return false;
  }
  return true;
}

function readIfSmall<Reply>(
  state: State,
  ranges: readonly Range[],
  read: (budget: ResultBudget) => Reply,
  maxBytes: number = smallReadLimits.bytes,
): Reply | undefined {
  if (!isWithinKeyLimits(state, ranges)) return undefined;
  try {
    // The first key may exceed the budget only if `remainingBytes` equals `totalBytes` (see `chargeBudget`), so a
    // `maxBytes` below the default is a strict limit.
    return read({ remainingBytes: maxBytes, totalBytes: smallReadLimits.bytes });
  } catch (error) {
    if (hasCode(error, 'too-large')) return undefined;
    throw error;
  }
}

/** @returns undefined if the range is large @throws CommandRejectedError */
export function readSmallRange(state: State, range: Range, maxBytes?: number): RangeReply | undefined {
  checkReadable(state, range.revision);
  return readIfSmall(state, [range], (budget) => queryRange(state, range, budget), maxBytes);
}

/** Like `readSmallRange`, for a transaction whose operations are all ranges. */
export function readSmallTxn(state: State, txn: Transaction): StoreResult | undefined {
  const ranges = [...txn.success, ...txn.failure] as Range[];
  return readIfSmall(state, ranges, (budget) => runOperation(state, txn, budget, () => false));
}
