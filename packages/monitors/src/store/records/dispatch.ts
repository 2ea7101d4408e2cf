import type { RecordCoverage } from '@synod/trace-validation/internal';
import type { SegmentHeader } from '../format.js';
import type { MemberCursor, Violation } from '../member-cursor.js';
import type { Entry } from '../reader.js';
import { recordClasses } from './classes.js';
import type { MemberCheck, RecordClass, TraceRecord } from './record-class.js';

type EventEntry = Entry & { readonly type: 'event' };

interface MemberRecords {
  /** The member's check of each class, in the order of the classes. */
  readonly checks: readonly MemberCheck<TraceRecord>[];
  /** The member's own clock entry at its last entry. Undefined before its first header. */
  ownClock: number | undefined;
  /** The last event and its outcome. The validator retries an event that is blocked. */
  last: EventEntry | undefined;
  violation: Violation | undefined;
  /** The classes that every header of the member lists. */
  recorded: readonly string[];
  /** Whether the latest header lists each class. */
  isListed: readonly boolean[];
}

/** Feeds the records of one configuration to the checks of their classes. */
export class RecordChecks {
  readonly #classes: readonly RecordClass[];
  readonly #names: readonly string[];
  readonly #members: readonly MemberRecords[];
  /** For each action, the indexes of the classes that receive it. */
  readonly #receivers = new Map<string, number[]>();
  /** The classes that some header lists. */
  readonly #listed = new Set<string>();

  constructor(members: readonly string[], classes: readonly RecordClass[] = recordClasses) {
    this.#classes = classes;
    this.#names = members;
    const factories = classes.map((recordClass) => recordClass.start(members));
    this.#members = members.map((member) => ({
      checks: factories.map((create) => create(member)),
      ownClock: undefined,
      last: undefined,
      violation: undefined,
      recorded: [],
      isListed: [],
    }));
    for (const [index, { actions, observes = [] }] of classes.entries())
      for (const action of [...Object.keys(actions), ...observes])
        this.#receivers.set(action, [...(this.#receivers.get(action) ?? []), index]);
  }

  /** Call this for each accepted header, while it is the cursor's head. */
  onHeader({ index, head }: MemberCursor, header: SegmentHeader): void {
    const { cause, clock, records = [] } = header;
    const member = this.#members[index] as MemberRecords;
    const isFirst = member.ownClock === undefined;
    if (cause !== 'rotation' || clock[index] !== member.ownClock)
      for (const check of member.checks) {
        if (!isFirst) check.interrupt(cause === 'start' ? 'restart' : 'gap');
        check.begin?.(header, head as Entry);
      }
    member.isListed = this.#classes.map(({ name }) => records.includes(name));
    member.ownClock = clock[index];
    member.recorded = isFirst ? records : member.recorded.filter((name) => records.includes(name));
    for (const name of records) this.#listed.add(name);
  }

  /** Call this for every event, in the member's order. It may be called again for the same entry. */
  check({ index }: MemberCursor, entry: EventEntry): Violation | undefined {
    const member = this.#members[index] as MemberRecords;
    if (member.last === entry) return member.violation;
    const { event } = entry;
    member.last = entry;
    member.ownClock = event.clock[index];
    member.violation = undefined;
    for (const receiver of this.#receivers.get(event.action) ?? []) {
      // Without the records of a class, the log's events would seem to violate it.
      if (member.isListed[receiver] !== true && this.#classes[receiver]?.actions[event.action] === undefined)
        continue;
      const violation = member.checks[receiver]?.check(event, entry);
      if (violation === undefined) continue;
      const problem = {
        type: 'violated',
        invariant: violation.condition,
        because: violation.because,
      } as const;
      member.violation ??= { module: 'ReplicatedLog', problem, isUnspecified: true };
    }
    return member.violation;
  }

  /** What was checked of each known class, followed by the classes that only the traces know. */
  coverage(): readonly RecordCoverage[] {
    const known = this.#classes.map(({ name, subject, unit }, index): RecordCoverage => {
      const checks = this.#members.flatMap((member) => member.checks[index] ?? []);
      const examined = checks.reduce((sum, check) => sum + check.examined, 0);
      const skipped = checks.reduce((sum, check) => sum + (check.skipped ?? 0), 0);
      // A member without a header has no trace in this configuration, which the report shows in other ways.
      const notRecordedBy = this.#names.filter((_, i) => {
        const { ownClock, recorded } = this.#members[i] as MemberRecords;
        return ownClock !== undefined && !recorded.includes(name);
      });
      const status =
        notRecordedBy.length > 0 ? 'not-recorded' : examined > 0 ? 'checked' : 'nothing-to-check';
      return { name, subject, unit, status, examined, skipped, notRecordedBy };
    });
    const unknown = [...this.#listed].filter((name) => !known.some((other) => other.name === name));
    return [
      ...known,
      ...unknown.map(
        (name): RecordCoverage => ({
          name,
          subject: `the records of class ${JSON.stringify(name)}`,
          unit: 'record',
          status: 'unknown',
          examined: 0,
          skipped: 0,
          notRecordedBy: [],
        }),
      ),
    ];
  }
}
