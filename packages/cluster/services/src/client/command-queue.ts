import { encodeEntry } from '../protocol/entry.js';
import { ServiceError } from '../protocol/errors.js';
import { decodeResult, type Outcome } from '../protocol/results.js';
import { backoffMs, withTimeout } from '../util/async.js';

/** Submits a log entry through any member. It never rejects: if the connection breaks, the outcome is `unknown`. */
export type Send = (entry: Uint8Array) => Promise<Outcome>;

export interface QueueOptions {
  readonly session: number;
  readonly send: Send;
  readonly timeoutMs: number;
  /** Called when a response shows that the session is open, with the time at which the request was sent. */
  readonly onAlive: (sentAt: number) => void;
  /** Called when the cluster reports that the session has ended. */
  readonly onEnded: () => void;
  /**
   * Aborted when a new cluster has replaced the one that opened the session. The new cluster never executes the
   * session's commands.
   */
  readonly clusterReplaced?: AbortSignal | undefined;
  readonly maxCommandBytes?: (() => number | undefined) | undefined;
}

/** Limits on commands in flight, on queued commands, and on the total size of both. */
const maxInFlight = 512;
const maxQueued = 16_384;
const maxTotalBytes = 134_217_728;

/** The size limit of the commands in flight. More data would delay keep-alives. */
const maxInFlightBytes = 4_194_304;

/** How long `finish` waits while the cluster cannot execute commands. */
const finishTimeoutMs = 2000;

/** The default size limit of a log entry, and the part of it that is reserved for the entry header. */
const defaultEntryBytes = 8_388_608;
const entryHeaderBytes = 64;

interface Command {
  readonly bytes: Uint8Array;
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: unknown) => void;
  readonly shouldSend: (() => boolean) | undefined;
  isInFlight: boolean;
  /** Whether any attempt ended with an unknown outcome. */
  mayHaveExecuted: boolean;
}

const timeoutMessage =
  'the command timed out, but may still be executed. ' +
  'Before retrying, check whether it was, or await the "outcome" property of this error.';

function settle({ resolve, reject }: Command, result: Uint8Array): void {
  try {
    resolve(decodeResult(result));
  } catch (error) {
    reject(error);
  }
}

/** Sends the commands of one session and retransmits them. The cluster executes each exactly once, in order. */
export class CommandQueue {
  readonly #options: QueueOptions;
  /** Sent commands without a result yet, by sequence number. */
  readonly #sent = new Map<number, Command>();
  /** Commands that have not been sent yet, by queue ID. */
  readonly #queued = new Map<number, Command>();
  /** The total size of all pending commands, and of those that have been sent. */
  #bytes = 0;
  #sentBytes = 0;
  #lastQueueId = 0;
  /** The last sequence number used. All commands before `#firstUnanswered` have their results. */
  #lastSequence = 0;
  #firstUnanswered = 1;
  /** Retry rounds since the last result. */
  #retries = 0;
  #retryTimer: ReturnType<typeof setTimeout> | undefined;
  /** The time at which the cluster became unable to execute commands; undefined while it is available. */
  #failingSince: number | undefined;
  #isFinishing = false;
  #hasEnded = false;
  readonly #idleWaiters: (() => void)[] = [];

  constructor(options: QueueOptions) {
    this.#options = options;
  }

  /** Resolves when no commands are pending. */
  idle(): Promise<void> {
    return new Promise((resolve) => {
      this.#idleWaiters.push(resolve);
      this.#notifyIfIdle();
    });
  }

  /** Like `idle`, but abandons the commands if the cluster cannot execute them for two seconds. */
  finish(): Promise<void> {
    this.#isFinishing = true;
    return this.idle();
  }

  /** @throws ServiceError */
  async run(bytes: Uint8Array, shouldSend?: () => boolean): Promise<unknown> {
    const error = this.#admissionError(bytes);
    if (error !== undefined) throw error;
    this.#lastQueueId += 1;
    const queueId = this.#lastQueueId;
    this.#bytes += bytes.length;
    const outcome = new Promise<unknown>((resolve, reject) => {
      this.#queued.set(queueId, {
        bytes,
        resolve,
        reject,
        shouldSend,
        isInFlight: false,
        mayHaveExecuted: false,
      });
    });
    this.#fillWindow();
    return withTimeout(this.#options.timeoutMs, outcome, () => {
      if (!this.#queued.delete(queueId))
        return new ServiceError('outcome-unknown', timeoutMessage, { outcome });
      this.#bytes -= bytes.length;
      return new ServiceError(
        'not-executed',
        "the command timed out in the client's queue and was not sent; it is safe to retry.",
      );
    });
  }

  #admissionError({ length }: Uint8Array): ServiceError | undefined {
    if (this.#hasEnded) return this.#endedError(false);
    const maxBytes = (this.#options.maxCommandBytes?.() ?? defaultEntryBytes) - entryHeaderBytes;
    if (length > maxBytes) {
      const message =
        `the command is ${length} bytes, which exceeds the limit of ${maxBytes}. ` +
        'Split it into smaller commands.';
      return new ServiceError('too-large', message);
    }
    if (this.#queued.size < maxQueued && this.#bytes + length <= maxTotalBytes) return undefined;
    return new ServiceError('busy', 'too many pending commands. Retry when some have completed.');
  }

  /** Sends queued commands while the window has space. */
  #fillWindow(): void {
    for (const [queueId, command] of this.#queued) {
      if (this.#sent.size >= maxInFlight || this.#sentBytes >= maxInFlightBytes) return;
      this.#queued.delete(queueId);
      if (command.shouldSend?.() === false) {
        this.#bytes -= command.bytes.length;
        command.reject(new ServiceError('not-executed', 'the command was cancelled before it was sent.'));
        this.#notifyIfIdle();
        continue;
      }
      this.#sentBytes += command.bytes.length;
      this.#lastSequence += 1;
      this.#sent.set(this.#lastSequence, command);
      void this.#send(this.#lastSequence, command);
    }
  }

  async #send(sequence: number, command: Command): Promise<void> {
    const { session } = this.#options;
    const sentAt = performance.now();
    command.isInFlight = true;
    const outcome = await this.#options.send(
      encodeEntry({
        type: 'run',
        session,
        sequence,
        ackedSequence: this.#firstUnanswered - 1,
        command: command.bytes,
      }),
    );
    command.isInFlight = false;
    if (outcome.type === 'answered') {
      this.#options.onAlive(sentAt);
      this.#retries = 0;
      this.#failingSince = undefined;
      this.#remove(sequence, command);
      settle(command, outcome.answer);
      this.#fillWindow();
      return;
    }
    command.mayHaveExecuted ||= outcome.type === 'unknown';
    if (outcome.type === 'ended') {
      this.end(outcome.last);
      this.#options.onEnded();
    }
    if (this.#hasEnded) {
      this.#fail(sequence, command, outcome.type === 'ended' ? outcome.last : undefined);
      return;
    }
    // `early`: the command was skipped (out of order, or the result cache is full), but the session is open.
    if (outcome.type === 'early') this.#options.onAlive(sentAt);
    this.#failingSince = outcome.type === 'early' ? undefined : (this.#failingSince ?? sentAt);
    this.#retryTimer ??= setTimeout(() => this.#retransmit(), backoffMs(this.#retries)).unref();
  }

  /** Retransmits all unanswered commands in sequence order, because the cluster executes them only in that order. */
  #retransmit(): void {
    this.#retryTimer = undefined;
    if (this.#isFinishing && performance.now() - (this.#failingSince ?? Infinity) > finishTimeoutMs) {
      this.end(undefined);
      this.#options.onEnded();
      return;
    }
    this.#retries += 1;
    for (const [sequence, command] of this.#sent) if (!command.isInFlight) void this.#send(sequence, command);
  }

  #remove(sequence: number, { bytes }: Command): void {
    this.#sent.delete(sequence);
    while (this.#firstUnanswered <= this.#lastSequence && !this.#sent.has(this.#firstUnanswered))
      this.#firstUnanswered += 1;
    this.#bytes -= bytes.length;
    this.#sentBytes -= bytes.length;
    this.#notifyIfIdle();
  }

  #notifyIfIdle(): void {
    if (this.#sent.size + this.#queued.size > 0) return;
    for (const resolve of this.#idleWaiters.splice(0)) resolve();
  }

  /**
   * Fails all commands because the session has ended.
   *
   * @param lastExecuted the sequence number of the session's last executed command, if known
   */
  end(lastExecuted: number | undefined): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    clearTimeout(this.#retryTimer);
    for (const [sequence, command] of this.#sent) {
      // Without `lastExecuted`, let an in-flight command wait for its own response, which is more informative.
      if (lastExecuted !== undefined || !command.isInFlight) this.#fail(sequence, command, lastExecuted);
    }
    for (const { reject } of this.#queued.values()) reject(this.#endedError(false));
    this.#queued.clear();
    this.#notifyIfIdle();
  }

  /**
   * Fails a sent command of an ended session.
   *
   * @param lastExecuted the sequence number of the last executed command, if known
   */
  #fail(sequence: number, command: Command, lastExecuted?: number): void {
    if (!this.#sent.has(sequence)) return;
    this.#remove(sequence, command);
    const isKnown = lastExecuted !== undefined || !command.mayHaveExecuted;
    command.reject(this.#endedError(isKnown ? sequence <= (lastExecuted ?? 0) : undefined));
  }

  #endedError(executed: boolean | undefined): ServiceError {
    const { clusterReplaced } = this.#options;
    if (executed === false && clusterReplaced?.aborted === true)
      return clusterReplaced.reason as ServiceError;
    if (executed === undefined) {
      const message =
        "the session has ended, so the command's outcome cannot be determined. Read the state to check whether it was executed.";
      return new ServiceError('outcome-unknown', message);
    }
    const detail = executed
      ? 'the command was executed, but its result was lost.'
      : 'the command was not executed and never will be; it is safe to retry.';
    return new ServiceError('session-ended', `the session has ended: ${detail}`, { executed });
  }
}
