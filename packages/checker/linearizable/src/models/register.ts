import { HistoryError, type Operation } from '../history.js';
import type { Model } from '../model.js';
import { trusted } from '../observe-model.js';
import { type FlowRules, type ValueFlow, withValueFlow } from '../search/value-flow.js';
import { append, canonical, isSame, unknownOperation } from '../values.js';
import { conditionalResult, unreadResult, writeResult } from './result-use.js';

/**
 * A single value that can be read and written. A key-value store with only single-key operations is a set of registers.
 *
 * - `read`, `get`: returns the value; null if there is none
 * - `write`, `put`, `set`: the argument is the new value
 * - `cas`: the argument is `[expected, new]`; returns false if the value differs
 * - `append`: appends a string to a string, or an element to a list
 * - `delete`
 *
 * As in Jepsen, `f` is the name of an operation.
 *
 * @param initial the initial value
 */
export function register(initial: unknown = null): Model {
  const model = trusted<unknown>({
    name: 'register',
    init: initial,
    hasInitialValue: initial !== null,
    reads: isRead,
    order: rankByReads,
    step(state, f, args, result) {
      if (isRead(f)) return result === undefined || isSame(result, state) ? state : undefined;
      if (f === 'write' || f === 'put' || f === 'set') return args;
      if (f === 'delete') return null;
      if (f === 'append') return append(state, args);
      if (f !== 'cas') throw unknownOperation('register', f, 'read, write, cas, append and delete');
      const [expected, next] = parseCas(args);
      const swaps = isSame(expected, state);
      if (result === false) return swaps ? undefined : state;
      if (swaps) return next;
      return result === undefined ? state : undefined;
    },
    resultUse(f, args, result) {
      if (isRead(f)) return 'compared';
      if (f === 'cas') return conditionalResult(args, result);
      return f === 'delete' ? unreadResult(args, result) : writeResult(args, result);
    },
    answer(state, f, args) {
      if (isRead(f)) return state;
      return f === 'cas' ? isSame(parseCas(args)[0], state) : undefined;
    },
  });
  return withValueFlow(flowRules, model);
}

function flowRules(operations: readonly Operation[]): FlowRules {
  const appendsToLists =
    operations.some(({ f }) => f === 'append') &&
    operations.every(({ f, answer }) => f !== 'cas' && !(isRead(f) && typeof answer === 'string'));
  return appendsToLists ? { flowOf: elementFlow, isOrderObservable: true } : { flowOf: valueFlow };
}

/** A write replaces the whole state, so it matters only if the very next operation depends on its value. */
function valueFlow({ f, arguments: args, answer: result }: Operation): ValueFlow | undefined {
  if (isRead(f)) return { needs: result === undefined ? [] : [canonical(result)] };
  if (f === 'write' || f === 'put' || f === 'set') return { needs: [], gives: canonical(args) };
  if (f === 'delete') return { needs: [], gives: canonical(null) };
  // Any old value shows in the result of an append, and all but one make a comparison fail.
  if (f === 'append') return { needs: 'any', accumulates: true };
  if (f === 'cas' && result === false) return { needs: 'any' };
  if (f !== 'cas') return undefined;
  const [expected, next] = parseCas(args);
  return { needs: [canonical(expected)], gives: canonical(next) };
}

/** Every read shows an appended element until the list is replaced. If none does, no read came in between. */
function elementFlow({ f, arguments: args, answer: result }: Operation): ValueFlow {
  if (f === 'append')
    return { needs: [], gives: typeof args === 'string' ? undefined : canonical(args), accumulates: true };
  return { needs: isRead(f) && Array.isArray(result) ? result.map(canonical) : [] };
}

function isRead(f: string): boolean {
  return f === 'read' || f === 'get';
}

/** The maximum number of later reads in which a written value is looked for. */
const maxReadsSearched = 30;

/**
 * A search heuristic: operations with lower ranks are tried first. Each write is ranked by the first read that
 * contains its value, because that read shows when and in what order values were appended. A history without appends is
 * not ranked, because many of its writes have equal values.
 */
function rankByReads(operations: readonly Operation[]): ReadonlyMap<Operation, number> {
  const ranks = new Map<Operation, number>();
  if (!operations.some(({ f }) => f === 'append')) return ranks;
  const reads = operations
    .filter(({ f, answer: result }) => isRead(f) && (typeof result === 'string' || Array.isArray(result)))
    .sort((a, b) => a.returned - b.returned);
  const results = reads.map(({ answer: result }) =>
    typeof result === 'string' ? result : (result as readonly unknown[]).map(canonical),
  );
  for (const read of reads) ranks.set(read, read.returned);
  let next = 0;
  // Operations are in invocation order.
  for (const operation of operations) {
    const { f, arguments: value, called } = operation;
    if (isRead(f)) continue;
    while (next < reads.length && (reads[next] as Operation).returned < called) next++;
    for (const [index, result] of results.slice(next, next + maxReadsSearched).entries()) {
      const position = result.indexOf(typeof result === 'string' ? String(value) : canonical(value));
      if (position < 0) continue;
      ranks.set(
        operation,
        (reads[next + index] as Operation).returned - 1 + (position + 1) / (result.length + 2),
      );
      break;
    }
  }
  // A value that was never read must have been overwritten by a later write.
  const writes = operations.filter((a) => a.f !== 'append' && !isRead(a.f) && ranks.has(a));
  const sorted = writes.sort((a, b) => (ranks.get(a) ?? 0) - (ranks.get(b) ?? 0));
  for (const operation of operations) {
    if (ranks.has(operation) || isRead(operation.f)) continue;
    const overwriter = sorted.find(({ returned }) => returned > operation.called);
    if (overwriter !== undefined) ranks.set(operation, (ranks.get(overwriter) ?? 0) - 1e-6);
  }
  return ranks;
}

function parseCas(args: unknown): readonly [unknown, unknown] {
  if (Array.isArray(args) && args.length === 2) return args as [unknown, unknown];
  const message = `"cas" expects [old, new], got ${canonical(args)}`;
  throw new HistoryError('operation', message);
}
