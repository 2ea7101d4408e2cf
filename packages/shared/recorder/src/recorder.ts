import { unknownName } from '@synod/options';

/** For each process, the number of its last event that the owner of the clock knows of. */
export type VectorClock = Readonly<Record<string, number>>;

/** An event as a program gives it (docs/trace-format.md). The recorder adds `process`, `seq` and `clock`. */
export interface RecordedEvent {
  readonly action?: string;
  readonly params?: unknown;
  readonly state?: unknown;
  readonly derived?: unknown;
  readonly meta?: unknown;
}

/** An event as it stands in a trace. */
export interface WrittenEvent extends RecordedEvent {
  readonly process: string;
  readonly seq: number;
  readonly clock: VectorClock;
}

/**
 * The first line of a trace. It has at least the version of the format and the module. `order` is always
 * `"clock"`, and may be left out.
 */
export interface RecordedHeader {
  readonly trace: 1;
  readonly spec: string;
  readonly [field: string]: unknown;
}

/** Records the events of one process. */
export interface Recorder {
  /** Whether anything is written. Ask first if it costs much to describe an event. */
  readonly on: boolean;
  /**
   * Records an event. It comes after everything recorded and received before. The next `flush` writes it.
   *
   * @throws RecorderError if the event is empty, or JSON cannot express it
   */
  record(event: RecordedEvent): void;
  /** The clock for a message that is sent now. It tells the receiver which events came before. */
  stamp(): VectorClock | undefined;
  /**
   * Merges the clock of a message that has arrived. Later events then come after those that its sender had
   * recorded.
   *
   * @throws RecorderError if it is not a clock: see `isVectorClock`
   */
  receive(clock: VectorClock | undefined): void;
  /**
   * Reports that later events may depend on steps that no trace contains. The next event gets `midRun` in its `meta`,
   * which makes a divergence inconclusive. One mark covers the whole trace, so further calls have no effect.
   */
  markGap?(): void;
  /**
   * Hands all recorded events to the operating system. Call it before you send a message that depends on
   * them: then a crash of the process loses nothing that others have heard of.
   *
   * @throws RecorderError if the events cannot be written: the process must send nothing more. Every later
   * flush throws the same error
   */
  flush(): void;
  /** Flushes, and closes the sink. */
  close(): void;
}

/** Records nothing, and costs almost nothing. */
export const noRecorder: Recorder = {
  on: false,
  record() {},
  stamp: () => undefined,
  receive() {},
  flush() {},
  close() {},
};

/** Whether a process can have this name. Programs in JavaScript stumble over `__proto__`. */
function isProcessName(name: string): boolean {
  return name !== '' && name !== '__proto__';
}

/**
 * Whether a value is a vector clock: an object of whole numbers from 0 on, by names of processes. Check every
 * clock that comes from outside.
 */
export function isVectorClock(value: unknown): value is VectorClock {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false;
  return Object.entries(value).every(
    ([name, entry]) => isProcessName(name) && Number.isSafeInteger(entry) && (entry as number) >= 0,
  );
}

/** The events that a process knows of, its own and others. It only grows. */
export interface Knowledge {
  /** Counts an event of this process. */
  tick(): void;
  /** Adds the knowledge of another process. */
  merge(clock: VectorClock): void;
  now(): VectorClock;
}

export function knowledge(process: string, start: VectorClock = {}): Knowledge {
  if (!isProcessName(process)) {
    throw new RecorderError('process', `a process of a trace cannot be called ${JSON.stringify(process)}.`);
  }
  const latest = new Map(Object.entries(start));
  return {
    tick: () => void latest.set(process, (latest.get(process) ?? 0) + 1),
    merge(clock) {
      if (!isVectorClock(clock)) {
        const message = 'a message came with a clock that is none: check what comes with isVectorClock.';
        throw new RecorderError('clock', message);
      }
      for (const name of Object.keys(clock)) {
        const count = clock[name] as number;
        if (count > (latest.get(name) ?? 0)) latest.set(name, count);
      }
    },
    now: () => Object.fromEntries(latest),
  };
}

/**
 * An error after which a recorder cannot go on. The message is one sentence: it says what happened, where,
 * and what to do.
 */
export class RecorderError extends Error {
  override readonly name = 'RecorderError';
  /**
   * A code for programs: `write-failed`, `damaged`, `other-process`, `other-header`, `event`, `clock`,
   * `process`, `read-failed`, `unknown-option`.
   */
  readonly code: string;

  constructor(code: string, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

/** @throws RecorderError `unknown-option` if there is an option that nobody reads */
export function refuseUnknown(given: object | undefined, known: object, of: string): void {
  const problem = unknownName(given, known, of);
  if (problem !== undefined) throw new RecorderError('unknown-option', problem);
}

/** The place at the beginning of a message. */
export function at(file: string | undefined, line: number): string {
  return file === undefined ? `line ${line}` : `${file}:${line}`;
}
