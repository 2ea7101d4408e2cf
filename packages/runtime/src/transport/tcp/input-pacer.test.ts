import type { Socket } from 'node:net';
import { PassThrough } from 'node:stream';
import { setImmediate as turn } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { inputPacer } from './input-pacer.js';

it('flooding clients take turns without losing bytes, and a small request passes them', async () => {
  const pace = inputPacer();
  const order: string[] = [];
  const send = (name: string, chunks: number, bytes: number): (() => boolean) => {
    const socket = new PassThrough({ objectMode: true });
    const sent = Array.from({ length: chunks }, (_, n) => Buffer.alloc(bytes, `${name}${n} `));
    const handled: Buffer[] = [];
    const handle = (part: Buffer): number => {
      order.push(name);
      handled.push(part);
      return part.length / 8;
    };
    socket.on('data', (chunk: Buffer) => pace(socket as unknown as Socket, chunk, handle));
    for (const chunk of sent) socket.write(chunk);
    return () => Buffer.concat(handled).equals(Buffer.concat(sent));
  };
  const complete = [send('a', 2, 16_384), send('b', 2, 16_384), send('c', 1, 8)];
  await turn();
  expect(order.length).toBeLessThan(4);
  while (order.length < 9) await turn();
  expect(order.join('')).toBe('acabababb');
  expect(complete.map((isComplete) => isComplete())).toEqual([true, true, true]);
});
