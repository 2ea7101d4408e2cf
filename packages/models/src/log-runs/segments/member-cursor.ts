import type { LogEvent, Problem } from '@synod/multipaxos';
import type { SegmentHeader } from './format.js';
import { type Entry, type FilePosition, SegmentReader } from './reader.js';

/** A violated condition, and the module that states it. */
export interface Violation {
  readonly module: 'ReplicatedLog' | 'Reads';
  readonly problem: Problem;
  /** Set if the module has no line for the condition, because it does not model command contents or application state. */
  readonly isUnspecified?: true;
}

export function falseGuard(module: Violation['module'], guard: string, because: string): Violation {
  return { module, problem: { type: 'refused', guards: [{ guard, because }] } };
}

/** A restart, at which the member's own clock entry jumps. No peer's clock may refer to one of the skipped values. */
export interface Restart extends FilePosition {
  readonly clockBefore: number;
  readonly header: SegmentHeader;
  isGap: boolean;
}

/** A cursor over one member's trace in one configuration, with the validation state for that member. */
export class MemberCursor {
  readonly member: string;
  /** The member's index in vector clocks. */
  readonly index: number;
  readonly reader: SegmentReader = new SegmentReader();
  /** The next entry, if it has been read. */
  head: Entry | undefined;
  /** The most recently consumed entries, for the report. */
  readonly recent: Entry[] = [];
  consumedCount = 0;
  /** The member's own clock entry in the last consumed entry. */
  ownClock = 0;
  /** The clock of the last consumed event. */
  clock: readonly number[] = [];
  /** The first header, and the latest one. */
  firstHeader: (FilePosition & { readonly header: SegmentHeader }) | undefined;
  header: SegmentHeader | undefined;
  /** The number of the segment that has the latest header. */
  segment = 0;
  /** The latest checkpoint that follows missing events. */
  trustedHeader: SegmentHeader | undefined;
  readonly restarts: Restart[] = [];
  /** If the head is a restart: the remaining steps from the recorded state to the recovered one, in reverse. */
  recoverySteps: LogEvent[] | undefined;
  /** Why the head was rejected when it was last tried. */
  violation: Violation | undefined;
  /** The time at which the head was first found blocked with no cursor able to advance. */
  blockedSince: number | undefined;
  /** Set after a corrupt line, until the next header. */
  isCorrupt = false;
  /** Why the validator stopped waiting for this member's events. Set only while the member is absent. */
  absenceReason: string | undefined;
  /** Set if a peer received a message without a clock, which this member sent after its clock entry was `after`. */
  untracedMessage: (FilePosition & { readonly after: number }) | undefined;

  constructor(member: string, index: number) {
    this.member = member;
    this.index = index;
  }

  peek(): Entry | undefined {
    this.head ??= this.reader.next();
    return this.head;
  }

  advance(): void {
    if (this.recent.push(this.head as Entry) > 64) this.recent.splice(0, 56);
    this.consumedCount += 1;
    this.head = this.recoverySteps = this.violation = this.blockedSince = undefined;
  }
}

export function formatPosition({ file, line }: FilePosition): string {
  return `${file}:${line}`;
}
