import { expect, test } from 'vitest';
import { encodeData } from '../protocol/data.js';
import type { Outcome } from '../protocol/results.js';
import { CommandQueue } from './command-queue.js';

test('a command that is in flight when its session is abandoned still learns whether it executed', async () => {
  let respond: (outcome: Outcome) => void = () => {};
  const send = (): Promise<Outcome> =>
    new Promise((resolve) => {
      respond = resolve;
    });
  const noop = (): void => {};
  const queue = new CommandQueue({ session: 1, send, timeoutMs: 10_000, onAlive: noop, onEnded: noop });
  const result = queue.run(encodeData('a')).catch((error: unknown) => error);
  queue.end(undefined);
  respond({ type: 'ended', last: 1 });
  expect(await result).toMatchObject({ code: 'session-ended', executed: true });
});

test('a command that is cancelled while it is queued is never sent', async () => {
  const responders: ((outcome: Outcome) => void)[] = [];
  const send = (): Promise<Outcome> => new Promise((resolve) => void responders.push(resolve));
  const noop = (): void => {};
  const queue = new CommandQueue({ session: 1, send, timeoutMs: 300_000, onAlive: noop, onEnded: noop });
  let shouldSend = true;
  // The first command fills the send window, so the second waits.
  const first = queue.run(new Uint8Array(5_000_000));
  const second = queue.run(encodeData('b'), () => shouldSend).catch((error: unknown) => error);
  shouldSend = false;
  responders[0]?.({ type: 'answered', answer: encodeData({ answer: 1 }) });
  expect([await first, await second]).toMatchObject([1, { code: 'not-executed' }]);
  await queue.idle();
  expect(responders).toHaveLength(1);
});
