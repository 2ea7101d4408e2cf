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

/** A seeded random number generator (mulberry32). It returns integers from 0 to `limit - 1`. */
export function seededRandom(seed: number): (limit: number) => number {
  let state = seed;
  return (limit) => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) % limit;
  };
}

function randomKey(randomInt: (limit: number) => number): string {
  return randomInt(2) === 0 ? 'a' : 'b';
}

/** The arguments and result of each kind of operation. The result is random, so it may be wrong. */
const generators = {
  read: (randomInt) => [null, randomInt(3)],
  write: (randomInt) => [randomInt(3), null],
  cas: (randomInt) => [[randomInt(3), randomInt(3)], randomInt(4) > 0],
  acquire: () => [null, null],
  token: (randomInt) => [null, randomInt(6)],
  release: (randomInt) => [null, randomInt(2) === 0 ? null : false],
  enqueue: (randomInt) => [randomInt(3), null],
  dequeue: (randomInt) => [null, randomInt(4) === 0 ? null : randomInt(3)],
  get: (randomInt) => [randomKey(randomInt), randomInt(3) === 0 ? null : randomInt(2)],
  put: (randomInt) => [[randomKey(randomInt), randomInt(2)], null],
  delete: (randomInt) => [randomKey(randomInt), randomInt(3) > 0],
  txn: (randomInt) => {
    const [one, two, value] = [randomKey(randomInt), randomKey(randomInt), randomInt(2)];
    const read = (result: unknown): unknown => [
      ['get', one, result],
      ['put', two, value],
    ];
    return [read(null), read(randomInt(2) === 0 ? null : randomInt(2))];
  },
} satisfies Record<string, (randomInt: (limit: number) => number) => readonly [unknown, unknown]>;

/**
 * A history of four processes and about seven operations, including unknown outcomes and operations that never
 * complete.
 */
export function randomHistory(
  seed: number,
  operations: readonly (keyof typeof generators)[],
): HistoryEvent[] {
  const randomInt = seededRandom(seed);
  const events: HistoryEvent[] = [];
  const open = new Map<number, HistoryEvent>();
  for (let step = 0; step < 14; step++) {
    const process = randomInt(4);
    const call = open.get(process);
    const kind = operations[randomInt(operations.length)] as keyof typeof generators;
    const [value, result] = generators[kind](randomInt);
    if (call === undefined) {
      const event = { process, type: 'invoke', f: kind === 'token' ? 'acquire' : kind, value } as const;
      events.push(event);
      open.set(process, { ...event, value: result });
    } else {
      open.delete(process);
      const type = (['ok', 'ok', 'ok', 'ok', 'info', 'fail'] as const)[randomInt(6)] ?? 'ok';
      events.push({ ...call, type });
    }
  }
  return events;
}
