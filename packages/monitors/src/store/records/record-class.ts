import type { FieldCheck } from '../fields.js';

/** A line of a trace after its header. */
export interface TraceRecord {
  readonly action: string;
}

export interface Position {
  readonly file: string;
  readonly line: number;
}

/** The fields of a segment header that checks use. */
export interface SegmentStart {
  /** The highest ballot and slot that the member had written to its disk since it started, if it records its syncs. */
  readonly written?: readonly [bal: number, slot: number];
  /** The member's last `Saved` record since it started. */
  readonly saved?: readonly [index: number, digest: number];
}

/** A condition that a record violates. The report adds the member, the file and the line. */
export interface RecordViolation {
  /** The name of the condition, such as an invariant of a specification. */
  readonly condition: string;
  readonly because: string;
}

/**
 * Why a member's next record may not follow its previous one. In both cases, records may be missing: a crash loses
 * those that were not written yet. After a `gap`, the member may also have restarted.
 */
export type Interruption = 'restart' | 'gap';

/**
 * Checks one member's records in one configuration, in order. The first record may come from the middle of a run,
 * because old segments are deleted, and because each configuration has its own trace.
 */
export interface MemberCheck<R extends TraceRecord> {
  /** The number of cases that were checked. */
  readonly examined: number;
  /** The number of cases that could not be checked, because they depend on unrecorded steps. */
  readonly skipped?: number;
  /**
   * Called once for each record of the class, and for each event that the class `observes`.
   *
   * @param position the record's file and line, for the message of a later violation
   */
  check(record: R, position: Position): RecordViolation | undefined;
  interrupt(cause: Interruption): void;
  /** Called with the member's first header, and with each one that follows an interruption. */
  begin?(header: SegmentStart, position: Position): void;
}

/** A class of records, and the property that they let the validator check. */
export interface RecordClass<R extends TraceRecord = TraceRecord> {
  /** The name in the `records` of a segment header, such as `leases`. */
  readonly name: string;
  /** The property, as a noun phrase that starts with "the", such as `the expiry of leases`. */
  readonly subject: string;
  /** What `examined` counts, as a singular noun whose plural ends in "s", such as `expired lease`. */
  readonly unit: string;
  /** Validates the fields of each action of the class, with `eventOf`. A line that fails is corrupt. */
  readonly actions: Readonly<Record<string, FieldCheck>>;
  /** The log's own events that the check needs too, such as `Phase2b`. It gets them from segments that list the class. */
  readonly observes?: readonly string[];
  /**
   * Starts the check of one configuration. State that the members' checks share belongs in this call.
   *
   * @returns a function that creates the check of one member
   */
  start(members: readonly string[]): (member: string) => MemberCheck<R>;
}
