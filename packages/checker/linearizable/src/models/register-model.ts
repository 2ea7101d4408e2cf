import { HistoryError, type Operation } from '../client-history.js';
import { canonical, type Model } from '../history-model.js';
import { appended, isSame, unknownOperation } from './model-values.js';

/**
 * One value that can be read and written. A key-value store whose operations have one key each is many of them.
 *
 * - `read`, `get`: the answer is the value; null if there is none
 * - `write`, `put`, `set`: the argument is the new value
 * - `cas`: the argument is `[expected, new]`; the answer is false if the value was another one
 * - `append`: adds a text to a text, or a member to a list
 * - `delete`
 *
 * @param initial the value at first
 */
export function register(initial: unknown = null): Model {
  return {
    name: 'register',
    init: initial,
    reads: isRead,
    order: byReading,
    step(state, f, args, answer) {
      if (isRead(f)) return answer === undefined || isSame(answer, state) ? state : undefined;
      if (f === 'write' || f === 'put' || f === 'set') return args;
      if (f === 'delete') return null;
      if (f === 'append') return appended(state, args);
      if (f !== 'cas') throw unknownOperation('register', f, 'read, write, cas, append and delete');
      const [expected, next] = swapOf(args);
      const swaps = isSame(expected, state);
      if (answer === false) return swaps ? undefined : state;
      if (swaps) return next;
      return answer === undefined ? state : undefined;
    },
    answer(state, f, args) {
      if (isRead(f)) return state;
      return f === 'cas' ? isSame(swapOf(args)[0], state) : undefined;
    },
  };
}

function isRead(f: string): boolean {
  return f === 'read' || f === 'get';
}

/** How many reads after a change are searched for its value. */
const enough = 30;

/**
 * Where values are appended, the first answer that has one shows when it came, and after which others.
 * Where they are only written, many are equal, and that would say nothing.
 */
function byReading(operations: readonly Operation[]): ReadonlyMap<Operation, number> {
  const ranks = new Map<Operation, number>();
  if (!operations.some(({ f }) => f === 'append')) return ranks;
  const reads = operations
    .filter(({ f, answer }) => isRead(f) && (typeof answer === 'string' || Array.isArray(answer)))
    .sort((one, other) => one.returned - other.returned);
  const answers = reads.map(({ answer }) =>
    typeof answer === 'string' ? answer : (answer as readonly unknown[]).map(canonical),
  );
  for (const read of reads) ranks.set(read, read.returned);
  let next = 0;
  // They stand in the order of their calls.
  for (const operation of operations) {
    const { f, arguments: value, called } = operation;
    if (isRead(f)) continue;
    while (next < reads.length && (reads[next] as Operation).returned < called) next++;
    for (const [index, answer] of answers.slice(next, next + enough).entries()) {
      const place = answer.indexOf(typeof answer === 'string' ? String(value) : canonical(value));
      if (place < 0) continue;
      ranks.set(
        operation,
        (reads[next + index] as Operation).returned - 1 + (place + 1) / (answer.length + 2),
      );
      break;
    }
  }
  // What nobody has read was there before something else was written.
  const writes = operations.filter((one) => one.f !== 'append' && !isRead(one.f) && ranks.has(one));
  const sorted = writes.sort((one, other) => (ranks.get(one) ?? 0) - (ranks.get(other) ?? 0));
  for (const operation of operations) {
    if (ranks.has(operation) || isRead(operation.f)) continue;
    const covers = sorted.find(({ returned }) => returned > operation.called);
    if (covers !== undefined) ranks.set(operation, (ranks.get(covers) ?? 0) - 1e-6);
  }
  return ranks;
}

function swapOf(args: unknown): readonly [unknown, unknown] {
  if (Array.isArray(args) && args.length === 2) return args as [unknown, unknown];
  const message = `"cas" needs the expected and the new value, [old, new], and has ${canonical(args)}`;
  throw new HistoryError('operation', message);
}
