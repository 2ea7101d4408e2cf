import type { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import type { Clock, Tracer } from './trace.ts';

/** Sends a message as a JSON line, with the sender's vector clock. */
export function send(socket: Socket, message: unknown, tracer: Tracer): void {
  socket.write(`${JSON.stringify({ message, clock: tracer.clock() })}\n`);
}

/** Merges the clock of each incoming message, then passes the message to `receive`. */
export function listen(socket: Socket, tracer: Tracer, receive: (message: unknown) => void): void {
  createInterface({ input: socket }).on('line', (line) => {
    const { message, clock } = JSON.parse(line) as { readonly message: unknown; readonly clock: Clock };
    tracer.mergeClock(clock);
    receive(message);
  });
}
