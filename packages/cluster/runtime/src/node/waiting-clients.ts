import type { ClientResponse } from '../client/client.js';

/** The clients that are waiting for the result of one Paxos instance. */
export interface WaitingClients {
  /** Adds a client that waits for a chosen value. If `acceptsNone` is true, a call to `noneChosen` also ends the wait. */
  wait(acceptsNone: boolean, signal: AbortSignal): WaitingClient;
  readonly size: number;
  chosen(val: string): void;
  /** Reports that no value is known to be chosen. Only clients that set `acceptsNone` get this response. */
  noneChosen(): void;
  fail(code: string, message: string): void;
}

export interface WaitingClient {
  readonly result: Promise<ClientResponse>;
  /** Stops waiting, and responds that no value is known. */
  readonly cancel: () => void;
}

interface Waiter {
  readonly acceptsNone: boolean;
  readonly respond: (response: ClientResponse) => void;
}

/** @param onCountChange called with 1 when a client starts waiting, and with -1 when it stops */
export function createWaitingClients(onCountChange: (delta: 1 | -1) => void): WaitingClients {
  const clients = new Set<Waiter>();
  const respondAll = (response: ClientResponse, filter: (client: Waiter) => boolean = () => true): void => {
    for (const client of [...clients].filter(filter)) client.respond(response);
  };
  return {
    wait(acceptsNone, signal) {
      const { promise, resolve } = Promise.withResolvers<ClientResponse>();
      const cancel = (): void => client.respond({ type: 'unknown' });
      const client: Waiter = {
        acceptsNone,
        respond(response) {
          signal.removeEventListener('abort', cancel);
          if (clients.delete(client)) onCountChange(-1);
          resolve(response);
        },
      };
      clients.add(client);
      onCountChange(1);
      signal.addEventListener('abort', cancel, { once: true });
      if (signal.aborted) cancel();
      return { result: promise, cancel };
    },
    get size() {
      return clients.size;
    },
    chosen: (val) => respondAll({ type: 'chosen', val }),
    noneChosen: () => respondAll({ type: 'unknown' }, ({ acceptsNone }) => acceptsNone),
    fail: (code, message) => respondAll({ type: 'failed', code, message }),
  };
}
