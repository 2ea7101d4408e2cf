import type { ClientFlowControl } from '@synod/runtime';

/**
 * Runs a query and sends its response, unless the response does not fit into the client's send buffer.
 *
 * @returns 0 if the query is done; otherwise the response size. In that case, the query runs again once that much
 * space is free
 */
export type Query = () => number;

/** The queries of one connection. They run in order. */
export interface QueryQueue {
  add(query: Query): void;
  /** Removes the queries that have not run, and returns them. */
  clear(): readonly Query[];
}

/** After queries have run for this time, the event loop gets a turn, so that heartbeats and writes are not delayed. */
const sliceMs = 10;

/** A waiting connection runs queries for this time before the next one is served. */
const quantumMs = 1;

/** How often connections that wait for send buffer space are checked. */
const pollMs = 5;

interface QueuedConnection {
  readonly flow: Pick<ClientFlowControl, 'canSend'>;
  readonly queries: Query[];
  /** The size of the first query's response, if it is known. */
  neededBytes: number;
}

/**
 * Shares the event loop and the memory for responses between connections. A query normally runs immediately. It waits if
 * its client has too much unread output or the time slice is used up, and waiting connections are served round-robin.
 *
 * @param now the clock. `Date.now` is much cheaper than `performance.now`, and its rounding evens out over many queries
 * @returns a function that creates the queue of a connection
 */
export function createQueryScheduler(
  now: () => number = Date.now,
): (flow: QueuedConnection['flow']) => QueryQueue {
  const waiting = new Set<QueuedConnection>();
  let spentMs = 0;
  let isResumeScheduled = false;
  let poll: NodeJS.Timeout | undefined;
  const attempt = (connection: QueuedConnection, query: Query): boolean => {
    if (spentMs >= sliceMs || !connection.flow.canSend(connection.neededBytes)) return false;
    const start = now();
    connection.neededBytes = query();
    spentMs += Math.max(0, now() - start);
    return connection.neededBytes === 0;
  };
  /** @returns whether any query was completed */
  const runQuantum = (connection: QueuedConnection): boolean => {
    const end = spentMs + quantumMs;
    let madeProgress = false;
    // The query leaves the queue before it runs, because its response may close the connection and clear the queue.
    for (let query = connection.queries.shift(); query !== undefined; query = connection.queries.shift()) {
      if (spentMs >= end || !attempt(connection, query)) {
        connection.queries.unshift(query);
        break;
      }
      madeProgress = true;
    }
    return madeProgress;
  };
  const schedule = (): void => {
    if (isResumeScheduled) return;
    // The time slice is reset early, so that ordinary load never uses it up.
    isResumeScheduled = spentMs >= sliceMs / 4;
    if (isResumeScheduled) setImmediate(resume);
    else if (waiting.size > 0) poll ??= setTimeout(resume, pollMs).unref();
  };
  const resume = (): void => {
    clearTimeout(poll);
    [poll, isResumeScheduled, spentMs] = [undefined, false, 0];
    // A connection that has used its quantum moves to the end of the set, where this loop visits it again.
    for (const connection of waiting) {
      if (spentMs >= sliceMs) break;
      if (!runQuantum(connection)) continue;
      waiting.delete(connection);
      if (connection.queries.length > 0) waiting.add(connection);
    }
    schedule();
  };
  return (flow) => {
    const connection: QueuedConnection = { flow, queries: [], neededBytes: 0 };
    return {
      add(query) {
        if (connection.queries.length > 0 || !attempt(connection, query)) {
          connection.queries.push(query);
          waiting.add(connection);
        }
        schedule();
      },
      clear() {
        waiting.delete(connection);
        return connection.queries.splice(0);
      },
    };
  };
}
