import type { Socket } from 'node:net';
import type { PortLimits } from './limits.js';
import type { RequestBudget, RequestShare } from './request-budget.js';
import { ConnectionBudget, ResponseBudget } from './response-budget.js';

/** The part of an `Exchange` (a request and its response) that the connection needs for timeouts and cleanup. */
interface OpenExchange {
  /** The time since the client last read any of the pending response. */
  readonly stalledMs: number;
  tick(elapsedMs: number): void;
  onClose(): void;
}

/** Serves either HTTP/1 or HTTP/2 on connections accepted by the etcd client port. */
export interface HttpServer {
  accept(connection: Connection): void;
  /** Tells clients to send new calls to another member. Running calls continue. */
  drain(): void;
}

/** The last 25% of `maxCalls` is reserved for connections with fewer than this many open calls. */
const lightConnectionMaxCalls = 64;

/** A client that reads this much within each stall timeout is slow, not stalled. */
const progressBytes = 262_144;

/**
 * The bytes actually sent, excluding those still queued. Node batches the pending data of all HTTP/2 streams into one
 * write, and `bytesWritten` counts that whole write as soon as it starts.
 */
function bytesSent(socket: Socket): number {
  const { _handle: handle } = socket as { _handle?: { writeQueueSize?: number } | null };
  return socket.bytesWritten - (handle?.writeQueueSize ?? 0);
}

/** One client connection, over HTTP/1 or HTTP/2. */
export class Connection {
  readonly port: Connections;
  readonly socket: Socket;
  readonly exchanges: Set<OpenExchange> = new Set();
  readonly requests: RequestShare;
  readonly responses: ConnectionBudget;
  /** Checks the timeouts that are specific to HTTP/1 or HTTP/2. */
  onTick: ((elapsedMs: number) => void) | undefined;
  /** PINGs since the last tick or the last response data. */
  pingCount = 0;
  #lastProgress = { bytesWritten: 0, ageMs: 0 };

  constructor(port: Connections, socket: Socket) {
    this.port = port;
    this.socket = socket;
    this.requests = { budget: port.requests, bytes: 0 };
    this.responses = new ConnectionBudget(port.responses);
  }

  /** @returns the reason to reject another call, if any */
  rejectionReason(): string | undefined {
    const { calls, limits } = this.port;
    const callCount = this.exchanges.size;
    if (callCount >= limits.maxCallsPerConnection)
      return `too many concurrent calls on this connection (the limit is ${limits.maxCallsPerConnection})`;
    if (calls < (callCount < lightConnectionMaxCalls ? limits.maxCalls : 0.75 * limits.maxCalls))
      return undefined;
    return `too many concurrent calls on this member (the limit is ${limits.maxCalls})`;
  }

  tick(elapsedMs: number): void {
    this.pingCount = 0;
    this.onTick?.(elapsedMs);
    for (const exchange of this.exchanges) exchange.tick(elapsedMs);
    if (this.responses.unreadBytes === 0) return;
    const bytesWritten = bytesSent(this.socket);
    if (bytesWritten - this.#lastProgress.bytesWritten < progressBytes) this.#lastProgress.ageMs += elapsedMs;
    else {
      this.#lastProgress = { bytesWritten, ageMs: 0 };
      this.responses.progressedAt = performance.now();
    }
  }

  /** Many streams share a slow link, so one stalled stream does not prove that the connection is stalled. */
  hasStalledFor(timeoutMs: number): boolean {
    return (
      this.#lastProgress.ageMs > timeoutMs &&
      [...this.exchanges].some(({ stalledMs }) => stalledMs > timeoutMs)
    );
  }

  /** Closes the connection of a client that exceeds a limit, and logs the reason. */
  drop(reason: string): void {
    if (!this.socket.destroyed) this.port.report(reason);
    this.socket.destroy();
    this.onClose();
  }

  /** Wraps an event handler, so that an exception in it closes this connection instead of ending the process. */
  guard<Args extends unknown[]>(handler: (...args: Args) => unknown): (...args: Args) => void {
    return (...args) => {
      try {
        handler(...args);
      } catch (error) {
        // The handler may have run within one of nghttp2's callbacks, where closing the socket is not safe.
        setImmediate(() => this.drop(`an internal error occurred on its connection: ${String(error)}`));
      }
    };
  }

  onClose(): void {
    for (const exchange of this.exchanges) this.guard(() => exchange.onClose())();
  }
}

/** All connections on the etcd client port, with their shared memory budgets and the timer that drives their timeouts. */
export class Connections {
  readonly limits: PortLimits;
  readonly report: (reason: string) => void;
  readonly requests: RequestBudget;
  readonly responses: ResponseBudget;
  calls = 0;
  readonly #connections = new Set<Connection>();
  #timer: NodeJS.Timeout | undefined;

  constructor(limits: PortLimits, report: (reason: string) => void) {
    this.limits = limits;
    this.report = report;
    this.requests = { limits, bytes: 0, evictable: new Set() };
    this.responses = new ResponseBudget(limits);
  }

  add(socket: Socket): Connection {
    const connection = new Connection(this, socket);
    this.#connections.add(connection);
    // Timeouts count ticks, so a pause of this process does not count towards a client's timeout.
    const tickMs = Math.min(1000, this.limits.receiveTimeoutMs / 4, this.limits.exhaustedStallTimeoutMs / 3);
    this.#timer ??= setInterval(() => this.#tick(tickMs), tickMs).unref();
    socket.once('close', () => {
      this.#connections.delete(connection);
      connection.onClose();
      if (this.#connections.size > 0) return;
      clearInterval(this.#timer);
      this.#timer = undefined;
    });
    return connection;
  }

  /** In-flight writes cannot be throttled, so their responses can overshoot the budget. */
  enforceUnreadLimit(): void {
    const limit = 2 * this.limits.maxUnreadBytes;
    if (this.responses.unreadBytes <= limit) return;
    for (const connection of this.#largestFirst()) {
      if (this.responses.unreadBytes <= 0.75 * limit) return;
      connection.drop(`unread responses on this member exceed ${limit} bytes`);
    }
  }

  #tick(elapsedMs: number): void {
    for (const connection of this.#connections) connection.guard(() => connection.tick(elapsedMs))();
    // Stalled clients are disconnected only under memory pressure.
    const { maxUnreadBytes, maxUnreadBytesPerConnection, stallTimeoutMs } = this.limits;
    const isExhausted = this.responses.unreadBytes >= maxUnreadBytes;
    const timeoutMs = isExhausted ? this.limits.exhaustedStallTimeoutMs : stallTimeoutMs;
    for (const connection of this.#largestFirst()) {
      const isMemoryNeeded =
        this.responses.unreadBytes >= maxUnreadBytes / 2 ||
        connection.responses.unreadBytes >= maxUnreadBytesPerConnection;
      if (!isMemoryNeeded) return;
      if (connection.hasStalledFor(timeoutMs))
        connection.drop(`it has not read a response for ${timeoutMs / 1000} s, and response memory is low`);
    }
  }

  #largestFirst(): readonly Connection[] {
    return [...this.#connections]
      .filter(({ responses }) => responses.unreadBytes > 0)
      .sort((a, b) => b.responses.unreadBytes - a.responses.unreadBytes);
  }
}
