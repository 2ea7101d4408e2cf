import type { NodeLog } from '@synod/runtime';
import type { SegmentFiles } from './segment-files.js';

/** Why a trace segment (file) was started. `gap` means that earlier events were lost because they could not be written. */
export type SegmentCause =
  | { readonly cause: 'start' | 'rotation' }
  | { readonly cause: 'gap'; readonly error: string };

/** How long recording is suspended after a failed write, and after slow ones. */
const retryMs = { failed: 1000, slow: 30_000 };

/**
 * Writes are synchronous and block the member, so a slow disk is treated as failed. This takes several slow writes in a
 * row, because a single one may just be a process pause.
 */
const slowWriteMs = 250;
const maxSlowWrites = 3;

/**
 * Buffers lines and writes them to rotating segments. It never throws: after a failure it drops lines, and later resumes
 * in a new segment.
 */
export class SegmentWriter {
  readonly #files: SegmentFiles;
  readonly #header: (cause: SegmentCause) => string;
  readonly #log: NodeLog;
  readonly #now: () => number;
  #pending = '';
  #slowWrites = 0;
  #failure: { readonly error: string; readonly retryAt: number } | undefined;
  /** Whether any segment has been started. */
  #hasStarted = false;
  #isClosed = false;

  /** @param header returns a segment's first line, which records the member's state after all events added so far */
  constructor(
    files: SegmentFiles,
    header: (cause: SegmentCause) => string,
    log: NodeLog,
    now: () => number = Date.now,
  ) {
    this.#files = files;
    this.#header = header;
    this.#log = log;
    this.#now = now;
  }

  start(): void {
    this.#open({ cause: 'start' });
  }

  add(line: string): void {
    if (this.#failure === undefined && !this.#isClosed) this.#pending += line;
  }

  get pendingLength(): number {
    return this.#pending.length;
  }

  flush(): void {
    if (this.#failure !== undefined) return this.#retry(this.#failure);
    if (this.#pending === '') return;
    const startedAt = this.#now();
    try {
      this.#files.write(this.#pending);
    } catch (error) {
      return this.#suspend(error, retryMs.failed);
    }
    this.#pending = '';
    this.#slowWrites = this.#now() - startedAt > slowWriteMs ? this.#slowWrites + 1 : 0;
    if (this.#slowWrites >= maxSlowWrites)
      this.#suspend(`${maxSlowWrites} writes in a row took more than ${slowWriteMs} ms`, retryMs.slow);
    else if (this.#files.isFull) this.#open({ cause: 'rotation' });
  }

  close(): void {
    this.flush();
    this.#isClosed = true;
    this.#files.close();
  }

  #open(cause: SegmentCause): boolean {
    try {
      this.#files.open(this.#header(cause));
      this.#hasStarted = true;
      return true;
    } catch (error) {
      this.#suspend(error, retryMs.failed);
      return false;
    }
  }

  #retry({ error, retryAt }: { readonly error: string; readonly retryAt: number }): void {
    // A remaining time above `retryMs.slow` means that the system clock was set back, so retry immediately.
    const remainingMs = retryAt - this.#now();
    if (this.#isClosed || (remainingMs > 0 && remainingMs <= retryMs.slow)) return;
    if (!this.#open({ cause: 'gap', error })) return;
    this.#failure = undefined;
    this.#log({ level: 'info', event: 'trace-resumed', fields: {}, message: 'trace recording has resumed' });
  }

  #suspend(cause: unknown, durationMs: number): void {
    const error = cause instanceof Error ? cause.message : String(cause);
    const isNew = this.#failure === undefined;
    this.#failure = { error, retryAt: this.#now() + durationMs };
    this.#pending = '';
    this.#slowWrites = 0;
    this.#files.close();
    if (!isNew) return;
    const effect = this.#hasStarted ? 'the trace will have a gap' : 'recording has not started';
    const message = `cannot write the trace (${error}): ${effect}. The member keeps running and retries.`;
    this.#log({ level: 'warn', event: 'trace-gap', fields: { error }, message });
  }
}
