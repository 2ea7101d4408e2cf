import type { ClientFlow } from '../transport.js';
import type { Connection } from './connection.js';

/**
 * Bounds the memory that all clients of a port occupy together: unfinished frames, requests in flight and unread
 * responses.
 *
 * Requests and responses use a dynamic threshold: a connection may hold no more than what is still free. Greedy
 * connections therefore always leave room for a modest one, however many there are.
 */
export interface ClientMemory {
  /** Accounts for a client's connection until it closes. It takes over `onBuffered`. */
  track(link: Connection): ClientFlow;
  /** Closes connections that have stopped reading, if memory is short. Call it every `sweepIntervalMs`. */
  sweep(): void;
}

/** The budget for requests, and the one for responses. */
export const defaultBudgetBytes = 134_217_728;

export const sweepIntervalMs = 1000;

/** When memory is short, a connection is closed after this many sweeps without progress. */
const maxStalledSweeps = 3;

/** A connection may always hold this much, so that small calls succeed while the budget is exhausted. */
const guaranteedBytes = 16_384;

/** The promises and bookkeeping of a request in flight. */
const requestOverheadBytes = 1024;

interface Usage {
  unfinished: number;
  requests: number;
  unread: number;
}

interface Account extends Usage {
  readonly link: Connection;
  /** The bytes that the operating system had taken at the last sweep. */
  sent: number;
  stalledSweeps: number;
}

interface Pool {
  readonly budget: number;
  readonly total: Usage;
  /** The connections with an unfinished frame, starting with the one that has been stalled longest. */
  readonly receiving: Set<Account>;
  /** The connections with unread responses. */
  readonly sending: Set<Account>;
}

export function clientMemory(budget: number): ClientMemory {
  const total = { unfinished: 0, requests: 0, unread: 0 };
  const pool: Pool = { budget, total, receiving: new Set(), sending: new Set() };
  return {
    track(link) {
      const account = { link, unfinished: 0, requests: 0, unread: 0, sent: 0, stalledSweeps: 0 };
      link.onBuffered = (unfinished, unread) => {
        if (unfinished !== account.unfinished) countUnfinished(pool, account, unfinished);
        // That may have closed this connection. Small amounts are not counted, which keeps the usual response cheap.
        countUnread(pool, account, unread > guaranteedBytes && link.open ? unread : 0);
      };
      return flowOf(pool, account);
    },
    sweep: () => sweep(pool),
  };
}

function flowOf({ budget, total }: Pool, account: Account): ClientFlow {
  // The headroom keeps a series of equally large items from using up the last byte.
  const fits = (own: number, all: number, bytes: number): boolean =>
    own + bytes <= Math.max(guaranteedBytes, budget - all - Math.min(bytes, budget / 8));
  return {
    reserve(bytes) {
      const cost = bytes + requestOverheadBytes;
      if (!fits(account.requests, total.requests, cost)) return false;
      account.requests += cost;
      total.requests += cost;
      return true;
    },
    release(bytes) {
      account.requests -= bytes + requestOverheadBytes;
      total.requests -= bytes + requestOverheadBytes;
    },
    canSend: (bytes) => account.unread < budget / 8 && fits(account.unread, total.unread, bytes),
  };
}

function countUnfinished({ budget, total, receiving }: Pool, account: Account, bytes: number): void {
  total.unfinished += bytes - account.unfinished;
  account.unfinished = bytes;
  receiving.delete(account);
  if (bytes === 0) return;
  receiving.add(account);
  for (const { link, unread } of receiving) {
    if (total.unfinished <= 2 * budget) return;
    const message = `unfinished requests of all clients exceed ${2 * budget} bytes`;
    // The reason would wait behind unread responses, and keep them in memory.
    link.close(
      'too-large',
      message,
      unread > 0 ? undefined : [{ type: 'refused', reason: 'too-large', message }],
    );
  }
}

/** Some responses cannot wait for `canSend`, such as the results of writes, so there is a hard limit too. */
function countUnread({ budget, total, sending }: Pool, account: Account, bytes: number): void {
  if (bytes === account.unread) return;
  const hasGrown = bytes > account.unread;
  if (account.unread === 0) sending.add(account);
  else if (bytes === 0) sending.delete(account);
  total.unread += bytes - account.unread;
  account.unread = bytes;
  if (!hasGrown || total.unread <= 2 * budget) return;
  let largest = account;
  for (const other of sending) if (other.unread > largest.unread) largest = other;
  largest.link.close('slow', `unread responses of all clients exceed ${2 * budget} bytes`);
}

function sweep({ budget, total, sending }: Pool): void {
  // Below this, even a response of half the budget still fits.
  const isMemoryShort = total.unread > (3 * budget) / 8;
  for (const account of sending) {
    const { link } = account;
    const sent = link.socket.bytesWritten - link.socket.writableLength;
    account.stalledSweeps = sent === account.sent ? account.stalledSweeps + 1 : 0;
    account.sent = sent;
    if (isMemoryShort && account.stalledSweeps >= maxStalledSweeps)
      link.close('slow', 'the client is not reading its responses, and other clients need the memory');
  }
}
