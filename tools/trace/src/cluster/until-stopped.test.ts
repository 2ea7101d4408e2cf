import { afterEach, expect, it, vi } from 'vitest';
import { started } from './until-stopped.js';

afterEach(() => vi.restoreAllMocks());

it.each(['SIGTERM', 'SIGINT'] as const)('a member that waits to be added ends at a %s', async (signal) => {
  const exit = vi.spyOn(process, 'exit').mockReturnValue(undefined as never);
  let added = (): void => {};
  const waiting = started(new Promise<void>((resolve) => (added = resolve)), false);
  process.emit(signal);
  expect(exit).toHaveBeenCalledExactlyOnceWith(0);
  added();
  await waiting;
});

it('signals are for the node once it has started', async () => {
  const before = process.listenerCount('SIGTERM');
  expect(await started(Promise.resolve('a node'), false)).toBe('a node');
  expect(process.listenerCount('SIGTERM')).toBe(before);
});
