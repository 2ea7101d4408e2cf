import { eventOf, isCount } from '../fields.js';
import type { MemberCheck, RecordClass, RecordViolation } from './record-class.js';

/** Consecutive executed commands of a session: the first and last sequence number, and their log indexes. */
type Run = readonly [session: number, first: number, last: number, firstIndex: number, lastIndex: number];

interface Retry {
  readonly action: 'Retry';
  readonly session: number;
  readonly sequence: number;
  readonly index: number;
}

type CommandRecord =
  | { readonly action: 'Commands'; readonly runs: readonly Run[] }
  | { readonly action: 'SessionsRestored' }
  | Retry;

/** A session had executed its commands up to `sequence` when the member had applied the log up to `index`. */
interface Progress {
  readonly sequence: number;
  readonly index: number;
  /** The uninterrupted part of the trace in which `sequence` was the last executed command, if that is known. */
  readonly part: number | undefined;
}

/** Beyond this number, the sessions that have been idle for longest are forgotten. */
const maxSessions = 200_000;

function isRun(run: unknown): boolean {
  if (!Array.isArray(run) || run.length !== 5 || !run.every(isCount)) return false;
  const [, first, last, firstIndex, lastIndex] = run as unknown as Run;
  return first <= last && last - first <= lastIndex - firstIndex;
}

/** A command is executed once, however often its client sends it. */
export const retries: RecordClass<CommandRecord> = {
  name: 'retries',
  subject: 'the deduplication of retries',
  unit: 'session command',
  actions: {
    Commands: eventOf(['runs'], ({ runs }) => Array.isArray(runs) && runs.every(isRun)),
    Retry: eventOf(['session', 'sequence', 'index'], ({ session, sequence, index }) =>
      [session, sequence, index].every(isCount),
    ),
    SessionsRestored: eventOf([]),
  },
  start: () => (member) => new RetryCheck(member),
};

/**
 * What it knows stays true across restarts and gaps, because it is tied to log indexes: a replay executes a command at
 * the same index again, and a retry at a later one.
 */
class RetryCheck implements MemberCheck<CommandRecord> {
  examined = 0;
  readonly #member: string;
  /** Two generations, so that forgetting the idle sessions takes constant time. */
  #sessions = new Map<number, Progress>();
  #olderSessions = new Map<number, Progress>();
  #part = 0;

  constructor(member: string) {
    this.#member = member;
  }

  check(record: CommandRecord): RecordViolation | undefined {
    if (record.action === 'Retry') return this.#checkRetry(record);
    if (record.action === 'SessionsRestored') {
      this.interrupt();
      return undefined;
    }
    for (const run of record.runs) {
      const violation = this.#checkRun(run);
      if (violation !== undefined) return violation;
    }
    return undefined;
  }

  interrupt(): void {
    this.#part += 1;
  }

  #checkRun([session, first, last, firstIndex, lastIndex]: Run): RecordViolation | undefined {
    const known = this.#progressOf(session);
    if (known !== undefined && lastIndex <= known.index) return undefined;
    // A replay may run past the point that the member had reached before.
    const [sequence, index] = firstIndex > (known?.index ?? -1) ? [first, firstIndex] : [last, lastIndex];
    const command = `command ${sequence} of session ${session} at index ${index}`;
    if (known !== undefined && sequence <= known.sequence) {
      const because = `${this.#member} executes ${command}, but the session had reached command ${known.sequence} by index ${known.index}`;
      return { condition: 'AppliedOnce', because };
    }
    if (known?.part === this.#part && first > known.sequence + 1)
      return this.#lost(`executes ${command}`, known);
    this.examined += last - Math.max(first - 1, known?.sequence ?? 0);
    this.#remember(session, { sequence: last, index: lastIndex, part: this.#part });
    return undefined;
  }

  #checkRetry({ session, sequence, index }: Retry): RecordViolation | undefined {
    const known = this.#progressOf(session);
    if (known !== undefined && index <= known.index) return undefined;
    if (known !== undefined && sequence <= known.sequence) this.examined += 1;
    else if (known?.part === this.#part)
      return this.#lost(
        `drops command ${sequence} of session ${session} at index ${index} as a retry`,
        known,
      );
    else this.#remember(session, { sequence, index, part: undefined });
    return undefined;
  }

  #lost(step: string, { sequence }: Progress): RecordViolation {
    const because = `${this.#member} ${step}, but the session's last executed command is ${sequence}`;
    return { condition: 'NoCommandLost', because };
  }

  #progressOf(session: number): Progress | undefined {
    return this.#sessions.get(session) ?? this.#olderSessions.get(session);
  }

  #remember(session: number, progress: Progress): void {
    if (this.#sessions.set(session, progress).size < maxSessions / 2) return;
    this.#olderSessions = this.#sessions;
    this.#sessions = new Map();
  }
}
