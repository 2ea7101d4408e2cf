import { createServer, type RequestListener, type Server } from 'node:http';
import type { Socket } from 'node:net';
import type { NodeLog } from '@synod/runtime';
import { connectionLimiter } from '@synod/runtime/internal';

/** Node answers 431 to longer headers. */
const maxHeaderBytes = 16_384;

/** Node answers 408 to a request that is still incomplete after this time. */
const requestTimeoutMs = 5000;

/** A connection that transfers nothing for this time is closed, even if responses are unread. */
const idleTimeoutMs = 10_000;

/** Node parses pipelined requests without waiting for their responses, so one read could start thousands. */
const maxPipelinedRequests = 8;

/** Creates the server for health and metrics, with limits on its connections and their requests. */
export function limitedHttpServer(log: NodeLog, listener: RequestListener): Server {
  const pending = new WeakMap<Socket, number>();
  const count = (socket: Socket, change: number): number => {
    const total = (pending.get(socket) ?? 0) + change;
    pending.set(socket, total);
    return total;
  };
  const options = {
    maxHeaderSize: maxHeaderBytes,
    headersTimeout: requestTimeoutMs,
    requestTimeout: requestTimeoutMs,
    connectionsCheckingInterval: 1000,
  };
  const server = createServer(options, (request, response) => {
    const { socket } = request;
    if (count(socket, 1) > maxPipelinedRequests) socket.destroy();
    if (socket.destroyed) return;
    response.once('close', () => count(socket, -1));
    listener(request, response);
  });
  // This port needs no certificate, so its connections must not take the slots of clients.
  connectionLimiter.guard(server, { name: 'metrics', log, maxSlots: 0 });
  return server.setTimeout(idleTimeoutMs);
}
