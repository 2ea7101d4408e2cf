import type { HistoryEvent, Operation } from '../src/history.js';
import type { Model } from '../src/model.js';

/** Checks a small history of one object by trying all orders. */
export function isLinearizableByBruteForce(operations: readonly Operation[], model: Model): boolean {
  return canLinearize(operations, model.init, model);
}

function canLinearize(remaining: readonly Operation[], state: unknown, model: Model): boolean {
  if (remaining.every(({ answer: result }) => result === undefined)) return true;
  return remaining.some((operation) => {
    // An operation that completed before this one was invoked must come first.
    if (remaining.some(({ returned }) => returned < operation.called)) return false;
    const rest = remaining.filter((other) => other !== operation);
    return successors(operation, state, model).some((next) => canLinearize(rest, next, model));
  });
}

function successors(
  { f, arguments: args, answer: result }: Operation,
  state: unknown,
  model: Model,
): readonly unknown[] {
  if (result === undefined && model.outcomes !== undefined) return model.outcomes(state, f, args);
  const next = model.step(state, f, args, result);
  return next === undefined ? [] : [next];
}

/** A seeded random number generator (mulberry32). */
export function seededRandom(seed: number): (below: number) => number {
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

/** The arguments and result of each kind of operation. The result is random, so it may be wrong. */
const generators = {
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
    const read = (result: unknown): unknown => [
      ['get', one, result],
      ['put', two, value],
    ];
    return [read(null), read(below(2) === 0 ? null : below(2))];
  },
} satisfies Record<string, (below: (limit: number) => number) => readonly [unknown, unknown]>;

/**
 * A history of four processes and about seven operations, including unknown outcomes and operations that never
 * complete.
 */
export function randomHistory(
  seed: number,
  operations: readonly (keyof typeof generators)[],
): HistoryEvent[] {
  const below = seededRandom(seed);
  const events: HistoryEvent[] = [];
  const open = new Map<number, HistoryEvent>();
  for (let step = 0; step < 14; step++) {
    const process = below(4);
    const call = open.get(process);
    const kind = operations[below(operations.length)] as keyof typeof generators;
    const [value, result] = generators[kind](below);
    if (call === undefined) {
      const event = { process, type: 'invoke', f: kind === 'token' ? 'acquire' : kind, value } as const;
      events.push(event);
      open.set(process, { ...event, value: result });
    } else {
      open.delete(process);
      const type = (['ok', 'ok', 'ok', 'ok', 'info', 'fail'] as const)[below(6)] ?? 'ok';
      events.push({ ...call, type });
    }
  }
  return events;
}
