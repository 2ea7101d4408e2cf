import type { HistoryEvent } from '../src/history.js';
import type { Model } from '../src/model.js';
import { seededRandom } from './brute-force.js';

export interface SimulationOptions {
  readonly seed: number;
  readonly operations: number;
  readonly keys: number;
  readonly clients: number;
  /** One in this many writes has an unknown outcome. Half of those take effect. */
  readonly lostOneIn: number;
  /** Whether results have revisions, and some operations access two keys. */
  readonly revisions?: boolean;
  /** One in this many results is wrong. */
  readonly wrongOneIn?: number;
}

interface Call {
  readonly event: HistoryEvent;
  readonly keys: readonly number[];
  readonly outcome: 'acknowledged' | 'ackLost' | 'requestLost';
  result?: unknown;
}

/** The history of a store whose operations take effect atomically, between invocation and completion. */
export function simulateHistory(options: SimulationOptions): HistoryEvent[] {
  const { seed, operations, keys, clients, lostOneIn, revisions = false, wrongOneIn = 0 } = options;
  const randomInt = seededRandom(seed);
  const events: HistoryEvent[] = [];
  const open = new Map<number, Call>();
  const values = new Map<number, number>();
  const processIds = Array.from({ length: clients }, (_, index) => index);
  let revision = 0;
  let nextValue = 0;
  const call = (process: number): void => {
    const f = (['get', 'put', revisions ? 'txn' : 'put'] as const)[randomInt(3)] ?? 'get';
    const [one, other, value] = [randomInt(keys), randomInt(keys), nextValue++];
    const actions = [
      ['get', one],
      ['put', other, value],
    ];
    const outcome =
      f === 'get' || randomInt(lostOneIn) > 0
        ? 'acknowledged'
        : randomInt(2) === 0
          ? 'ackLost'
          : 'requestLost';
    const event: HistoryEvent = {
      process,
      type: 'invoke',
      f,
      value: f === 'put' ? value : f === 'txn' ? actions : null,
    };
    events.push(f === 'txn' ? event : { ...event, key: one });
    open.set(process, { event, keys: [one, other], outcome });
  };
  const execute = ({ event: { f, value }, keys: [one = 0, other = 0] }: Call): unknown => {
    const read = values.get(one) ?? null;
    if (f !== 'get') {
      revision++;
      values.set(
        f === 'put' ? one : other,
        f === 'put' ? (value as number) : ((value as number[][])[1]?.[2] ?? 0),
      );
    }
    const reportedValue = wrongOneIn > 0 && randomInt(wrongOneIn) === 0 ? randomInt(nextValue) : read;
    const reportedRevision =
      wrongOneIn > 0 && randomInt(wrongOneIn) === 0 ? randomInt(revision + 1) : revision;
    if (!revisions) return f === 'get' ? reportedValue : null;
    if (f === 'txn') return { revision: reportedRevision, responses: [reportedValue, null] };
    return f === 'get'
      ? { revision: reportedRevision, value: reportedValue }
      : { revision: reportedRevision };
  };
  for (;;) {
    if (nextValue === operations && open.size === 0) return events;
    const client = randomInt(clients);
    const process = processIds[client] ?? 0;
    const pending = open.get(process);
    if (pending === undefined) {
      if (nextValue < operations) call(process);
    } else if (pending.result === undefined && pending.outcome !== 'requestLost')
      pending.result = execute(pending);
    else {
      const type = pending.outcome === 'acknowledged' ? 'ok' : 'info';
      events.push({ ...pending.event, type, value: type === 'ok' ? pending.result : null });
      open.delete(process);
      if (type === 'info') processIds[client] = process + clients;
    }
  }
}

/** Wraps a model so that each write must have a higher revision than all earlier writes. */
export function withIncreasingRevisions(model: Model): Model<readonly [revision: number, state: unknown]> {
  const isChange = (a: unknown, b: unknown): boolean => model.key?.(a) !== model.key?.(b);
  return {
    name: 'numbered',
    init: [0, model.init],
    step([before, state], f, args, result) {
      const next = model.step(state, f, args, result);
      const revision = model.revision?.(f, args, result);
      if (next === undefined || revision === undefined) return undefined;
      const isMonotonic = revision.isNew === true ? revision.number > before : revision.number >= before;
      return isMonotonic ? [revision.number, next] : undefined;
    },
    outcomes([revision, state], f, args) {
      const all = model.outcomes?.(state, f, args) ?? [];
      return all.map((next) => [isChange(next, state) ? revision + 1 : revision, next]);
    },
  };
}
