import { expect, test } from 'vitest';
import { encodeData } from '../data.js';
import type { Outcome } from '../state/application.js';
import { CommandQueue } from './command-queue.js';

test('a command that was under way when its session was given up is told whether it ran', async () => {
  let answer: (outcome: Outcome) => void = () => {};
  const send = (): Promise<Outcome> =>
    new Promise((resolve) => {
      answer = resolve;
    });
  const nothing = (): void => {};
  const queue = new CommandQueue({ session: 1, send, timeout: 10_000, alive: nothing, ended: nothing });
  const ran = queue.run(encodeData('a')).catch((error: unknown) => error);
  queue.end(undefined);
  answer({ type: 'ended', last: 1 });
  expect(await ran).toMatchObject({ code: 'session-ended', executed: true });
});

test('a command that is no longer wanted when its turn comes is never sent', async () => {
  const answers: ((outcome: Outcome) => void)[] = [];
  const send = (): Promise<Outcome> => new Promise((resolve) => void answers.push(resolve));
  const nothing = (): void => {};
  const queue = new CommandQueue({ session: 1, send, timeout: 300_000, alive: nothing, ended: nothing });
  let isWanted = true;
  // The first command fills the window, so the second waits.
  const first = queue.run(new Uint8Array(5_000_000));
  const second = queue.run(encodeData('b'), () => isWanted).catch((error: unknown) => error);
  isWanted = false;
  answers[0]?.({ type: 'answered', answer: encodeData({ answer: 1 }) });
  expect([await first, await second]).toMatchObject([1, { code: 'not-executed' }]);
  await queue.idle();
  expect(answers).toHaveLength(1);
});
