import type { LogEvent, Problem } from '@synod/multipaxos';
import type { SegmentHeader } from './format.js';
import { type Entry, type FilePosition, SegmentReader } from './reader.js';

/** A violated condition, and the TLA+ module that states it. */
export interface Violation {
  readonly module: 'ReplicatedLog' | 'Reads';
  readonly problem: Problem;
  /** Set if the condition is not in the TLA+ module, which does not model command contents or application state. */
  readonly isUnspecified?: true;
}

export function falseGuard(module: Violation['module'], guard: string, because: string): Violation {
  return { module, problem: { type: 'refused', guards: [{ guard, because }] } };
}

/** A restart, at which the member's own vector clock component jumps. No peer's clock may refer to one of the skipped values. */
export interface Restart extends FilePosition {
  readonly clockBefore: number;
  readonly header: SegmentHeader;
  /** Whether events are missing from the trace before this restart. */
  isGap: boolean;
  /** Whether the previous segment is as the member left it, so that only a crash can have lost its last events. */
  readonly isPreviousWhole: boolean;
  /** The last slot that the trace shows as executed before this restart. */
  readonly doneBefore: number;
  /** Whether the checkpoint is trusted, because the crash lost the last events before it. */
  hasLostTail: boolean;
}

/** A cursor over one member's trace in one configuration, with the validation state for that member. */
export class MemberCursor {
  readonly member: string;
  /** The member's index in vector clocks. */
  readonly index: number;
  readonly reader: SegmentReader = new SegmentReader();
  /** The next trace entry (an event or a segment header), if it has been read. */
  head: Entry | undefined;
  /** The most recently consumed entries, for the report. */
  readonly recent: Entry[] = [];
  consumedCount = 0;
  /** The member's own vector clock component, as of the last consumed entry. */
  ownClock = 0;
  /** The vector clock of the last consumed event. */
  clock: readonly number[] = [];
  /** The headers of the first and the latest segment (trace file). */
  firstHeader: (Entry & { readonly type: 'header' }) | undefined;
  header: SegmentHeader | undefined;
  /** The number of the segment that has the latest header. */
  segment = 0;
  /** The latest header whose checkpoint had to be trusted, because the events before it are missing. */
  trustedHeader: SegmentHeader | undefined;
  readonly restarts: Restart[] = [];
  /** If `head` is a restart: the remaining steps from the recorded state to the recovered one, in reverse. */
  recoverySteps: LogEvent[] | undefined;
  /** Why `head` was rejected when it was last tried. */
  violation: Violation | undefined;
  /** When `head` was first found to be blocked while no other cursor could advance either. */
  blockedSince: number | undefined;
  /** Whether the member has recorded the end of the configuration. */
  hasStopped = false;
  /** Set after a corrupt line, until the next header. */
  isCorrupt = false;
  /** Why the validator stopped waiting for this member's events. Cleared when its trace resumes. */
  absenceReason: string | undefined;
  /** Set if this member's files are taken to be an early copy. Nothing more is read from them. */
  isCut = false;
  /** The highest value of this member's clock entry in the events of others, once it is absent. */
  observedClock = 0;
  /** If `head` follows a segment whose end is missing: what that is taken for. Undefined while the end may still arrive. */
  truncation: 'gap' | 'copy' | undefined;
  /** Set if this member sent a peer a message without tracing it, some time after its own clock reached `after`. */
  untracedMessage: (FilePosition & { readonly after: number }) | undefined;

  constructor(member: string, index: number) {
    this.member = member;
    this.index = index;
  }

  peek(): Entry | undefined {
    if (!this.isCut) this.head ??= this.reader.next();
    return this.head;
  }

  advance(): void {
    if (this.recent.push(this.head as Entry) > 64) this.recent.splice(0, 56);
    this.consumedCount += 1;
    this.head = this.recoverySteps = this.violation = this.blockedSince = this.truncation = undefined;
  }
}

export function formatPosition({ file, line }: FilePosition): string {
  return `${file}:${line}`;
}
