import type { NodeLog } from '@synod/runtime';
import type { TraceChannel } from './trace-queue.js';

/** Why a trace segment (file) was started. `gap` means that earlier events were lost because they could not be written. */
export type SegmentCause =
  { readonly cause: 'start' | 'rotation' } | { readonly cause: 'gap'; readonly error: string };

/** How long recording is suspended after a failure. */
const retryMs = 1000;

/** How often an event gets the wall-clock time, from which the validator tells how far apart the members' traces end. */
const wallTimeIntervalMs = 5000;

/**
 * Buffers the lines of one configuration's trace, and queues them as rotating segments. It never throws: after a failure
 * it drops lines, and later resumes in a new segment.
 */
export class SegmentWriter {
  readonly #channel: TraceChannel;
  readonly #header: (cause: SegmentCause) => string;
  readonly #log: NodeLog;
  readonly #now: () => number;
  #pending = '';
  #segmentLength = 0;
  #wallTime = 0;
  /** Set while lines are dropped. */
  #failure: { readonly error: string; readonly time: number } | undefined;
  /** Whether the last message in the log is `trace-gap`. */
  #isGapLogged = false;
  #isOpen = false;

  /** @param header returns a segment's first line, which records the member's state after all events added so far */
  constructor(
    channel: TraceChannel,
    header: (cause: SegmentCause) => string,
    log: NodeLog,
    now: () => number = Date.now,
  ) {
    this.#channel = channel;
    this.#header = header;
    this.#log = log;
    this.#now = now;
  }

  start(): void {
    this.#isOpen = true;
    this.#channel.listen({ onFailed: (error) => this.#suspend(error), onResumed: () => this.#logResumed() });
    const { blockedBy } = this.#channel;
    if (blockedBy === undefined) this.#open({ cause: 'start' });
    else this.#suspend(blockedBy);
  }

  /** @param line a JSON object and a newline */
  add(line: string): void {
    if (this.#failure !== undefined || !this.#isOpen) return;
    this.#pending += this.#pending === '' ? this.#withWallTime(line) : line;
  }

  get pendingLength(): number {
    return this.#pending.length;
  }

  get isDropping(): boolean {
    return this.#failure !== undefined;
  }

  flush(): void {
    if (this.#failure !== undefined) {
      // The system clock may have been set back.
      if (Math.abs(this.#now() - this.#failure.time) >= retryMs) this.#resume();
      return;
    }
    const lines = this.#pending;
    if (lines === '') return;
    this.#pending = '';
    this.#segmentLength += lines.length;
    this.#channel.write(lines);
    if (this.#segmentLength >= this.#channel.segmentBytes && !this.isDropping)
      this.#open({ cause: 'rotation' });
  }

  close(): void {
    if (!this.#isOpen) return;
    this.flush();
    // This is the last chance to record a gap.
    this.#resume();
    this.#isOpen = false;
    this.#channel.close();
  }

  #withWallTime(line: string): string {
    const now = this.#now();
    if (Math.abs(now - this.#wallTime) < wallTimeIntervalMs) return line;
    this.#wallTime = now;
    return `${line.slice(0, -2)},"wallTime":${now}}\n`;
  }

  #open(cause: SegmentCause): void {
    const header = this.#header(cause);
    this.#segmentLength = header.length;
    this.#wallTime = this.#now();
    this.#channel.open(cause.cause === 'gap' ? 'resume' : 'open', header);
  }

  #resume(): void {
    if (this.#failure === undefined || !this.#isOpen || this.#channel.blockedBy !== undefined) return;
    const { error } = this.#failure;
    this.#failure = undefined;
    this.#open({ cause: 'gap', error });
  }

  #suspend(error: string): void {
    this.#failure ??= { error, time: this.#now() };
    this.#pending = '';
    if (!this.#isGapLogged) logTraceGap(this.#log, error, 'The member keeps running and retries.');
    this.#isGapLogged = true;
  }

  #logResumed(): void {
    if (this.isDropping) return;
    this.#isGapLogged = false;
    this.#log({ level: 'info', event: 'trace-resumed', fields: {}, message: 'trace recording has resumed' });
  }
}

/** The default logger. A trace that was asked for must not go missing unnoticed. */
export const warnOfTraceGap: NodeLog = ({ event, message = event }) => {
  if (event === 'trace-gap' || event === 'chmod-failed')
    process.emitWarning(message, { type: 'SynodWarning', code: event });
};

export function logTraceGap(log: NodeLog, error: string, consequence: string): void {
  const message = `cannot write the trace (${error}): the trace will have a gap. ${consequence}`;
  log({ level: 'warn', event: 'trace-gap', fields: { error }, message });
}
