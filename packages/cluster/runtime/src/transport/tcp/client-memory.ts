import type { ClientFlowControl } from '../transport.js';
import type { Connection } from './connection.js';

/**
 * Bounds the memory that all clients of a port occupy together: partially received (unfinished) frames, requests in
 * flight, and responses that the client has not yet read.
 *
 * Requests and responses use a dynamic threshold: a connection may hold no more than what is still free. Heavy clients
 * therefore always leave memory for a light one, however many there are.
 */
export interface ClientMemory {
  /** Accounts for a client's connection until it closes. Replaces the connection's `onBuffered` handler. */
  track(connection: Connection): ClientFlowControl;
  /** Closes connections that have stopped reading, if memory is short. Call it every `sweepIntervalMs`. */
  sweep(): void;
}

/** The default memory budget. It applies separately to requests and to responses. */
export const defaultBudgetBytes = 134_217_728;

export const sweepIntervalMs = 1000;

/** When memory is short, a connection is closed after this many sweeps without progress. */
const maxStalledSweeps = 3;

/** A connection may always hold this much, so that small calls succeed while the budget is exhausted. */
const guaranteedBytes = 16_384;

/** The estimated memory overhead of an in-flight request: its promises and bookkeeping. */
const requestOverheadBytes = 1024;

interface Usage {
  unfinishedBytes: number;
  requestBytes: number;
  unreadBytes: number;
}

interface Account extends Usage {
  readonly connection: Connection;
  /** The bytes that had been handed to the operating system at the last sweep. */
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
  const total = { unfinishedBytes: 0, requestBytes: 0, unreadBytes: 0 };
  const pool: Pool = { budget, total, receiving: new Set(), sending: new Set() };
  return {
    track(connection) {
      const account = {
        connection,
        unfinishedBytes: 0,
        requestBytes: 0,
        unreadBytes: 0,
        sent: 0,
        stalledSweeps: 0,
      };
      connection.onBuffered = (unfinished, unread) => {
        if (unfinished !== account.unfinishedBytes) countUnfinished(pool, account, unfinished);
        // `countUnfinished` may have closed this connection. Small amounts are not counted, so that a typical
        // response needs no accounting.
        countUnread(pool, account, unread > guaranteedBytes && connection.isOpen ? unread : 0);
      };
      return createFlowControl(pool, account);
    },
    sweep: () => sweep(pool),
  };
}

function createFlowControl({ budget, total }: Pool, account: Account): ClientFlowControl {
  // Leave some headroom, so that a series of equal-sized messages cannot exhaust the budget.
  const fits = (accountBytes: number, totalBytes: number, bytes: number): boolean =>
    accountBytes + bytes <= Math.max(guaranteedBytes, budget - totalBytes - Math.min(bytes, budget / 8));
  return {
    reserve(bytes) {
      const cost = bytes + requestOverheadBytes;
      if (!fits(account.requestBytes, total.requestBytes, cost)) return false;
      account.requestBytes += cost;
      total.requestBytes += cost;
      return true;
    },
    release(bytes) {
      account.requestBytes -= bytes + requestOverheadBytes;
      total.requestBytes -= bytes + requestOverheadBytes;
    },
    canSend: (bytes) =>
      account.unreadBytes < budget / 8 && fits(account.unreadBytes, total.unreadBytes, bytes),
  };
}

function countUnfinished({ budget, total, receiving }: Pool, account: Account, bytes: number): void {
  total.unfinishedBytes += bytes - account.unfinishedBytes;
  account.unfinishedBytes = bytes;
  receiving.delete(account);
  if (bytes === 0) return;
  receiving.add(account);
  for (const { connection, unreadBytes } of receiving) {
    if (total.unfinishedBytes <= 2 * budget) return;
    const message = `partially received requests of all clients exceed ${2 * budget} bytes`;
    // A `refused` frame would queue behind unread responses, and keep them in memory.
    connection.close(
      'too-large',
      message,
      unreadBytes > 0 ? undefined : [{ type: 'refused', reason: 'too-large', message }],
    );
  }
}

/** Some responses cannot wait for `canSend`, such as the results of writes, so there is a hard limit too. */
function countUnread({ budget, total, sending }: Pool, account: Account, bytes: number): void {
  if (bytes === account.unreadBytes) return;
  const hasGrown = bytes > account.unreadBytes;
  if (account.unreadBytes === 0) sending.add(account);
  else if (bytes === 0) sending.delete(account);
  total.unreadBytes += bytes - account.unreadBytes;
  account.unreadBytes = bytes;
  if (!hasGrown || total.unreadBytes <= 2 * budget) return;
  let largest = account;
  for (const other of sending) if (other.unreadBytes > largest.unreadBytes) largest = other;
  largest.connection.close('slow', `unread responses of all clients exceed ${2 * budget} bytes`);
}

function sweep({ budget, total, sending }: Pool): void {
  // Below this threshold, even a response as large as half the budget still fits.
  const isMemoryShort = total.unreadBytes > (3 * budget) / 8;
  for (const account of sending) {
    const { connection } = account;
    const sent = connection.socket.bytesWritten - connection.socket.writableLength;
    account.stalledSweeps = sent === account.sent ? account.stalledSweeps + 1 : 0;
    account.sent = sent;
    if (isMemoryShort && account.stalledSweeps >= maxStalledSweeps)
      connection.close('slow', 'the client is not reading its responses, and other clients need the memory');
  }
}
