import { clusterOf, type HandshakeRecord, type IdentityGreeting, type Input } from '@synod/roles';
import { expect, test } from 'vitest';
import type { Ledger } from '../storage/ledger.js';
import type { Transport } from '../transport/transport.js';
import { createHandshake, type Handshake } from './handshake.js';
import type { Instance } from './instances.js';

const handshakeRecords: readonly HandshakeRecord[] = [
  { type: 'known', node: 'a1', identity: 'one' },
  { type: 'known', node: 'a3', identity: 'three' },
  { type: 'met' },
];
const prepare: Input = { type: 'message', from: 'a3', message: { type: '1a', bal: 2 }, chance: 0 };

/** Restarts node a2 with a WAL of two entries. */
function restart(): {
  readonly handshake: Handshake;
  readonly receive: (from: string, greeting: Partial<IdentityGreeting>) => void;
  readonly fireTimers: () => void;
  readonly failures: readonly unknown[];
  readonly greeting: (to: string) => IdentityGreeting | undefined;
  readonly persisted: readonly HandshakeRecord[];
} {
  const failures: unknown[] = [];
  const persisted: HandshakeRecord[] = [];
  const timers: (() => void)[] = [];
  const transport: Pick<Transport, 'greet' | 'greeting' | 'onGreeting'> = { greet: () => {} };
  const remember = (record: HandshakeRecord): void => void persisted.push(record);
  const origin = { identity: 'two', acquaintances: handshakeRecords, position: 2, remember };
  const handshake = createHandshake({
    id: 'a2',
    cluster: clusterOf(['a1', 'a2', 'a3']),
    ledger: { origin, sync: async () => {} } as unknown as Ledger,
    transport,
    sendGreeting: () => {},
    hasPromised: true,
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
  handshake.start();
  return {
    handshake,
    failures,
    persisted,
    greeting: (to) => transport.greeting?.(to),
    receive: (from, greeting) =>
      transport.onGreeting?.(from, { identity: '', met: true, position: 5, confirms: 'two', ...greeting }),
    fireTimers: () => {
      for (const fire of timers.splice(0)) fire();
    },
  };
}

test("a restarted acceptor first waits for all peers' handshakes, because its WAL may be a stale copy", () => {
  const { handshake, receive, failures } = restart();
  receive('a3', { identity: 'three', heard: 2 });
  expect(handshake.withholds({} as Instance, prepare)).toBe(true);
  receive('a1', { identity: 'one', heard: 4 });
  expect(failures).toMatchObject([{ code: 'old-ledger' }]);
});

test('a restarted acceptor participates once all peers have confirmed its identity, or after a timeout if some are down', () => {
  const confirmed = restart();
  confirmed.receive('a3', { identity: 'three', heard: 2 });
  confirmed.receive('a1', { identity: 'one', heard: 2 });
  expect(confirmed.handshake.withholds({} as Instance, prepare)).toBe(false);
  const isolated = restart();
  expect(isolated.handshake.withholds({} as Instance, prepare)).toBe(true);
  isolated.fireTimers();
  expect(isolated.handshake.withholds({} as Instance, prepare)).toBe(false);
});

test('a node reports the latest WAL position of each peer, and persists that position with the next sync', () => {
  const { handshake, receive, greeting, persisted } = restart();
  receive('a1', { identity: 'one', position: 5 });
  for (const position of [6, 8, 7]) handshake.recordPosition('a1', position);
  expect(greeting('a1')).toMatchObject({ confirms: 'one', heard: 8 });
  handshake.persistPositionsIfDue();
  handshake.persistPositionsIfDue();
  expect(persisted).toEqual([{ type: 'heard', node: 'a1', position: 8 }]);
  handshake.recordPosition('a1', 9);
  handshake.persistPositionsIfDue();
  expect(persisted).toHaveLength(1);
  handshake.recordPosition('a1', 10);
  handshake.persistPositionsIfDue();
  expect(persisted.at(-1)).toEqual({ type: 'heard', node: 'a1', position: 10 });
});
