import { expect, test, vi } from 'vitest';
import { createService, type ServiceOptions } from '../src/server/service.js';
import type { SessionStateMachine } from '../src/state/machine.js';

function laggingService() {
  const caughtUp = Promise.withResolvers<void>();
  const log = {
    propose: vi.fn(async () => 7),
    barrier: async () => 7,
    applied: vi.fn(() => caughtUp.promise),
    status: () => ({ member: 'a3' }) as never,
    standing: () => undefined,
  };
  const state = { needsUpgrade: () => false } as unknown as SessionStateMachine;
  const options = { members: [], quarantine: { isActive: false }, timeout: 20 } as unknown as ServiceOptions;
  return { service: createService(state, log, options), log, catchUp: caughtUp.resolve };
}

test('reads fail on a member that does not catch up, and leave no further waits behind', async () => {
  const { service, log, catchUp } = laggingService();
  for (let read = 0; read < 3; read += 1)
    await expect(service.readBarrier()).rejects.toMatchObject({ code: 'time-out' });
  expect(log.applied).toHaveBeenCalledOnce();
  catchUp();
  await vi.waitFor(service.readBarrier);
});

test('a command that the member does not apply has an unknown outcome, and the next is not proposed', async () => {
  const { service, log } = laggingService();
  expect(await service.send(Uint8Array.of(1))).toEqual({ type: 'unknown' });
  expect(await service.send(Uint8Array.of(1))).toEqual({ type: 'not-executed' });
  expect(log.propose).toHaveBeenCalledOnce();
});
