import type { HistoryEvent } from '../src/history.js';
import type { Model } from '../src/model.js';
import { queue, unorderedQueue, valueSet } from '../src/models/collections.js';
import { register } from '../src/models/register.js';
import { store } from '../src/models/store.js';
import { seededRandom } from './brute-force.js';

export interface Workload {
  /** A built-in model, which also plays the correct object. */
  readonly model: () => Model;
  /** The name and arguments of a random operation. */
  readonly call: (value: () => number, randomInt: (limit: number) => number) => readonly [string, unknown];
  /** Whether a `cas` that does not swap is recorded as `fail`, as in Jepsen. Otherwise it returns false. */
  readonly omitsFailures?: boolean;
}

export interface TimeoutOptions {
  readonly seed: number;
  readonly operations: number;
  readonly clients: number;
  /** This percentage of the operations time out. Half of those take effect. */
  readonly lostPercent: number;
  /** The number of different values; by default, each is new. */
  readonly values?: number | undefined;
}

/** The history of a correct object whose operations can time out. */
export function historyWithTimeouts(workload: Workload, options: TimeoutOptions): HistoryEvent[] {
  const { seed, operations, clients, lostPercent, values } = options;
  const model = workload.model();
  const randomInt = seededRandom(seed);
  const events: HistoryEvent[] = [];
  const open = new Map<number, HistoryEvent>();
  let state = model.init;
  let started = 0;
  let unique = 0;
  const value = (): number => (values === undefined ? ++unique : randomInt(values));
  const execute = (call: HistoryEvent): HistoryEvent => {
    const { f, value: args } = call;
    const isLost = randomInt(100) < lostPercent;
    if (isLost && randomInt(2) === 0) return { ...call, type: 'info' };
    const result = resultOf(model, state, call);
    state = model.step(state, f, args, result);
    if (isLost) return { ...call, type: 'info' };
    if (result === false && workload.omitsFailures === true) return { ...call, type: 'fail' };
    return { ...call, type: 'ok', value: result };
  };
  while (started < operations || open.size > 0) {
    const process = randomInt(clients);
    const pending = open.get(process);
    if (pending?.type === 'invoke') open.set(process, execute(pending));
    else if (pending !== undefined) {
      events.push(pending);
      open.delete(process);
    } else if (started < operations) {
      started++;
      const [f, args] = workload.call(value, randomInt);
      const call: HistoryEvent = { process, type: 'invoke', f, value: args };
      events.push(call);
      open.set(process, call);
    }
  }
  return events;
}

function resultOf(model: Model, state: unknown, { f, value: args }: HistoryEvent): unknown {
  if (f === 'dequeue') return (state as readonly unknown[])[0] ?? null;
  const answer = model.answer?.(state, f, args) ?? null;
  if (f !== 'txn') return answer;
  if (!Array.isArray(args)) return { succeeded: answer };
  // The workloads' transactions read only in their first step.
  return [(answer as readonly unknown[])[0] ?? null];
}

type Call = (value: () => number, key: string) => readonly [string, unknown];

const oneOf =
  (...calls: readonly Call[]): Workload['call'] =>
  (value, randomInt) =>
    (calls[randomInt(calls.length)] as Call)(value, randomInt(2) === 0 ? 'a' : 'b');

const bare =
  (f: string): Call =>
  () => [f, null];

const withValue =
  (f: string): Call =>
  (value) => [f, value()];

const [read, write, dequeue, enqueue] = [
  bare('read'),
  withValue('write'),
  bare('dequeue'),
  withValue('enqueue'),
];
const cas: Call = (value) => ['cas', [value(), value()]];
const appendText: Call = (value) => ['append', `${value()}`];
const get: Call = (_, key) => ['get', key];
const put: Call = (value, key) => ['put', [key, value()]];
const remove: Call = (_, key) => ['delete', key];
const txn: Call = (value, key) => [
  'txn',
  [
    ['get', key],
    ['put', 'a', value()],
    ['put', 'b', value()],
  ],
];
const conditional: Call = (value, key) => [
  'txn',
  { compare: [{ key, value: value() }], success: [{ type: 'put', key: 'a', value: value() }] },
];
const queueCalls = oneOf(enqueue, enqueue, enqueue, dequeue, dequeue, dequeue, bare('drain'));

export const workloads = {
  'reads and writes': { model: register, call: oneOf(read, write) },
  'compare-and-set': { model: register, call: oneOf(read, write, cas), omitsFailures: true },
  'compare-and-set that returns false': { model: register, call: oneOf(read, write, cas, bare('delete')) },
  'appends to a list': { model: register, call: oneOf(read, read, withValue('append'), bare('delete')) },
  'appends to a string': {
    model: register,
    call: oneOf(read, appendText, (value) => ['write', `${value()}`]),
  },
  'gets and puts': { model: store, call: oneOf(get, put) },
  transactions: { model: store, call: oneOf(get, get, put, put, remove, txn) },
  'conditional transactions': { model: store, call: oneOf(get, put, conditional) },
  'a set': { model: valueSet, call: oneOf(read, withValue('add'), withValue('add'), withValue('remove')) },
  'a queue': { model: queue, call: queueCalls },
  'an unordered queue': { model: unorderedQueue, call: queueCalls },
} as const satisfies Record<string, Workload>;
