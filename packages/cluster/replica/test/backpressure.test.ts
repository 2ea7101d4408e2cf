import { encodeMessage } from '@synod/replica';
import { describe, expect, it } from 'vitest';
import { batch, createMember, elect, propose } from './member.js';

const command = 'x'.repeat(400);
const limits = { behindBytes: 2000, batchBytes: 400 };

describe('a slow disk', () => {
  it('makes the leader hold proposals back until the backlog is written, and loses none', () => {
    const a1 = createMember({ limits });
    const bal = elect(a1);
    const acknowledge = (): void => {
      for (let sent = a1.sent('2a'); sent.length > 0; sent = a1.sent('2a')) {
        for (const { to, slot } of sent) a1.receive(to, { type: '2b', bal, slot });
      }
    };
    a1.diskStalled = true;
    for (let id = 1; id <= 20; id += 1) a1.step(propose(id, command));
    acknowledge();
    expect(a1.replica.status).toMatchObject({ role: 'leading', slot: 4, waiting: 16 });
    a1.diskStalled = false;
    a1.step();
    acknowledge();
    expect(a1.replica.status).toMatchObject({ role: 'leading', index: 20, waiting: 0 });
  });

  it.each(['2a', 'chosen'] as const)('makes a follower drop %s messages, but answer heartbeats', (type) => {
    const a1 = createMember({ limits });
    const send = (slot: number): void => {
      const value = batch(1, slot, command);
      if (type === 'chosen') a1.receive('a2', { type, from: slot, batches: [value] });
      else a1.receive('a2', { type, bal: 1, slot, batch: value, chosen: slot - 1 });
    };
    a1.diskStalled = true;
    for (let slot = 1; slot <= 20; slot += 1) send(slot);
    expect(a1.records).toHaveLength(4);
    a1.receive('a2', { type: 'heartbeat', bal: 1, chosen: 20, round: 7 });
    expect(a1.sent('alive')).toMatchObject([{ to: 'a2', round: 7 }]);
    a1.diskStalled = false;
    a1.step();
    for (let slot = 5; slot <= 20; slot += 1) send(slot);
    expect(a1.records).toHaveLength(20);
  });
});

describe('a leader throttled by its host', () => {
  it('delays writes but not reads', () => {
    const a1 = createMember();
    const bal = elect(a1);
    a1.step({ type: 'throttle', isOn: true }, propose(1), { type: 'barrier', id: 2 });
    a1.receive('a2', { type: 'alive', bal, round: 9, executed: 0 });
    expect(a1.outcomes()).toEqual({ 2: 'executed' });
    expect(a1.sent('2a')).toEqual([]);
    a1.step({ type: 'throttle', isOn: false });
    expect(a1.sent('2a')).toHaveLength(2);
  });

  it('steps down only if the host does not renew the throttle within the request timeout', () => {
    const a1 = createMember({ timing: { requestTimeout: 5 } });
    elect(a1);
    a1.step({ type: 'throttle', isOn: true });
    a1.tick(4);
    a1.step({ type: 'throttle', isOn: true });
    a1.tick(4);
    expect(a1.replica.status.role).toBe('leading');
    a1.tick(1);
    expect(a1.replica.status.role).toBe('follower');
  });
});

describe('votes for the slots after an undecided slot', () => {
  const mebibyte = 1024 ** 2;
  const largest = new Uint8Array(15 * mebibyte);

  it.each([1, 15])('fit into one 1b message with batches of %i MiB', (size) => {
    const a1 = createMember();
    const send = (slot: number, bytes: Uint8Array): void =>
      a1.receive('a2', { type: '2a', bal: 1, slot, batch: { bal: 1, slot, commands: [bytes] }, chosen: 0 });
    for (let slot = 2; slot <= 100; slot += 1) send(slot, largest.subarray(0, size * mebibyte));
    send(1, largest);
    a1.receive('a3', { type: '1a', bal: 2, from: 1 });
    const [promise] = a1.sent('1b');
    expect(promise?.votes.map(({ slot }) => slot)).toEqual(expect.arrayContaining([1, 2, 3, 4]));
    expect(encodeMessage(promise as NonNullable<typeof promise>).length).toBeLessThan(63 * mebibyte);
  });

  it('make the leader stop proposing until the undecided slot is chosen', () => {
    const a1 = createMember();
    const bal = elect(a1);
    for (let id = 1; id <= 50; id += 1) {
      a1.step({ type: 'propose', id, command: largest.subarray(0, mebibyte) });
      if (id > 1) a1.receive('a2', { type: '2b', bal, slot: id });
    }
    expect(a1.replica.status).toMatchObject({ slot: 0, waiting: 20 });
    a1.receive('a2', { type: '2b', bal, slot: 1 });
    expect(a1.replica.status).toMatchObject({ slot: 30, waiting: 17 });
  });
});
