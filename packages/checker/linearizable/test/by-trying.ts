import type { HistoryEvent, Operation } from '../src/client-history.js';
import type { Model } from '../src/history-model.js';

/** Judges a few operations on one object by trying all orders, and nothing clever. */
export function byTrying(operations: readonly Operation[], model: Model): boolean {
  return canEnd(operations, model.init, model);
}

function canEnd(left: readonly Operation[], state: unknown, model: Model): boolean {
  if (left.every(({ answer }) => answer === undefined)) return true;
  return left.some((operation) => {
    // One that returned before this one was called comes first.
    if (left.some(({ returned }) => returned < operation.called)) return false;
    const rest = left.filter((other) => other !== operation);
    return after(operation, state, model).some((next) => canEnd(rest, next, model));
  });
}

function after({ f, arguments: args, answer }: Operation, state: unknown, model: Model): readonly unknown[] {
  if (answer === undefined && model.outcomes !== undefined) return model.outcomes(state, f, args);
  const next = model.step(state, f, args, answer);
  return next === undefined ? [] : [next];
}

/** Random numbers from a seed: the generator mulberry32. */
export function chance(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) % below;
  };
}

function key(below: (limit: number) => number): string {
  return below(2) === 0 ? 'a' : 'b';
}

/** The value of a call, and its answer: right at times, and wrong at times. */
const sorts = {
  read: (below) => [null, below(3)],
  write: (below) => [below(3), null],
  cas: (below) => [[below(3), below(3)], below(4) > 0],
  acquire: () => [null, null],
  token: (below) => [null, below(6)],
  release: (below) => [null, below(2) === 0 ? null : false],
  enqueue: (below) => [below(3), null],
  dequeue: (below) => [null, below(4) === 0 ? null : below(3)],
  get: (below) => [key(below), below(3) === 0 ? null : below(2)],
  put: (below) => [[key(below), below(2)], null],
  delete: (below) => [key(below), below(3) > 0],
  txn: (below) => {
    const [one, two, value] = [key(below), key(below), below(2)];
    const read = (answer: unknown): unknown => [
      ['get', one, answer],
      ['put', two, value],
    ];
    return [read(null), read(below(2) === 0 ? null : below(2))];
  },
} satisfies Record<string, (below: (limit: number) => number) => readonly [unknown, unknown]>;

/** A history of some four processes and seven calls, with unknown outcomes and calls that never return. */
export function randomHistory(seed: number, operations: readonly (keyof typeof sorts)[]): HistoryEvent[] {
  const below = chance(seed);
  const events: HistoryEvent[] = [];
  const open = new Map<number, HistoryEvent>();
  for (let step = 0; step < 14; step++) {
    const process = below(4);
    const call = open.get(process);
    const sort = operations[below(operations.length)] as keyof typeof sorts;
    const [value, answer] = sorts[sort](below);
    if (call === undefined) {
      const event = { process, type: 'invoke', f: sort === 'token' ? 'acquire' : sort, value } as const;
      events.push(event);
      open.set(process, { ...event, value: answer });
    } else {
      open.delete(process);
      const type = (['ok', 'ok', 'ok', 'ok', 'info', 'fail'] as const)[below(6)] ?? 'ok';
      events.push({ ...call, type });
    }
  }
  return events;
}
