import { expect, it } from 'vitest';
import { batch, lead, member, propose } from './member.js';

const large = 'x'.repeat(3 * 1024 ** 2);
const patience = { least: 15, most: 20 };

it.each([
  ['a small', 4, 'x'],
  ['a 3 MiB', 12, large],
])('retransmits %s proposal after %i ticks', (_, ticks, command) => {
  const a1 = member({ timing: { patience } });
  lead(a1);
  a1.take(propose(1, command));
  a1.sent('2a');
  expect(a1.wait(50, '2a')).toBe(ticks);
});

it('does not repeat a large answer to a fetch while it may be in transit', () => {
  const a1 = member({ timing: { patience } });
  a1.hear('a2', { type: 'chosen', from: 1, batches: [batch(1, 1, large)] });
  const answers = [0, 4, 4, 4].map((ticks) => {
    a1.wait(ticks);
    a1.hear('a3', { type: 'fetch', from: 1 });
    return a1.sent('chosen').length;
  });
  expect(answers).toEqual([1, 0, 0, 1]);
});
