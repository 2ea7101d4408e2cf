import { type Command, encodeCommand, type Reply } from './writer-protocol.js';

/** The pipe to a trace writer process. No call blocks. */
export interface WriterConnection {
  /** Hands the text to the operating system at once if the pipe has room, and otherwise queues it. */
  write(text: string): void;
  /** The length of the text that is queued in this process. */
  readonly queuedLength: number;
  /** Lets the writer exit once it has written everything. */
  end(): void;
  kill(): void;
}

type Connect = (onReply: (reply: Reply) => void, onExit: (reason: string) => void) => WriterConnection;

/** Receives the outcome of one configuration's writes. */
export interface TraceListener {
  /** Events may have been lost. Nothing more may be written before a `resume`. */
  onFailed(error: string): void;
  onResumed(): void;
}

/** The queue as the trace of one configuration uses it. */
export interface TraceChannel {
  /** The size at which a segment is full. */
  readonly segmentBytes: number;
  /** An upper bound on the member's own clock entry in its existing segments. 0 if there are none, or if it is unknown. */
  readonly clockUpperBound: number;
  /** Why the queue accepts nothing now, if so. */
  readonly blockedBy: string | undefined;
  listen(listener: TraceListener): void;
  /** Starts a segment. */
  open(type: 'open' | 'resume', header: string): void;
  write(lines: string): void;
  close(): void;
}

const maxQueuedLength = 4_194_304;

/** How long the disk may take to respond, also at startup and at shutdown. */
const timeoutMs = 2000;
const unresponsive = `the disk has not responded for ${timeoutMs / 1000} s`;

/** Time is counted in checks, so that a pause of this process is not mistaken for a pause of the disk. */
const checkIntervalMs = 250;

/** Starting a process blocks the member briefly, so a writer that keeps exiting is restarted rarely. */
const restartDelayMs = 5000;

/** The bounded queue between a member and its trace writer process. It never throws, and never waits for the disk. */
export class TraceQueue {
  readonly #segmentBytes: number;
  readonly #connect: Connect;
  readonly #listeners = new Map<number, TraceListener>();
  #writer: WriterConnection | undefined;
  #clocks: Readonly<Record<number, number>> = {};
  #blockedBy: string | undefined;
  /** The configuration to which the writer assigns events. */
  #current: number | undefined;
  #hasUnconfirmedWrites = false;
  /** How long the last ping has been unanswered, or how long there has been no writer. */
  #waitedMs: number | undefined;
  #timer: NodeJS.Timeout | undefined;
  #onReadyOrExit: ((hasExited: boolean) => void) | undefined;

  constructor(segmentBytes: number, connect: Connect) {
    this.#segmentBytes = segmentBytes;
    this.#connect = connect;
  }

  /** Starts the writer, and waits a limited time for the clock bounds of the existing segments. */
  async start(): Promise<void> {
    this.#timer = setInterval(() => this.#check(), checkIntervalMs).unref();
    this.#startWriter();
    if (this.#writer !== undefined) await this.#waitFor(() => true);
  }

  channel(configuration: number): TraceChannel {
    const blockedBy = (): string | undefined => this.#blockedBy;
    return {
      segmentBytes: this.#segmentBytes,
      clockUpperBound: this.#clocks[configuration] ?? 0,
      get blockedBy() {
        return blockedBy();
      },
      listen: (listener) => void this.#listeners.set(configuration, listener),
      open: (type, header) => this.#send({ type, configuration, header }),
      write: (lines) => {
        if (this.#current !== configuration) this.#send({ type: 'use', configuration });
        this.#current = configuration;
        this.#write(lines);
      },
      close: () => {
        this.#listeners.delete(configuration);
        this.#send({ type: 'close', configuration });
      },
    };
  }

  /**
   * Waits a limited time for the queue to be written, and ends the writer.
   *
   * @returns why the last events may be missing, unless a listener was told before
   */
  async close(): Promise<string | undefined> {
    clearInterval(this.#timer);
    const writer = this.#writer;
    if (writer === undefined) return undefined;
    writer.end();
    const isLate = this.#blockedBy === undefined && !(await this.#waitFor((hasExited) => hasExited));
    this.#writer = undefined;
    writer.kill();
    return isLate ? unresponsive : undefined;
  }

  /** @returns false after the timeout */
  #waitFor(isDone: (hasExited: boolean) => boolean): Promise<boolean> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, timeoutMs, false);
      this.#onReadyOrExit = (hasExited) => {
        if (!isDone(hasExited)) return;
        clearTimeout(timer);
        resolve(true);
      };
    });
  }

  #startWriter(): void {
    this.#blockedBy = this.#waitedMs = this.#current = undefined;
    let writer: WriterConnection | undefined;
    const isCurrent = (): boolean => writer !== undefined && this.#writer === writer;
    try {
      writer = this.#writer = this.#connect(
        (reply) => (isCurrent() ? this.#onReply(reply) : undefined),
        (reason) => (isCurrent() ? this.#onExit(reason) : undefined),
      );
    } catch (error) {
      this.#onExit(`the trace writer could not start: ${(error as Error).message}`);
    }
  }

  #onReply(reply: Reply): void {
    switch (reply.type) {
      case 'ready':
        this.#clocks = reply.clocks;
        return this.#onReadyOrExit?.(false);
      case 'failed':
        return this.#listeners.get(reply.configuration)?.onFailed(reply.error);
      case 'resumed':
        return this.#listeners.get(reply.configuration)?.onResumed();
      case 'pong':
        this.#waitedMs = undefined;
        if ((this.#writer?.queuedLength ?? 0) <= maxQueuedLength) this.#blockedBy = undefined;
    }
  }

  #onExit(reason: string): void {
    this.#writer = undefined;
    this.#waitedMs = 0;
    this.#block(reason);
    this.#onReadyOrExit?.(true);
  }

  #check(): void {
    if (this.#waitedMs === undefined) {
      if (!this.#hasUnconfirmedWrites && this.#blockedBy === undefined) return;
      this.#writer?.write(encodeCommand({ type: 'ping' }));
      this.#hasUnconfirmedWrites = false;
      this.#waitedMs = 0;
      return;
    }
    this.#waitedMs += checkIntervalMs;
    if (this.#writer === undefined) {
      if (this.#waitedMs >= restartDelayMs) this.#startWriter();
    } else if (this.#waitedMs >= timeoutMs) this.#block(unresponsive);
  }

  #send(command: Command): void {
    this.#write(encodeCommand(command));
  }

  #write(text: string): void {
    const writer = this.#writer;
    if (writer === undefined) return;
    writer.write(text);
    this.#hasUnconfirmedWrites = true;
    if (writer.queuedLength > maxQueuedLength) this.#block('the disk is too slow, and the queue is full');
  }

  #block(reason: string): void {
    if (this.#blockedBy !== undefined) return;
    this.#blockedBy = reason;
    for (const listener of this.#listeners.values()) listener.onFailed(reason);
  }
}
