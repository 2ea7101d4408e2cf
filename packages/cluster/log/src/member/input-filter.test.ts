import { expect, test, vi } from 'vitest';
import { createInputFilter } from './input-filter.js';

test('a request does not overtake those that were held during the handshake', () => {
  const handshake = { isParticipating: false };
  const step = vi.fn<(input: { readonly id: number }) => void>();
  const filter = createInputFilter(
    { handshake, applyStream: { isBehind: false }, options: {} } as never,
    { step } as never,
    {} as never,
    { isFull: false, allocate: () => true },
    { isPausedForSpace: () => false, hasState: () => true },
  );
  for (const id of [1, 2]) filter.step({ type: 'barrier', id });
  expect(step).not.toHaveBeenCalled();
  handshake.isParticipating = true;
  filter.step({ type: 'barrier', id: 3 });
  expect(step.mock.calls.map(([{ id }]) => id)).toEqual([1, 2, 3]);
});
