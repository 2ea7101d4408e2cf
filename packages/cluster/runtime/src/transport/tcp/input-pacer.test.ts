import type { Socket } from 'node:net';
import { PassThrough } from 'node:stream';
import { setImmediate as turn } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { inputPacer } from './input-pacer.js';

it('flooding clients are served round-robin, each in order, and a small request overtakes them', async () => {
  const pace = inputPacer();
  const handled: string[] = [];
  const send = (chunks: readonly string[], frames: number): void => {
    const socket = new PassThrough({ objectMode: true });
    socket.on('data', (name: string) => {
      let remaining = frames;
      pace(socket as unknown as Socket, 16 * frames, (max) => {
        const count = Math.min(max, remaining);
        remaining -= count;
        handled.push(`${name}: ${count}`);
        return count;
      });
    });
    for (const name of chunks) socket.write(name);
  };
  send(['a1', 'a2'], 1500);
  send(['b1'], 1200);
  send(['c1'], 1);
  await turn();
  expect(handled.length).toBeLessThan(5);
  while (handled.length < 8) await turn();
  expect(handled).toEqual([
    'a1: 1000',
    'c1: 1',
    'a1: 500',
    'b1: 500',
    'b1: 700',
    'a2: 300',
    'a2: 1000',
    'a2: 200',
  ]);
});
