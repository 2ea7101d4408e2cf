import type { HistoryEvent } from '../src/client-history.js';
import type { Model } from '../src/history-model.js';
import { chance } from './by-trying.js';

export interface Simulated {
  readonly seed: number;
  readonly operations: number;
  readonly keys: number;
  readonly clients: number;
  /** One of so many writes has an unknown outcome; half of these take effect. */
  readonly lost: number;
  /** Whether answers have revisions, and some operations are on two keys. */
  readonly revisions?: boolean;
  /** One of so many answers is wrong. */
  readonly wrong?: number;
}

interface Call {
  readonly event: HistoryEvent;
  readonly keys: readonly number[];
  readonly fate: 'answered' | 'done' | 'lost';
  answer?: unknown;
}

/** The history of a store whose operations take effect at once, at some time between call and return. */
export function simulated(options: Simulated): HistoryEvent[] {
  const { seed, operations, keys, clients, lost, revisions = false, wrong = 0 } = options;
  const below = chance(seed);
  const events: HistoryEvent[] = [];
  const open = new Map<number, Call>();
  const values = new Map<number, number>();
  const names = Array.from({ length: clients }, (_, index) => index);
  let revision = 0;
  let called = 0;
  const call = (process: number): void => {
    const f = (['get', 'put', revisions ? 'txn' : 'put'] as const)[below(3)] ?? 'get';
    const [one, other, value] = [below(keys), below(keys), called++];
    const actions = [
      ['get', one],
      ['put', other, value],
    ];
    const fate = f === 'get' || below(lost) > 0 ? 'answered' : below(2) === 0 ? 'done' : 'lost';
    const event: HistoryEvent = {
      process,
      type: 'invoke',
      f,
      value: f === 'put' ? value : f === 'txn' ? actions : null,
    };
    events.push(f === 'txn' ? event : { ...event, key: one });
    open.set(process, { event, keys: [one, other], fate });
  };
  const act = ({ event: { f, value }, keys: [one = 0, other = 0] }: Call): unknown => {
    const read = values.get(one) ?? null;
    if (f !== 'get') {
      revision++;
      values.set(
        f === 'put' ? one : other,
        f === 'put' ? (value as number) : ((value as number[][])[1]?.[2] ?? 0),
      );
    }
    const told = wrong > 0 && below(wrong) === 0 ? below(called) : read;
    const own = wrong > 0 && below(wrong) === 0 ? below(revision + 1) : revision;
    if (!revisions) return f === 'get' ? told : null;
    if (f === 'txn') return { revision: own, responses: [told, null] };
    return f === 'get' ? { revision: own, value: told } : { revision: own };
  };
  for (;;) {
    if (called === operations && open.size === 0) return events;
    const at = below(clients);
    const process = names[at] ?? 0;
    const going = open.get(process);
    if (going === undefined) {
      if (called < operations) call(process);
    } else if (going.answer === undefined && going.fate !== 'lost') going.answer = act(going);
    else {
      const type = going.fate === 'answered' ? 'ok' : 'info';
      events.push({ ...going.event, type, value: type === 'ok' ? going.answer : null });
      open.delete(process);
      if (type === 'info') names[at] = process + clients;
    }
  }
}

/** A model in which each change has a higher revision than all before it. */
export function numbered(model: Model): Model<readonly [revision: number, state: unknown]> {
  const isChange = (one: unknown, other: unknown): boolean => model.key?.(one) !== model.key?.(other);
  return {
    name: 'numbered',
    init: [0, model.init],
    step([before, state], f, args, answer) {
      const next = model.step(state, f, args, answer);
      const revision = model.revision?.(f, args, answer);
      if (next === undefined || revision === undefined) return undefined;
      const isRight = revision.isNew === true ? revision.number > before : revision.number >= before;
      return isRight ? [revision.number, next] : undefined;
    },
    outcomes([revision, state], f, args) {
      const all = model.outcomes?.(state, f, args) ?? [];
      return all.map((next) => [isChange(next, state) ? revision + 1 : revision, next]);
    },
  };
}
