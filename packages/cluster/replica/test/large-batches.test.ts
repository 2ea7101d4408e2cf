import { expect, it } from 'vitest';
import { batch, createMember, elect, propose } from './member.js';

const large = 'x'.repeat(3 * 1024 ** 2);
const electionTimeout = { min: 15, max: 20 };

it.each([
  ['a small', 4, 'x'],
  ['a 3 MiB', 12, large],
])('retransmits %s proposal after %i ticks', (_, ticks, command) => {
  const a1 = createMember({ timing: { electionTimeout } });
  elect(a1);
  a1.step(propose(1, command));
  a1.sent('2a');
  expect(a1.tick(50, '2a')).toBe(ticks);
});

it('does not repeat a large response to a fetch while it may be in transit', () => {
  const a1 = createMember({ timing: { electionTimeout } });
  a1.receive('a2', { type: 'chosen', from: 1, batches: [batch(1, 1, large)] });
  const responses = [0, 4, 4, 4].map((ticks) => {
    a1.tick(ticks);
    a1.receive('a3', { type: 'fetch', from: 1 });
    return a1.sent('chosen').length;
  });
  expect(responses).toEqual([1, 0, 0, 1]);
});

it('ends a response to a fetch with the batch that reaches the size limit', () => {
  const a1 = createMember({ limits: { batchBytes: 1500 } });
  const batches = [1, 2, 3].map((slot) => batch(1, slot, 'x'.repeat(1000)));
  a1.receive('a2', { type: 'chosen', from: 1, batches });
  a1.receive('a3', { type: 'fetch', from: 1 }, { type: 'fetch', from: 3 });
  expect(a1.sent('chosen').map((response) => response.batches.map(({ slot }) => slot))).toEqual([
    [1, 2],
    [3],
  ]);
});
