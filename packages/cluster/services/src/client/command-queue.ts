import { decodeData } from '../data.js';
import { ServiceError } from '../service-errors.js';
import type { Outcome, Result } from '../state/application.js';
import { encodeEntry } from '../state/entry.js';
import { timeAfter, within } from './service-client-options.js';

/** Sends an entry to the log, over any member. It never rejects: where the line breaks, the outcome is `unknown`. */
export type Send = (entry: Uint8Array) => Promise<Outcome>;

export interface QueueOptions {
  readonly session: number;
  readonly send: Send;
  /** After so many milliseconds, a caller is told that the outcome is unknown. */
  readonly timeout: number;
  /** Called when the session was open, with the time at which the question was sent. */
  readonly alive: (sent: number) => void;
  /** Called when the log says that the session has ended. */
  readonly ended: () => void;
  /** Aborted when the members have begun a new cluster, where no command of the session ever runs. */
  readonly over?: AbortSignal | undefined;
  readonly maxCommandBytes?: (() => number | undefined) | undefined;
}

/** The most commands that may be under way, and that may wait, and the bytes of all of them. */
const mostUnderWay = 512;
const mostWaiting = 16_384;
const mostBytes = 134_217_728;

/** Once so many bytes are under way, no more are sent: signs of life would wait behind them. */
const mostBytesUnderWay = 4_194_304;

/** The time for which one who closes waits for members that can run nothing, in milliseconds. */
const closing = 2000;

/** The default size limit of a log entry, and the part of it that is reserved for the numbers before the command. */
const defaultEntryBytes = 8_388_608;
const entryHeaderBytes = 64;

interface Command {
  readonly bytes: Uint8Array;
  readonly resolve: (answer: unknown) => void;
  readonly reject: (error: unknown) => void;
  readonly isWanted: (() => boolean) | undefined;
  isUnderWay: boolean;
  /** Whether a try had no answer that says what became of it. */
  isUnsure: boolean;
}

const unanswered =
  'no answer came in time, and the command may still run: look whether it did before you repeat it, or wait for "outcome" of this error.';

function settle({ resolve, reject }: Command, answer: Uint8Array): void {
  try {
    resolve(answerIn(answer));
  } catch (error) {
    reject(error);
  }
}

/** The commands of one session. The log runs each of them once, in their order, however often it is sent. */
export class CommandQueue {
  readonly #options: QueueOptions;
  /** The commands that were sent, in their order. Each keeps its number until it is answered. */
  readonly #sent = new Map<number, Command>();
  /** Those that nobody has seen yet, by their tickets. */
  readonly #waiting = new Map<number, Command>();
  /** The bytes of all of them, and of those that were sent. */
  #bytes = 0;
  #sentBytes = 0;
  /** The last ticket. */
  #taken = 0;
  /** The last number of one that was sent. The client has the answers of all before `first`. */
  #last = 0;
  #first = 1;
  /** The tries since the last answer. */
  #tries = 0;
  #again: ReturnType<typeof setTimeout> | undefined;
  /** The time since which nobody could run any; undefined if somebody can. */
  #failing: number | undefined;
  #isFinishing = false;
  #isOver = false;
  readonly #atRest: (() => void)[] = [];

  constructor(options: QueueOptions) {
    this.#options = options;
  }

  /** Resolves when no command waits any more. */
  idle(): Promise<void> {
    return new Promise((resolve) => {
      this.#atRest.push(resolve);
      this.#rest();
    });
  }

  /** The same, but commands that nobody can run for two seconds are given up. */
  finish(): Promise<void> {
    this.#isFinishing = true;
    return this.idle();
  }

  /** @throws ServiceError */
  async run(bytes: Uint8Array, isWanted?: () => boolean): Promise<unknown> {
    const problem = this.#problemOf(bytes);
    if (problem !== undefined) throw problem;
    this.#taken += 1;
    const ticket = this.#taken;
    this.#bytes += bytes.length;
    const outcome = new Promise<unknown>((resolve, reject) => {
      this.#waiting.set(ticket, { bytes, resolve, reject, isWanted, isUnderWay: false, isUnsure: false });
    });
    this.#fill();
    return within(this.#options.timeout, outcome, () => {
      if (!this.#waiting.delete(ticket)) return new ServiceError('outcome-unknown', unanswered, { outcome });
      this.#bytes -= bytes.length;
      return new ServiceError('not-executed', 'its turn did not come in time: try again later.');
    });
  }

  #problemOf({ length }: Uint8Array): ServiceError | undefined {
    if (this.#isOver) return this.#endedError(false);
    const longestCommand = (this.#options.maxCommandBytes?.() ?? defaultEntryBytes) - entryHeaderBytes;
    if (length > longestCommand) {
      const message = `the command has ${length} bytes, and may have ${longestCommand}: send it in parts.`;
      return new ServiceError('too-large', message);
    }
    if (this.#waiting.size < mostWaiting && this.#bytes + length <= mostBytes) return undefined;
    return new ServiceError(
      'busy',
      'too many commands wait already: try again when some of them are answered.',
    );
  }

  /** Sends the commands whose turn has come. */
  #fill(): void {
    for (const [ticket, command] of this.#waiting) {
      if (this.#sent.size >= mostUnderWay || this.#sentBytes >= mostBytesUnderWay) return;
      this.#waiting.delete(ticket);
      if (command.isWanted?.() === false) {
        this.#bytes -= command.bytes.length;
        command.reject(new ServiceError('not-executed', 'the command was cancelled before it was sent.'));
        this.#rest();
        continue;
      }
      this.#sentBytes += command.bytes.length;
      this.#last += 1;
      this.#sent.set(this.#last, command);
      void this.#send(this.#last, command);
    }
  }

  async #send(sequence: number, command: Command): Promise<void> {
    const { session } = this.#options;
    const begun = performance.now();
    command.isUnderWay = true;
    const outcome = await this.#options.send(
      encodeEntry({ type: 'run', session, sequence, forget: this.#first - 1, command: command.bytes }),
    );
    command.isUnderWay = false;
    if (outcome.type === 'answered') {
      this.#options.alive(begun);
      this.#tries = 0;
      this.#failing = undefined;
      this.#finish(sequence, command);
      settle(command, outcome.answer);
      this.#fill();
      return;
    }
    command.isUnsure ||= outcome.type === 'unknown';
    if (outcome.type === 'ended') {
      this.end(outcome.last);
      this.#options.ended();
    }
    if (this.#isOver) {
      this.#lose(sequence, command, outcome.type === 'ended' ? outcome.last : undefined);
      return;
    }
    if (outcome.type === 'early') this.#options.alive(begun);
    this.#failing = outcome.type === 'early' ? undefined : (this.#failing ?? begun);
    this.#again ??= setTimeout(() => this.#sendAgain(), timeAfter(this.#tries)).unref();
  }

  /** Sends everything again that has no answer, the first command first: the log runs none before it. */
  #sendAgain(): void {
    this.#again = undefined;
    if (this.#isFinishing && performance.now() - (this.#failing ?? Infinity) > closing) {
      this.end(undefined);
      this.#options.ended();
      return;
    }
    this.#tries += 1;
    for (const [sequence, command] of this.#sent) if (!command.isUnderWay) void this.#send(sequence, command);
  }

  #finish(sequence: number, { bytes }: Command): void {
    this.#sent.delete(sequence);
    while (this.#first <= this.#last && !this.#sent.has(this.#first)) this.#first += 1;
    this.#bytes -= bytes.length;
    this.#sentBytes -= bytes.length;
    this.#rest();
  }

  #rest(): void {
    if (this.#sent.size + this.#waiting.size > 0) return;
    for (const resolve of this.#atRest.splice(0)) resolve();
  }

  /** The session has ended. @param last the last command of it that ran, if the log knows */
  end(last: number | undefined): void {
    if (this.#isOver) return;
    this.#isOver = true;
    clearTimeout(this.#again);
    for (const [sequence, command] of this.#sent) {
      // Of one that is under way, its own outcome says more.
      if (last !== undefined || !command.isUnderWay) this.#lose(sequence, command, last);
    }
    for (const { reject } of this.#waiting.values()) reject(this.#endedError(false));
    this.#waiting.clear();
    this.#rest();
  }

  /** Gives a command up, because its session has ended. @param last the last command of it that ran, if the log knows */
  #lose(sequence: number, command: Command, last?: number): void {
    if (!this.#sent.has(sequence)) return;
    this.#finish(sequence, command);
    const isKnown = last !== undefined || !command.isUnsure;
    command.reject(this.#endedError(isKnown ? sequence <= (last ?? 0) : undefined));
  }

  #endedError(executed: boolean | undefined): ServiceError {
    const { over } = this.#options;
    if (executed === false && over?.aborted === true) return over.reason as ServiceError;
    if (executed === undefined) {
      const message =
        'the session has ended, and nobody will ever know whether the command ran: look at the state.';
      return new ServiceError('outcome-unknown', message);
    }
    const detail = executed
      ? 'the command ran before that, but its answer is lost.'
      : 'the command did not run, and never will: try again.';
    return new ServiceError('session-ended', `the session has ended: ${detail}`, { executed });
  }
}

/** @throws ServiceError if the application refused */
export function answerIn(bytes: Uint8Array): unknown {
  // Bytes within the answer are then Buffers, too: people read them as text.
  const result = decodeData(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)) as Result;
  if ('refused' in result) throw new ServiceError(result.refused.code, result.refused.message);
  return result.answer;
}
