import { eventOf, isCount } from '../fields.js';
import type { MemberCheck, Position, RecordClass, RecordViolation, SegmentStart } from './record-class.js';

const methods = ['fdatasync', 'O_DSYNC', 'none', 'unknown'] as const;

interface Sync {
  readonly action: 'Sync';
  readonly by: (typeof methods)[number];
  readonly promises?: readonly number[];
  readonly votes?: readonly (readonly [from: number, to: number, bal: number])[];
}

/** A promise has no slot. */
interface Step {
  readonly action: 'Phase1b' | 'Phase2b';
  readonly b: number;
  readonly s?: number;
}

/** Votes in the slots `from` to `to`, or a promise, that were written and have not been followed by their events yet. */
interface Written {
  from: number;
  readonly to: number;
  readonly b: number;
  readonly by: Sync['by'];
  readonly position: Position;
}

/** Stands for the slot of a promise. */
const noSlot = -1;

/** Each event follows its write at once, so only a trace that lacks events reaches this limit. */
const maxWritten = 100_000;

const isRun = (run: unknown): boolean =>
  Array.isArray(run) && run.length === 3 && run.every(isCount) && (run[0] as number) <= (run[1] as number);

/** A promise or a vote, and so the message that reports it, follows the sync of its record. */
export const syncs: RecordClass<Sync | Step> = {
  name: 'syncs',
  subject: 'the syncs of promises and votes',
  unit: 'synced vote',
  actions: {
    Sync: eventOf(
      ['by', 'promises', 'votes'],
      ({ by, promises = [], votes = [] }) =>
        methods.includes(by as Sync['by']) &&
        Array.isArray(promises) &&
        promises.every(isCount) &&
        Array.isArray(votes) &&
        votes.every(isRun),
    ),
  },
  observes: ['Phase1b', 'Phase2b'],
  start: () => (member) => new SyncCheck(member),
};

class SyncCheck implements MemberCheck<Sync | Step> {
  examined = 0;
  skipped = 0;
  readonly #member: string;
  #written: Written[] = [];
  /** The highest ballot and slot that were written before the trace began or resumed. */
  #unrecorded: SegmentStart['written'];

  constructor(member: string) {
    this.#member = member;
  }

  begin({ written }: SegmentStart): void {
    this.#unrecorded = written;
  }

  interrupt(): void {
    this.#written = [];
  }

  check(record: Sync | Step, position: Position): RecordViolation | undefined {
    if (record.action !== 'Sync') return this.#checkStep(record);
    const { by, promises = [], votes = [] } = record;
    for (const b of promises) this.#written.push({ from: noSlot, to: noSlot, b, by, position });
    for (const [from, to, b] of votes) this.#written.push({ from, to, b, by, position });
    if (this.#written.length > maxWritten) this.#written = this.#written.slice(-maxWritten / 2);
    return undefined;
  }

  #checkStep({ b, s = noSlot }: Step): RecordViolation | undefined {
    const written = this.#take(b, s);
    const isUnrecorded =
      this.#unrecorded !== undefined && b <= this.#unrecorded[0] && s <= this.#unrecorded[1];
    // Events are in the order of their writes, so no later one can belong to an unrecorded write.
    if (written !== undefined) this.#unrecorded = undefined;
    if (written === undefined ? !isUnrecorded : written.by === 'none') {
      const step = s === noSlot ? `promises ballot ${b}` : `votes in slot ${s} of ballot ${b}`;
      const cause =
        written === undefined
          ? 'before the record is on its disk'
          : `although the write-ahead log was not synced (${written.position.file}:${written.position.line})`;
      return { condition: 'VoteFollowsSync', because: `${this.#member} ${step} ${cause}` };
    }
    if (s === noSlot) return undefined;
    if (written === undefined || written.by === 'unknown') this.skipped += 1;
    else this.examined += 1;
    return undefined;
  }

  #take(b: number, s: number): Written | undefined {
    const index = this.#written.findIndex((run) => run.b === b && run.from <= s && s <= run.to);
    const run = this.#written[index];
    if (run === undefined) return undefined;
    if (run.from === s) run.from += 1;
    if (run.from > run.to) this.#written.splice(index, 1);
    return run;
  }
}
