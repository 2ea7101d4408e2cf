import { afterEach, expect, it, vi } from 'vitest';
import { untilStarted } from './until-stopped.js';

afterEach(() => vi.restoreAllMocks());

it.each(['SIGTERM', 'SIGINT'] as const)(
  'a member that is waiting to be added exits on %s',
  async (signal) => {
    const exit = vi.spyOn(process, 'exit').mockReturnValue(undefined as never);
    let added = (): void => {};
    const waiting = untilStarted(new Promise<void>((resolve) => (added = resolve)), false);
    process.emit(signal);
    expect(exit).toHaveBeenCalledExactlyOnceWith(0);
    added();
    await waiting;
  },
);

it('removes its signal handlers once the node has started', async () => {
  const before = process.listenerCount('SIGTERM');
  expect(await untilStarted(Promise.resolve('a node'), false)).toBe('a node');
  expect(process.listenerCount('SIGTERM')).toBe(before);
});
