import type { ClientResponse } from '../client/client.js';
import { promised } from '../deferred.js';

/** The clients that are waiting for the result of one instance. */
export interface WaitingClients {
  /** Adds a client that waits for a chosen value or, with `orNone`, also for the result that there is none. */
  wait(orNone: boolean, gone: AbortSignal): WaitingClient;
  readonly size: number;
  chosen(val: string): void;
  /** Responds to the `orNone` clients that no value is known. */
  none(): void;
  fail(code: string, message: string): void;
}

export interface WaitingClient {
  readonly answer: Promise<ClientResponse>;
  /** Stops waiting, and responds that no value is known. */
  readonly leave: () => void;
}

interface Waiter {
  readonly orNone: boolean;
  readonly answer: (response: ClientResponse) => void;
}

/** @param onCountChange called with 1 when a client starts waiting, and with -1 when it stops */
export function createWaitingClients(onCountChange: (delta: 1 | -1) => void): WaitingClients {
  const clients = new Set<Waiter>();
  const respondAll = (response: ClientResponse, filter: (client: Waiter) => boolean = () => true): void => {
    for (const client of [...clients].filter(filter)) client.answer(response);
  };
  return {
    wait(orNone, gone) {
      const { promise, resolve } = promised<ClientResponse>();
      const leave = (): void => client.answer({ type: 'unknown' });
      const client: Waiter = {
        orNone,
        answer(response) {
          gone.removeEventListener('abort', leave);
          if (clients.delete(client)) onCountChange(-1);
          resolve(response);
        },
      };
      clients.add(client);
      onCountChange(1);
      gone.addEventListener('abort', leave, { once: true });
      if (gone.aborted) leave();
      return { answer: promise, leave };
    },
    get size() {
      return clients.size;
    },
    chosen: (val) => respondAll({ type: 'chosen', val }),
    none: () => respondAll({ type: 'unknown' }, ({ orNone }) => orNone),
    fail: (code, message) => respondAll({ type: 'failed', code, message }),
  };
}
