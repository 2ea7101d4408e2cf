import { type AcquaintanceRecord, clusterOf, type Greeting, type Input } from '@synod/roles';
import { expect, test } from 'vitest';
import type { Ledger } from '../storage/ledger-records.js';
import type { Transport } from '../transport/transport.js';
import { type Acquaintances, acquaint } from './acquaint.js';
import type { Instance } from './node-instances.js';

const acquaintances: readonly AcquaintanceRecord[] = [
  { type: 'known', node: 'a1', identity: 'one' },
  { type: 'known', node: 'a3', identity: 'three' },
  { type: 'met' },
];
const ask: Input = { type: 'message', from: 'a3', message: { type: '1a', bal: 2 }, chance: 0 };

/** Starts the node a2 again, with a ledger of two entries. */
function startAgain(): {
  readonly others: Acquaintances;
  readonly hear: (from: string, greeting: Partial<Greeting>) => void;
  readonly wait: () => void;
  readonly failures: readonly unknown[];
  readonly greeting: (to: string) => Greeting | undefined;
  readonly remembered: readonly AcquaintanceRecord[];
} {
  const failures: unknown[] = [];
  const remembered: AcquaintanceRecord[] = [];
  const timers: (() => void)[] = [];
  const transport: Pick<Transport, 'greet' | 'greeting' | 'onGreeting'> = { greet: () => {} };
  const remember = (record: AcquaintanceRecord): void => void remembered.push(record);
  const origin = { identity: 'two', acquaintances, position: 2, remember };
  const others = acquaint({
    id: 'a2',
    cluster: clusterOf(['a1', 'a2', 'a3']),
    ledger: { origin, sync: async () => {} } as unknown as Ledger,
    transport: transport as Transport,
    timers: {
      after(_, fire) {
        timers.push(fire);
        return () => {};
      },
    },
    log: () => {},
    fail: (error) => failures.push(error),
    step: () => {},
  });
  others.greet();
  return {
    others,
    failures,
    remembered,
    greeting: (to) => transport.greeting?.(to),
    hear: (from, greeting) =>
      transport.onGreeting?.(from, { identity: '', met: true, position: 5, confirms: 'two', ...greeting }),
    wait: () => {
      for (const fire of timers.splice(0)) fire();
    },
  };
}

test('an acceptor that starts again first hears what all others know of its ledger: it may be an old copy', () => {
  const { others, hear, failures } = startAgain();
  hear('a3', { identity: 'three', heard: 2 });
  expect(others.holds({} as Instance, ask)).toBe(true);
  hear('a1', { identity: 'one', heard: 4 });
  expect(failures).toMatchObject([{ code: 'old-ledger' }]);
});

test('it goes on when all have confirmed it, or when those who are down have had their time', () => {
  const whole = startAgain();
  whole.hear('a3', { identity: 'three', heard: 2 });
  whole.hear('a1', { identity: 'one', heard: 2 });
  expect(whole.others.holds({} as Instance, ask)).toBe(false);
  const alone = startAgain();
  expect(alone.others.holds({} as Instance, ask)).toBe(true);
  alone.wait();
  expect(alone.others.holds({} as Instance, ask)).toBe(false);
});

test('it tells others how far their ledgers were, as of their last message, and writes that down with the next sync', () => {
  const { others, hear, greeting, remembered } = startAgain();
  hear('a1', { identity: 'one', position: 5 });
  for (const position of [6, 8, 7]) others.progress('a1', position);
  expect(greeting('a1')).toMatchObject({ confirms: 'one', heard: 8 });
  others.note();
  others.note();
  expect(remembered).toEqual([{ type: 'heard', node: 'a1', position: 8 }]);
  others.progress('a1', 9);
  others.note();
  expect(remembered).toHaveLength(1);
  others.progress('a1', 10);
  others.note();
  expect(remembered.at(-1)).toEqual({ type: 'heard', node: 'a1', position: 10 });
});
