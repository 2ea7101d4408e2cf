import type { ReplicatedLog } from '@synod/log';
import { expect, test, vi } from 'vitest';
import { withDeadlines } from './deadlines.js';

test.each(['barrier', 'applied'] as const)(
  'after an overdue %s, requests fail at once until it ends',
  async (method) => {
    const caughtUp = Promise.withResolvers<number>();
    const wait = vi.fn<() => Promise<number>>(() => caughtUp.promise);
    const stuck = { propose: async () => 7, barrier: wait, applied: wait, status: () => ({ member: 'a3' }) };
    const log = withDeadlines(stuck as unknown as ReplicatedLog, 20);
    await expect(log[method](7)).rejects.toMatchObject({ code: 'time-out' });
    await expect(log.barrier()).rejects.toMatchObject({ code: 'time-out' });
    await expect(log.propose('c')).rejects.toMatchObject({ code: 'not-executed' });
    expect(wait).toHaveBeenCalledOnce();
    caughtUp.resolve(7);
    await vi.waitFor(() => log.barrier());
    expect(await log.propose('c')).toBe(7);
  },
);
